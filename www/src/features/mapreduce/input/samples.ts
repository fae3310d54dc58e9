// The files of the sample inputs, with those that the page downloads.

import { madeUpFiles, type SampleName } from "@splitbrain/shared/jobs/samples.js";
import { type InputFile, inputFile } from "@splitbrain/shared/jobs/splits.js";
import type { Collection } from "@splitbrain/shared/saved-run.js";
import { bundledTexts } from "../../../engine/bundled-texts.js";

const loaded = new Map<SampleName, readonly InputFile[]>();

/** Returns the files of a sample; null until `sampleFiles` has downloaded them. */
export function loadedSample(name: SampleName): readonly InputFile[] | null {
  const files = loaded.get(name) ?? madeUpFiles(name);
  if (files) loaded.set(name, files);
  return files;
}

/** Rejects with an error for the user if the sample cannot be downloaded. */
export async function sampleFiles(name: SampleName): Promise<readonly InputFile[]> {
  const known = loadedSample(name);
  if (known) return known;

  const texts = await bundledTexts(name as Collection);
  const files = texts.map((file) => ({ ...inputFile(file.name, file.text), bundled: true }));
  loaded.set(name, files);
  return files;
}
