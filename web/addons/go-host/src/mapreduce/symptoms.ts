// What can be wrong with a job. Each function returns the symptom with its cause, as far as one was seen, or null if it
// does not find it.

import { seconds } from "@splitbrain/shared/format.js";
import { SECOND } from "../system/event-queue.js";
import { endOf, whyWrong, wrongDirectory } from "./causes.js";
import type { Phase } from "./faults.js";
import type { ApplicationCall, Job } from "./job.js";
import { firstMismatch, type OutputNames, outputFiles } from "./output.js";
import { after, joined, type Problem } from "./problem.js";
import type { JobProcess } from "./process.js";
import { whyUnfinished } from "./unfinished.js";

export function cannotGoOn(job: Job): Problem | null {
  if (job.program.refusal !== null) return { cause: "does not have the course's form", why: job.program.refusal };
  if (job.looping === undefined) return null;
  const { cause, why } = endOf(job.looping);
  const advice =
    "On a real computer such a loop takes a whole core, and here it stops its process. If it waits for something, put a time.Sleep in it.";
  return { cause, why: joined(why, advice) };
}

export function wrongOutput(job: Job, names: OutputNames): Problem | null {
  const files = outputFiles(job, names);
  const mismatch = firstMismatch(job, files);
  return mismatch && after(mismatch.sentence, whyWrong(job, mismatch, files));
}

/** Checks the output at the moment at which `worker` has ended. */
export function exitedEarly(job: Job, worker: JobProcess | undefined, names: OutputNames): Problem | null {
  const mismatch = worker && firstMismatch(job, outputFiles(job, names));
  if (!worker?.ending || !mismatch) return null;
  const end = endOf(worker);
  if (worker.ending.kind !== "exited")
    return { ...end, why: `${end.why} No process may exit before the output is complete.` };
  // If all reduces are over, the worker is right to exit, and the output is simply wrong.
  const isBusy = job.history.attempts.some(({ ending }) => ending === "unfinished");
  const wrong = isBusy ? null : wrongOutput(job, names);
  if (wrong) return after(`${end.why} The output must be complete then.`, wrong);
  const why =
    `${worker.name} exited at ${seconds(worker.ending.at)}, before the output was complete. ` +
    `${mismatch.sentence} A worker that gets no task must wait until the whole job is done.`;
  return { cause: "exits too early", why };
}

/** Call it when the time is up. */
export function notEnded(job: Job, names: OutputNames): Problem | null {
  if (job.coordinator.ending !== null) return null;
  const isComplete = firstMismatch(job, outputFiles(job, names)) === null;
  return after(`The job was not done after ${Math.round(job.events.now / SECOND)} s.`, whyUnfinished(job, isComplete));
}

/** Checks the coordinator's exit, and the output at that moment. The course looks at the exit code since 2026. */
export function wrongEnd(job: Job, names: OutputNames): Problem | null {
  const kind = job.coordinator.ending?.kind;
  const wrong = wrongOutput(job, names);
  const end = endOf(job.coordinator);
  if (kind === "panicked" || (kind === "gave up" && (wrong !== null || job.takesSocket))) {
    const deeper = wrongDirectory(job);
    return deeper ? after(end.why, deeper) : end;
  }
  return wrong !== null && job.doneAt === null ? after(end.why, wrong) : wrong;
}

/** Checks the output again, after it was right. */
export function changedLater(job: Job, names: OutputNames): Problem | null {
  const wrong = wrongOutput(job, names);
  const exit = job.coordinator.ending;
  const when = exit ? `the coordinator exited at ${seconds(exit.at)}` : "the first worker exited";
  return wrong && after(`The output was right when ${when}, but a worker changed it later.`, wrong);
}

/** Returns the calls of map or of reduce during which another worker was in such a call too. */
export function parallelCalls(job: Job, phase: Phase): ApplicationCall[] {
  const calls = job.calls.filter((call) => call.phase === phase);
  return calls.filter((a) => calls.some((b) => a.worker !== b.worker && a.from < b.to && b.from < a.to));
}

export function notParallel(job: Job, phase: Phase): Problem | null {
  if (parallelCalls(job, phase).length > 0) return null;
  const calls = job.calls.filter((call) => call.phase === phase);
  const counts = job.workers.map(({ name }) => `${name} made ${calls.filter(({ worker }) => worker === name).length}`);
  const why = `No two workers were in ${phase} at the same time, although each call took a second. Of the ${calls.length} calls, ${counts.join(" and ")}.`;
  return { cause: "runs no tasks in parallel", why };
}

export function mappedTwice(job: Job): Problem | null {
  const maps = job.history.attempts.filter(({ phase }) => phase === "map");
  for (const again of maps) {
    const first = maps.find(({ subjects }) => subjects[0] === again.subjects[0]);
    if (!first || first === again) continue;
    const why =
      `Map was called ${maps.length} times for ${job.inputs.size} files, ` +
      `although no worker failed and no call took more than 5 s: for ${first.subjects[0]} ` +
      `by ${first.worker} at ${seconds(first.from)}, and again by ${again.worker} at ${seconds(again.from)}.`;
    return { cause: "hands a task out again too soon", why };
  }
  return null;
}
