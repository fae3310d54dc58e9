// The tests of lab 1 for a user's MapReduce in Go: the course's, with the conditions of a year, and one with worse
// faults. A test is one job.

import { firstYearOf } from "@splitbrain/shared/course-years.js";
import type { BugClass } from "@splitbrain/shared/failure-class.js";
import type { Program } from "../runtime/program.js";
import { MILLISECOND, type Rng, SECOND } from "../system/event-queue.js";
import {
  type Application,
  courseInputs,
  FILE_SIZES,
  INDEXER,
  smallInputs,
  WORD_COUNT,
  withEmptyPartition,
  withKeys,
} from "./applications.js";
import { checkAsCourse } from "./course-check.js";
import { crashesInCalls, type Faults, LATEST_REVISION, type Phase, without, worstMoments } from "./faults.js";
import { Job, type Setup } from "./job.js";
import { limitReached } from "./limits.js";
import { type Cause, joined, type Outcome, type Problem } from "./problem.js";
import { checkStrictly } from "./strict-check.js";
import type { Attempt } from "./trace.js";
import { type CourseTest, conditionsIn, GO_TESTS_SINCE, layoutIn, SCRIPT_LAYOUT } from "./years.js";

export type { Attempt };

export type MapReduceResult = (
  | { readonly verdict: "passed"; readonly class: null; readonly cause: null; readonly why: null }
  | ({ readonly cause: string; readonly why: string } & (
      | { readonly verdict: "failed"; readonly class: BugClass; readonly otherwise?: Problem }
      | { readonly verdict: "skipped"; readonly class: "limit" }
    ))
) & {
  /** What is wrong although it fails no test of the course. */
  readonly warnings: readonly string[];
  /** The virtual time that the test took. */
  readonly seconds: number;
  /** What happened, in order of time. */
  readonly trace: string[];
  /** Which worker worked on which task, and when. Its times are virtual microseconds. */
  readonly attempts: Attempt[];
};

export interface MapReduceTest {
  readonly name: CourseTest | "worst-moments";
  readonly title: string;
}

interface Test extends MapReduceTest, Pick<Setup, "duration" | "faults"> {
  readonly application: Application;
}

/** The inputs are small, but a call takes about as long as with the course's books. */
const defaultDuration = (rng: Rng, phase: Phase): number =>
  phase === "map" ? rng.between(100 * MILLISECOND, 600 * MILLISECOND) : rng.between(MILLISECOND, 20 * MILLISECOND);

/** Lets the calls of one phase take from `min` to `max` seconds. */
const slow =
  (slowPhase: Phase, min: number, max = min): Setup["duration"] =>
  (rng, phase) =>
    phase === slowPhase ? rng.between(min * SECOND, max * SECOND) : MILLISECOND;

/** The files whose reduce is slow in “early exit”: two of `courseInputs`, and two of `smallInputs`. */
const SLOW_FILES = /sherlock|tom|forest|island/;

const TESTS: readonly Test[] = [
  { name: "wc", title: "wc", application: WORD_COUNT, duration: defaultDuration },
  { name: "indexer", title: "indexer", application: INDEXER, duration: defaultDuration },
  { name: "map-parallelism", title: "map parallelism", application: withKeys("ab"), duration: slow("map", 1) },
  {
    name: "reduce-parallelism",
    title: "reduce parallelism",
    application: withKeys("abcdefghij"),
    duration: slow("reduce", 1),
  },
  { name: "job-count", title: "job count", application: withKeys("a"), duration: slow("map", 2, 5) },
  {
    name: "early-exit",
    title: "early exit",
    application: FILE_SIZES,
    duration: (_, phase, key) => (phase === "reduce" && SLOW_FILES.test(key) ? 3 * SECOND : MILLISECOND),
  },
  { name: "crash", title: "crash", application: withKeys("abcd"), duration: () => MILLISECOND, faults: crashesInCalls },
  {
    name: "worst-moments",
    title: "faults at the worst moments",
    application: WORD_COUNT,
    duration: defaultDuration,
  },
];

type OnFailure = (soFar: MapReduceResult) => void;

const WORST_MOMENTS = { workers: 5, limit: 240 };

/** The tests of all years. */
export const MAPREDUCE_TESTS: readonly MapReduceTest[] = TESTS.map(({ name, title }) => ({ name, title }));

/**
 * Runs one of `MAPREDUCE_TESTS`, by its name or title, on a program built with mapreduce_test.go. All random numbers
 * come from the 32-bit `seed`. `year` is null only for a failure that was saved without one, and only a saved
 * failure has an earlier `revision`. `onFailure` gets a failure before the job is repeated to explain it.
 */
export function runMapReduceTest(
  program: Program,
  name: string,
  seed: number,
  year: number | null,
  revision = LATEST_REVISION,
  onFailure?: OnFailure,
): MapReduceResult {
  const test = TESTS.find((test) => test.name === name || test.title === name);
  if (test === undefined)
    throw new RangeError(`Lab 1 has no test “${name}”. Its tests are ${TESTS.map(({ name }) => name).join(", ")}.`);
  return year === null ? replayUndated(program, test, seed) : runInYear(program, test, seed, year, revision, onFailure);
}

