// The visitor's achievements, such as a split vote. They are kept in this browser; without storage they last until the
// page is closed.

import type { Connection } from "../../../engine/connection.js";
import { store, stored } from "../../../ui/dom/storage.js";

const KEY = "splitbrain.feats";

let known: ReadonlySet<string> | undefined;

/** Returns the names of the achievements from this or an earlier visit. */
export function earnedAchievements(): ReadonlySet<string> {
  known ??= parse(stored(KEY));
  return known;
}

export function remember(names: readonly string[]): void {
  if (names.every((name) => earnedAchievements().has(name))) return;
  known = new Set([...earnedAchievements(), ...names]);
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

/** Remembers the achievements of the open run that the visitor has caused, and no story. */
export function recordAchievements({ view, story, achievementsAfter }: Connection): void {
  if (!view || story) return;
  remember(view.achieved.filter(({ step }) => step > achievementsAfter).map(({ name }) => name));
}
