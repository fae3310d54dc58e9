// The report on logs as nested lists of sentences. The terminal and Markdown only format them.

import { count, cut } from "../../format.js";
import type {
  LogCause,
  LogFinding,
  LogLeaderChange,
  LogOutage,
  LogPlace,
  LogStatement,
  LogsReport,
  LogVerdict,
  LogWarning,
} from "../../internal/extras.js";
import { STORY } from "../../link.js";
import {
  firstViolation,
  HEADINGS,
  isInferred,
  outageTitle,
  overall,
  safetySentence,
  timesOf,
  worstFirst,
  worstOutage,
} from "./answer.js";

export interface Item {
  /** A few words before the text, which are stressed. */
  readonly label?: string;
  readonly text: string;
  /** Whether the text is one event or finding, which would mean something else without one of its sentences. */
  readonly isRecord?: boolean;
  /** Whether the text says what to check. */
  readonly isAdvice?: boolean;
  /** A few words that replace the text where it would be a repetition. */
  readonly name?: string;
  /** A few words after the text. */
  readonly note?: string;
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
  /** Whether the leaders get a section of their own, although the events tell most of them too. */
  readonly listsLeaders?: boolean;
}

const OUTCOMES = { holds: "holds", broken: "VIOLATED", unknown: "cannot tell" };
const MAX_IN_SHORT = { outages: 8, errors: 3 };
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

/** Returns the answer, and what to check for the chief outage. */
export function shortOutlineOf(report: LogsReport): Outline {
  const outage = worstOutage(report.incident);
  const advice = outage && outage.cause.id !== "unknown" ? [plain(outage.cause.advice)] : [];
  const sections: Section[] = [
    { title: HEADINGS.outages, items: outageRows(report) },
    errorSection(report, MAX_IN_SHORT.errors),
    { title: "Safety", items: shortSafetyItems(report) },
    { title: "Remarks", items: report.remarks.map(plain) },
  ];
  return { alerts: alertItems(report), summary: [...summaryItems(report), ...advice], sections };
}

/** Returns the whole report. A section can be empty. */
export function outlineOf(report: LogsReport, options: OutlineOptions): Outline {
  const { incident, parts, files, clocks, remarks, identities } = report;
  const story = options.listsLeaders ? report.story : eventsWithLeaders(report);
  const leaders = [...incident.leaders.map(leaderItem), ...omitted(incident.leaders_omitted, "more leader")];
  const events = story.map(({ time, sentence, fact }) => ({
    ...record(time ? `${time}  ${sentence}` : sentence),
    cited: [options.placeOf(fact)],
  }));
  const partItems = parts.map(({ name, servers, facts, broken }, i) => ({
    label: `Part ${i + 1}`,
    isRecord: true,
    text: `${name} (${servers.join(", ")}), ${count(facts, "fact")}${broken ? ", VIOLATED" : ""}`,
  }));
  const fileItems = files.map(({ name, form, lines, facts }) =>
    record(`${name}: ${form ?? "unknown format"}, ${count(lines, "line")}, ${facts.toLocaleString("en")} with facts`),
  );
  const sections: Section[] = [
    { title: HEADINGS.leaders, items: options.listsLeaders ? leaders : [] },
    ...outageSections(report, options),
    {
      title: incident.outages.length > 0 ? HEADINGS.otherWarnings : HEADINGS.warnings,
      items: incident.warnings.map(warningItem),
    },
    errorSection(report),
    { title: HEADINGS.missing, items: incident.missing.map(plain) },
    { title: HEADINGS.servers, items: identities.map(({ sentence }) => record(sentence)) },
    { title: "Safety", items: safetyItems(report) },
    { title: "Remarks", items: remarks.map(plain) },
    { title: "What happened", items: events },
    { title: "Parts", items: parts.length > 1 ? partItems : [] },
    { title: HEADINGS.clocks, items: clocks ? [plain(clocks)] : [] },
    { title: "Files", items: fileItems },
  ];
  return { alerts: alertItems(report), summary: summaryItems(report), sections };
}

const plain = (text: string): Item => ({ text });
const record = (text: string): Item => ({ text, isRecord: true });
const adviceItem = (text: string): Item => ({ label: "Check", text, isAdvice: true });
const omitted = (n: number, what: string): Item[] => (n > 0 ? [plain(`Not listed: ${count(n, what)}.`)] : []);

function summaryItems({ incident, parts, part }: LogsReport): Item[] {
  const scope =
    parts.length > 1 ? [plain(`This is about ${parts[part]?.name}, part ${part + 1} of ${parts.length}.`)] : [];
  return [...scope, ...incident.summary.map(statementItem)];
}

/** Returns the events, with the leaders that none of them tells. */
function eventsWithLeaders({ story, incident }: LogsReport): LogsReport["story"] {
  const unmentioned = incident.leaders.filter(({ time }) => story.every(({ fact }) => fact !== time.fact));
  const leaders = unmentioned.map(({ time, sentence }) => ({ time: time.text, fact: time.fact, sentence }));
  return [...story, ...leaders].sort((a, b) => a.fact - b.fact);
}

const leaderItem = ({ time, sentence }: LogLeaderChange): Item => ({
  ...record(`${time.text}  ${sentence}`),
  cited: [time.place],
});

