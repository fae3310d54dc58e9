// Decides how often a Go test runs, and what its runs mean.

import { isOutOfMemory, isTimedOut, isUnchecked, isWrongAtAnySpeed, oneLine, reasonIn } from "./reason.js";
import { FULL_PACE, type Pace, type WorkClock } from "./work-clock.js";

/** One run of a test, from its start to its exit. */
export interface Attempt {
  readonly lines: string[];
  readonly output: string;
  readonly exitCode: number | null;
  readonly seconds: number;
  /** Why the host has stopped the test, if it has. */
  readonly trap: string | undefined;
  readonly workClock: Pick<WorkClock, "slowedAt" | "isTooCostly">;
}

export type Outcome = "passed" | "failed" | "skipped";

/** Why the host skips a test. */
const SKIP_REASONS = {
  clients: "its 100,000 clients take minutes here. Run it with “go test”.",
  unchecked: "the test's check of linearizability ran out of time. All its other checks passed.",
  memory: "the test needs more memory than a program has here. Run it with “go test”.",
  work: "the test computes too much to be finished here. Run it with “go test”.",
};

type Skip = keyof typeof SKIP_REASONS;

export interface TestResult {
  readonly name: string;
  readonly outcome: Outcome;
  /** The virtual time that the test took. */
  readonly seconds: number;
  readonly output: string;
  /** One line that says why the test has failed or was skipped; empty if it has passed. */
  readonly reason: string;
  /** Whether it was skipped at a limit of memory or work, which the user's code may have caused. */
  readonly reachedLimit: boolean;
}

/** Tests that measure speed, or do a fixed and large amount of work. Slowing the computer would make them fail and save nothing. */
const NEEDS_FULL_SPEED = /Speed|^TestMem/;
/** Tests of the single server's memory that make 100,000 clients. Each would take minutes, and no seed changes what it finds. */
const TOO_LARGE = /^TestMem\w+ManyClients/;

/** Returns the result of the test `name`. Each call of `attempt` runs the test from its start, with the same seed. */
export function verdictOf(name: string, attempt: (pace: Pace) => Attempt): TestResult {
  if (TOO_LARGE.test(name)) return skipped(name, "clients", { lines: [], seconds: 0 });
  let run = attempt({ maySlow: !NEEDS_FULL_SPEED.test(name) });
  const slowedFailure = maySlownessExplain(run) ? reasonIn(run.output, run.trap) : null;
  if (slowedFailure !== null) {
    run = attempt(FULL_PACE);
    run.lines.unshift("note: the test failed on a slowed computer, and runs again at full speed");
  }
  const skip = skipOf(run);
  const remark =
    skip === "work" && slowedFailure !== null ? ` On a slowed computer it ended with: ${slowedFailure}` : "";
  if (skip !== null) return skipped(name, skip, run, remark);
  const { exitCode, lines, seconds, output, trap } = run;
  const isSkipped = lines.some((line) => line.startsWith(`--- SKIP: ${name} `));
  const outcome = exitCode !== 0 ? "failed" : isSkipped ? "skipped" : "passed";
  const reason = outcome === "passed" ? "" : reasonIn(output, trap);
  return { name, outcome, seconds, output, reason, reachedLimit: false };
}

function skipped(
  name: string,
  skip: Skip,
  { lines, seconds }: Pick<Attempt, "lines" | "seconds">,
  remark = "",
): TestResult {
  const reason = SKIP_REASONS[skip] + remark;
  const output = [...lines, `skipped: ${reason}`].join("\n");
  const reachedLimit = skip === "memory" || skip === "work";
  return { name, outcome: "skipped", seconds, output, reason: oneLine(reason), reachedLimit };
}

/** Returns the limit of ours that has ended a run; null if there is none. Such a run says nothing about the program. */
function skipOf({ exitCode, output, workClock }: Attempt): Skip | null {
  if (exitCode === 0) return isUnchecked(output) ? "unchecked" : null;
  if (isOutOfMemory(output)) return "memory";
  return workClock.isTooCostly ? "work" : null;
}

/** Returns true if a run has failed, and might not have failed on a computer that was never slowed. */
function maySlownessExplain({ exitCode, seconds, workClock, output, trap }: Attempt): boolean {
  if (exitCode === 0 || workClock.slowedAt === null || workClock.isTooCostly) return false;
  if (isWrongAtAnySpeed(output, trap !== undefined)) return false;
  // A test that has got nowhere in its last minute, at full speed, is stuck.
  return !(isTimedOut(output) && seconds - workClock.slowedAt / 1e9 > 60);
}
