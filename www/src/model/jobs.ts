// MapReduce jobs in words: the progress of a job, and what to do after a failure.

import { count } from "@splitbrain/shared/format.js";
import type { Config, Job, JobProgress, Task } from "@splitbrain/shared/internal/engine.js";
import type { FlowAttempt, FlowJob, FlowTask } from "./job.js";
import type { View } from "./view.js";

const keyIn = ({ opened, frame }: View, job: Job | FlowJob | null | undefined): string =>
  job ? `${opened} ${frame.moment.branch} ${job.id} ${job.submittedAt}` : "";

/** Returns a key that identifies the job in view across runs and branches; empty if there is no job. */
export const keyOf = (view: View): string => keyIn(view, view.frame.job);

/** Like `keyOf`, for the job of the flow, which outlives its coordinator. */
export const flowKeyOf = (view: View): string => keyIn(view, view.flow?.job);

/** How an attempt has ended. A worker abandons one when it learns that its coordinator has lost the job. */
export type End = FlowAttempt["end"] | "abandoned";

/** The engine ends an attempt only at the coordinator's next change, and a job that is done or lost has none. */
export function endOf({ state, phase, counted }: FlowTask, { attempt, end, to }: FlowAttempt): End {
  // A spare attempt can find its files deleted at the end of the job. That is no fault: an earlier attempt has won.
  if (end === "lost" && phase === "reduce" && counted !== null && counted < attempt) return "late";
  if (end !== "running" || to === null) return end;
  return state === "done" ? "late" : "abandoned";
}

export const isAsInPaper = ({ mapReduce }: Pick<Config, "mapReduce">): boolean => mapReduce === "paper";

export const countDone = (tasks: readonly Task[]): number => tasks.filter((task) => task.state === "done").length;

/** The progress of a job, from 0 to 1. */
export const fractionDone = (job: Job | null): number =>
  job ? (countDone(job.maps) + countDone(job.reduces)) / Math.max(1, job.maps.length + job.reduces.length) : 0;

/** Returns true if a job is under way, and in the same phase as before. */
export const isSamePhase = (before: JobProgress, after: JobProgress): boolean =>
  before.id === after.id && before.phase === after.phase && after.phase !== "done" && after.phase !== "failed";

/** The number of inputs that a job has loaded, and of tasks that it has finished. */
export const workDone = ({ loaded, mapsDone, reducesDone }: JobProgress): number => loaded + mapsDone + reducesDone;

export const isOver = (job: Job | null): boolean => job === null || job.phase === "done" || job.phase === "failed";

const AGAIN = "and run it again";
const ADVICE: Record<NonNullable<Job["failure"]>["kind"], string> = {
  // These two failures belong to one record, which can be skipped (§4.6).
  thrown: `Change the program ${AGAIN}, or let bad records be skipped.`,
  wrong: `Change the program ${AGAIN}, or let bad records be skipped.`,
  program: `Change the program ${AGAIN}.`,
  fuel: `Do less work in each call, ${AGAIN}.`,
  memory: `Use less memory at a time, ${AGAIN}.`,
  stack: `Reduce the depth of recursion, ${AGAIN}.`,
  output: `Emit, return or count less, ${AGAIN}.`,
  nondeterministic: `Make the program return the same result for the same input, ${AGAIN}.`,
  unavailable: "The program was not run. Submit the job again; if that fails too, reload the page.",
};

/**
 * Returns advice on what to change after a job has failed. `refused` is true if the run was opened without running its
 * code.
 */
export function nextStepFor({ code, failure }: Job, refused: boolean): string {
  if (code === null || failure === null) return "Change the job and run it again.";
  if (failure.kind === "unavailable" && refused)
    return "The program was not run, because this run was opened without running its code. Open it again to choose otherwise.";
  return ADVICE[failure.kind];
}

/** Returns a phrase for each reason why tasks were repeated, such as `2 reassigned`; none if no task was repeated. */
export function repetitions(job: Job): string[] {
  const phrases: string[] = [];
  if (job.reissued > 0) phrases.push(`${job.reissued} timed out`);
  if (job.backups > 0) phrases.push(count(job.backups, "backup"));
  if (job.lost > 0) phrases.push(`${job.lost} lost and run again`);
  return phrases;
}
