// The faults "Crash a worker" and "Slow one down". They wait for a worker that has something to lose, and start a job
// if none runs.

import { span } from "@splitbrain/shared/format.js";
import type { Action } from "splitbrain";
import type { Connection } from "../../../engine/connection.js";
import type { WorkerFault } from "../../../model/fault-table.js";
import type { FlowWorker } from "../../../model/job.js";
import type { View } from "../../../model/view.js";
import { runDraft } from "../run.js";

/** The speed of a worker that was slowed down, in percent. A small task then takes a second. */
const SLOW = 2;
/** How many steps are taken to wait for a worker with a task. */
const MAX_WAIT_STEPS = 400;
const MAX_STEPS_AT_WORK = 80;
/** A larger input, in bytes, takes too many steps to load one by one. */
const LARGE_INPUT = 100_000;
/** How much virtual time the input of a job may take to load. */
const MAX_LOADING = 600_000_000;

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
  const { doing } = worker;
  if (taskOf(view, worker)?.state === "done") return false;
  return doing === "reading" || (fault === "crash-worker" && (doing === "computing" || doing === "writing"));
}

/** Whether the worker's attempt has a temporary file that a crash would leave behind. */
function hasWritten(view: View, worker: FlowWorker): boolean {
  const { temporary, activity } =
    taskOf(view, worker)?.attempts.find(({ attempt }) => attempt === worker.attempt) ?? {};
  return worker.doing === "writing" && !!temporary && (temporary.bytes > 0 || activity?.total === 0);
}

const actionOn = (fault: WorkerFault, { id: node }: FlowWorker): Action =>
  fault === "crash-worker" ? { do: "crash", node } : { do: "speed", node, percent: SLOW };

export async function injectWorkerFault(fault: WorkerFault, connection: Connection): Promise<void> {
  connection.flow = true;
  if (!connection.view?.flow) await connection.refresh();
  if (!connection.view) return;
  // A story brings its own job, and waiting would use up the time of its task.
  const isStory = connection.story !== null && !connection.story.isQuiz;
  const startsJob = !isStory && !isRunning(connection.view);
  if (startsJob && !(await runDraft(connection))) return;
  const playsOn = connection.playing;
  const { opened } = connection.view;
  const hit = (view: View) => {
    const busy = candidates(fault, view).filter((worker) => isHit(fault, view, worker));
    return busy.find((worker) => hasWritten(view, worker)) ?? busy[0];
  };

  if (!isStory) {
    const isLoaded = ({ flow }: View) => flow?.job?.phase !== "loading";
    const loaded = ({ flow }: View) =>
      (flow?.splits.filter((split) => split.loaded).length ?? 0) / (flow?.splits.length || 1);
    // Running ahead may pass over the tasks of a small job, whose input is loaded within a few steps.
    if ((connection.view.flow?.job?.inputBytes ?? 0) > LARGE_INPUT && !isLoaded(connection.view))
      await connection.runUntil("Loading the input", isLoaded, MAX_LOADING, loaded);
    if (connection.view.opened !== opened) return;
    const since = connection.view.now;
    let stepsAtWork = 0;
    // A crash shows most when the task has files to leave behind, but a large task takes long to get there.
    const isRipe = (view: View, worker: FlowWorker) =>
      fault === "slow-worker" || hasWritten(view, worker) || stepsAtWork++ > MAX_STEPS_AT_WORK;
    const isSettled = (view: View) => {
      const worker = hit(view);
      return worker ? isRipe(view, worker) : (view.flow?.job?.doneAt ?? 0) > since;
    };
    await connection.actWhen("Waiting for a busy worker", (view) => (isSettled(view) ? [] : null), MAX_WAIT_STEPS);
  }

  const { view } = connection;
  if (view.opened !== opened) return;
  const all = candidates(fault, view);
  const worker = hit(view) ?? all.find(({ task }) => task) ?? all[0];
  if (!worker) return connection.say("No worker is left for that. Restart one, or choose More faults, Repair all.");
  const step = view.frame.moment.step;
  await connection.act(actionOn(fault, worker));
  if (playsOn && !isStory) connection.play();
  // A task may have refused the action, and has then said why.
  if (!isStory && connection.view.frame.moment.step > step)
    connection.say(
      `${startsJob ? "No job was running, so a new one was started. " : ""}${describe(fault, worker, view)}`,
    );
}

function describe(fault: WorkerFault, worker: FlowWorker, view: View): string {
  const { name, task } = worker;
  const during = task && isHit(fault, view, worker) ? `${task.phase} ${task.number}` : null;
  const job = view.flow?.job;
  if (fault === "slow-worker") {
    const help = job?.backupAfter
      ? "An idle worker may run a backup."
      : `Backup tasks are off, so the job waits for it${job?.pingTimeout ? "" : " or for its timeout"}.`;
    return `${name} now computes ${100 / SLOW} times slower${during ? `, beginning with ${during}. ${help}` : "."}`;
  }
  const files = hasWritten(view, worker) ? " Its temporary files are never renamed, so nothing reads them." : "";
  if (!during || !job) return `${name} crashed.${task ? "" : " It had no task."}`;
  const when = job.pingTimeout
    ? `its pings have gone unanswered for ${span(job.pingTimeout)}`
    : `the task times out after ${span(job.taskTimeout)}`;
  return `${name} crashed during ${during}.${files} The coordinator notices only when ${when}.`;
}
