// Tests the guest on many seeds: with MIT's tests, with its own tests, and under faults. The guest is also stored here,
// so that a reload of the page does not ask for its file again.

import type { Capabilities, GuestFile } from "@splitbrain/go-host/guest-file.js";
import type { MapReduceResult } from "@splitbrain/go-host/mapreduce/tests.js";
import type { Attempt } from "@splitbrain/go-host/mapreduce/trace.js";
import { inYears, LATEST_YEAR, yearsAround } from "@splitbrain/shared/course-years.js";
import { type BugClass, type Classified, unexplained } from "@splitbrain/shared/failure-class.js";
import { count } from "@splitbrain/shared/format.js";
import type { GuestResult } from "@splitbrain/shared/internal/extras.js";
import { del, get, set } from "idb-keyval";
import { guest } from "../../../engine/guest.js";
import { Search } from "../../../engine/search.js";
import { Cancelled, EngineLost, Trapped } from "../../../engine/watchdog.js";
import type { Extras } from "../../../engine/worker/contract.js";

/**
 * One run: one of MIT's tests by its name, a test of MapReduce by its title, a test of the program's own, or a run
 * under faults.
 */
export interface Task {
  readonly kind: "test" | "job" | "own" | "faults";
  readonly name: string;
  readonly seed: number;
  /** The year whose conditions hold; null for a failure of MapReduce that was saved without one. */
  readonly year: number | null;
  /** The revision of the faults, for a saved failure of MapReduce. */
  readonly revision?: number;
}

/** What went wrong in a run. */
export interface Finding extends Classified {
  readonly task: Task;
  readonly class: BugClass;
  /** A short phrase that failures of one kind share, such as "lost put". */
  readonly cause: string;
  readonly why: string;
  readonly isDeadlock?: boolean;
  /** The rule of the paper that was broken, and where it stands. */
  readonly rule?: { readonly name: string; readonly sentence: string; readonly citation: string } | null;
  /** The run, which opens at the moment of the failure. A run that cannot be saved has its output instead. */
  readonly script?: string;
  readonly output?: string;
  readonly attempts?: readonly Attempt[];
  /** The history that such a test has written. */
  readonly history?: string | null;
}

export interface Tally {
  readonly passed: number;
  readonly findings: readonly Finding[];
  /** Why a run of this test has no verdict, if one has none. */
  readonly skip?: Skip;
}

interface Skip {
  readonly why: string;
  /** Whether the simulator has reached a limit. Otherwise the test has skipped itself. */
  readonly isLimit: boolean;
}

/** The result of one run. It has passed if it has neither a finding nor a skip. */
interface Result {
  readonly finding?: Finding;
  readonly skip?: Skip;
  readonly warnings?: readonly string[];
}

/** How long a run under faults is, in virtual seconds. */
const FAULT_TEST_SECONDS = 20;

class GuestTests extends Search {
  /** The results by the name of the test. */
  readonly tallies = new Map<string, Tally>();
  /** The names of the tests, in the order of their tasks. */
  names: readonly string[] = [];
  /** The number of runs that were asked for and have not ended. After a cancellation, they never will. */
  unfinished = 0;
  /** The distinct warnings of all runs. */
  readonly warnings = new Set<string>();

  /** Each worker has a cluster of its own, which takes about 200 MB. */
  protected override readonly maxWorkers = 6;
  /** The slowest tests take half a minute. */
  protected override readonly timeoutMs = 240_000;

  /** All failures so far. */
  get findings(): Finding[] {
    return [...this.tallies.values()].flatMap((tally) => tally.findings);
  }

  /**
   * Clears the results, and runs these tasks on the open guest in several workers. `onFirstFailure` is called for the
   * first failure.
   */
  async run(tasks: readonly Task[], onFirstFailure: (finding: Finding) => void): Promise<void> {
    this.tallies.clear();
    this.warnings.clear();
    this.names = [...new Set(tasks.map(({ name }) => name))];
    const program = guest.program?.name ?? "";
    const waiting = tasks.values();
    this.unfinished = tasks.length;
    // Shows the number of finished runs, and the test's name as it is in the user's year of MIT's course.
    const showProgress = ({ kind, name, year }: Task) => {
      const title = kind === "test" ? inYears(name, yearsAround(year ?? LATEST_YEAR)) : name;
      const done = tasks.length - this.unfinished;
      const currentTest = kind === "faults" ? "" : `, now ${title}`;
      this.report({ words: `${done} of ${count(tasks.length, "run")}${currentTest}`, done, of: tasks.length });
    };
    // Runs tasks in one worker until none is left. All workers share the iterator `waiting`. Throws if the guest cannot
    // be a server at all.
    const runWaitingTasks = async (extras: Extras) => {
      for (const task of waiting) {
        showProgress(task);
        const result = await runTask(extras, program, task);
        const { finding } = result;
        // After a refusal every other run would fail in the same way.
        const refusal = finding && (await extras.takeGuestRefusal());
        if (refusal) throw new Error(refusal);
        if (finding && this.findings.length === 0) onFirstFailure(finding);
        this.#record(task, result);
        this.unfinished--;
        showProgress(task);
      }
    };
    // `work` starts the workers, and stores an error in `problem` instead of throwing it.
    await this.work((workers) => Promise.all(workers.map(runWaitingTasks)));
  }

