// The jobs that a saved run holds.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { sideNameOf } from "@splitbrain/shared/jobs/side-data.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import { actionsIn, type SubmittedJob } from "@splitbrain/shared/saved-run.js";
import type { View } from "../../model/view.js";
import { moduleOf } from "./job-draft.js";

/** A job of a saved run, with the time of its submission and the step before it. */
export interface SavedJob extends SubmittedJob {
  readonly at: Micros;
  readonly after: number;
}

/** Returns the jobs of a run that the engine has saved, in the order of their submission. */
export function jobsIn(savedRun: string | null): SavedJob[] {
  return actionsIn(savedRun).flatMap(({ at, after, act }) => (act.do === "submit" ? { ...act.job, at, after } : []));
}

/** Returns the job that the picture shows. That of the flow outlives its coordinator. */
export const jobInView = ({ frame, flow }: View): { readonly id: number; readonly submittedAt: Micros } | null =>
  frame.job ?? flow?.job ?? null;

/**
 * Returns the submission from which the job in view, or its chain, has come. There are several if they share their
 * time, because the coordinator may have refused any of them.
 */
export function submissionsInView(jobs: readonly SavedJob[], view: View): SavedJob[] {
  const began = jobInView(view)?.submittedAt ?? Number.NEGATIVE_INFINITY;
  const earlier = jobs.filter(({ at, after }) => at <= began && after < view.frame.moment.step);
  return earlier.filter(({ at }) => at === earlier.at(-1)?.at);
}

/** Returns the names of a job's side files. */
export function sideFileNamesIn(job: SavedJob): string[] {
  const { files, binaryFiles } = moduleOf(job) ?? {};
  return Object.keys({ ...files, ...binaryFiles });
}

/** Whether a job holds text from one of these files. */
export function holdsAny(job: SavedJob, files: readonly InputFile[]): boolean {
  const sideNames = sideFileNamesIn(job);
  if (files.some((file) => sideNameOf(file, sideNames))) return true;

  // The first split of a file is enough to tell it from another with its name.
  const firstSplits = new Map(job.inputs.toReversed().map(({ name, text }) => [name, text]));
  return files.some(({ name, text, unnormalized }) => {
    const split = firstSplits.get(name);
    return split !== undefined && (text.includes(split) || unnormalized?.includes(split));
  });
}
