// Writes a first program for the user's table. Nothing of the file enters the code but identifiers that are made here.

import { hasTableName, headerOf, isNumeric, tableIn } from "./advice.js";
import type { InputFile } from "./splits.js";

export interface TableProgram {
  readonly code: string;
  /** Whether the first line must be skipped. */
  readonly hasHeader: boolean;
}

const MAX_NAME_LENGTH = 30;
/** The editor shows about this many characters in a line. */
const WIDTH = 42;
/** The words of JavaScript, and the names that a program needs. */
const RESERVED =
  `arguments await break case catch class const continue debugger default delete do else enum eval export extends false
  finally for function if implements import in instanceof interface let new null package private protected public return static super
  switch this throw true try typeof undefined var void while with yield console count emit key line`.split(/\s+/);

/** Returns a program that counts the rows of the first table in `files` by one column; null if there is no table. */
export function tableProgramFor(files: readonly InputFile[]): TableProgram | null {
  for (const file of files) {
    const table = tableIn(file);
    const header = table && headerOf(file);
    if (!table || (header === null && !hasTableName(file))) continue;
    const { delimiter, rows } = table;
    const names = identifiersFor(header === null ? (rows[0] ?? []).map(() => "") : cellsIn(header, delimiter));
    const key = names[keyColumnOf(header === null ? rows : rows.slice(1), names.length)];
    const code = `function map(key, line, emit) {
  if (line === "") return;
${destructuring(names)}
  // Change this to count by another
  // column. Every cell is a text.
  emit(${key}, 1);
}

function reduce(key, values) {
  return values.reduce((a, b) => a + b);
}

${splitterFor(delimiter)}`;
    return { code, hasHeader: header !== null };
  }
  return null;
}

/** Whether `code` has the function that splits a row with regard to quotes. */
export const hasSplitter = (code: string): boolean => code.includes("function cellsOf(");

/** Matches a cell, with or without quotes, and the delimiter after it. */
function cellPattern(delimiter: string): string {
  const end = { "\t": "\\t", "|": "\\|" }[delimiter] ?? delimiter;
  return `"((?:[^"]|"")*)"${end}|([^${end}]*)${end}`;
}

const cellsIn = (line: string, delimiter: string): string[] =>
  [...(line + delimiter).matchAll(new RegExp(cellPattern(delimiter), "g"))].map(([cell]) => cell);

const splitterFor = (delimiter: string) => `// Splits a row, but not inside quotes.
function cellsOf(line) {
  const cell = /${cellPattern(delimiter)}/g;
  const row = \`\${line}${delimiter.replace("\t", "\\t")}\`;
  return [...row.matchAll(cell)].map(
    ([, quoted, plain]) =>
      plain ?? quoted.replaceAll('""', '"'),
  );
}
`;

/** The names are in lower case, so that none hides a global such as `Number`. */
function identifiersFor(titles: readonly string[]): string[] {
  const taken = new Set(RESERVED);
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

function destructuring(names: readonly string[]): string {
  const short = `  const [${names.join(", ")}] = cellsOf(line);`;
  if (short.length <= WIDTH) return short;
  const lines: string[] = [];
  for (const name of names) {
    const last = lines.at(-1);
    if (last && last.length + name.length + 2 <= WIDTH) lines[lines.length - 1] = `${last} ${name},`;
    else lines.push(`    ${name},`);
  }
  return ["  const [", ...lines, "  ] = cellsOf(line);"].join("\n");
}
