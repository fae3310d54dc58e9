// The options that follow from the choice of an input.

import { planFor } from "@splitbrain/shared/jobs/plan.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { type SampleName, sampleNamed } from "@splitbrain/shared/jobs/samples.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import type { JobDraft } from "../job-draft.js";

/** Returns the change of a draft that selects a sample for `program`. */
export function inputChange(input: SampleName, program: string): Partial<JobDraft> {
  const change = { input, expected: null, headers: [], reduceTasks: sampleNamed(input).reduceTasks };
  // Without a combiner, the addresses make 50 MB of intermediate files.
  return input === "addresses" && exampleNamed(program)?.hasCombiner ? { ...change, combine: true } : change;
}

/**
 * Returns the change of a draft that selects the user's files. A large input gets more reduce tasks, and a combiner.
 */
export function filesChange(files: readonly InputFile[], draft: JobDraft): Partial<JobDraft> {
  const { records, program } = draft;
  const plan = planFor(files, { records, example: exampleNamed(program), combine: draft.combine || undefined });
  if (draft.input !== "own") return { input: "own", files, headers: [], ...plan };
  return { files, combine: plan.combine, reduceTasks: Math.max(draft.reduceTasks, plan.reduceTasks) };
}
