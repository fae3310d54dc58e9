// The tests of lab 1 for a user's MapReduce in Go: the course's, with its numbers of workers and its time limits, and one with worse
// faults. A test is one job. As in the course, the output is checked when the coordinator exits, and a worker that ends with an error
// fails no test by that alone.

import { seconds } from "@splitbrain/shared/format.js";
import type { Program } from "../runtime/program.js";
import { FILE_SIZES, INDEXER, WORD_COUNT, withKeys } from "./applications.js";
import { endOf, whyUnfinished, whyWrong } from "./causes.js";
import { MILLISECOND, type Rng, SECOND } from "./event-queue.js";
import { crashesInCalls, type Phase, worstMoments } from "./faults.js";
import { Job, type Setup } from "./job.js";
import { firstMismatch, outputFiles } from "./output.js";
import type { Attempt } from "./trace.js";

export type { Attempt };

export interface MapReduceResult {
  readonly verdict: "passed" | "failed";
  /** What went wrong, and its cause if one was seen; null if the test has passed. */
  readonly why: string | null;
  /** The virtual time that the test took. */
  readonly seconds: number;
  /** What happened, in order of time. */
  readonly trace: string[];
  /** Which worker worked on which task, and when. Its times are virtual microseconds. */
  readonly attempts: Attempt[];
}

interface Test extends Setup {
  readonly name: string;
  readonly title: string;
  /** The virtual seconds within which the coordinator must exit. */
  readonly limit: number;
  /** Whether the output must be complete as soon as any process exits. */
  readonly watchesExits?: true;
  /** Whether the output must still be right after the last worker has exited. */
  readonly watchesAfterwards?: true;
  /** Whether temporary files whose names begin with mr-out are no part of the output, in any year. */
  readonly exactNames?: true;
  /** What else must hold at the end. Returns a sentence if it does not. */
  readonly check?: (job: Job) => string | null;
}

/** The inputs are small, but a call takes about as long as with the course's books. */
const defaultDuration = (rng: Rng, phase: Phase): number =>
  phase === "map" ? rng.between(100 * MILLISECOND, 600 * MILLISECOND) : rng.between(MILLISECOND, 20 * MILLISECOND);

/** Lets the calls of one phase take from `min` to `max` seconds. */
const slow =
  (slowPhase: Phase, min: number, max = min): Setup["duration"] =>
  (rng, phase) =>
    phase === slowPhase ? rng.between(min * SECOND, max * SECOND) : MILLISECOND;

const TESTS: readonly Test[] = [
  { name: "wc", title: "wc", application: WORD_COUNT, workers: 3, limit: 45, duration: defaultDuration },
  { name: "indexer", title: "indexer", application: INDEXER, workers: 2, limit: 45, duration: defaultDuration },
  {
    name: "map-parallelism",
    title: "map parallelism",
    application: withKeys("ab"),
    workers: 2,
    limit: 45,
    duration: slow("map", 1),
    check: (job) => notParallel(job, "map"),
  },
  {
    name: "reduce-parallelism",
    title: "reduce parallelism",
    application: withKeys("abcdefghij"),
    workers: 2,
    limit: 45,
    duration: slow("reduce", 1),
    check: (job) => notParallel(job, "reduce"),
  },
  {
    name: "job-count",
    title: "job count",
    application: withKeys("a"),
    workers: 2,
    limit: 45,
    duration: slow("map", 2, 5),
    check: mappedTwice,
  },
  {
    name: "early-exit",
    title: "early exit",
    application: FILE_SIZES,
    workers: 3,
    limit: 45,
    duration: (_, phase, key) => (phase === "reduce" && /forest|island/.test(key) ? 3 * SECOND : MILLISECOND),
    watchesExits: true,
    watchesAfterwards: true,
  },
  {
    name: "crash",
    title: "crash",
    application: withKeys("abcd"),
    workers: 4,
    limit: 120,
    duration: () => MILLISECOND,
    faults: crashesInCalls,
  },
  {
    name: "worst-moments",
    title: "faults at the worst moments",
    application: WORD_COUNT,
    workers: 5,
    limit: 240,
    duration: defaultDuration,
    faults: worstMoments,
    watchesAfterwards: true,
    exactNames: true,
  },
];

export const MAPREDUCE_TESTS: readonly { readonly name: string; readonly title: string }[] = TESTS.map(
  ({ name, title }) => ({ name, title }),
);

/** A job is stopped after this many file operations, messages and time-outs. An ordinary one has fewer than 20,000. */
const MAX_STEPS = 1_000_000;
/** How long, and for how many steps, workers may go on after the coordinator's exit. It is longer than any stall. */
const AFTERWARDS = { time: 30 * SECOND, steps: 20_000 };

/** Runs one of `MAPREDUCE_TESTS`, by its name or title, on a program built with mapreduce_test.go. All random numbers come from the 32-bit `seed`. */
export function runMapReduceTest(program: Program, name: string, seed: number): MapReduceResult {
  const test = TESTS.find((test) => test.name === name || test.title === name);
  if (test === undefined)
    throw new RangeError(`Lab 1 has no test “${name}”. Its tests are ${TESTS.map(({ name }) => name).join(", ")}.`);
  program.refusal = null;
  const job = new Job(program, test, seed);
  try {
    const why = check(job, test);
    const { trace, attempts } = job.history;
    return { verdict: why === null ? "passed" : "failed", why, seconds: job.events.now / SECOND, trace, attempts };
  } finally {
    job.release();
  }
}

