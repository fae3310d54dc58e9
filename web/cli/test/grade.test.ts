// From the results of runs to points, tables and feedback, without a program.

import type { BugClass } from "@splitbrain/shared/failure-class.js";
import { expect, test } from "vitest";
import { TABLES } from "../src/addons/go-labs/grade/class-table.js";
import { feedbackFiles } from "../src/addons/go-labs/grade/feedback.js";
import type { Mark, MarkedItem } from "../src/addons/go-labs/grade/marks.js";
import { coursePointsOf, pointsOf, pointsSoFar, untestedPointsOf } from "../src/addons/go-labs/grade/points.js";
import { parseRubric } from "../src/addons/go-labs/grade/rubric.js";
import { TestRecord } from "../src/addons/go-labs/grade/test-record.js";
import type { Result } from "../src/addons/go-labs/run-test.js";

const passed: Result = { verdict: "passed", figures: [], failure: null };
const skipped: Result = { ...passed, verdict: "skipped" };
const limitAt = (cause: string): Result => ({ ...skipped, class: "limit", cause, whySkipped: "It is too much." });
const failing = (kind: BugClass, cause: string): Result => ({
  ...passed,
  verdict: "failed",
  failure: { class: kind, cause, why: "mr-out-4 has a line twice", at: 1, kept: null },
});
const [course, missed] = [failing("course", "panic"), failing("missed", "writes output in place")];
const [limit, timeout] = [limitAt("memory"), limitAt("real time")];
const CUT_OFF = { cause: "not finished", why: "It was cut off." };

const recordOf = (seeds: number, isExtra = false) =>
  new TestRecord({ kind: "own", name: "T", title: "T", isExtra }, { from: 1, to: seeds });

/** Returns the mark for the results of the seeds from 1 on. The result null stands for a seed that has not run. */
function markOf(...results: (Result | null)[]): Mark {
  const record = recordOf(results.length);
  for (const [i, result] of results.entries()) if (result) record.add(i + 1, result);
  return record.mark(CUT_OFF);
}

const extra = (result: Result): Mark => ({ ...markOf(result), extra: true });

const itemOf = (...marks: Mark[]): MarkedItem => ({
  name: "Lab",
  lab: "mr",
  points: 60,
  marks: marks.map((mark, i) => ({ ...mark, test: `T${i + 1}` })),
});

test("a failure of the course's test outranks an earlier one that the course misses, in whatever order the runs end", () => {
  const results = [missed, limit, course, failing("course", "later")];
  for (const order of ["0123", "3210", "2031"]) {
    const record = recordOf(4);
    for (const i of [...order].map(Number)) record.add(i + 1, results[i] ?? passed);
    expect(record.mark(CUT_OFF)).toEqual(markOf(missed, limit, course, null));
    expect(record.mark(CUT_OFF)).toMatchObject({ verdict: "failed", class: "course", cause: "panic", seed: 3 });
  }
});

test("a test stops only when no further seed can change its points", () => {
  const goesOn = (result: Result, isExtra = false) => {
    const record = recordOf(3, isExtra);
    record.add(1, result);
    return record.needsSeeds;
  };
  expect([passed, missed, limit].map((result) => goesOn(result))).toEqual([true, true, true]);
  expect([goesOn(course), goesOn(timeout), goesOn(missed, true)]).toEqual([false, false, false]);
});

test.each<[string, Mark[], (number | null)[]]>([
  ["a limit keeps its share", [markOf(passed), markOf(course), markOf(limit)], [40, 40, 20]],
  ["a test that skips itself has no share", [markOf(passed), markOf(course), markOf(skipped)], [30, 30, 0]],
  ["a limit with one seed hides no failure with another", [markOf(limit, course)], [0, 0, 0]],
  ["a limit with one seed is shown although another passes", [markOf(passed, limit)], [60, 60, 60]],
  ["nothing is tested", [markOf(limit), markOf(skipped)], [null, null, null]],
  ["a limit of this computer leaves no number", [markOf(passed), markOf(timeout)], [null, null, null]],
  ["only our condition fails", [markOf(passed), markOf(missed)], [30, 60, 0]],
  ["our extra test gives nothing by the course alone", [markOf(course), extra(missed)], [0, 0, 0]],
  ["only our extra test is tested", [markOf(limit), extra(passed)], [60, null, 30]],
  ["a seed that has not run could fail the course's test", [markOf(missed, null)], [null, null, null]],
  ["a mark of the release has no class", [markOf(passed), { test: "", verdict: "failed" }], [30, null, 0]],
])("the points, those by the course alone, and the untested ones: %s", (_, marks, expected) => {
  expect([pointsOf, coursePointsOf, untestedPointsOf].map((points) => points(itemOf(...marks)))).toEqual(expected);
});

