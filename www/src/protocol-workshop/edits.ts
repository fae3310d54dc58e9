// How a text differs from the example that it began as, and the changes that an example offers.

import type { Change } from "./shelf.js";

/** The number of the line, from 1, that has the character at this index. */
export const lineAt = (text: string, index: number): number => text.slice(0, index).split("\n").length;

/** Returns the numbers of the lines of `text` that `original` does not have. */
export function changedLines(original: string, text: string): number[] {
  const old = new Set(original.split("\n"));
  return text.split("\n").flatMap((line, i) => (old.has(line) || line.trim() === "" ? [] : [i + 1]));
}

/** A single place in which two texts differ, in whole words. */
export interface Difference {
  readonly line: number;
  readonly was: string;
  readonly is: string;
}

/** Returns the stretch from the first to the last word in which two texts differ; null if they are equal. */
export function difference(original: string, text: string): Difference | null {
  if (original === text) return null;
  /** Splits a text into words and single other characters, so that joining them gives the text again. */
  const wordsOf = (one: string): string[] => one.match(/\w+|\W/gu) ?? [];
  const [was, is] = [wordsOf(original), wordsOf(text)];
  const most = Math.min(was.length, is.length);
  let before = 0;
  while (before < most && was[before] === is[before]) before++;
  let after = 0;
  while (before + after < most && was.at(-1 - after) === is.at(-1 - after)) after++;
  /** Joins the words that lie between the common beginning and the common end of the two texts. */
  const middle = (words: string[]) => words.slice(before, words.length - after).join("");
  const line = lineAt(text, is.slice(0, before).join("").length);
  return { line, was: middle(was).trim(), is: middle(is).trim() };
}

/** A change that can be made to a text or, if it `isMade`, taken back. `text` is the result of that. */
export interface Toggled {
  readonly isMade: boolean;
  readonly line: number;
  readonly text: string;
}

/**
 * Replaces `from` by `to` in `text`, or undoes that if it is already done. `original` is the example that `text` began as. Returns null if
 * the visitor has rewritten that place.
 */
export function toggled(original: string, text: string, { from, to }: Pick<Change, "from" | "to">): Toggled | null {
  /** Returns the result of replacing `old`, which is at index `at` of the text, by `next`. */
  const replaced = (at: number, old: string, next: string, isMade: boolean) => ({
    isMade,
    line: lineAt(text, at),
    text: text.slice(0, at) + next + text.slice(at + old.length),
  });
  /** Returns the index of `part` in the text; -1 unless it occurs exactly once. */
  const placeOf = (part: string) => (text.indexOf(part) === text.lastIndexOf(part) ? text.indexOf(part) : -1);
  if (to.includes(from) && placeOf(to) >= 0) return replaced(placeOf(to), to, from, true);
  if (placeOf(from) >= 0) return replaced(placeOf(from), from, to, false);
  // The new text may be empty or stand in other places too, so it is looked for with what stands around it.
  const at = original.indexOf(from);
  for (const around of at < 0 ? [] : [60, 20, 5]) {
    const before = original.slice(Math.max(0, at - around), at);
    const place = placeOf(before + to + original.slice(at + from.length, at + from.length + around));
    if (place >= 0) return replaced(place + before.length, to, from, true);
  }
  return null;
}
