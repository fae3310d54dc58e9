// What a visitor has managed in free play, such as a split vote. It is kept in this browser; without storage it lasts until the page is closed.

import type { Feat, Managed } from "splitbrain";
import { store, stored } from "../../ui/dom/storage.js";

const KEY = "splitbrain.feats";

let known: ReadonlySet<string> | undefined;

/** Returns the names of the feats that were managed in this or an earlier visit. */
export function managed(): ReadonlySet<string> {
  known ??= parse(stored(KEY));
  return known;
}

/** Adds achievements (“feats”), by name, to those that are saved in local storage. */
export function remember(names: readonly string[]): void {
  if (names.every((name) => managed().has(name))) return;
  known = new Set([...managed(), ...names]);
  store(KEY, JSON.stringify([...known]));
}

/**
 * Parses the JSON list of feat names that `remember` stores. Invalid JSON gives an empty set, and items that are not strings are skipped.
 */
export function parse(text: string | null): ReadonlySet<string> {
  try {
    const read: unknown = JSON.parse(text ?? "[]");
    return new Set(Array.isArray(read) ? read.filter((name) => typeof name === "string") : []);
  } catch {
    return new Set();
  }
}

export type Achieved = Feat & { readonly managed: Managed };

/** Returns the feats that were achieved later than the simulation step with the number `step`, the last one first. */
export const doneAfter = (feats: readonly Feat[], step: number): Achieved[] =>
  feats
    .filter((feat): feat is Achieved => feat.managed !== null && feat.managed.step > step)
    .sort((a, b) => b.managed.step - a.managed.step);
