// The report of an error in a MapReduce program: its place in the code, and the record that caused it.

import { count, cut, inQuotes } from "@splitbrain/shared/format.js";
import { placeOf } from "@splitbrain/shared/jobs/scripts.js";
import type { ProgramSource } from "./program-source.js";

const MAX_QUOTE = 200;
export const VALUES_QUOTED = 10;

export interface Place {
  readonly line: number | null;
  readonly column: number | null;
}

export type QuotedRecord =
  | { readonly kind: "input"; readonly file: string; readonly line: number | null; readonly text: string }
  | {
      readonly kind: "group";
      readonly key: string;
      readonly values: readonly string[];
      readonly quotedValues?: readonly string[];
      readonly count: number;
    };

export interface Problem extends Place {
  readonly message: string;
  readonly record: QuotedRecord | null;
}

/**
 * Returns the lines of the report. The first begins with `file:line:column`, which editors and terminals can follow.
 */
export function problemLines(
  { name, code, language }: ProgramSource,
  { message, line, column, record }: Problem,
): string[] {
  const at = code && line && language === "python" ? placeOf(code, line) : { name, line };
  const place = [at.name, at.line, line && column].filter((part) => part !== null).join(":");
  const source = line === null ? undefined : code?.split(/\r?\n/)[line - 1]?.trim();
  return [
    `${place}: ${message}`,
    ...(source ? [`  in the code    ${cut(source, MAX_QUOTE)}`] : []),
    ...(record ? [recordLine(record)] : []),
  ];
}

/** Reports several skipped records. An error that they share is given once, above those records. */
export function skippedLines(source: ProgramSource, problems: readonly Problem[]): string[] {
  const reports = new Map<string, string[]>();
  for (const { record, ...error } of problems) {
    const heading = problemLines(source, { ...error, record: null });
    const key = heading.join("\n");
    const lines = reports.get(key) ?? heading;
    if (record) lines.push(recordLine(record));
    reports.set(key, lines);
  }
  return [...reports.values()].flat();
}

function recordLine(record: QuotedRecord): string {
  if (record.kind === "input")
    return `  on the record  ${record.file}${record.line === null ? "" : `:${record.line}`}: ${cut(record.text, MAX_QUOTE)}`;
  const first = (record.quotedValues ?? record.values).slice(0, VALUES_QUOTED);
  const values = [...first, ...(record.count > VALUES_QUOTED ? ["…"] : [])].map((value) => value || '""').join(", ");
  return `  on the key     ${inQuotes(cut(record.key, MAX_QUOTE))}, with ${count(record.count, "value")}: ${cut(values, MAX_QUOTE)}`;
}
