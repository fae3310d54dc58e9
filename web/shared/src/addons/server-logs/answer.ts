// What the page, the command and a saved report all conclude from the engine's report on logs.

import { count } from "../../format.js";
import type {
  LogFinding,
  LogIncident,
  LogOutage,
  LogPlace,
  LogStatement,
  LogsReport,
  LogWarning,
} from "../../internal/extras.js";

/** The headings that the page and the command have in common. */
export const HEADINGS = {
  leaders: "Leaders",
  outages: "Outages",
  warnings: "Warnings",
  otherWarnings: "Other warnings",
  warningsOfOutage: "Warnings before and during it",
  errors: "Errors that no pattern matches",
  missing: "What would tell more",
  servers: "Servers",
  clocks: "Clocks",
};

/** Returns `file:line`, which editors and terminals can open. */
export const where = ({ files }: LogsReport, { file, line }: LogPlace): string => `${files[file]?.name}:${line}`;

/** Lists lines, and names each file once: `s1.log:4,9 s2.log:7`. */
export const whereAll = (report: LogsReport, places: readonly LogPlace[]): string =>
  [...new Set(places.map(({ file }) => file))]
    .map((file) => `${report.files[file]?.name}:${places.flatMap((place) => (place.file === file ? place.line : []))}`)
    .join(" ");

/** Returns true if there is something to report. A server that fails to start has an alert, and may have no facts. */
export const isUnderstood = ({ files, alerts }: LogsReport): boolean =>
  alerts.length > 0 || files.some(({ facts }) => facts > 0);

export const hasFindings = ({ verdicts }: LogsReport): boolean => verdicts.some(({ findings }) => findings.length > 0);

/**
 * Combines the verdicts. Hardly any log has evidence for every property, so the logs hold if one property holds and
 * nothing looks wrong.
 */
export function overall(report: LogsReport): "holds" | "broken" | "unknown" {
  const has = (wanted: string) => report.verdicts.some(({ outcome }) => outcome === wanted);
  if (has("broken")) return "broken";
  return has("holds") && !hasFindings(report) && report.alerts.length === 0 ? "holds" : "unknown";
}

/**
 * Returns the earliest finding that breaks a property, in `part` if that is given. Later ones often only follow from
 * it.
 */
export function firstViolation({ verdicts }: LogsReport, part?: number): LogFinding | undefined {
  return verdicts
    .flatMap(({ outcome, findings }) => (outcome === "broken" ? findings : []))
    .filter((finding) => part === undefined || finding.part === part)
    .sort((a, b) => a.part - b.part || a.fact - b.fact)[0];
}

/** Sums up the verdicts in one sentence. */
export function safetySentence(report: LogsReport): string {
  const { verdicts, alerts } = report;
  const counted = (wanted: string) => verdicts.filter(({ outcome }) => outcome === wanted).length;
  if (counted("broken") > 0) return `${count(counted("broken"), "property is", "properties are")} violated.`;
  if (hasFindings(report)) return "Some lines look wrong, but these logs do not prove it.";
  if (alerts.length > 0) return "No property is proved violated, but the alert stands.";
  if (counted("holds") === 0) return "These logs have too little information for a verdict on safety.";
  const rest = counted("unknown") > 0 ? `, ${counted("unknown")} without a verdict` : "";
  return `No violation found: ${count(counted("holds"), "property holds", "properties hold")}${rest}.`;
}

export const worstFirst = (outages: readonly LogOutage[]): LogOutage[] => outages.toSorted((a, b) => a.rank - b.rank);

/** Returns the outage that a reader sees first. The first election of a new cluster is no incident. */
export const worstOutage = ({ outages }: LogIncident): LogOutage | undefined =>
  worstFirst(outages).find(({ cause, to }) => cause.id !== "first-start" || !to);

/** Returns an outage's length in words; empty if the lines do not tell it. */
export const lengthOf = ({ length }: LogOutage): string =>
  length && (length.least >= 1_000 || (length.most ?? length.likely) !== null) ? length.text : "";

/** Returns an outage's cause, and who had no leader unless that is the cluster. */
export const outageName = ({ cause, scope, servers }: LogOutage): string =>
  `${cause.id === "unknown" ? "unknown cause" : cause.title}${scope === "servers" ? `, seen by ${servers.join(", ")}` : ""}`;

export const outageTitle = (outage: LogOutage): string =>
  [outageName(outage), lengthOf(outage)].filter(Boolean).join(", ");

/** A sentence without lines is about what the logs lack. */
export const isInferred = ({ basis, places }: LogStatement): boolean => basis === "inferred" && places.length > 0;

export const allWarnings = ({ outages, warnings }: LogIncident): LogWarning[] => [
  ...outages.flatMap((outage) => outage.warnings),
  ...warnings,
];

export const timesOf = ({ from, to }: LogWarning): string =>
  from.text === to.text ? from.text : `${from.text} to ${to.text}`;
