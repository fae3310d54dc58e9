// The tables of a class: the points of each student, and how often each rule was violated.

import { csvRow } from "@splitbrain/shared/csv.js";
import { count } from "@splitbrain/shared/format.js";
import { escapeLine } from "../../io/terminal.js";
import { earned, hasVerdict, rounded, type Sheet, totalOf } from "./marks.js";
import type { Skipped } from "./submissions.js";

export const MAX_NOTE_LENGTH = 400;

type Row = readonly (string | number)[];

const WHY_SKIPPED: Readonly<Record<Skipped["reason"], string>> = {
  archive: "it is an archive. Unpack it into a folder",
  hidden: "its name begins with a dot",
  metadata: "macOS adds this folder to archives",
  other: "it is neither a folder nor a .wasm file",
};

type Table = (sheets: readonly Sheet[], skipped: readonly Skipped[]) => string;

/** The files of the tables, by their names. Each function gets the sheets of all students, in the order of their names. */
export const TABLES: Readonly<Record<string, Table>> = {
  "class.txt": (sheets, skipped) => `${classLines(sheets, skipped).map(escapeLine).join("\n")}\n`,
  "class.csv": (sheets) => asCsv(pointRows(sheets, "not judged")),
  "rules.csv": (sheets) => asCsv(ruleRows(sheets)),
};

/** Returns the results for `--json`. As in the tables, an item without a verdict has no points. */
export const resultsJson = (sheets: readonly Sheet[], skipped: readonly Skipped[]) => ({
  submissions: sheets.map((sheet) => ({
    student: sheet.student,
    points: sheet.items.every(hasVerdict) ? totalOf(sheet).score : null,
    maxPoints: totalOf(sheet).max,
    items: sheet.items.map((item) => ({
      name: item.name,
      points: hasVerdict(item) ? earned(item) : null,
      maxPoints: rounded(item.points),
      tests: item.marks,
    })),
  })),
  skipped,
});

export const skippedLines = (skipped: readonly Skipped[]): string[] =>
  skipped.map(({ name, reason }) => `${name} is skipped: ${WHY_SKIPPED[reason]}.`);

/** Returns both tables, the first reason of each submission without a verdict, and what was skipped. */
export function classLines(sheets: readonly Sheet[], skipped: readonly Skipped[]): string[] {
  const rules = ruleRows(sheets);
  const open = sheets.flatMap(({ student, items }) => {
    const mark = items.flatMap(({ marks }) => marks).find(({ verdict }) => verdict === "not judged");
    return mark ? [oneLine(`${student} has no verdict. ${mark.test}: ${mark.why}`).slice(0, MAX_NOTE_LENGTH)] : [];
  });
  return [
    ...aligned(pointRows(sheets, "no verdict")),
    "",
    ...(rules.length > 1 ? aligned(rules) : ["No rule was violated."]),
    "",
    `${count(sheets.length, "submission")}, ${open.length} without a verdict.`,
    ...open,
    ...skippedLines(skipped),
  ];
}

/** Returns a heading, and for each student the points of each item and the total. `missing` replaces points without a verdict. */
const pointRows = (sheets: readonly Sheet[], missing: string): Row[] => [
  ["student", ...(sheets[0]?.items ?? []).map(({ name }) => name), "total"],
  ...sheets.map((sheet) => [
    sheet.student,
    ...sheet.items.map((item) => (hasVerdict(item) ? earned(item) : missing)),
    sheet.items.every(hasVerdict) ? totalOf(sheet).score : missing,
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
function aligned(rows: readonly Row[]): string[] {
  const cells = rows.map((row) => row.map((cell) => oneLine(String(cell))));
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => row[column]?.length ?? 0)));
  const padded = (cell: string, column: number) => cell[column === 0 ? "padEnd" : "padStart"](widths[column] ?? 0);
  return cells.map((row) => row.map(padded).join("  "));
}

/** Puts a text on one line. It is escaped here already, because the width of a column depends on that. */
const oneLine = (text: string): string => escapeLine(text.replaceAll(/\s+/g, " "));

const asCsv = (rows: readonly Row[]): string =>
  rows.map((row) => csvRow(row.map((cell) => (typeof cell === "number" ? cell : oneLine(cell))))).join("");
