// Runs the Go tests in a student's program, unchanged, in virtual time. Each test gets its own process, so its result depends only on the
// seed, and a crash does not end the others. `verdict.ts` decides how often a test runs, and what its runs mean.

import { TestRun } from "../system/test-run.js";
import type { Program } from "./program.js";
import { type TestResult, verdictOf } from "./verdict.js";
import { FULL_PACE } from "./work-clock.js";

export type { TestResult };

/** The virtual time after which a test has failed. It is the default of `go test`, so the course's test would fail too. */
const TIMEOUT = "10m";

/** Runs the program with `-test.list`, and returns the names of its tests in the order of the source code. */
export function testsIn(program: Program): string[] {
  // The seed 1 is arbitrary, and the pattern `.` matches every test.
  return new TestRun(program, 1, ["-test.list", "."], FULL_PACE).lines.filter((line) => /^Test\w*$/.test(line));
}

/** Runs the Go test `name`. All random numbers come from the 32-bit `seed`, so the same seed gives the same output. */
export function runGoTest(program: Program, name: string, seed: number): TestResult {
  const args = ["-test.v", "-test.timeout", TIMEOUT, "-test.run", `^${name}$`];
  return verdictOf(name, (pace) => new TestRun(program, seed, args, pace));
}
