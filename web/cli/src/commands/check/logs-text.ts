// What `splitbrain check` prints about logs. Every location is written as file:line, which editors and terminals can open.

import { count, cut } from "@splitbrain/shared/format.js";
import type { LogFinding, LogPlace, LogPlay, LogsReport, ServerLogs } from "splitbrain/extras";

const OUTCOMES = { holds: "holds", broken: "VIOLATED", unknown: "cannot tell" };
/** How many of each are printed. `--json` has all. */
const MAX_PRINTED = { events: 40, parts: 20, findings: 5, sentences: 20 };
const MAX_LINE_LENGTH = 300;

interface Event {
  readonly sentence: string;
  readonly place: LogPlace;
}

const where = ({ files }: LogsReport, { file, line }: LogPlace): string => `${files[file]?.name}:${line}`;
const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? ["", title, ...indented(lines)] : [];

/** Returns the lines of the first `max` items, and a line that counts the others. */
function some<T>(items: readonly T[], max: number, lines: (item: T, index: number) => string | string[]): string[] {
  const others = items.length - max;
  return [
    ...items.slice(0, max).flatMap(lines),
    ...(others > 0 ? [`… and ${others.toLocaleString("en")} more; --json lists all`] : []),
  ];
}

/** Returns the whole report: files, parts, clocks, what happened, and the verdicts. */
export function reportLines(logs: ServerLogs, report: LogsReport, events: readonly Event[]): string[] {
  const { files, parts, part, servers, clocks, remarks, verdicts } = report;
  const partLines = some(
    parts,
    MAX_PRINTED.parts,
    ({ name, facts, broken }, i) => `${i + 1}. ${name}: ${count(facts, "fact")}${broken ? ", VIOLATED" : ""}`,
  );
  return [
    ...files.map(
      ({ name, form, lines, facts }) =>
        `${name}: ${form ?? "unknown format"}, ${count(lines, "line")}, ${facts.toLocaleString("en")} with facts`,
    ),
    ...section("Parts (--part chooses one)", parts.length > 1 ? partLines : []),
    ...section("Servers", [servers.join(", ")]),
    ...section("Clocks", clocks ? [clocks] : []),
    ...section(
      parts.length > 1 ? `What happened in ${parts[part]?.name}` : "What happened",
      some(events, MAX_PRINTED.events, ({ sentence, place }) => `${where(report, place)}: ${sentence}`),
    ),
    ...section("Remarks", remarks),
    ...section(
      "Verdicts",
      verdicts.flatMap(({ outcome, title, property, sentence, findings }) => [
        `${OUTCOMES[outcome]}: ${title} (${property})`,
        ...indented([
          ...besideFindings(sentence, findings),
          ...some(findings, MAX_PRINTED.findings, (finding) => findingLines(logs, report, finding)),
        ]),
      ]),
    ),
  ];
}

/** Returns what a verdict's sentence says besides its first finding, which it quotes. */
function besideFindings(sentence: string, [first]: readonly LogFinding[]): string[] {
  const rest = (first ? sentence.replace(first.sentence, "") : sentence).trim();
  return rest ? [rest] : [];
}

/** Returns a finding with the lines of the log that show it, and what to check. */
function findingLines(logs: ServerLogs, report: LogsReport, finding: LogFinding): string[] {
  const { sentence, places, repeats, rule, story, advice } = finding;
  const quoted = (place: LogPlace) =>
    `${where(report, place)}: ${cut(logs.lines(place.file, place.line, 1).join().trim(), MAX_LINE_LENGTH)}`;
  return [
    `- ${sentence}${repeats > 0 ? ` (and ${count(repeats, "more line")})` : ""}`,
    ...indented([
      ...places.map(quoted),
      ...(advice ? [advice] : []),
      ...(rule ? [`The rule is ${rule}${story ? `, and its story in the page is ${story}` : ""}.`] : []),
    ]),
  ];
}

/** Returns what came of playing the elections, whose story is in `file`. */
export const playLines = (report: LogsReport, { elections, stop, remarks }: LogPlay, file: string): string[] =>
  section("Played by our Raft", [
    `${file} has ${count(elections, "election")}. “splitbrain story ${file}” runs them, and prints a link for the page.`,
    stop
      ? `It stops at ${where(report, stop.place)}: ${stop.why}`
      : "The servers did nothing that our Raft would not do.",
    ...remarks,
  ]);

/** Returns a draft pattern file for the sentences whose meaning can be guessed. A guess that lacks a field is a comment. */
export function draftPatterns(logs: ServerLogs): string[] {
  const report = logs.report();
  const guessed = [...logs.sentences().entries()].filter(([, { guess }]) => guess.meaning !== null);
  return guessed.slice(0, MAX_PRINTED.sentences).flatMap(([index, { count: times, place, pieces, guess }]) => {
    const source = `# ${count(times, "line")} like ${where(report, place)}`;
    try {
      return [source, logs.lessonLine(index, guess.meaning ?? "", guess.fields)];
    } catch {
      return [
        `${source}; mark its fields, and remove the #`,
        `# ${guess.meaning}: ${pieces.map(({ text }) => text).join("")}`,
      ];
    }
  });
}
