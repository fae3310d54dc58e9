// The tables of a class: the points of each student, the causes of what did not pass, and the tests that the staff must
// run natively.

import { csvRow } from "@splitbrain/shared/csv.js";
import { FAILURE_CLASSES, type FailureClass } from "@splitbrain/shared/failure-class.js";
import { count } from "@splitbrain/shared/format.js";
import { escapeLine } from "../../../io/terminal.js";
import { distinctMarks, isFinal, isUntested, type Mark, type Sheet } from "./marks.js";
import { coursePointsOf, isGraded, maxOf, pointsOf, rounded, totalOf, untestedPointsOf } from "./points.js";
import type { Skipped } from "./submissions.js";

const MAX_NOTE_LENGTH = 400;

export type Row = readonly (string | number)[];

const WHY_SKIPPED: Readonly<Record<Skipped["reason"], string>> = {
  archive: "it is an archive. Unpack it into a folder",
  hidden: "its name begins with a dot",
  metadata: "macOS adds this folder to archives",
  other: "it is neither a folder nor a .wasm file",
};

const CLASSES = Object.keys(FAILURE_CLASSES) as FailureClass[];
/** It stands for the lab, the class or the cause that a sheet of release 86b51139 does not have. */
const UNKNOWN = "unknown";
const LEGEND = [
  "course: the course's test would fail too.",
  "missed: found by a check or a fault that we added.",
  "limit: not tested, so it may pass or fail.",
];
const COUNT_COLUMNS: Readonly<Record<FailureClass, string>> = {
  course: "course failures",
  missed: "missed failures",
  limit: "not tested",
};

type Table = (sheets: readonly Sheet[], skipped: readonly Skipped[]) => string;

/**
 * The files of the tables, by their names. Each function gets the sheets of all students, in the order of their names.
 */
export const TABLES: Readonly<Record<string, Table>> = {
  "class.txt": (sheets, skipped) => `${classLines(sheets, skipped).map(escapeLine).join("\n")}\n`,
  "class.csv": (sheets) => asCsv(classRows(sheets)),
  "causes.csv": (sheets) => asCsv(causeRows(sheets)),
  "rules.csv": (sheets) => asCsv(ruleRows(sheets)),
};

/** Returns the results for `--json`. As in the tables, an item without a verdict has no points. */
export const resultsJson = (sheets: readonly Sheet[], skipped: readonly Skipped[]) => ({
  submissions: sheets.map(({ student, items }) => ({
    student,
    points: totalOf(items, pointsOf),
    maxPoints: maxOf(items),
    coursePoints: totalOf(items, coursePointsOf),
    untestedPoints: totalOf(items, untestedPointsOf),
    items: items.map((item) => ({
      name: item.name,
      points: pointsOf(item),
      maxPoints: rounded(item.points),
      coursePoints: coursePointsOf(item),
      untestedPoints: untestedPointsOf(item),
      tests: item.marks,
      warnings: item.warnings ?? [],
    })),
  })),
  skipped,
});

export const skippedLines = (skipped: readonly Skipped[]): string[] =>
  skipped.map(({ name, reason }) => `${name} is skipped: ${WHY_SKIPPED[reason]}.`);

/** Returns the text of class.txt. It ends with what the staff must act on. */
export function classLines(sheets: readonly Sheet[], skipped: readonly Skipped[]): string[] {
  const causes = causeRows(sheets);
  const ofStudents = sheets.flatMap((sheet) =>
    causesOf(sheet) ? oneLine(`${sheet.student}: ${causesOf(sheet)}`) : [],
  );
  const open = sheets.filter(({ items }) => !isGraded(items));
  const sections = [
    aligned([pointHeading(sheets), ...sheets.map((sheet) => pointRow(sheet, "no verdict"))], 1),
    causes.length > 1 ? [...aligned(causes, 3), "", ...LEGEND] : ["No test failed."],
    ofStudents,
    nativeLines(sheets),
    [
      `${count(sheets.length, "submission")}, ${open.length} without a verdict.`,
      ...open.map(whyOpen),
      ...skippedLines(skipped),
    ],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));
}

const pointHeading = (sheets: readonly Sheet[]): Row => [
  "student",
  ...(sheets[0]?.items ?? []).map(({ name }) => name),
  "total",
  "course alone",
  "untested points",
];

/** `missing` replaces points without a verdict. */
const pointRow = ({ student, items }: Sheet, missing: string): Row => [
  student,
  ...items.map((item) => pointsOf(item) ?? missing),
  totalOf(items, pointsOf) ?? missing,
  totalOf(items, coursePointsOf) ?? (isGraded(items) ? UNKNOWN : missing),
  totalOf(items, untestedPointsOf) ?? missing,
];

/** Returns the points, followed by the number of tests in each class and by the causes. */
const classRows = (sheets: readonly Sheet[]): Row[] => [
  [...pointHeading(sheets), ...CLASSES.map((name) => COUNT_COLUMNS[name]), "causes"],
  ...sheets.map((sheet) => [
    ...pointRow(sheet, "not judged"),
    ...CLASSES.map((name) => findingsIn(sheet).filter((finding) => finding.class === name).length),
    causesOf(sheet),
  ]),
];

