// Turns the input of a draft into splits.

import { refusal } from "@splitbrain/shared/jobs/plan.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import type { SampleName } from "@splitbrain/shared/jobs/samples.js";
import { separate, sideFileNames } from "@splitbrain/shared/jobs/side-data.js";
import {
  type InputFile,
  inputsOf,
  pastedFiles,
  type SplitOptions,
  totalBytes,
} from "@splitbrain/shared/jobs/splits.js";
import type { Text } from "splitbrain";
import { type JobDraft, paramsOf } from "../job-draft.js";
import { sampleFiles } from "./samples.js";

export const splitOptionsOf = ({ program, records, skipHeader }: JobDraft): SplitOptions => ({
  records,
  skipHeader,
  example: exampleNamed(program),
});

/** Returns the files of a draft before they are cut; none if its splits came with a run. */
export async function filesOf({ input, files }: JobDraft, pasted: string): Promise<readonly InputFile[]> {
  if (input === "run") return [];
  return input === "own" ? [...files, ...pastedFiles(pasted)] : sampleFiles(input as SampleName);
}

/** Returns one text for each map task. Throws an error for the user if there is no input, or too much. */
export async function splitsOf(draft: JobDraft, pasted: string, code: string): Promise<Text[]> {
  if (draft.input === "run") return [...draft.brought];
  const files = await filesOf(draft, pasted);
  if (files.length === 0) throw new Error("There is no text yet: paste some, or add a file.");
  const tooLarge = refusal(totalBytes(files));
  if (tooLarge) throw new Error(tooLarge);
  return inputsOf(separate(code, files, paramsOf(draft, code)).inputs, splitOptionsOf(draft));
}

/** Returns the texts of the side files of `code`. */
export async function sideFilesOf(draft: JobDraft, pasted: string, code: string): Promise<Record<string, string>> {
  if (draft.input === "run") return draft.broughtSideFiles;
  const params = paramsOf(draft, code);
  const files = sideFileNames(code, params).length > 0 ? await filesOf(draft, pasted) : [];
  return Object.fromEntries([...separate(code, files, params).side].map(([name, { text }]) => [name, text]));
}
