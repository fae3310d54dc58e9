// Where a reader is in a story, in the form that the browser stores. A question is named by its index in the story.

import type { RunPosition } from "./narration.js";

/** What the reader has answered and seen. */
export interface Reading {
  /** Each answered question with the index of the reader's choice, or with null if it was skipped. */
  readonly answers: readonly (readonly [question: number, choice: number | null])[];
  /** The question whose verdict the reader has yet to read. */
  readonly unread: number | null;
  /** The number of hints that are shown. */
  readonly hints: number;
  /** Whether the reader has gone on from the last stop to the task. Without it, to reach that stop is enough. */
  readonly isAtTask?: boolean;
}

/** The place at which an unfinished story opens again, in the story's own run. */
export interface Bookmark extends Reading, RunPosition {
  /** The story's `checksumWithoutWords`. In another story, the moments and choices may mean something else. */
  readonly checksum: number;
}

/** The reader's run that has solved a task, with the number of actions that count. */
export interface Solution {
  readonly script: string;
  readonly spent: number;
}

/** The run of a task, and the moment at which the reader has left it for free play. */
export interface LeftRun extends RunPosition {
  readonly script: string;
}

/** What a reload keeps of a task. */
export interface SuspendedTask {
  /** Whether the reader watches the author's solution. */
  readonly showsSolution?: boolean;
  /** The run that someone has shared as a solution, while it is shown. */
  readonly sharedRun?: string;
  readonly solution?: Solution;
  readonly leftTask?: LeftRun;
}

/** What a reload keeps beside the run, which may differ from the story's own. */
export interface SuspendedStory extends Reading, SuspendedTask {
  /** The stop at which the reader changed the run. */
  readonly divergedAt: RunPosition | null;
  /** The rule, if the story was opened by its “Show me”. */
  readonly shownRule?: string;
  readonly isSecondRun?: boolean;
}

export function checksumOf(text: string): number {
  let sum = 0;
  for (const letter of text) sum = (sum * 31 + letter.charCodeAt(0)) >>> 0;
  return sum;
}

/** Returns a checksum of a story's run, paragraphs, choices and hints, which stays the same when the story is reworded. */
export function checksumWithoutWords(story: string): number {
  const skeleton = story
    .replaceAll(/^(#|title |paper |because |take |show |picture ).*\n/gm, "")
    .replaceAll(/(^>.*\n)+/gm, ">\n")
    .replaceAll(/^(question|goal|hint) .*/gm, "$1")
    .replaceAll(/^answer .*:/gm, "answer:");
  return checksumOf(skeleton.replaceAll(/\n+/g, "\n"));
}

/** The places that stored bookmarks have in a story whose run has changed since. */
export interface BookmarkedPlaces {
  readonly checksums: readonly number[];
  /** The time and the step of each place, in the order of `OpenStory.places`. */
  readonly moments: readonly (readonly number[])[];
}

/** Moves a stored bookmark from its place in the earlier run to the same place among `places`. */
export function movedBookmark(
  bookmark: Bookmark,
  { moments }: BookmarkedPlaces,
  places: readonly RunPosition[],
): Bookmark {
  // A still older bookmark may be a few steps off, so the nearest place counts. A step weighs a microsecond.
  const distances = moments.map(([at = 0, step = 0]) => Math.abs(at - bookmark.at) + Math.abs(step - bookmark.step));
  const nearest = Math.min(...distances);
  // The moment of a verdict can also be that of a stop, and the answers come after the stops.
  const index = bookmark.unread === null ? distances.indexOf(nearest) : distances.slice(0, -1).lastIndexOf(nearest);
  return { ...bookmark, ...places[index] };
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isAnswer = (value: unknown): boolean => Array.isArray(value) && isCount(value[0]) && isCount(value[1] ?? 0);

export function isBookmark(value: unknown): value is Bookmark {
  const { answers, unread, hints, at, step, checksum } = (value ?? {}) as Record<keyof Bookmark, unknown>;
  return [unread ?? 0, hints, at, step, checksum].every(isCount) && Array.isArray(answers) && answers.every(isAnswer);
}
