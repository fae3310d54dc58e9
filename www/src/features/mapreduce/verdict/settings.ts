// The settings that can change a job's output, and that stay when the user goes on to another program or input. The
// sequential run has the same ones, so comparing with it cannot reveal one that was forgotten.

import { count, cut, list } from "@splitbrain/shared/format.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import type { Flow } from "../../../model/job.js";
import { skippedIn } from "../input/headers.js";
import { namesInShort } from "../input/names.js";
import { paramsOf, settingsOf } from "../job-draft.js";
import { isMapOnly } from "../records/parts.js";
import type { JobState } from "../state.js";

const MAX_PARAM_LENGTH = 40;

/** Returns a sentence with those that are in force; null if none is. The draft must be that of the job in `flow`. */
export function describeSettings({ draft, program, pasted, inputFiles }: JobState, flow: Flow): string | null {
  const usualRecords = exampleNamed(draft.program)?.records ?? "lines";
  const hasWholeFiles = flow.job?.records === "whole" && usualRecords !== "whole";
  const hasForgottenText = draft.input === "own" && draft.files.length > 0 && pasted.text.trim() !== "";
  const params = Object.entries(paramsOf(draft, program));
  const { settings } = settingsOf(draft);
  const skipped = skippedIn(inputFiles);
  const inForce = [
    skipped.length > 0 && `the header of ${namesInShort(skipped)} skipped`,
    hasForgottenText && "the pasted text as well as the files",
    hasWholeFiles && "whole files as records",
    isMapOnly(flow) && "no reduce tasks",
    ...params.map(([name, value]) => cut(`${name} = ${value}`, MAX_PARAM_LENGTH)),
    settings.length > 0 && count(settings.length, "Hadoop setting"),
  ].filter((phrase) => phrase !== false);
  return inForce.length > 0 ? `The job ran with ${list(inForce)}.` : null;
}
