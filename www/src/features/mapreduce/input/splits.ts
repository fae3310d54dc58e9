// Turns the input of a draft into splits.

import type { Collection } from "@splitbrain/shared/saved-run.js";
import type { Text } from "splitbrain";
import { bundledTexts } from "../../../engine/texts.js";
import type { JobDraft } from "../job-draft.js";

/** Returns one text for each map task. Throws an error for the user if there is no input. */
export async function splitsOf({ input, files, brought }: JobDraft, pasted: string): Promise<Text[]> {
  if (input === "run") return [...brought];
  if (input !== "own") return (await bundledTexts(input as Collection)).map((text) => ({ ...text, bundled: true }));
  const splits = pasted.trim() === "" ? [...files] : [...files, { name: "pasted", text: pasted }];
  if (splits.length === 0) throw new Error("There is no text yet: paste some, or add a file.");
  return splits;
}
