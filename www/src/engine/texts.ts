// The texts that a saved run needs. Most runs need none, so the code that provides them is loaded on demand.

import { collectionsIn } from "@splitbrain/shared/saved-run.js";
import { tracked } from "./clock.js";
import type { Text } from "./worker/contract.js";

/** Fetches and returns the bundled texts that the jobs in a saved run refer to by hash. */
export async function textsIn(savedRun: string): Promise<Text[]> {
  const collections = collectionsIn(savedRun);
  if (collections.length === 0) return [];
  const { bundledTexts } = await tracked(import("./bundled-texts.js"));
  return (await Promise.all(collections.map(bundledTexts))).flat();
}
