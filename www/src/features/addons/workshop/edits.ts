// How a text differs from the example that it began as, and the changes that an example offers.

import type { Change } from "./examples.js";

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
  const [oldWords, newWords] = [wordsOf(original), wordsOf(text)];
  const most = Math.min(oldWords.length, newWords.length);
  let commonPrefix = 0;
  while (commonPrefix < most && oldWords[commonPrefix] === newWords[commonPrefix]) commonPrefix++;
  let commonSuffix = 0;
  while (commonPrefix + commonSuffix < most && oldWords.at(-1 - commonSuffix) === newWords.at(-1 - commonSuffix))
    commonSuffix++;
  /** Joins the words that lie between the common beginning and the common end of the two texts. */
  const middle = (words: string[]) => words.slice(commonPrefix, words.length - commonSuffix).join("");
  const line = lineAt(text, newWords.slice(0, commonPrefix).join("").length);
  return { line, was: middle(oldWords).trim(), is: middle(newWords).trim() };
}

/** A change that can be made to a text or, if it `isMade`, taken back. `text` is the result of that. */
export interface Toggled {
  readonly isMade: boolean;
  readonly line: number;
  readonly text: string;
}

/**
 * Replaces `from` by `to` in `text`, or undoes that if it is already done (the result then has `isMade`). `original` is
 * the example that `text` began as. Returns null if the user has rewritten that place.
 */
export function toggled(original: string, text: string, { from, to }: Pick<Change, "from" | "to">): Toggled | null {
  /** Returns the result of replacing `old`, which is at index `at` of the text, by `next`. */
  const replaced = (at: number, old: string, next: string, isMade: boolean) => ({
    isMade,
    line: lineAt(text, at),
    text: text.slice(0, at) + next + text.slice(at + old.length),
  });
  /** Returns the index of `part` in the text; -1 unless it occurs exactly once. */
  const uniqueIndexOf = (part: string) => (text.indexOf(part) === text.lastIndexOf(part) ? text.indexOf(part) : -1);
  // If `to` contains `from`, then `from` is still found after the edit. So `to` is looked for first.
  if (to.includes(from) && uniqueIndexOf(to) >= 0) return replaced(uniqueIndexOf(to), to, from, true);
  if (uniqueIndexOf(from) >= 0) return replaced(uniqueIndexOf(from), from, to, false);
  // The new text may be empty or stand in other places too, so it is searched together with 60, 20 or 5 characters of
  // context.
  const at = original.indexOf(from);
  for (const contextLength of at < 0 ? [] : [60, 20, 5]) {
    const before = original.slice(Math.max(0, at - contextLength), at);
    const place = uniqueIndexOf(before + to + original.slice(at + from.length, at + from.length + contextLength));
    if (place >= 0) return replaced(place + before.length, to, from, true);
  }
  return null;
}
