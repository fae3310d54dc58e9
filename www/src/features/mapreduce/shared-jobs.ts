// Says which jobs a shared run gives away.

import { isPasted } from "@splitbrain/shared/jobs/splits.js";
import { namesInShort } from "./input/names.js";
import type { Difference } from "./job-difference.js";
import { jobsIn, type SavedJob, sideFileNamesIn } from "./saved-jobs.js";

/** A folder of files must not fill the dialog. */
const MAX_NAMES = 6;

/** Returns a sentence that names the inputs of each job in these saved runs; empty if they have no job. */
export function describeSharedJobs(savedRuns: readonly string[]): string {
  const inputs = [...new Set(savedRuns.flatMap((savedRun) => jobsIn(savedRun).map(inputsInWords)))];
  if (inputs.length === 0) return "";
  if (inputs.length === 1) return `What you share includes the job's program and its input: ${inputs[0]}.`;
  return `What you share includes the program and the input of every job in the run: ${inputs.join("; ")}.`;
}

/** Returns a warning for a form that has changed since the job in view was submitted. */
export const describeEarlierJob = (difference: Difference): string =>
  `You have changed the job's ${difference} since it ran, so this is the earlier job. To share the new one, click Run first.`;

function inputsInWords(job: SavedJob): string {
  const ofInputs = job.inputs.map((input) => (isPasted(input) ? "a pasted text" : input.name));
  return namesInShort([...new Set([...ofInputs, ...sideFileNamesIn(job)])], MAX_NAMES);
}
