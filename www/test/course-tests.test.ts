// What the page says about the course's tests when not all of them have run as it shows them.

import type { LabOutcome, LabTest } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { mit, summaryOf } from "../src/features/addons/go-labs/course-tests.js";

const outcomes = (kind: string, length: number) =>
  Array.from({ length }, () => ({ report: { verdict: { kind } } }) as LabOutcome);

test.each([
  [outcomes("passed", 28), "28 of 28 passed", "good"],
  [outcomes("passed", 19), "19 of 28 passed, 9 not run", "warn"],
  [[...outcomes("passed", 2), ...outcomes("failed", 1)], "2 of 28 passed, 25 not run", "broken"],
])("the summary is good only if all listed tests have passed (%#)", (done, words, tone) => {
  expect(summaryOf(28, done)).toEqual({ words, tone });
});

test("no test starts without a valid seed", () => {
  mit.seed = null;
  void mit.run([{ name: "T", suite: "2A" } as LabTest]);
  expect([mit.isRunning, mit.problem]).toEqual([false, null]);
});

test("results do not outlive the rules with which they were run", () => {
  mit.outcomes.set("T", outcomes("passed", 1)[0] as LabOutcome);
  mit.leaveOut([]);
  expect(mit.outcomes.size).toBe(1);
  mit.leaveOut(["majority-to-win"]);
  expect(mit.outcomes.size).toBe(0);
});
