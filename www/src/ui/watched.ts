// The demonstrations that the visitor has watched to their conclusion, in this browser.

import { store, stored } from "./dom/storage.js";

/** Its value is the names, separated by spaces. */
const KEY = "splitbrain.watched";

export const watched = (): ReadonlySet<string> => new Set(stored(KEY)?.split(" "));

export function markWatched(name: string): void {
  store(KEY, [...new Set(watched()).add(name)].join(" "));
}
