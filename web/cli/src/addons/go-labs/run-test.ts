// Runs one test with one seed on a student's program, and returns the result.

import { LATEST_REVISION } from "@splitbrain/go-host/mapreduce/faults.js";
import { type MapReduceResult, runMapReduceTest } from "@splitbrain/go-host/mapreduce/tests.js";
import { GO_TESTS_SINCE } from "@splitbrain/go-host/mapreduce/years.js";
import type { Program } from "@splitbrain/go-host/runtime/program.js";
import type { Remarks } from "@splitbrain/go-host/runtime/remarks.js";
import { runGoTest } from "@splitbrain/go-host/runtime/suite.js";
import { LATEST_YEAR } from "@splitbrain/shared/course-years.js";
import type { BugClass, Classified } from "@splitbrain/shared/failure-class.js";
import { type GuestResult, History, testGuest, testGuestUnderFaults } from "@splitbrain/shared/internal/extras.js";
import type { Run, Test } from "./tests.js";

export interface Failure extends Classified {
  readonly class: BugClass;
  /** A short, stable phrase by which a table can count failures, such as "election safety" or "lost put". */
  readonly cause: string;
  readonly why: string;
  readonly isDeadlock?: boolean;
  /** The virtual time in seconds; null if it is not known. */
  readonly at: number | null;
  /**
   * What is kept of the run, with the ending of the file's name: a run that the page opens, or the program's output.
   */
  readonly kept: { readonly ending: "json" | "txt"; readonly text: string } | null;
  /** The history that a Go test has written, as JSON that `splitbrain check` and the page read. */
  readonly history?: string | null;
  /** The violated property, in words, if it was one. */
  readonly rule?: string | undefined;
}

export interface Result {
  readonly verdict: "passed" | "failed" | "skipped";
  /**
   * What the course's tester prints: seconds, servers, requests, bytes, and commands. Of other tests there are only the
   * seconds.
   */
  readonly figures: readonly number[];
  readonly failure: Failure | null;
  /** What the student should know although it fails no test, such as the line of a busy wait. */
  readonly warnings?: readonly string[];
  /** Set if the run was skipped at a limit of the simulator. A test that skips itself has no class. */
  readonly class?: "limit";
  /** A short, stable phrase for that limit, such as "real time". */
  readonly cause?: string;
  /** Why a skipped test has no verdict. */
  readonly whySkipped?: string;
  /** Why our Go file has refused to run the program, if that is the cause of the failure. */
  readonly refusal?: string;
  /** Set if the run had failed, and was stopped during the repeats that explain the failure. */
  readonly isCutShort?: true;
}

/** Gets the result so far of a run that has failed, before the run is repeated to explain that. */
type OnFailure = (soFar: Result) => void;

/** Simulated seconds under faults. Most broken programs fail much earlier. */
const UNDER_FAULTS = 20;
const SECOND = 1_000_000;

/**
 * Runs one test with one seed on the student's program. `file` is the program's file name, and `hash` that file's hash.
 */
export function runTest(
  { test, seed }: Run,
  program: Program,
  file: string,
  hash: string,
  onFailure: OnFailure,
): Result {
  const report: OnFailure = (soFar) => {
    // A refused run has no verdict.
    if (program.refusal === null) onFailure(withRemarks(soFar, program.remarks));
  };
  const runners: Record<Test["kind"], () => Result> = {
    course: () => runCourseTest(test, seed, file, report),
    job: () => runJob(test, seed, program, { name: file, hash }, report),
    faults: () => runUnderFaults(seed, file, report),
    own: () => runOwnTest(test.name, seed, program),
  };
  const result = withRemarks(runners[test.kind](), program.takeRemarks());
  const refusal = program.takeRefusal();
  return refusal !== null && result.failure ? { ...result, refusal } : result;
}

