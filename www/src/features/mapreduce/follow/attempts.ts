// Says which attempt at a task counted, and why the others did not.

import type { Counted, FlowAttempt, FlowTask } from "../../../model/job.js";
import { endOf } from "../../../model/jobs.js";
import { nameIn, type View } from "../../../model/view.js";

/** Names the attempt whose output counts: `W1`, `W3, attempt 2` or `W2, backup`. */
export function countedText({ frame }: View, counted: Counted | null): string {
  if (!counted) return "";
  const which = counted.backup ? ", backup" : counted.ordinal > 1 ? `, attempt ${counted.ordinal}` : "";
  return nameIn(frame, counted.worker) + which;
}

/** Returns sentences for each attempt at these tasks that has ended without counting. */
export const interruptions = (view: View, tasks: readonly (FlowTask | undefined)[]): string[] =>
  tasks.flatMap((task) => task?.attempts.flatMap((attempt) => interruption(view, task, attempt) ?? []) ?? []);

function interruption({ frame }: View, task: FlowTask, attempt: FlowAttempt): string | null {
  if (attempt.attempt === task.counted) return null;
  const worker = nameIn(frame, attempt.worker);
  const name = `${task.phase} ${task.number}`;
  const counted = task.attempts.find((one) => one.attempt === task.counted);
  const winner = counted && `attempt ${counted.ordinal}, on ${nameIn(frame, counted.worker)}`;
  // With a rule switched off, pairs may well be counted twice.
  const once = frame.rulesOff.length === 0 ? ", so nothing is counted twice" : "";
  const outcome = winner ? `Only ${winner}, was committed${once}.` : "The task must run again.";
  switch (endOf(task, attempt)) {
    case "crashed":
      return attempt.temporary
        ? `${worker} crashed during ${name}, and its temporary file was never renamed. ${outcome}`
        : `${worker} crashed during ${name}, before it could commit. ${outcome}`;
    case "late":
      return `${worker} also ran ${name}, but finished too late. ${outcome}`;
    case "failed":
      return `The program failed in ${name} on ${worker}, so that attempt has no output.`;
    case "lost":
      return task.phase === "map"
        ? `The output of ${name} on ${worker} was lost. ${winner ? `It was recomputed by ${winner}.` : outcome}`
        : `${worker} gave up ${name}, because it could not fetch a map's output. ${outcome}`;
    case "abandoned":
      return `${worker} abandoned ${name}. ${outcome}`;
    case "running":
      return winner ? `${worker} is too slow with ${name}. ${outcome}` : null;
    case "committed":
      return null;
  }
}