test("the weight of a missed bug moves the points between the two totals, and an item's own weight comes first", () => {
  const item = itemOf(markOf(passed), markOf(course), extra(missed));
  expect([1, 0.5, 0].map((weight) => pointsOf({ ...item, missed: weight }))).toEqual([20, 25, 30]);
  const rubric = (weight: number) =>
    parseRubric(
      JSON.stringify([
        { name: "A", lab: "mr", points: 1, missed: weight },
        { name: "B", lab: "mr", points: 1 },
      ]),
      "rubric.json",
      { year: 2026, missed: 0.5 },
    );
  expect(rubric(0).map((parsed) => parsed.missed)).toEqual([0, 0.5]);
  expect(() => rubric(2)).toThrow("item 1: “missed” must be from 0 to 1.");
});

test("there are provisional points once each test has had a seed", () => {
  expect(pointsSoFar(itemOf(markOf(passed, null), markOf(null, null)))).toBeNull();
  expect(pointsSoFar(itemOf(markOf(passed, null), markOf(missed, null), markOf(passed, timeout)))).toBe(40);
});

test("the course's points are only a bound if a run with its conditions has no verdict", () => {
  const unknown: Result = { ...missed, failure: missed.failure && { ...missed.failure, courseUnknown: true } };
  const item = itemOf(markOf(missed, unknown));
  expect(feedbackFiles([item])["feedback.txt"]).toMatch(/would give at most 60\. NOT TESTED.*cannot tell whether/s);
  expect(untestedPointsOf({ ...item, missed: 0 })).toBe(60);
  expect(markOf(unknown, course).courseUnknown).toBeUndefined();
});

test("a failure whose repeats were cut short stays a failure, and is final if its class is known", () => {
  const unknown: Result = { ...missed, failure: missed.failure && { ...missed.failure, courseUnknown: true } };
  const open = markOf({ ...unknown, isCutShort: true });
  expect(open).toMatchObject({ verdict: "failed", cause: "writes output in place", courseUnknown: true });
  expect([pointsSoFar(itemOf(open)), pointsOf(itemOf(open))]).toEqual([0, null]);
  for (const known of [course, missed]) expect(markOf({ ...known, isCutShort: true })).toEqual(markOf(known));
});

test("an item in which nothing was tested has no verdict, also in the files that need a score", () => {
  const files = feedbackFiles([itemOf(markOf(passed)), { ...itemOf(markOf(limit)), name: "Hard", lab: "lock" }]);
  const { score, tests, output } = JSON.parse(files["results.json"] ?? "");
  expect([score, tests.length, tests[0].score]).toEqual([60, 2, 60]);
  expect(output).toMatch(/^NO VERDICT for 60 of 120 points.*Hard: no number.*T1: not tested/s);
  expect(JSON.parse(files["classroom.json"] ?? "").tests[1]).toMatchObject({ status: "error", score: 0 });
  expect(files["feedback.txt"]).not.toMatch(/\b0 of/);
});

test("feedback has each class and cause, and leaves the name of a file as it is", () => {
  const files = feedbackFiles([itemOf(markOf(passed), markOf(missed), markOf(missed))]);
  expect(files["feedback.txt"]).toBe(`20 of 60 points. The course's tests alone would give 60.

Lab: 20 of 60
  1 test passed.
  T2: failed
  T3: failed
    mr-out-4 has a line twice
    Cause: writes output in place. This was found by a check or a fault that we added.
`);
  expect(JSON.parse(files["results.json"] ?? "").extra_data.marks[0]).toMatchObject({ test: "T2", class: "missed" });
});

test("the class is counted by lab, class and cause, and a test in two items counts once", () => {
  const ann = itemOf(markOf(missed), markOf(course), markOf(course));
  const sheets = [
    { student: "ann", basis: "", items: [ann, ann] },
    { student: "bob", basis: "", items: [itemOf(markOf(missed)), { ...itemOf(markOf(limit)), lab: "lock" }] },
  ];
  expect(TABLES["causes.csv"]?.(sheets, []).split("\r\n")).toEqual([
    "lab,class,cause,students,tests",
    "lock,limit,memory,1,1",
    "mr,course,panic,1,2",
    "mr,missed,writes output in place,2,2",
    "",
  ]);
});