function runInYear(
  program: Program,
  test: Test,
  seed: number,
  wanted: number,
  revision = LATEST_REVISION,
  onFailure?: OnFailure,
): MapReduceResult {
  // The tests of a year cannot even be built with a program of the other form, so the nearest year of its own form
  // counts.
  const year = takesSocket(program)
    ? Math.max(wanted, GO_TESTS_SINCE)
    : Math.min(Math.max(wanted, firstYearOf(test.name)), GO_TESTS_SINCE - 1);
  const { name } = test;
  const layout = layoutIn(year);
  if (name === "worst-moments") {
    const application = withEmptyPartition(test.application, seed);
    const faults = (rng: Rng) => worstMoments(rng, seed, revision);
    const setup = {
      ...test,
      ...WORST_MOMENTS,
      application,
      layout,
      inputs: smallInputs,
      faults,
      faultsAnywhere: revision > 0,
    };
    const names = year < GO_TESTS_SINCE ? "exact" : "go tests";
    const run: Rerun = (changes, limit = setup.limit) =>
      runJob(program, { ...setup, ...changes }, seed, (job) => checkStrictly(job, name, limit, names));
    return runNamingFault(run, faults, onFailure);
  }
  const conditions = conditionsIn(year)[name];
  const setup = { ...test, ...conditions, layout, inputs: courseInputs };
  return runJob(program, setup, seed, (job) => checkAsCourse(job, name, conditions, year));
}

/** Runs a job with changes to its setup, for at most `limit` virtual seconds. */
type Rerun = (changes: Partial<Setup>, limit?: number) => MapReduceResult;

/** The causes whose explanation names the crash or the empty task. To repeat a job takes seconds of CPU. */
const NAMES_ITS_FAULT: readonly string[] = [
  "never hands a task out again",
  "never reports a task",
  "writes output in place",
  "writes intermediate files in place",
] satisfies Cause[];

/** The seconds for a job that is repeated without crashes and stalls, as in the course's tests without faults. */
const FAULT_FREE_LIMIT = 45;

/** Runs “faults at the worst moments”. A job that fails is repeated with fewer faults, to name those that it needs. */
function runNamingFault(run: Rerun, faults: (rng: Rng) => Faults, onFailure?: OnFailure): MapReduceResult {
  const result = run({});
  if (result.verdict !== "failed" || NAMES_ITS_FAULT.includes(result.cause)) return result;
  onFailure?.(result);

  const passes = (changes: Partial<Setup>, limit?: number) => run(changes, limit).verdict === "passed";
  const passesIf = (condition: string, failure = result) => ({
    ...failure,
    why: joined(failure.why, `This seed passes if ${condition}.`),
  });
  // Without stalls no report is late.
  const withoutLateReports = { ...result, ...result.otherwise };

  const withoutFaults = { faults: () => () => null };
  if (passes(withoutFaults, FAULT_FREE_LIMIT))
    return passes({ faults: (rng) => without("stall", faults(rng)) })
      ? passesIf("we stall no worker for over 10 s")
      : passesIf("we crash and stall no worker, and fails with the crashes alone", withoutLateReports);
  if (passes({ ...withoutFaults, application: WORD_COUNT, inputs: courseInputs }, FAULT_FREE_LIMIT))
    return passesIf("every map has keys for every reduce task, and no worker fails", withoutLateReports);
  return withoutLateReports;
}

/**
 * Replays a stored failure that has no year. Release 86b51139 wrote those, and had the same conditions for all years.
 * The course's test decides the class.
 */
function replayUndated(program: Program, test: Test, seed: number): MapReduceResult {
  const { name } = test;
  const { workers, limit } = name === "worst-moments" ? WORST_MOMENTS : conditionsIn(2025)[name];
  const extra = name === "worst-moments" ? { faults: (rng: Rng) => worstMoments(rng, seed, 0) } : {};
  const setup = { ...test, ...extra, workers, layout: SCRIPT_LAYOUT, inputs: smallInputs, stopsBusyWaits: true };
  const names = name === "worst-moments" || takesSocket(program) ? "exact" : "script";
  const result = runJob(program, setup, seed, (job) => checkStrictly(job, name, limit, names));
  if (result.verdict !== "failed" || name === "worst-moments") return result;
  return runInYear(program, test, seed, GO_TESTS_SINCE).class === "course" ? { ...result, class: "course" } : result;
}

function runJob(program: Program, setup: Setup, seed: number, check: (job: Job) => Outcome): MapReduceResult {
  program.refusal = null;
  const job = new Job(program, setup, seed);
  try {
    const { failure, warnings } = check(job);
    const { trace, attempts } = job.history;
    const remarks = program.takeRemarks();
    const run = { warnings: [...warnings, ...remarks.warnings], seconds: job.events.now / SECOND, trace, attempts };
    if (failure === null) return { verdict: "passed", class: null, cause: null, why: null, ...run };
    const limit = remarks.limit ?? remarks.guess ?? limitReached(job);
    return limit
      ? { verdict: "skipped", class: "limit", ...limit, ...run }
      : { verdict: "failed", ...failure, why: remarks.explain(failure.why), ...run };
  } finally {
    job.release();
  }
}

const forms = new WeakMap<Program, boolean>();

/** Returns true if the program has the form of 2026. Only its running coordinator can tell. */
function takesSocket(program: Program): boolean {
  const known = forms.get(program);
  if (known !== undefined) return known;
  const setup = { application: WORD_COUNT, workers: 0, duration: () => 0, layout: SCRIPT_LAYOUT, inputs: smallInputs };
  const job = new Job(program, setup, 0);
  try {
    job.run(SECOND, () => job.takesSocket || job.hasListened);
    forms.set(program, job.takesSocket);
    return job.takesSocket;
  } finally {
    job.release();
  }
}
