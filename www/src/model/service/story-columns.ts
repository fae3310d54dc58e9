// The log indexes that the rows of a story show, and the room that an entry gets.

import { list } from "@splitbrain/shared/format.js";
import type { LogRow } from "@splitbrain/shared/internal/engine.js";
import type { CellSize } from "../entry-label.js";
import type { Contents } from "./layout.js";
import { oldestIndex } from "./log-columns.js";
import { COLUMN } from "./story-layout.js";

/** The indexes from `first` to `last`. */
export interface Span {
  readonly first: number;
  readonly last: number;
}

export interface StoryColumns extends Span {
  readonly width: number;
}

/**
 * Chooses the columns of a log that is `room` wide. They are the same at every stop if all `entries` of the story fit.
 * Otherwise they are those that the logs have now, and if even these are too many, those around the stop's `subjects`
 * or the last committed entry.
 */
export function storyColumns(
  { rows, committed }: { rows: readonly LogRow[]; committed: number },
  { entries = 0, hasSnapshots }: Pick<Contents, "entries" | "hasSnapshots">,
  subjects: readonly Span[],
  room: number,
): StoryColumns {
  const fitting = (width: number): number => Math.max(1, Math.floor(room / width));
  const spread = (first: number, last: number): StoryColumns => {
    const count = Math.max(1, last - first + 1);
    return { first, last: first + count - 1, width: Math.min(COLUMN.most, Math.floor(room / count)) };
  };
  if (entries <= fitting(COLUMN.command)) return spread(1, entries);

  // Indexes that all servers have replaced by snapshots give their room to the others.
  const longest = Math.max(0, ...rows.map((row) => row.lastIndex), ...subjects.map(({ last }) => last));
  const oldest = Math.min(oldestIndex(rows), longest + 1, ...subjects.map(({ first }) => first));
  if (oldest > entries && entries <= fitting(COLUMN.term)) return spread(1, entries);

  // An index with three digits needs more room than a term.
  const most = fitting(entries < 100 ? COLUMN.number : COLUMN.term);
  // A snapshot moves the columns anyway, so there the commands count for more than a fixed place.
  const mostFixed = hasSnapshots ? Math.min(most, fitting(COLUMN.short)) : most;
  if (entries - oldest < mostFixed) return spread(oldest, entries);

  const readable = fitting(COLUMN.term);
  if (longest - oldest < most) return spread(oldest, Math.max(longest, oldest + readable - 1));

  // The end of a log under load can be far beyond what the followers have.
  const wanted = subjects.length > 0 ? subjects : [{ first: committed, last: committed }];
  const from = Math.min(...wanted.map(({ first }) => first));
  const to = Math.max(...wanted.map(({ last }) => last));
  const count = Math.min(most, Math.max(readable, to - from + 1));
  const spare = Math.max(0, count - (to - from + 1));
  const last = Math.min(longest, Math.max(oldest + count - 1, to + Math.floor(spare / 2)));
  return spread(last - count + 1, last);
}

/** Says what the columns leave out: entries that a log has, or else the commands. It is empty if they show all. */
export function omissionsInWords(rows: readonly LogRow[], { first, last, width }: StoryColumns): string {
  const longest = Math.max(0, ...rows.map((row) => row.lastIndex));
  const hidden = [
    { first: oldestIndex(rows), last: Math.min(longest, first - 1) },
    { first: last + 1, last: longest },
  ].filter((span) => span.first <= span.last);
  const spans = hidden.map((span) => (span.first === span.last ? `${span.first}` : `${span.first} to ${span.last}`));
  const isOne = hidden.length === 1 && hidden[0]?.first === hidden[0]?.last;

  const leftOut = hidden.length === 0 ? "" : `Not shown: ${isOne ? "entry" : "entries"} ${list(spans)}.`;
  if (width >= COLUMN.term || longest === 0) return leftOut;
  if (width >= COLUMN.short) return `${leftOut} “t1” means term 1.`.trim();
  return leftOut ? `${leftOut} Numbers are terms.` : "The number in an entry is its term.";
}

/** Returns the room of an entry in a column of this width. The light around it takes the rest. */
export function roomInStory(width: number, height: number): CellSize {
  if (width >= COLUMN.term) {
    const command = width >= COLUMN.large ? 13 : 12;
    return { width: width - 6, height, type: { command, term: 11 }, spelling: "word" };
  }
  const spelling = width >= COLUMN.short ? "letter" : "number";
  return { width: width - 2, height, type: { command: 12, term: 12 }, spelling };
}
