// The error for a mistyped name. The engine finds the nearest valid one.

import { player } from "./extras.js";

/** Returns the error for a `word` that is not `what`, such as "a story". */
export async function unknownWord(what: string, word: string, valid: readonly string[]): Promise<Error> {
  return new Error(await player.unknownWord(what, word, [...valid]));
}