/** Runs the job, and returns why it fails the test; null if it passes. */
function check(job: Job, test: Test): string | null {
  const limit = test.limit * SECOND;
  if (test.watchesExits) {
    run(job, limit, MAX_STEPS, () => job.processes.some(({ ending }) => ending !== null));
    const why = cannotGoOn(job) ?? exitedEarly(job, test);
    if (why !== null) return why;
  }
  run(job, limit, MAX_STEPS, () => job.coordinator.ending !== null);
  const why = cannotGoOn(job) ?? notEnded(job, test) ?? wrongEnd(job, test) ?? test.check?.(job) ?? null;
  if (why !== null || !test.watchesAfterwards) return why;
  const { now, steps } = job.events;
  run(job, now + AFTERWARDS.time, steps + AFTERWARDS.steps, () => job.workers.every(({ ending }) => ending !== null));
  const later = wrongOutput(job, test);
  return (
    later &&
    `The output was right when the coordinator exited at ${seconds(now)}, but a worker changed it later. ${later}`
  );
}

/** Runs the job until `isOver`, or until a time or a number of steps is reached, or until it cannot go on. */
function run(job: Job, time: number, steps: number, isOver: () => boolean): void {
  while (!isOver() && job.events.steps < steps && cannotGoOn(job) === null && job.events.step(time));
}

function cannotGoOn(job: Job): string | null {
  if (job.program.refusal !== null) return job.program.refusal;
  const looping = job.doneAt === null ? job.processes.find(({ ending }) => ending?.kind === "looped") : undefined;
  if (looping === undefined) return null;
  return `${endOf(looping)} On a real computer such a loop takes a whole core, and here it stops its process. If it waits for something, put a time.Sleep in it.`;
}

const filesOf = (job: Job, test: Test) => outputFiles(job, test.exactNames ?? job.takesSocket);

function wrongOutput(job: Job, test: Test): string | null {
  const files = filesOf(job, test);
  const mismatch = firstMismatch(job, files);
  return mismatch && `${mismatch.sentence} ${whyWrong(job, mismatch, files)}`.trimEnd();
}

function exitedEarly(job: Job, test: Test): string | null {
  const worker = job.workers.find(({ ending }) => ending !== null);
  const mismatch = worker && firstMismatch(job, filesOf(job, test));
  if (!worker?.ending || !mismatch) return null;
  // If all reduces are over, the worker is right to exit, and the output is simply wrong.
  const isBusy = job.history.attempts.some(({ ending }) => ending === "unfinished");
  if (worker.ending.kind !== "exited") return `${endOf(worker)} No process may exit before the output is complete.`;
  if (!isBusy) return `${endOf(worker)} The output must be complete then. ${wrongOutput(job, test)}`;
  return `${worker.name} exited at ${seconds(worker.ending.at)}, before the output was complete. ${mismatch.sentence} A worker that gets no task must wait until the whole job is done.`;
}

function notEnded(job: Job, test: Test): string | null {
  if (job.coordinator.ending !== null) return null;
  if (job.events.steps >= MAX_STEPS)
    return `The job was stopped at ${seconds(job.events.now)}, after a million file operations, prints and messages. Put a time.Sleep in each loop that waits for something.`;
  return `The job was not done after ${test.limit} s. ${whyUnfinished(job, firstMismatch(job, filesOf(job, test)) === null)}`.trimEnd();
}

/** Checks the coordinator's exit, and the output at that moment. The course looks at the exit code since 2026. */
function wrongEnd(job: Job, test: Test): string | null {
  const kind = job.coordinator.ending?.kind;
  const wrong = wrongOutput(job, test);
  if (kind === "panicked" || (kind === "gave up" && (wrong !== null || job.takesSocket))) return endOf(job.coordinator);
  return wrong !== null && job.doneAt === null ? `${endOf(job.coordinator)} ${wrong}` : wrong;
}

function notParallel(job: Job, phase: Phase): string | null {
  const calls = job.calls.filter((call) => call.phase === phase);
  if (calls.some((a) => calls.some((b) => a.worker !== b.worker && a.from < b.to && b.from < a.to))) return null;
  const counts = job.workers.map(({ name }) => `${name} made ${calls.filter(({ worker }) => worker === name).length}`);
  return `No two workers were in ${phase} at the same time, although each call took a second. Of the ${calls.length} calls, ${counts.join(" and ")}.`;
}

function mappedTwice(job: Job): string | null {
  const maps = job.history.attempts.filter(({ phase }) => phase === "map");
  for (const again of maps) {
    const first = maps.find(({ subjects }) => subjects[0] === again.subjects[0]);
    if (first && first !== again)
      return `Map was called ${maps.length} times for ${job.inputs.size} files, although no worker failed and no call took more than 5 s: for ${first.subjects[0]} by ${first.worker} at ${seconds(first.from)}, and again by ${again.worker} at ${seconds(again.from)}.`;
  }
  return null;
}
