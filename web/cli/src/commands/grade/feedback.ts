// The feedback for a student: as plain text, for Gradescope, and for GitHub Classroom. It names no seed and no failure's file, so the staff
// can use the same seeds for the next submission.

import { count, sentence } from "@splitbrain/shared/format.js";
import { escapeLine } from "../../io/terminal.js";
import { earned, hasVerdict, type Mark, type MarkedItem, rounded, type Sheet, totalOf } from "./marks.js";

/** A longer reason is cut. A compiler's errors take a few lines. */
const MAX_REASON_LENGTH = 2000;
const INCOMPLETE = "Some tests have NO VERDICT, so these points are only a lower bound. Ask the staff.";

const FORMATS: Readonly<Record<string, (sheet: Sheet) => string>> = {
  "feedback.txt": asText,
  "results.json": (sheet) => asJson(forGradescope(sheet)),
  "classroom.json": (sheet) => asJson(forClassroom(sheet)),
};

export const FEEDBACK_FILES: readonly string[] = Object.keys(FORMATS);

/** Returns the files for a student, by their names. */
export const feedbackFiles = (sheet: Sheet): Record<string, string> =>
  Object.fromEntries(Object.entries(FORMATS).map(([name, format]) => [name, format(sheet)]));

export const asJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/** Returns the total and each item's points and failures, as text. */
function asText(sheet: Sheet): string {
  const items = sheet.items.map(
    (item) => `${item.name}: ${earned(item)} of ${rounded(item.points)}\n${messageOf(item).replaceAll(/^/gm, "  ")}`,
  );
  return `${[headline(sheet), ...items].join("\n\n")}\n`;
}

/** Returns Gradescope's results.json: https://gradescope-autograders.readthedocs.io/en/latest/specs/. */
const forGradescope = (sheet: Sheet) => ({
  score: totalOf(sheet).score,
  output: headline(sheet),
  // What the command prints is for the staff.
  stdout_visibility: "hidden",
  tests: sheet.items.map((item) => ({
    name: item.name,
    score: earned(item),
    max_score: rounded(item.points),
    output: messageOf(item),
  })),
});

/** Returns what the action classroom-resources/autograding-grading-reporter reads, once it is encoded as Base64. */
const forClassroom = (sheet: Sheet) => ({
  version: 1,
  status: statusOf(sheet.items.flatMap(({ marks }) => marks)),
  max_score: totalOf(sheet).max,
  tests: sheet.items.map((item) => ({
    name: item.name,
    status: statusOf(item.marks),
    score: earned(item),
    message: messageOf(item),
  })),
});

/** Returns GitHub Classroom's word for these marks together. */
function statusOf(marks: readonly Mark[]): "pass" | "fail" | "error" {
  if (marks.some(({ verdict }) => verdict === "not judged")) return "error";
  return marks.some(({ verdict }) => verdict === "failed") ? "fail" : "pass";
}

/** Returns the first sentence of the feedback: the total, and whether it is final. */
function headline(sheet: Sheet): string {
  const { score, max } = totalOf(sheet);
  return `${score} of ${count(max, "point")}.${sheet.items.every(hasVerdict) ? "" : ` ${INCOMPLETE}`}`;
}

/** Returns a sentence for each test of the item that did not pass, or one that says that all passed. */
function messageOf({ marks }: MarkedItem): string {
  const lines = marks
    .filter(({ why }) => why !== undefined)
    .map(
      ({ test, verdict, why = "" }) =>
        `${test}: ${verdict === "not judged" ? "no verdict" : verdict}. ${reasonForStudent(why)}`,
    );
  const passed = marks.filter(({ verdict }) => verdict === "passed");
  return lines.length > 0 ? lines.join("\n") : `${count(passed.length, "test")} passed.`;
}

/** Makes the reason of a failure fit to be shown. It can quote what a test printed, and some tests print their seed. */
function reasonForStudent(why: string): string {
  const lines = why.replaceAll(/\b(seed\W{1,3})\d+/gi, "$1…").split("\n");
  // People print these files on terminals too.
  const text = lines.map(escapeLine).join("\n");
  if (text.length > MAX_REASON_LENGTH) return `${text.slice(0, MAX_REASON_LENGTH)} …`;
  // Several lines are a compiler's output, and the name of a file keeps its case.
  return text.includes("\n") || /^(\S+\.go:|\S*mr-)/.test(text) ? text : sentence(text);
}
