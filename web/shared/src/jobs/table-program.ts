// Writes a first program for the user's table. Nothing of the file enters the code but identifiers that are made here.

import { hasQuotedLineBreak, hasTableName, headAfter, isNumeric, linesAboveHeader, tableIn } from "./advice.js";
import type { Records } from "./programs.js";
import type { InputFile } from "./splits.js";

export interface TableProgram {
  readonly code: string;
  /** Whether the first line must be skipped. */
  readonly hasHeader: boolean;
  /** What `map` must get. */
  readonly records: Records;
}

/** What a program must know of a table. */
interface Layout {
  readonly delimiter: string;
  readonly names: readonly string[];
  /** The number of lines above the header; null without a header. */
  readonly above: number | null;
}

const MAX_NAME_LENGTH = 30;

/**
 * Returns a program that counts the rows of the tables in `files` by one column. Returns null if there is no table, or
 * if the tables differ, so that one program would misread some of them.
 */
export function tableProgramFor(files: readonly InputFile[]): TableProgram | null {
  const [table, ...others] = files.flatMap((file) => examined(file) ?? []);
  if (!table) return null;
  const { layout, rows } = table;
  if (others.some((other) => JSON.stringify(other.layout) !== JSON.stringify(layout))) return null;

  const { delimiter, names, above } = layout;
  const key = names[keyColumnOf(rows, names.length)];
  const records = above || hasQuotedLineBreak(files) ? "whole" : "lines";
  const record = records === "whole" ? "text" : "line";
  const withoutTitle = above
    ? `  // The data begins in line ${above + 2}.\n  text = text.split("\\n").slice(${above + 1}).join("\\n");\n`
    : "";
  const code = `// "optional" is a text that may be empty.
// Write "number" to compute with a column.
const COLUMNS = {
${names.map((name) => `  ${name}: "optional",`).join("\n")}
};

function map(key, ${record}, emit) {
${withoutTitle}  const rows = parseRows(${record}, COLUMNS, ${JSON.stringify(delimiter)});
  // Change this to count by another column.
  for (const row of rows)
    emit(row.${key} || "(empty)", 1);
}

function reduce(key, values) {
  return values.reduce((a, b) => a + b);
}
`;
  return { code, hasHeader: above === 0, records };
}

/** Whether `code` splits a row with regard to quotes. */
export const hasSplitter = (code: string): boolean => code.includes("parseRows(");

/** Returns the layout of a table and its first rows of data; null if the file is no table. */
function examined(file: InputFile): { layout: Layout; rows: (readonly string[])[] } | null {
  const above = linesAboveHeader(file);
  const table = tableIn(headAfter(file, above ?? 0));
  if (!table || (above === null && !hasTableName(file))) return null;

  const { delimiter, rows } = table;
  const [first = []] = rows;
  const names = identifiersFor(above === null ? first.map(() => "") : first);
  return { layout: { delimiter, names, above }, rows: above === null ? rows : rows.slice(1) };
}

function identifiersFor(titles: readonly string[]): string[] {
  // An object literal cannot have a property of this name.
  const taken = new Set(["__proto__"]);
  return titles.map((title, i) => {
    const visible = title.toLowerCase().replace(/\p{Default_Ignorable_Code_Point}/gu, "");
    const words = visible.match(/\p{ID_Continue}+/gu) ?? [`column${i + 1}`];
    const stem = [...words.join("_")].slice(0, MAX_NAME_LENGTH).join("");
    let name = /^[\p{ID_Start}_]/u.test(stem) ? stem : `_${stem}`;
    if (taken.has(name)) name += `_${i + 1}`;
    while (taken.has(name)) name += "_";
    taken.add(name);
    return name;
  });
}

/** Returns the column of words that has the fewest different values, but more than one. */
function keyColumnOf(rows: readonly (readonly string[])[], columns: number): number {
  const sizes = Array.from({ length: columns }, (_, i) => {
    const { size } = new Set(rows.map((row) => row[i]));
    return size > 1 && !rows.some((row) => isNumeric(row[i])) ? size : Infinity;
  });
  return sizes.indexOf(Math.min(...sizes));
}
