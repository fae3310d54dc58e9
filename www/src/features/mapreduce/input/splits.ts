// Turns the input of a draft into splits.

import type { InputText } from "@splitbrain/shared/internal/engine.js";
import type { Program } from "@splitbrain/shared/jobs/language.js";
import type { ModuleParts } from "@splitbrain/shared/jobs/module/build.js";
import { refusal } from "@splitbrain/shared/jobs/plan.js";
import { exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { separate, sideFileNames, sideNameOf } from "@splitbrain/shared/jobs/side-data.js";
import {
  type InputFile,
  inputsOf,
  isPasted,
  mayCut,
  type SplitOptions,
  subdivide,
  totalBytes,
} from "@splitbrain/shared/jobs/splits.js";
import { type JobDraft, languageIn, paramsOf } from "../job-draft.js";
import { namesInShort } from "./names.js";

export const splitOptionsOf = (draft: JobDraft): SplitOptions => ({
  records: draft.records,
  language: languageIn(draft),
  example: exampleNamed(draft.program),
});

/** Returns the user's files that `program` can read. One that is not text waits until a program in Python names it. */
export function readableFiles(draft: JobDraft, program: Program): InputFile[] {
  const names = program.language === "python" ? sideFileNames(program, paramsOf(draft, program)) : [];
  return draft.files.filter((file) => !file.notText || sideNameOf(file, names));
}

/**
 * Returns one text for each map task. `files` are those of the draft's input. Throws an error for the user if there is
 * no input, or too much.
 */
export function splitsOf(draft: JobDraft, files: readonly InputFile[], program: Program, workers = 1): InputText[] {
  const { input, brought, missing } = draft;
  if (input === "run") return [...brought];
  if (input === "own" && missing.length > 0)
    throw new Error(
      `The browser did not keep ${namesInShort(missing)}. Add each file again, or remove it from the list.`,
    );
  if (files.every(({ notText }) => notText)) throw new Error("There is no text yet: paste some, or add a file.");
  const tooLarge = refusal(totalBytes(files));
  if (tooLarge) throw new Error(tooLarge);

  const { inputs } = separate(program, files, paramsOf(draft, program));
  const splits = inputsOf(inputs, splitOptionsOf(draft));
  return isCutAmongWorkers(draft, inputs) ? subdivide(splits, workers) : splits;
}

/**
 * Whether even a small input is cut, so that every worker has a task. A user's program may rely on getting a small file
 * in one piece, as it does from the command and on Hadoop, so files are cut only for the paper's programs.
 */
function isCutAmongWorkers(draft: JobDraft, inputs: readonly InputFile[]): boolean {
  const options = splitOptionsOf(draft);
  if (draft.input !== "own" || !mayCut(options)) return false;
  return options.example?.group === "paper" || inputs.every(isPasted);
}

/** Returns the side files of `program`, and the inputs whose encodings it may need. */
export function moduleFilesOf(draft: JobDraft, files: readonly InputFile[], program: Program): ModuleParts {
  if (draft.input === "run") {
    const inputs = Object.entries(draft.broughtEncodings).map(([name, encoding]) => ({ name, encoding }));
    const side = draft.broughtSideFiles.filter(({ notText }) => !notText || program.language === "python");
    return { inputs, side: new Map(side.map((file) => [file.name, file])) };
  }

  return separate(program, files, paramsOf(draft, program));
}
