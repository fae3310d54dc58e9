// The report on logs as nested lists of sentences. The terminal and Markdown only format them.

import type {
  LogCause,
  LogFinding,
  LogOutage,
  LogPlace,
  LogStatement,
  LogsReport,
  LogVerdict,
  LogWarning,
} from "splitbrain/extras";
import { count, cut } from "../../format.js";
import { STORY } from "../../link.js";
import { firstViolation, gravestFirst, isInferred, outageTitle, overall, safetySentence, timesOf } from "./answer.js";

export interface Item {
  /** A few words before the text, which are stressed. */
  readonly label?: string;
  readonly text: string;
  /** Lines that are named after the text. */
  readonly cited?: readonly LogPlace[];
  /** Lines that are shown below the text. */
  readonly quoted?: readonly LogPlace[];
  /** The address that the text leads to. */
  readonly link?: string;
  readonly items?: readonly Item[];
}

export interface Section {
  readonly title: string;
  readonly items: readonly Item[];
}

export interface Outline {
  /** What is graver than any outage. */
  readonly alerts: readonly Item[];
  readonly summary: readonly Item[];
  readonly sections: readonly Section[];
}

export interface OutlineOptions {
  /** The address of the page, for links to lessons. */
  readonly base: string;
  readonly placeOf: (fact: number) => LogPlace;
  /** Whether long lists are cut, for a terminal. */
  readonly isShort: boolean;
}

const OUTCOMES = { holds: "holds", broken: "VIOLATED", unknown: "cannot tell" };
const MAX_IN_SHORT = { leaders: 20, outages: 10, warnings: 6, events: 40, parts: 20, servers: 20, findings: 5 };
const MAX_QUOTE_LENGTH = 300;
const QUOTED_START = 60;

/** Shortens a long line to its beginning and its message, which in an export can follow many labels. */
export function quote(line: string): string {
  const text = line.trim();
  if (text.length <= MAX_QUOTE_LENGTH) return text;
  const rest = MAX_QUOTE_LENGTH - QUOTED_START;
  const field = [/"msg[\\"]+:/, /"@?(message|line)[\\"]+:/i].map((name) => text.search(name)).find((at) => at >= 0);
  const message = Math.min(field ?? 0, text.length - rest);
  return message > QUOTED_START
    ? cut(text, QUOTED_START) + cut(text.slice(message), rest)
    : cut(text, MAX_QUOTE_LENGTH);
}

export function outlineOf(report: LogsReport, options: OutlineOptions): Outline {
  const { incident, parts, part, files, clocks, remarks, identities, story } = report;
  const leaders = incident.leaders.map(({ time, sentence }) => ({
    text: `${time.text}  ${sentence}`,
    cited: [time.place],
  }));
  const events = story.map(({ time, sentence, fact }) => ({
    text: time ? `${time}  ${sentence}` : sentence,
    cited: [options.placeOf(fact)],
  }));
  const partItems = parts.map(({ name, servers, facts, broken }, i) => ({
    label: `Part ${i + 1}`,
    text: `${name} (${servers.join(", ")}), ${count(facts, "fact")}${broken ? ", VIOLATED" : ""}`,
  }));
  const fileItems = files.map(({ name, form, lines, facts }) =>
    plain(`${name}: ${form ?? "unknown format"}, ${count(lines, "line")}, ${facts.toLocaleString("en")} with facts`),
  );
  const sections: Section[] = [
    {
      title: "Leaders",
      items: [...some(leaders, "leaders", options), ...omitted(incident.leaders_omitted, "more leader")],
    },
    ...outageSections(report, options),
    {
      title: incident.outages.length > 0 ? "Other warnings" : "Warnings",
      items: some(incident.warnings.map(warningItem), "warnings", options),
    },
    {
      title: "Errors that no pattern matches",
      items: [
        ...incident.errors.map(({ sentence, place }) => ({ text: sentence, cited: [place] })),
        ...omitted(incident.errors_omitted, "more line"),
      ],
    },
    { title: "What would tell more", items: incident.missing.map(plain) },
    {
      title: "Servers",
      items: some(
        identities.map(({ sentence }) => plain(sentence)),
        "servers",
        options,
      ),
    },
    { title: "Safety", items: safetyItems(report, options) },
    { title: "Remarks", items: remarks.map(plain) },
    { title: "What happened", items: some(events, "events", options) },
    {
      title: options.isShort ? "Parts (--part chooses one)" : "Parts",
      items: parts.length > 1 ? some(partItems, "parts", options) : [],
    },
    { title: "Clocks", items: clocks ? [plain(clocks)] : [] },
    { title: "Files", items: fileItems },
  ];
  const scope =
    parts.length > 1 ? [plain(`This is about ${parts[part]?.name}, part ${part + 1} of ${parts.length}.`)] : [];
  return {
    alerts: alertItems(report),
    summary: [...scope, ...incident.summary.map(statementItem)],
    sections: sections.filter(({ items }) => items.length > 0),
  };
}

