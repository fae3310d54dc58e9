// The calls of the worker that make a run smaller.

import type { Smaller } from "splitbrain/extras";
import { loadLabs } from "./modules.js";

let smaller: Smaller | undefined;

function begun(): Smaller {
  if (!smaller) throw new Error("No run is being made smaller.");
  return smaller;
}

export const shrinker = {
  /** Takes a run that breaks this property. Returns the number of its acts up to there. */
  beginSmaller: async (script: string, property: string) => {
    const { Smaller } = await loadLabs();
    smaller?.free();
    smaller = undefined;
    smaller = new Smaller(script, property);
    return smaller.acts;
  },
  /** Tries smaller runs for so many milliseconds. */
  makeSmaller: (budget: number) => {
    const search = begun();
    const until = performance.now() + budget;
    let more = true;
    while (more && performance.now() < until) more = search.advance();
    return { acts: search.acts, tried: search.tried, done: !more };
  },
  smallest: () => begun().result(),
};
