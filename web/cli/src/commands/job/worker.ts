// The worker of `splitbrain job`: it runs one job on the simulated cluster.

import { parentPort, workerData } from "node:worker_threads";
import { errorText } from "@splitbrain/shared/format.js";
import {
  type Chain,
  type Config,
  type Job,
  type JobInput,
  type JobOutput,
  JobReader,
  type JobTrial,
  type LeftOut,
  type Micros,
  needsWholeFiles,
  Playground,
  previewJob,
  setInterpreter,
} from "@splitbrain/shared/internal/extras.js";
import { withTotals } from "@splitbrain/shared/jobs/chain.js";
import { fewestReduceTasks } from "@splitbrain/shared/jobs/module/settings.js";
import { backupAfterFor, splitSizes } from "@splitbrain/shared/jobs/plan.js";
import { type Reads, readsOf } from "@splitbrain/shared/jobs/reads.js";
import { joinSplits } from "@splitbrain/shared/jobs/splits.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { loadEngine, loadScript } from "../../engine.js";
import type { Problem } from "../../jobs/problem.js";
import { delayOptimising } from "../../tiering.js";
import { withConsole } from "./console.js";
import { type FaultKind, Faults, type InjectedFault } from "./faults.js";
import { runToEnd } from "./run-to-end.js";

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
  /** The numbers of reduce tasks that the steps have had. */
  readonly reduceCounts: ReadonlySet<number>;
  /** Null for a built-in program, and for a job that is not done. */
  readonly trial: JobTrial | null;
  /** Where the output differs from that of a sequential run. */
  readonly difference: string | undefined;
  readonly failure: Problem | null;
  /** The first of the records that were skipped. */
  readonly skipped: readonly Problem[];
  /** Undefined if no job of the chain has skipped anything. */
  readonly leftOut: LeftOut | undefined;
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

/** The real milliseconds between two reports of the trial's progress. */
const TRIAL_SLICE = 200;

const postToMain = (message: WorkerMessage) => parentPort?.postMessage(message);

/** The checks before and after the job call the program too, and what it prints then is not shown. */
let stage: "before" | "job" | "after" = "before";
const print = (printed: string[]) => stage === "job" && postToMain({ printed });

const sizeOf = (job: JobInput) => splitSizes(job).reduce((sum, size) => sum + size, 0);

async function runTask({ faults: kinds, savesRun, ...task }: Task): Promise<WorkerMessage> {
  loadEngine();
  const module = typeof task.job.app === "object" && "module" in task.job.app ? task.job.app.module : null;
  if (module) await loadInterpreter(module);
  let input = task.job;
  try {
    if (task.isOwn && module?.language === "python" && needsWholeFiles(input))
      input = { ...input, inputs: joinSplits(input.inputs) };
  } catch (error) {
    return refusalFor(error);
  }

  stage = "job";
  const reduceTasks = fewestReduceTasks(input.reduceTasks, module?.settings);
  const taskTimeout = task.taskTimeout ?? Playground.taskTimeout(task.config, splitSizes(input), reduceTasks);
  const config = { ...task.config, taskTimeout, backupAfter: task.hasBackups ? backupAfterFor(taskTimeout) : null };
  let run: Playground;
  try {
    run = Playground.open(config);
    const problem = previewJob({ ...input, inputs: [] }, 0).problem;
    if (problem) return { refusal: problem };
    run.submit(input);
  } catch (error) {
    return refusalFor(error);
  }
  const faults = new Faults(kinds, config.seed, config.taskTimeout);
  const stride = MIN_STRIDE + Math.floor(sizeOf(input) / INPUT_BYTES_PER_STRIDE_MICRO);
  const maxIdle = Math.max(MIN_IDLE, MAX_IDLE_TIMEOUTS * config.taskTimeout);
  const reader = new JobReader();
  const showProgress = (progress: string) => postToMain({ progress });
  const { job, reduceCounts } = runToEnd(run, reader, { faults, stride, maxIdle, showProgress });

  stage = "after";
  const { failure = null, skipped = [], leftOut } = reader.problems(run) ?? {};
  const flow = reader.flow(run);
  const chain = flow?.job?.chain ?? null;
  return {
    result: {
      job: withTotals(job, chain),
      splits: input.inputs.length,
      taskTimeout,
      chain,
      reads: readsOf(flow?.maps ?? []),
      reduceCounts,
      trial: runTrial(reader, run),
      difference: run.checks().find(({ name }) => name === "output-equals-sequential")?.violation?.why,
      output: run.jobOutput(),
      failure,
      skipped,
      leftOut,
      faults: faults.injected,
      fingerprint: run.fingerprint(),
      savedRun: savesRun ? run.script() : undefined,
    },
  };
}

function refusalFor(error: unknown): WorkerMessage {
  if (isTrap(error)) throw error;
  return { refusal: { message: errorText(error), line: null, column: null, record: null } };
}

async function loadInterpreter({ code, language }: { code: string; language?: string }): Promise<void> {
  if (language === "python") {
    delayOptimising();
    const python = await (await import("../../python.js")).loadPython(onTimeout);
    setInterpreter(withConsole(python.run, print));
    return;
  }
  const script = loadScript();
  setInterpreter(code.includes("console") ? withConsole(script.run, print) : script.run);
}

/** Ends the thread, unless the job has its output already. The trial then reports the call as failed. */
function onTimeout(message: string): void {
  if (stage === "after") return;
  postToMain(refusalFor(message));
  process.exit();
}

function runTrial(reader: JobReader, run: Playground): JobTrial | null {
  for (;;) {
    const answer = reader.trial(run, TRIAL_SLICE);
    if (!answer) return null;
    if (answer.trial) return answer.trial;
    postToMain({ progress: `trying what a cluster may do differently: ${Math.floor(100 * answer.fraction)} %` });
  }
}

postToMain(await runTask(workerData));
