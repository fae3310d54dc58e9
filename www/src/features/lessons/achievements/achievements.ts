// The visitor's achievements, such as a split vote. They are kept in this browser; without storage they last until the
// page is closed.

import type { Feat, Managed } from "splitbrain";
import { store, stored } from "../../../ui/dom/storage.js";

const KEY = "splitbrain.feats";

let known: ReadonlySet<string> | undefined;

/** Returns the names of the achievements from this or an earlier visit. */
export function managed(): ReadonlySet<string> {
  known ??= parse(stored(KEY));
  return known;
}

export function remember(names: readonly string[]): void {
  if (names.every((name) => managed().has(name))) return;
  known = new Set([...managed(), ...names]);
  store(KEY, JSON.stringify([...known]));
}

/**
 * Parses the list that `remember` stores. Invalid JSON gives an empty set, and items that are not strings are skipped.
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

/** Returns the achievements after step number `step`, the last one first. */
export const doneAfter = (feats: readonly Feat[], step: number): Achieved[] =>
  feats
    .filter((feat): feat is Achieved => feat.managed !== null && feat.managed.step > step)
    .sort((a, b) => b.managed.step - a.managed.step);