const plain = (text: string): Item => ({ text });
const omitted = (n: number, what: string): Item[] => (n > 0 ? [plain(`Not listed: ${count(n, what)}.`)] : []);
const more = (n: number): Item[] =>
  n > 0 ? [plain(`… and ${n.toLocaleString("en")} more; --report and --json list them`)] : [];

function some(items: readonly Item[], kind: keyof typeof MAX_IN_SHORT, { isShort }: OutlineOptions): Item[] {
  const max = isShort ? MAX_IN_SHORT[kind] : items.length;
  return [...items.slice(0, max), ...more(items.length - max)];
}

function alertItems(report: LogsReport): Item[] {
  const violation = firstViolation(report);
  const finding = violation ?? report.verdicts.flatMap(({ findings }) => findings)[0];
  return [
    ...report.alerts.map(({ sentence, places, advice }) => ({
      label: "ALERT",
      text: sentence,
      quoted: places,
      items: [{ label: "Check", text: advice }],
    })),
    ...(finding
      ? [{ label: violation ? "VIOLATED" : "Cannot tell", text: finding.sentence, cited: finding.places }]
      : []),
  ];
}

const statementItem = (statement: LogStatement): Item => ({
  text: `${statement.sentence}${isInferred(statement) ? " (inferred)" : ""}`,
  cited: statement.places,
});

const warningItem = (warning: LogWarning): Item => ({
  text: `${timesOf(warning)}  ${warning.sentence}`,
  cited: [warning.from.place],
});

/** Outages keep their numbers, which the picture has too. A short report has the longest ones. */
function outageSections({ incident: { outages, outages_omitted } }: LogsReport, options: OutlineOptions): Section[] {
  const shown = new Set(gravestFirst(outages).slice(0, options.isShort ? MAX_IN_SHORT.outages : undefined));
  return [
    ...outages.flatMap((outage, i) =>
      shown.has(outage)
        ? { title: `Outage ${i + 1}: ${outageTitle(outage)}`, items: outageItems(outage, options) }
        : [],
    ),
    { title: "Shorter outages", items: [...more(outages.length - shown.size), ...omitted(outages_omitted, "outage")] },
  ];
}

function outageItems({ sentence, from, until, cause, factors, warnings }: LogOutage, options: OutlineOptions): Item[] {
  const causeItem = (
    role: string,
    { basis, sentence, places, advice, lesson }: LogCause,
    quotes = places.length,
  ): Item => ({
    label: `${role} (${basis})`,
    text: sentence,
    quoted: places.slice(0, quotes),
    cited: places.slice(quotes),
    items: [
      { label: "Check", text: advice },
      { text: "Lesson", link: options.base + STORY + lesson },
    ],
  });
  return [
    { text: sentence, cited: until.fact === from.fact ? [from.place] : [from.place, until.place] },
    { ...causeItem("Cause", cause), ...(cause.id === "unknown" && { label: "Cause unknown" }) },
    ...factors.map((factor) => causeItem("Also", factor, options.isShort ? 0 : undefined)),
    ...(warnings.length > 0
      ? [
          {
            label: "Warnings before and during it",
            text: "",
            items: some(warnings.map(warningItem), "warnings", options),
          },
        ]
      : []),
  ];
}

function safetyItems(report: LogsReport, options: OutlineOptions): Item[] {
  const { verdicts } = report;
  if (report.parts.length === 0) return [];
  if (overall(report) !== "holds")
    return [plain(safetySentence(report)), ...verdicts.map((verdict) => verdictItem(verdict, options))];
  const named = (wanted: string) =>
    verdicts.flatMap(({ outcome, property }) => (outcome === wanted ? property : [])).join(", ");
  return [{ label: "holds", text: `${named("holds")}${named("unknown") && `; cannot tell: ${named("unknown")}`}` }];
}

function verdictItem({ outcome, title, property, sentence, findings }: LogVerdict, options: OutlineOptions): Item {
  // The verdict's sentence quotes its first finding.
  const rest = sentence.replace(findings[0]?.sentence ?? "", "").trim();
  return {
    label: OUTCOMES[outcome],
    text: `${title} (${property})`,
    items: [...(rest ? [plain(rest)] : []), ...some(findings.map(findingItem), "findings", options)],
  };
}

const findingItem = ({ sentence, places, repeats, rule, story, advice }: LogFinding): Item => ({
  text: `${sentence}${repeats > 0 ? ` (and ${count(repeats, "more line")})` : ""}`,
  quoted: places,
  items: [
    ...(advice ? [{ label: "Check", text: advice }] : []),
    ...(rule ? [plain(`The rule is ${rule}${story ? `, and its story in the page is ${story}` : ""}.`)] : []),
  ],
});
