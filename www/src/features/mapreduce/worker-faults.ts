// The faults "Crash a worker" and "Slow one down". They wait for a worker that has something to lose, and start a job
// if none runs.

import type { Action } from "@splitbrain/shared/internal/engine.js";
import type { Connection } from "../../engine/connection.js";
import type { WorkerFault } from "../../model/fault-table.js";
import type { FlowWorker } from "../../model/job.js";
import type { View } from "../../model/view.js";
import { isUnderWay } from "./cluster.js";
import { runDraft } from "./run.js";
import { type JobState, jobStateOf } from "./state.js";

/** The speed of a worker that was slowed down, in percent. A small task then takes a second. */
const SLOW = 2;
/** How many steps are taken to wait for a worker with a task. */
const MAX_WAIT_STEPS = 400;
const MAX_STEPS_AT_WORK = 80;
/** A larger input, in bytes, takes too many steps to load one by one. */
const LARGE_INPUT = 100_000;
/** How much virtual time the input of a job may take to load. */
const MAX_LOADING = 600_000_000;
const NO_WORKER = "No worker is left for that. Restart one, or choose More faults, Repair all.";

const isRunning = ({ flow }: View) => !!flow?.job && flow.job.doneAt === null && flow.job.control !== "aborted";

const candidates = (fault: WorkerFault, { flow }: View) =>
  flow?.workers.filter(({ status, speed }) => status === "up" && (fault === "crash-worker" || speed > SLOW)) ?? [];

const taskOf = ({ flow }: View, { task }: FlowWorker) =>
  task && (task.phase === "map" ? flow?.maps : flow?.reduces)?.[task.number];

/**
 * Whether the fault changes the worker's present task. A finished task survives a crash, and a computation keeps its
 * first speed.
 */
function isHit(fault: WorkerFault, view: View, worker: FlowWorker): boolean {
  const { stage } = worker;
  if (taskOf(view, worker)?.state === "done") return false;
  return stage === "reading" || (fault === "crash-worker" && (stage === "computing" || stage === "writing"));
}

/** Whether the worker's attempt has a temporary file that a crash would leave behind. */
function hasWritten(view: View, worker: FlowWorker): boolean {
  const { temporary, activity } =
    taskOf(view, worker)?.attempts.find(({ attempt }) => attempt === worker.attempt) ?? {};
  return worker.stage === "writing" && !!temporary && (temporary.bytes > 0 || activity?.total === 0);
}

const actionOn = (fault: WorkerFault, { id: node }: FlowWorker): Action =>
  fault === "crash-worker" ? { do: "crash", node } : { do: "speed", node, percent: SLOW };

/** Returns the worker that loses most by the fault; undefined if no worker can have it. */
function victimOf(fault: WorkerFault, view: View): FlowWorker | undefined {
  const all = candidates(fault, view);
  const busy = all.filter((worker) => isHit(fault, view, worker));
  return busy.find((worker) => hasWritten(view, worker)) ?? busy[0] ?? all.find(({ task }) => task) ?? all[0];
}

export async function injectWorkerFault(fault: WorkerFault, connection: Connection): Promise<void> {
  const injection = {};
  connection.need(injection, { flow: true });
  try {
    if (!connection.view?.flow) await connection.refresh();
    await inject(fault, connection);
  } finally {
    connection.need(injection, null);
  }
}

async function inject(fault: WorkerFault, connection: Connection): Promise<void> {
  const { view, story } = connection;
  if (!view) return;

  // A story brings its own job, and waiting would use up the time of its task. By hand nothing comes of waiting.
  if ((story && !story.isQuiz) || view.frame.byHand) {
    const worker = victimOf(fault, view);
    if (worker) await connection.act(actionOn(fault, worker));
    else connection.showNotice(NO_WORKER);
    return;
  }

  const state = jobStateOf(connection);
  if (state.submission.kind === "preparing") {
    const isAccepted = await preparation(state);
    // A cancelled Run is not refused, but starts no job.
    if (isAccepted && isUnderWay(connection.view ?? view)) await hitBusyWorker(fault, connection);
  } else if (isRunning(view)) {
    await hitBusyWorker(fault, connection);
  } else if (await runDraft(connection)) {
    await hitBusyWorker(fault, connection, "No job was running, so a new one was started.");
  }
}

/** Waits for the job that Run is preparing. Returns false if it was refused. */
function preparation(state: JobState): Promise<boolean> {
  return new Promise((resolve) => {
    const unsubscribe = state.subscribe(() => {
      if (state.submission.kind === "preparing") return;
      unsubscribe();
      resolve(state.submission.kind === "none");
    });
  });
}

/**
 * Waits for a busy worker, injects the fault, and shows `notice`. The wait and the fault are one task of the engine's
 * queue, so that a later click, such as Run to the end, cannot move the run between them.
 */
async function hitBusyWorker(fault: WorkerFault, connection: Connection, notice = ""): Promise<void> {
  const { view: start, playing } = connection;
  if (!start) return;
  const hasJobEnded = ({ flow }: View) => (flow?.job?.doneAt ?? 0) > start.now;
  const isDue = dueTest(fault);
  let moment = start;
  let worker: FlowWorker | undefined;
  const choose = (view: View): Action[] | null => {
    moment = view;
    if (view.opened !== start.opened || hasJobEnded(view)) return [];
    if (!isDue(view)) return null;
    worker = victimOf(fault, view);
    return worker ? [actionOn(fault, worker)] : [];
  };

  skipLoading(connection, start);
  const waiting = connection.actWhen("Waiting for a busy worker", choose, MAX_WAIT_STEPS);
  // Playback resumes when the queue is empty, unless the user has paused by then.
  if (playing) connection.play();
  const isCancelled = !(await waiting);
  if (isCancelled || moment.opened !== start.opened) return;
  if (!worker)
    return connection.showNotice(
      hasJobEnded(moment) ? "The job ended before the fault could hit a worker." : NO_WORKER,
    );

  connection.acted([actionOn(fault, worker)]);
  if (notice) connection.showNoticeWhile(notice, (view) => view.now >= moment.now && isRunning(view));
}

/** Runs ahead until a large input is stored. In a small job, running ahead could pass over all tasks. */
function skipLoading(connection: Connection, view: View): void {
  const isLoaded = ({ flow }: View) => flow?.job?.phase !== "loading";
  const loaded = ({ flow }: View) =>
    (flow?.splits.filter((split) => split.loaded).length ?? 0) / (flow?.splits.length || 1);
  if ((view.flow?.job?.inputBytes ?? 0) > LARGE_INPUT && !isLoaded(view))
    void connection.runUntil("Loading the input", isLoaded, MAX_LOADING, loaded, { byPhase: true });
}

/** Returns a function that is called at each step of a wait, and says whether the fault should come now. */
function dueTest(fault: WorkerFault): (view: View) => boolean {
  let steps = 0;
  let stepsAtWork = 0;
  return (view) => {
    const worker = victimOf(fault, view);
    if (!worker || ++steps >= MAX_WAIT_STEPS) return true;
    if (!isHit(fault, view, worker)) return false;
    // A crash shows most when the task has files to leave behind, but a large task takes long to get there.
    return fault === "slow-worker" || hasWritten(view, worker) || stepsAtWork++ > MAX_STEPS_AT_WORK;
  };
}