/** Returns the tests of a student that failed or were not tested. */
const findingsIn = ({ student, items }: Sheet) =>
  distinctMarks(items)
    .filter((mark) => mark.verdict === "failed" || isUntested(mark))
    .map((mark) => ({
      student,
      lab: mark.lab || UNKNOWN,
      class: mark.class ?? (mark.verdict === "failed" ? UNKNOWN : "limit"),
      cause: mark.cause ?? mark.rule ?? UNKNOWN,
      rule: mark.rule,
    }));

type Finding = ReturnType<typeof findingsIn>[number];

/** Groups findings by a key, and counts the students and the tests of each group. The commonest is first. */
function tally(findings: readonly Finding[], keyOf: (finding: Finding) => string[]) {
  const groups = new Map<string, { key: string[]; students: Set<string>; tests: number }>();
  for (const finding of findings) {
    const key = keyOf(finding);
    const { students, tests } = groups.get(key.join("\0")) ?? { students: new Set<string>(), tests: 0 };
    groups.set(key.join("\0"), { key, students: students.add(finding.student), tests: tests + 1 });
  }
  return [...groups]
    .sort(([a, one], [b, other]) => other.students.size - one.students.size || (a < b ? -1 : 1))
    .map(([, { key, students, tests }]) => ({ key, students: students.size, tests }));
}

/** Splits findings by class, the gravest first. */
const byClass = (findings: readonly Finding[]): Finding[][] =>
  [UNKNOWN, ...CLASSES].map((name) => findings.filter((finding) => finding.class === name));

function causeRows(sheets: readonly Sheet[]): Row[] {
  const all = sheets.flatMap(findingsIn);
  const rows = [...new Set(all.map(({ lab }) => lab))]
    .sort()
    .flatMap((lab) => byClass(all.filter((finding) => finding.lab === lab)))
    .flatMap((findings) => tally(findings, (finding) => [finding.lab, finding.class, finding.cause]));
  return [
    ["lab", "class", "cause", "students", "tests"],
    ...rows.map(({ key, students, tests }) => [...key, students, tests]),
  ];
}

/** Returns a heading, and for each rule the number of students who violated it and of their tests that it failed. */
export function ruleRows(sheets: readonly Sheet[]): Row[] {
  const failures = sheets.flatMap(findingsIn).filter(({ rule }) => rule);
  const rows = tally(failures, ({ rule = "" }) => [rule]);
  return [["rule", "students", "tests"], ...rows.map(({ key, students, tests }) => [...key, students, tests])];
}

/** Returns a student's causes on one line: `panic (course, 2 tests); lost put (missed, 1 test)`. */
const causesOf = (sheet: Sheet): string =>
  byClass(findingsIn(sheet))
    .flatMap((findings) => tally(findings, (finding) => [finding.cause, finding.class]))
    .map(({ key: [cause, name], tests }) => `${cause} (${name}, ${count(tests, "test")})`)
    .join("; ");

/** Lists each test that was not tested in full, with its command. */
function nativeLines(sheets: readonly Sheet[]): string[] {
  const whatIsOpen = ({ class: kind, cause }: Mark) => (kind === "limit" ? cause : "not every seed has a verdict");
  const lines = sheets.flatMap(({ student, items }) =>
    distinctMarks(items).flatMap((mark) =>
      mark.native ? [oneLine(`${student}, ${mark.lab}, ${mark.test}: ${whatIsOpen(mark)}`), `  ${mark.native}`] : [],
    ),
  );
  const heading =
    "These were not tested in full, and cost no points. Run them natively, in the folder of the submissions:";
  return lines.length > 0 ? [heading, ...lines] : [];
}

/** Returns the first reason why a submission has no total. */
function whyOpen({ student, items }: Sheet): string {
  const marks = items.filter((item) => pointsOf(item) === null).flatMap((item) => item.marks);
  const mark = marks.find((one) => !isFinal(one)) ?? marks.find(isUntested);
  const why = mark?.unfinished
    ? "It fails, but the grading ended before it could tell whether the course's test does."
    : mark?.why;
  return oneLine(`${student} has no verdict. ${mark?.test}: ${why}`).slice(0, MAX_NOTE_LENGTH);
}

/** Formats rows as columns: the first `texts` at the left, and the others at the right. */
export function aligned(rows: readonly Row[], texts: number): string[] {
  const cells = rows.map((row) => row.map((cell) => oneLine(String(cell))));
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => row[column]?.length ?? 0)));
  const padded = (cell: string, column: number) => cell[column < texts ? "padEnd" : "padStart"](widths[column] ?? 0);
  return cells.map((row) => row.map(padded).join("  "));
}

/** Puts a text on one line. It is escaped here already, because the width of a column depends on that. */
export const oneLine = (text: string): string => escapeLine(text.replaceAll(/\s+/g, " "));

export const asCsv = (rows: readonly Row[]): string =>
  rows.map((row) => csvRow(row.map((cell) => (typeof cell === "number" ? cell : oneLine(cell))))).join("");
