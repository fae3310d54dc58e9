// The tables and the feedback in the gradings that release 86b51139 stored. These have no manifest, so a file is
// recognised by writing it again from its sheets. Nothing here reaches the disk, and the wording must never change.

import { count } from "@splitbrain/shared/format.js";
import { aligned, asCsv, oneLine, type Row, ruleRows } from "./class-table.js";
import { asJson } from "./feedback.js";
import type { Mark, MarkedItem, Sheet } from "./marks.js";
import { maxOf, rounded, totalOf } from "./points.js";

const NOT_JUDGED = "not judged";

/** Returns the tables, by their names. */
export function storedTables(sheets: readonly Sheet[]): Record<string, string> {
  const points: Row[] = [
    ["student", ...(sheets[0]?.items ?? []).map(({ name }) => name), "total"],
    ...sheets.map(({ student, items }) => [
      student,
      ...items.map((item) => (openMark([item]) ? NOT_JUDGED : earned(item))),
      openMark(items) ? NOT_JUDGED : (totalOf(items, earned) ?? 0),
    ]),
  ];
  const rules = ruleRows(sheets);
  const open = sheets.flatMap(({ student, items }) => {
    const mark = openMark(items);
    return mark ? [oneLine(`${student} is not judged. ${mark.test}: ${mark.why}`).slice(0, 400)] : [];
  });
  const lines = [
    ...aligned(points, 1),
    "",
    ...(rules.length > 1 ? aligned(rules, 1) : ["No rule broke."]),
    "",
    `${count(sheets.length, "submission")}, ${open.length} not judged.`,
    ...open,
  ];
  return { "class.txt": `${lines.join("\n")}\n`, "class.csv": asCsv(points), "rules.csv": asCsv(rules) };
}

/** Returns the files for a student, by their names. */
export function storedFeedback({ items }: Sheet): Record<string, string> {
  const score = totalOf(items, earned);
  const max = maxOf(items);
  const caveat = openMark(items) ? " NOT JUDGED in full, so these points are only a lower bound. Ask the staff." : "";
  const headline = `${score} of ${count(max, "point")}.${caveat}`;
  const texts = items.map(
    (item) => `${item.name}: ${earned(item)} of ${rounded(item.points)}\n${messageOf(item).replaceAll(/^/gm, "  ")}`,
  );
  return {
    "feedback.txt": `${[headline, ...texts].join("\n\n")}\n`,
    "results.json": asJson({
      score,
      output: headline,
      stdout_visibility: "hidden",
      tests: items.map((item) => ({
        name: item.name,
        score: earned(item),
        max_score: rounded(item.points),
        output: messageOf(item),
      })),
    }),
    "classroom.json": asJson({
      version: 1,
      status: statusOf(items),
      max_score: max,
      tests: items.map((item) => ({
        name: item.name,
        status: statusOf([item]),
        score: earned(item),
        message: messageOf(item),
      })),
    }),
  };
}

const marksWith = (verdict: Mark["verdict"], items: readonly MarkedItem[]): Mark[] =>
  items.flatMap(({ marks }) => marks).filter((mark) => mark.verdict === verdict);

const openMark = (items: readonly MarkedItem[]): Mark | undefined => marksWith(NOT_JUDGED, items)[0];

const statusOf = (items: readonly MarkedItem[]): string =>
  openMark(items) ? "error" : marksWith("failed", items).length > 0 ? "fail" : "pass";

function earned(item: MarkedItem): number {
  const passed = marksWith("passed", [item]).length;
  return passed && rounded((item.points * passed) / (item.marks.length - marksWith("skipped", [item]).length));
}

function messageOf(item: MarkedItem): string {
  const lines = item.marks.flatMap(({ test, verdict, why }) =>
    why === undefined ? [] : `${test}: ${verdict}. ${reasonOf(why)}`,
  );
  return lines.length > 0 ? lines.join("\n") : `${count(marksWith("passed", [item]).length, "test")} passed.`;
}

function reasonOf(why: string): string {
  const text = why.replaceAll(/\b(seed\W{1,3})\d+/gi, "$1…");
  if (text.length > 2000) return `${text.slice(0, 2000)} …`;
  if (text.includes("\n") || /^\S+\.go:/.test(text)) return text;
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? "" : "."}`;
}
