// The worker of `splitbrain job`: it runs one job on the simulated cluster.

import { runInNewContext } from "node:vm";
import { parentPort, workerData } from "node:worker_threads";
import { errorText } from "@splitbrain/shared/format.js";
import { withTotals } from "@splitbrain/shared/jobs/chain.js";
import { isPython } from "@splitbrain/shared/jobs/language.js";
import { backupAfterFor, splitSizes } from "@splitbrain/shared/jobs/plan.js";
import { type Reads, readsOf } from "@splitbrain/shared/jobs/reads.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import {
  type Chain,
  type Config,
  type Job,
  type JobInput,
  type JobOutput,
  JobReader,
  type Micros,
  Playground,
  previewJob,
  setInterpreter,
} from "splitbrain/extras";
import { loadEngine } from "../../engine.js";
import type { Problem } from "../../jobs/problem.js";
import { withConsole } from "./console.js";
import { type FaultKind, Faults, type InjectedFault } from "./faults.js";

export interface Task {
  readonly job: JobInput;
  readonly config: Partial<Config> & { seed: number };
  /** Undefined if the sizes of the splits decide. */
  readonly taskTimeout: Micros | undefined;
  readonly hasBackups: boolean;
  /** False for an example. */
  readonly isOwn: boolean;
  readonly faults: readonly FaultKind[];
  readonly savesRun: boolean;
}

export interface Result {
  /** Its phase is `done` or `failed`, unless it has made no progress for a long time. */
  readonly job: Job;
  readonly splits: number;
  readonly taskTimeout: Micros;
  readonly output: JobOutput | undefined;
  readonly chain: Chain | null;
  readonly reads: Reads | null;
  readonly notes: readonly string[];
  /** Where the output differs from that of a sequential run. */
  readonly difference: string | undefined;
  readonly failure: Problem | null;
  /** The first of the records that were skipped. */
  readonly skipped: readonly Problem[];
  readonly faults: readonly InjectedFault[];
  readonly fingerprint: string;
  readonly savedRun: string | undefined;
}

export type WorkerMessage =
  | { readonly progress: string }
  | { readonly printed: readonly string[] }
  | { readonly refusal: Problem }
  | { readonly result: Result };

/**
 * The job is looked at in steps of virtual time that depend only on its size, so that a seed always gives the same
 * faults.
 */
const MIN_STRIDE: Micros = 10_000;
const INPUT_BYTES_PER_STRIDE_MICRO = 100;
/** A job is given up if no task is completed during so many timeouts. */
const MAX_IDLE_TIMEOUTS = 50;
const MIN_IDLE: Micros = 600_000_000;

/** The real time for one call of Python, and for each character of its input. */
const PYTHON_MS = 60_000;
const PYTHON_MS_PER_CHARACTER = 0.02;

const postToMain = (message: WorkerMessage) => parentPort?.postMessage(message);

let isPrinting = true;
const print = (printed: string[]) => isPrinting && postToMain({ printed });

const sizeOf = (job: JobInput) => splitSizes(job).reduce((sum, size) => sum + size, 0);

async function runTask({ faults: kinds, savesRun, ...task }: Task): Promise<WorkerMessage> {
  loadEngine();
  const { inputs = task.job.inputs, notes = [] } = await loadInterpreter(task.job, task.isOwn);
  const input = { ...task.job, inputs };
  const taskTimeout = task.taskTimeout ?? Playground.taskTimeout(task.config, splitSizes(input), input.reduceTasks);
  const config = { ...task.config, taskTimeout, backupAfter: task.hasBackups ? backupAfterFor(taskTimeout) : null };
  let run: Playground;
  try {
    run = Playground.open(config);
    const problem = previewJob({ ...input, inputs: [] }, 0).problem;
    if (problem) return { refusal: problem };
    run.submit(input);
  } catch (error) {
    if (isTrap(error)) throw error;
    return { refusal: { message: errorText(error), line: null, column: null, record: null } };
  }
  const faults = new Faults(kinds, config.seed, config.taskTimeout);
  const stride = MIN_STRIDE + Math.floor(sizeOf(input) / INPUT_BYTES_PER_STRIDE_MICRO);
  const job = runToEnd(run, faults, stride, Math.max(MIN_IDLE, MAX_IDLE_TIMEOUTS * config.taskTimeout));
  // The questions below call the program again.
  isPrinting = false;
  const reader = new JobReader();
  const { failure = null, skipped = [] } = reader.problems(run) ?? {};
  const flow = reader.flow(run);
  const chain = flow?.job?.chain ?? null;
  return {
    result: {
      job: withTotals(job, chain),
      splits: inputs.length,
      taskTimeout,
      chain,
      reads: readsOf(flow?.maps ?? []),
      notes: [...notes, ...(job.phase === "done" ? reader.notes(run) : [])],
      difference: run.checks().find(({ name }) => name === "output-equals-sequential")?.violation?.why,
      output: run.jobOutput(),
      failure,
      skipped,
      faults: faults.injected,
      fingerprint: run.fingerprint(),
      savedRun: savesRun ? run.script() : undefined,
    },
  };
}

/** For a user's own Python, it also checks the splits. */
async function loadInterpreter(
  job: JobInput,
  isOwn: boolean,
): Promise<{ inputs?: JobInput["inputs"]; notes?: string[] }> {
  if (typeof job.app !== "object" || !("module" in job.app)) return {};
  const { code } = job.app.module;
  if (isPython(code)) {
    const python = await (await import("../../python.js")).loadPython();
    setInterpreter(withConsole((request) => inTime(request.length, () => python.run(request)), print));
    return isOwn ? inTime(sizeOf(job), () => python.checkSplits(job)) : {};
  }
  const script = await import("splitbrain/script");
  await script.default();
  setInterpreter(code.includes("console") ? withConsole(script.run, print) : script.run);
  return {};
}

/** Python counts no steps inside a built-in function, so only a clock can end a loop there. That ends the thread. */
function inTime<T>(characters: number, call: () => T): T {
  const timeout = Math.round(PYTHON_MS + PYTHON_MS_PER_CHARACTER * characters);
  try {
    return runInNewContext("call()", { call }, { timeout });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    const message = `a task did not end in ${Math.round(timeout / 1000)} s: look for an endless iterator, or a regular expression that backtracks`;
    postToMain({ refusal: { message, line: null, column: null, record: null } });
    process.exit();
  }
}

function runToEnd(run: Playground, faults: Faults, stride: Micros, maxIdle: Micros): Job {
  let last = { progress: "", at: 0 };
  for (let at = stride; ; at += stride) {
    while (!run.runUntil(at, 1_000).done);
    const frame = run.frame();
    const { job } = frame;
    if (!job) throw new Error("the coordinator has not accepted the job");
    if (job.phase === "failed" || job.equal !== null || at - last.at > maxIdle) return job;
    const [maps = 0, reduces = 0] = [job.maps, job.reduces].map(
      (tasks) => tasks.filter(({ state }) => state === "done").length,
    );
    const ofJob = job.id > 1 ? `job ${job.id}: ` : "";
    const tasks = `${maps} of ${job.maps.length} map tasks, ${reduces} of ${job.reduces.length} reduce tasks`;
    const progress =
      job.phase === "loading"
        ? `${job.loaded} of ${job.maps.length} splits loaded`
        : `${ofJob}${tasks}, then the sequential run`;
    if (progress !== last.progress) {
      postToMain({ progress });
      last = { progress, at };
    }
    if (job.phase !== "done") faults.act(run, frame, maps / job.maps.length + reduces / job.reduces.length);
  }
}

postToMain(await runTask(workerData));