/** Adds the busy waits and the deadlock that the host has seen in the guests of a run. */
function withRemarks(result: Result, remarks: Remarks): Result {
  const failure = result.failure && {
    ...result.failure,
    why: remarks.explain(result.failure.why),
    isDeadlock: remarks.isDeadlock(result.failure.why),
  };
  if (remarks.warnings.length === 0) return { ...result, failure };
  return { ...result, failure, warnings: [...(result.warnings ?? []), ...remarks.warnings] };
}

/** Runs our version of one of MIT's tests on the program whose file name is `file`. */
function runCourseTest({ name, year = LATEST_YEAR }: Test, seed: number, file: string, onFailure: OnFailure): Result {
  const resultFrom = (result: GuestResult) => {
    const { took, rpcs, bytes, commits } = result.figures;
    return resultOf(result, [took / SECOND, result.servers, rpcs, bytes ?? 0, commits]);
  };
  return resultFrom(testGuest(name, seed, file, year, (soFar) => onFailure(resultFrom(soFar))));
}

/** Runs the program whose file name is `file` under random faults. The run fails if a check breaks. */
function runUnderFaults(seed: number, file: string, onFailure: OnFailure): Result {
  const resultFrom = (result: GuestResult) => resultOf(result, [result.figures.took / SECOND]);
  return resultFrom(testGuestUnderFaults(seed, file, UNDER_FAULTS, (soFar) => onFailure(resultFrom(soFar))));
}

function resultOf({ finding, script }: GuestResult, figures: readonly number[]): Result {
  if (!finding) return { verdict: "passed", figures, failure: null };
  const { cause, why, at, trace, courseUnknown } = finding;
  if (finding.class === "limit")
    return { verdict: "skipped", figures: [], failure: null, class: "limit", cause, whySkipped: why };
  const kept: Failure["kept"] = trace
    ? { ending: "txt", text: [...trace, `stopped: ${why}\n`].join("\n") }
    : { ending: "json", text: script };
  return {
    verdict: "failed",
    figures,
    failure: { class: finding.class, courseUnknown, cause, why, at: at / SECOND, kept, rule: cause },
  };
}

/** Runs a test of MapReduce. The file of a failure names the program's `file`, and lets the page run the test again. */
function runJob(
  { name, year = GO_TESTS_SINCE }: Test,
  seed: number,
  program: Program,
  file: { name: string; hash: string },
  onFailure: OnFailure,
): Result {
  const saved = { config: { program: file }, job: { name, seed, year, revision: LATEST_REVISION } };
  const report = (soFar: MapReduceResult) => onFailure(resultOfJob(soFar, saved));
  return resultOfJob(runMapReduceTest(program, name, seed, year, LATEST_REVISION, report), saved);
}

/** `saved` is what the file of a failure has besides the failure. */
function resultOfJob(result: MapReduceResult, saved: object): Result {
  const { verdict, warnings, seconds, trace } = result;
  if (result.verdict === "passed") return { verdict, figures: [seconds], failure: null, warnings };
  const { cause, why } = result;
  if (result.verdict === "skipped")
    return { verdict, figures: [], failure: null, class: "limit", cause, whySkipped: why };
  const text = JSON.stringify({ ...saved, failure: { why, trace } });
  const failure: Failure = { class: result.class, cause, why, at: seconds, kept: { ending: "json", text } };
  return { verdict, figures: [seconds], failure, warnings };
}

/** Runs the Go test `name` that is compiled into the student's program. */
function runOwnTest(name: string, seed: number, program: Program): Result {
  const result = runGoTest(program, name, seed, History);
  const { outcome, seconds, output, reason, cause, warnings } = result;
  if (outcome === "skipped") {
    const limit = result.class === "limit" ? { class: result.class, cause } : {};
    return { verdict: outcome, figures: [], failure: null, whySkipped: reason, warnings, ...limit };
  }
  const kept = { ending: "txt", text: `${output}\n` } as const;
  const failure: Failure | null =
    outcome === "failed"
      ? {
          class: result.class === "missed" ? "missed" : "course",
          cause,
          why: reason,
          at: seconds,
          kept,
          history: result.history,
        }
      : null;
  return { verdict: outcome, figures: [seconds], failure, warnings };
}
