// What `splitbrain check` prints about logs. Every location is written as file:line, which editors and terminals can
// open.

import { where, whereAll } from "@splitbrain/shared/addons/server-logs/answer.js";
import { type Item, outlineOf, quote, shortOutlineOf } from "@splitbrain/shared/addons/server-logs/outline.js";
import { count } from "@splitbrain/shared/format.js";
import type { LogPlace, LogPlay, LogsReport, ServerLogs } from "@splitbrain/shared/internal/extras.js";
import { withoutRepetitions } from "./repetitions.js";

export interface ReportOptions {
  readonly base: string;
  readonly verbose?: boolean | undefined;
}

const MAX_GUESSES = 20;

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
export const section = (title: string, lines: readonly string[]): string[] => ["", title, ...indented(lines)];

export const lineAt = (logs: ServerLogs, { file, line }: LogPlace): string => logs.lines(file, line, 1).join();

/** Returns the short report, or the whole one with links to the page at `base`. */
export function reportLines(logs: ServerLogs, report: LogsReport, { base, verbose }: ReportOptions): string[] {
  const outline = verbose ? outlineOf(report, { base, placeOf: (fact) => logs.place(fact) }) : shortOutlineOf(report);
  const { alerts, summary, sections } = withoutRepetitions(outline);
  const linesOf = ({ label, text, note, link, cited = [], quoted = [], items = [] }: Item): string[] => {
    const places = whereAll(report, cited);
    return [
      [label && `${label}:`, link ? `${text}: ${link}` : text, note, places && `[${places}]`].filter(Boolean).join(" "),
      ...indented([
        ...quoted.map((place) => `| ${where(report, place)}: ${quote(lineAt(logs, place))}`),
        ...items.flatMap(linesOf),
      ]),
    ];
  };
  return [
    ...alerts.flatMap((alert) => [...linesOf(alert), ""]),
    ...summary.flatMap(linesOf),
    ...sections.flatMap(({ title, items }) => (items.length > 0 ? section(title, items.flatMap(linesOf)) : [])),
  ];
}

/** Returns what came of playing the elections, whose story is in `file`. */
export const playLines = (report: LogsReport, { elections, stop, remarks }: LogPlay, file: string): string[] =>
  section("Played by our Raft", [
    `${file} has ${count(elections, "election")}. “splitbrain story ${file}” runs them, and prints a link for the page.`,
    stop
      ? `It stops at ${where(report, stop.place)}: ${stop.why}`
      : "The understood lines show nothing that our Raft would not do.",
    ...remarks,
  ]);

/**
 * Returns a draft pattern file for the sentences whose meaning can be guessed. A guess that is doubtful or lacks a
 * field is a comment.
 */
export function draftPatterns(logs: ServerLogs): string[] {
  const report = logs.report();
  const guessed = [...logs.sentences().entries()].filter(([, { guess }]) => guess.meaning !== null);
  return guessed.slice(0, MAX_GUESSES).flatMap(([index, { count: times, place, pieces, guess }]) => {
    const source = `# ${count(times, "line")} like ${where(report, place)}`;
    try {
      const pattern = logs.patternLine(index, guess.meaning ?? "", guess.fields);
      return guess.doubt
        ? [`${source}. ${guess.doubt} If the pattern is right, remove its #.`, `# ${pattern}`]
        : [source, pattern];
    } catch {
      return [
        `${source}; mark its fields, and remove the #`,
        `# ${guess.meaning}: ${pieces.map(({ text }) => text).join("")}`,
      ];
    }
  });
}
