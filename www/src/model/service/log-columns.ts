// The log indexes that the key/value picture has room for.

import type { Entry, LogRow } from "@splitbrain/shared/internal/engine.js";
import type { ServiceLayout } from "./layout.js";

export interface Column {
  readonly index: number;
  /** Whether a server has skipped this entry as a duplicate. The column is then wider. */
  readonly hasDuplicate: boolean;
}

type Widths = Pick<ServiceLayout, "log" | "column" | "duplicateColumn">;

/** Returns the most columns that the log has room for. */
export const capacity = ({ log, column }: Widths): number => Math.max(1, Math.floor(log / column));

/**
 * Where the log is shown: from an index, at the longest log's end, or as near to the end as keeps the last committed
 * entry in view.
 */
export type LogPage = number | "latest" | "commit";

/**
 * Returns the columns that fill the log's width. Indexes that all servers have folded into snapshots take no room.
 * `committed` is the highest index that has been committed, which no server knows after all have restarted.
 */
export function columnsOf(rows: readonly LogRow[], from: LogPage, committed: number, widths: Widths): Column[] {
  const entries = rows.flatMap((row) => row.entries);
  const duplicates = new Set(entries.filter(({ outcome }) => outcome === "skipped").map(({ index }) => index));
  /** Returns the columns that fit, beginning at `start` and going in the direction `by`. There is at least one. */
  const fitting = (start: number, by: 1 | -1) => {
    const columns: Column[] = [];
    for (let index = start, used = 0; index >= 1; index += by) {
      const hasDuplicate = duplicates.has(index);
      used += hasDuplicate ? widths.duplicateColumn : widths.column;
      if (used > widths.log && columns.length > 0) break;
      columns.push({ index, hasDuplicate });
    }
    return columns;
  };
  if (typeof from === "number") return fitting(from, 1);
  const longest = Math.max(0, ...rows.map((row) => row.lastIndex));
  const end = from === "commit" ? Math.min(longest, committed + Math.floor(capacity(widths) / 2)) : longest;
  const earliest = fitting(end, -1).at(-1)?.index ?? 1;
  return fitting(Math.min(longest + 1, ...entries.map(({ index }) => index).filter((index) => index >= earliest)), 1);
}

/** Leaves out empty columns at the end, as far as the entries in view need their room. */
export function withRoomForCommands(
  columns: readonly Column[],
  rows: readonly LogRow[],
  layout: Widths,
  wantedBy: (entry: Entry) => number,
): readonly Column[] {
  const inView = rows.flatMap((row) => row.entries).filter(({ index }) => columns.some((one) => one.index === index));
  const needed = Math.max(0, ...inView.map(wantedBy));
  const longest = Math.max(0, ...rows.map((row) => row.lastIndex));

  const kept = [...columns];
  while (kept.length > 1 && (kept.at(-1)?.index ?? 0) > longest && plainWidth(kept, layout) < needed) kept.pop();
  return kept;
}

/** Returns the lowest index that a log still has; infinity if all logs are empty. */
export const oldestIndex = (rows: readonly LogRow[]): number =>
  Math.min(...rows.filter((row) => row.lastIndex >= row.first).map((row) => row.first));

/**
 * Returns the first index to show so that the entries at `indexes` are in view, or the last of them if they are too far
 * apart. Returns "latest" if the end of the logs shows them too, or if no log has them any longer.
 */
export function startShowing(indexes: readonly number[], rows: readonly LogRow[], widths: Widths): number | "latest" {
  const kept = indexes.filter((index) => rows.some((row) => row.first <= index && index <= row.lastIndex));
  if (kept.length === 0) return "latest";
  // The later entry of an operation is a duplicate.
  const count = capacity({ ...widths, log: widths.log - widths.duplicateColumn + widths.column });
  const last = Math.max(...kept);
  const first = Math.min(...kept.filter((index) => index > last - count));
  return first > Math.max(...rows.map((row) => row.lastIndex)) - count ? "latest" : first;
}

/** Returns the width of the narrowest column. Those with a duplicate take their room first. */
export function plainWidth(columns: readonly Column[], { log, duplicateColumn }: Widths): number {
  const duplicates = columns.filter(({ hasDuplicate }) => hasDuplicate).length;
  if (duplicates === columns.length) return log / duplicates;
  const rest = (log - duplicates * duplicateColumn) / (columns.length - duplicates);
  return Math.min(log / columns.length, rest);
}
