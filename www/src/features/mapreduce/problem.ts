// An error of a program in words, with the record that caused it.

import { count, cut, inQuotes } from "@splitbrain/shared/format.js";
import { headerOf, tableIn } from "@splitbrain/shared/jobs/advice.js";
import type { Program } from "@splitbrain/shared/jobs/language.js";
import { placeOf } from "@splitbrain/shared/jobs/scripts.js";
import { headerIn, type InputFile } from "@splitbrain/shared/jobs/splits.js";
import type { Problem } from "../../model/job.js";

type Quoted = NonNullable<Problem["record"]>;

const MAX_QUOTED = 200;
const MAX_KEY_IN_LABEL = 24;

/**
 * Formats a position in the program as the prefix of an error: ` at line 3, column 7: `. Unknown parts are left out.
 */
export function positionText({ line, column }: Pick<Problem, "line" | "column">, program: Program | null): string {
  if (line === null) return ": ";
  if (program?.language === "python") {
    const place = placeOf(program.code, line);
    return ` at line ${place.line} of ${place.name}: `;
  }
  return column === null ? ` at line ${line}: ` : ` at line ${line}, column ${column}: `;
}

export function quoteOf(record: Quoted): { where: string; text: string } {
  if (record.kind === "input")
    return {
      where: record.line === null ? record.file : `${record.file}, line ${record.line}`,
      text: cut(record.text, MAX_QUOTED),
    };
  const values = (record.quotedValues ?? record.values).join(", ") + (record.count > record.values.length ? ", …" : "");
  const text = record.values.some(Boolean) ? `${record.key} → [${values}]` : record.key;
  return { where: `A key with ${count(record.count, "value")}`, text: cut(text, MAX_QUOTED) };
}

/** Names the button that skips bad records. For `reduce`, a record is a key with all its values, the good ones too. */
export function skipLabelOf({ task, record }: Problem): string {
  const label = "Run without bad records";
  if (task?.phase !== "reduce" || record?.kind !== "group") return label;
  return `${label}: drop the whole key ${inQuotes(cut(record.key, MAX_KEY_IN_LABEL))}`;
}

/** Whether the record is the header of one of the tables `files`, or a group that only their headers can have made. */
export function isFromHeader(record: Quoted, files: readonly InputFile[]): boolean {
  if (record.kind === "input") {
    const file = files.find(({ name }) => name === record.file);
    if (!file || headerOf(file) === null) return false;
    return record.line === (file.firstLine ?? 1) + headerIn(file.text).lines - 1;
  }
  const tables = files.filter((file) => headerOf(file) !== null);
  const names = tables.flatMap((file) => tableIn(file)?.rows[0] ?? []);
  return names.includes(record.key) && record.count <= files.length;
}
