// Runs the Go tests in a student's program, unchanged, in virtual time. Each test gets its own process, so its result
// depends only on the seed, and a crash does not end the others. `verdict.ts` decides how often a test runs, and what
// its runs mean.

import type { FailureClass } from "@splitbrain/shared/failure-class.js";
import { diagnose } from "../diagnosis/diagnose.js";
import type { HistoryReader } from "../diagnosis/history.js";
import { EXTRA_TEST } from "../extra-test.js";
import { TestRun } from "../system/test-run.js";
import type { Program } from "./program.js";
import { reasonIn } from "./reason.js";
import { type TestResult as Verdict, verdictOf } from "./verdict.js";
import { FULL_PACE } from "./work-clock.js";

export interface TestResult extends Omit<Verdict, "class"> {
  /** As in `Verdict`, but a failure of our extra test is `missed`. */
  readonly class: FailureClass | null;
  /**
   * The history that a failed test has written, as JSON that `splitbrain check` and the page read; null if there is
   * none.
   */
  readonly history: string | null;
}

/**
 * The virtual time after which a test has failed. It is the default of `go test`, so the course's test would fail too.
 */
const TIMEOUT = "10m";

/** Runs the program with `-test.list`, and returns the names of its tests in the order of the source code. */
export function testsIn(program: Program): string[] {
  // The seed 1 is arbitrary, and the pattern `.` matches every test.
  return new TestRun(program, 1, ["-test.list", "."], FULL_PACE).lines.filter((line) => /^Test\w*$/.test(line));
}

/** Runs the Go test `name`. All random numbers come from the 32-bit `seed`, so the same seed gives the same output. */
export function runGoTest(program: Program, name: string, seed: number, histories: HistoryReader): TestResult {
  const args = ["-test.v", "-test.timeout", TIMEOUT, "-test.run", `^${name}$`];
  let last: TestRun | undefined;
  const verdict = verdictOf(name, (pace) => {
    last = new TestRun(program, seed, args, pace);
    return last;
  });
  if (verdict.outcome !== "failed" || last === undefined) return { ...verdict, history: null };
  // No run follows a failure that counts, so that failure is the last run's.
  const { output, trap, observer, remarks } = last;
  const readFile = (path: string) => verdict.files[path] ?? null;
  const run = { output, reason: reasonIn(output, trap), observer, sharded: program.sharded, readFile };
  const { reason, cause, history } = diagnose(run, histories);
  const explained = cause === null ? {} : { cause, reason: remarks.explain(reason) };
  return { ...verdict, ...explained, class: name === EXTRA_TEST.name ? "missed" : verdict.class, history };
}
