// The tables of a class: the points of each student, and which rule broke how often. A *sheet* has the marks of one student.

import { count } from "../parse-and-format/format.js";
import { printable } from "./feedback.js";
import { earned, isJudged, type Sheet, totalOf } from "./marks.js";

type Row = readonly (string | number)[];

const NOT_JUDGED = "not judged";

/** The files of the tables, by their names. Each function gets the sheets of all students, in the order of their names. */
export const TABLES = {
  "class.txt": asText,
  "class.csv": (sheets: readonly Sheet[]) => asCsv(pointRows(sheets)),
  "rules.csv": (sheets: readonly Sheet[]) => asCsv(ruleRows(sheets)),
};

/** Returns both tables as text, and the first reason of each submission that is not judged. */
function asText(sheets: readonly Sheet[]): string {
  const rules = ruleRows(sheets);
  const open = sheets.flatMap(({ student, items }) => {
    const mark = items.flatMap(({ marks }) => marks).find(({ verdict }) => verdict === NOT_JUDGED);
    return mark ? [oneLine(`${student} is not judged. ${mark.test}: ${mark.why}`).slice(0, 400)] : [];
  });
  const closing = [`${count(sheets.length, "submission")}, ${open.length} not judged.`, ...open].join("\n");
  return `${[aligned(pointRows(sheets)), rules.length > 1 ? aligned(rules) : "No rule broke.", closing].join("\n\n")}\n`;
}

/** Returns a heading, and for each student the points of each item and the total. What is not judged has no number. */
const pointRows = (sheets: readonly Sheet[]): Row[] => [
  ["student", ...(sheets[0]?.items ?? []).map(({ name }) => name), "total"],
  ...sheets.map((sheet) => [
    sheet.student,
    ...sheet.items.map((item) => (isJudged(item) ? earned(item) : NOT_JUDGED)),
    sheet.items.every(isJudged) ? totalOf(sheet).score : NOT_JUDGED,
  ]),
];

/** Returns a heading, and for each rule the number of students who broke it and of their tests that it failed. The commonest is first. */
function ruleRows(sheets: readonly Sheet[]): Row[] {
  const failures = sheets.flatMap(({ student, items }) =>
    items.flatMap(({ marks }) => marks.flatMap(({ rule, test }) => (rule ? [{ rule, student, test }] : []))),
  );
  const rows = [...new Set(failures.map(({ rule }) => rule))].sort().map((rule) => {
    const ofRule = failures.filter((failure) => failure.rule === rule);
    // A test can be in several items.
    const tests = new Set(ofRule.map(({ student, test }) => `${student}/${test}`));
    return [rule, new Set(ofRule.map(({ student }) => student)).size, tests.size] as const;
  });
  return [["rule", "students", "tests"], ...rows.sort((a, b) => b[1] - a[1])];
}

/** Formats rows as columns: the first at the left, and the others at the right. */
function aligned(rows: readonly Row[]): string {
  const cells = rows.map((row) => row.map((cell) => oneLine(String(cell))));
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => row[column]?.length ?? 0)));
  const padded = (cell: string, column: number) => cell[column === 0 ? "padEnd" : "padStart"](widths[column] ?? 0);
  return cells.map((row) => row.map(padded).join("  ")).join("\n");
}

/** Puts a text on one line that is safe to print. */
const oneLine = (text: string): string => printable(text).replaceAll(/\s+/g, " ");

/** Formats rows as CSV (RFC 4180). */
const asCsv = (rows: readonly Row[]): string => rows.map((row) => `${row.map(csvCell).join(",")}\r\n`).join("");

/** Formats a cell. A spreadsheet would run a text that begins with = + - or @ as a formula, so such a text gets an apostrophe first. */
function csvCell(cell: string | number): string {
  if (typeof cell === "number") return String(cell);
  // Where a spreadsheet splits at semicolons, a cell also begins after each of these.
  const text = oneLine(cell).replaceAll(/(^|;)(?=[\s"]*[=+\-@])/g, "$1'");
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
