// The program of a job that the engine reports.

import type { Job } from "@splitbrain/shared/internal/engine.js";
import { languageOf, type Program } from "@splitbrain/shared/jobs/language.js";

/** Returns null if there is no job, or its program is built in. A job of release 1.1 states no language. */
export function programOfJob(job: Job | null | undefined): Program | null {
  if (!job || job.code === null) return null;
  const { code, language } = job;
  return { code, language: languageOf({ code, language }) };
}
