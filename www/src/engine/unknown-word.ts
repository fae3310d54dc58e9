// The error for a mistyped name. The engine finds the nearest valid one.

import { cut } from "@splitbrain/shared/format.js";
import { splitbrain } from "./extras.js";

/** Returns the error for a `word` that is not `what`, such as "a story". */
export async function unknownWord(what: string, word: string, valid: readonly string[]): Promise<Error> {
  try {
    return new Error(await splitbrain.unknownWord(what, word, [...valid]));
  } catch {
    // A failed download of the engine must not hide the mistake.
    return new Error(`\`${cut(word, 40)}\` is not ${what}`);
  }
}