  /** Cancels any running tests, and clears all results and the error. */
  clear(): void {
    this.cancel();
    this.tallies.clear();
    this.warnings.clear();
    this.problem = null;
  }

  #record({ name }: Task, { finding, skip, warnings = [] }: Result) {
    for (const warning of warnings) this.warnings.add(warning);
    const tally = this.tallies.get(name) ?? { passed: 0, findings: [] };
    if (finding) this.tallies.set(name, { ...tally, findings: [...tally.findings, finding] });
    else this.tallies.set(name, skip ? { ...tally, skip } : { ...tally, passed: tally.passed + 1 });
  }
}

/** Runs one task in the worker `extras`, on the guest whose file name is `program`. */
export async function runTask(extras: Extras, program: string, task: Task): Promise<Result> {
  const { kind, name, seed, year } = task;
  // The failure that the worker has reported before it repeats the run to explain it.
  let failure: Finding | undefined;
  const onFailure = (soFar: GuestResult) => {
    failure = resultOf(task, soFar).finding;
  };
  const onJobFailure = (soFar: MapReduceResult) => {
    failure = resultOfJob(task, soFar).finding;
  };
  try {
    // `loadGuest` makes the guest the program of the simulated servers. The guest's own tests do not use those servers.
    if (kind === "test" || kind === "faults") await extras.loadGuest();
    switch (kind) {
      case "test": {
        const result = await extras.testGuest(name, seed, program, year ?? LATEST_YEAR, onFailure);
        return await withRemarks(extras, resultOf(task, result));
      }
      case "faults": {
        const result = await extras.testGuestUnderFaults(seed, program, FAULT_TEST_SECONDS, onFailure);
        return await withRemarks(extras, resultOf(task, result));
      }
      case "job":
        return resultOfJob(task, await extras.runGuestJob(name, seed, year, task.revision, onJobFailure));
      case "own": {
        const result = await extras.runGuestTest(name, seed);
        const { outcome, cause, reason: why, output, history, warnings } = result;
        if (outcome === "passed") return { warnings };
        if (outcome === "skipped") return { skip: { why, isLimit: result.class === "limit" }, warnings };
        const bugClass = result.class === "missed" ? "missed" : "course";
        return { finding: { task, class: bugClass, cause, why, output, history }, warnings };
      }
    }
  } catch (error) {
    // Only a run that does not answer in real time is a limit. The other errors end all tests.
    if (!(error instanceof EngineLost) || error instanceof Cancelled || error instanceof Trapped) throw error;
    const why = `The run was stopped: ${error.message}.`;
    if (failure) return { finding: { ...failure, why: unexplained(failure.why, why) } };
    return { skip: { why, isLimit: true } };
  }
}

function resultOf(task: Task, { finding, script }: GuestResult): Result {
  if (!finding) return {};
  const { courseUnknown, cause, why, rule } = finding;
  if (finding.class === "limit") return { skip: { why, isLimit: true } };
  const evidence = finding.trace ? { output: finding.trace.join("\n") } : { script };
  return { finding: { task, class: finding.class, courseUnknown, cause, why, rule, ...evidence } };
}

/** Adds the busy waits and the deadlock that the worker has seen in the servers of its last run. */
async function withRemarks(extras: Extras, result: Result): Promise<Result> {
  const { finding } = result;
  const { warnings, why, isDeadlock } = await extras.takeGuestRemarks(finding?.why ?? "");
  return finding ? { finding: { ...finding, why, isDeadlock }, warnings } : { ...result, warnings };
}

function resultOfJob(task: Task, result: MapReduceResult): Result {
  const { warnings, trace, attempts } = result;
  if (result.verdict === "passed") return { warnings };
  const { cause, why } = result;
  if (result.verdict === "skipped") return { skip: { why, isLimit: true }, warnings };
  return { finding: { task, class: result.class, cause, why, output: trace.join("\n"), attempts }, warnings };
}

export const guestTests = new GuestTests();

const STORAGE_KEY = "splitbrain.raft";

/** A guest as every release has stored it. */
interface StoredGuest {
  readonly raft: GuestFile;
  readonly can: Capabilities;
}

/** Saves the open guest in IndexedDB, or deletes the saved one if no guest is open. Storage errors are ignored. */
export async function storeGuest(): Promise<void> {
  const stored: StoredGuest | null = guest.program && { raft: guest.program, can: guest.capabilities };
  await (stored ? set(STORAGE_KEY, stored) : del(STORAGE_KEY)).catch(() => {});
}

/** Loads the guest that `storeGuest` saved, unless a guest is open already. Storage errors are ignored. */
export async function restoreGuest(): Promise<void> {
  const last = await get<StoredGuest>(STORAGE_KEY).catch(() => undefined);
  if (!last || guest.program) return;
  guest.program = last.raft;
  guest.capabilities = last.can;
}