function errorSection({ incident: { errors, errors_omitted } }: LogsReport, max = errors.length): Section {
  const shown = errors.slice(0, max).map(({ sentence, place }) => ({ ...record(sentence), cited: [place] }));
  const otherLines = errors.slice(max).reduce((sum, error) => sum + error.count, errors_omitted);
  return { title: HEADINGS.errors, items: [...shown, ...omitted(otherLines, "more line")] };
}

function alertItems(report: LogsReport): Item[] {
  const violation = firstViolation(report);
  const finding = violation ?? report.verdicts.flatMap(({ findings }) => findings)[0];
  return [
    ...report.alerts.map(({ sentence, places, advice }) => ({
      label: "ALERT",
      text: sentence,
      quoted: places,
      items: [adviceItem(advice)],
    })),
    ...(finding ? [{ ...findingItem(finding), label: violation ? "VIOLATED" : "Cannot tell" }] : []),
  ];
}

const statementItem = (statement: LogStatement): Item => ({
  text: statement.sentence,
  note: isInferred(statement) ? "(inferred)" : "",
  cited: statement.places,
});

const warningItem = (warning: LogWarning): Item => ({
  ...record(`${timesOf(warning)}  ${warning.sentence}`),
  cited: [warning.from.place],
});

/** Returns a row for each of the gravest outages. The first paragraph has told a single one. */
function outageRows({ incident: { outages, outages_omitted } }: LogsReport): Item[] {
  if (outages.length < 2) return [];
  const worst = worstFirst(outages).slice(0, MAX_IN_SHORT.outages);
  const rows = outages
    .filter((outage) => worst.includes(outage))
    .map((outage) => ({ ...record(`${outage.from.text}  ${outageTitle(outage)}`), cited: [outage.from.place] }));
  return [...rows, ...omitted(outages.length - rows.length + outages_omitted, "more outage")];
}

/** The picture has the same numbers. */
const outageSections = ({ incident: { outages, outages_omitted } }: LogsReport, options: OutlineOptions): Section[] => [
  ...outages.map((outage, i) => ({
    title: `Outage ${i + 1}: ${outageTitle(outage)}`,
    items: outageItems(outage, options),
  })),
  { title: "Shorter outages", items: omitted(outages_omitted, "outage") },
];

function outageItems({ sentence, from, until, cause, factors, warnings }: LogOutage, options: OutlineOptions): Item[] {
  const causeItem = (role: string, { basis, title, sentence, places, advice, lesson }: LogCause): Item => ({
    label: `${role} (${basis})`,
    text: sentence,
    name: title,
    quoted: places,
    items: [adviceItem(advice), { text: "Lesson", link: options.base + STORY + lesson }],
  });
  const ends = until.fact === from.fact ? [from] : [from, until];
  return [
    { text: sentence, name: ends.map(({ text }) => text).join(" to "), cited: ends.map(({ place }) => place) },
    { ...causeItem("Cause", cause), ...(cause.id === "unknown" && { label: "Cause" }) },
    ...factors.map((factor) => causeItem("Also", factor)),
    ...(warnings.length > 0 ? [{ label: HEADINGS.warningsOfOutage, text: "", items: warnings.map(warningItem) }] : []),
  ];
}

/** Names the properties with findings. If there is no verdict at all, it gives the reason for the first property. */
function shortSafetyItems(report: LogsReport): Item[] {
  const { verdicts, parts } = report;
  if (parts.length === 0 || overall(report) === "holds") return safetyItems(report);
  const suspect = verdicts.filter(({ findings }) => findings.length > 0);
  const rows = suspect.map(({ outcome, title, property, findings }) => ({
    label: OUTCOMES[outcome],
    text: `${title} (${property}), ${count(findings.length, "finding")}`,
    cited: findings[0]?.places ?? [],
  }));
  if (rows.length > 0) return rows;
  const [first] = verdicts;
  const hasNoVerdict = verdicts.every(({ outcome }) => outcome === "unknown");
  return [plain(first && hasNoVerdict ? first.sentence : safetySentence(report))];
}

function safetyItems(report: LogsReport): Item[] {
  const { verdicts } = report;
  if (report.parts.length === 0) return [];
  if (overall(report) !== "holds") return [plain(safetySentence(report)), ...verdicts.map(verdictItem)];
  const named = (wanted: string) =>
    verdicts.flatMap(({ outcome, property }) => (outcome === wanted ? property : [])).join(", ");
  return [{ label: "holds", text: `${named("holds")}${named("unknown") && `; cannot tell: ${named("unknown")}`}` }];
}

function verdictItem({ outcome, title, property, sentence, findings }: LogVerdict): Item {
  // The verdict's sentence quotes its first finding.
  const rest = sentence.replace(findings[0]?.sentence ?? "", "").trim();
  return {
    label: OUTCOMES[outcome],
    text: `${title} (${property})`,
    items: [...(rest ? [plain(rest)] : []), ...findings.map(findingItem)],
  };
}

const findingItem = ({ sentence, places, repeats, rule, story, advice }: LogFinding): Item => ({
  ...record(sentence),
  name: "The finding at the top",
  note: repeats > 0 ? `(and ${count(repeats, "more line")})` : "",
  quoted: places,
  items: [
    ...(advice ? [adviceItem(advice)] : []),
    ...(rule ? [plain(`The rule is ${rule}${story ? `, and its story in the page is ${story}` : ""}.`)] : []),
  ],
});
