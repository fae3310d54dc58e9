// Warns on the console of a job that runs, but probably not as its author expects.

import { type JobInput, JobReader, type Playground, previewJob } from "@splitbrain/shared/internal/extras.js";
import { languageOf } from "@splitbrain/shared/jobs/language.js";

/** `job` has been submitted, so it is valid. */
export function warnOfJob(job: JobInput): void {
  const { app } = job;
  if (typeof app !== "object" || !("module" in app) || languageOf(app.module) === "python") return;

  for (const text of adviceBeforeRun(job)) warn(text);
}

/** Warns of what may be the cause that the run's latest job, `job`, has failed or has no output. */
export function warnOfOutcome(run: Playground, job: JobInput): void {
  const isUsers = typeof job.app === "object" && "module" in job.app;
  if (!isUsers) return;

  const reader = new JobReader();
  try {
    const failure = run.frame().job?.failure;
    if (failure) {
      const { line, message } = reader.problems(run)?.failure ?? failure;
      const isNew = message !== failure.message || line !== failure.line;
      if (isNew) warn(line === null ? message : `The program failed at line ${line}: ${message}`);
    } else {
      const known = adviceBeforeRun(job);
      const { advice = [] } = reader.trial(run)?.trial ?? {};
      for (const text of advice) if (!known.includes(text)) warn(text);
    }
  } finally {
    reader.free();
  }
}

const adviceBeforeRun = (job: JobInput): string[] => previewJob({ ...job, inputs: [] }, 0).advice ?? [];

const warn = (text: string): void => console.warn(`Splitbrain: ${text}`);
