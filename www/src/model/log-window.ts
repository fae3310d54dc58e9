// The part of the logs that is in view, and where the logs differ.

import type { Frame, LogRow } from "@splitbrain/shared/internal/engine.js";
import { actionsIn } from "@splitbrain/shared/saved-run.js";

/** The number of entries in view. */
export const WINDOW = 12;

/** The first index to show so that the longest log's end is in view. */
export const latest = (longest: number, width: number = WINDOW): number => Math.max(1, longest - width + 1);

/** The actions that add entries to the logs, beside those that have a key. */
const WRITING = ["load", "concurrent", "start", "members"];

/** Returns true if a saved run has an action that adds an entry to the logs. */
export function writesEntries(saved: string | null): boolean {
  return actionsIn(saved).some(({ act }) => "key" in act || WRITING.includes(act.do));
}

/** The indexes that a grid shows. If `first` is above 1, one more column stands for all earlier entries. */
export interface Columns {
  readonly first: number;
  readonly count: number;
}

/**
 * Chooses what `room` columns show: from the index `from` on, or the end of the logs with a free column for the next
 * entry.
 */
export function columnsOf(logs: { from: number; longest: number }, room: number, followsEnd: boolean): Columns {
  const fitsWhole = followsEnd ? logs.longest < room : logs.from <= 1;
  if (fitsWhole) return { first: 1, count: room };
  const count = room - 1;
  return { first: followsEnd ? Math.max(logs.from, latest(logs.longest + 1, count)) : logs.from, count };
}

/**
 * The entries that will probably be replaced, as `server:index`. Each is compared with the committed entry at its
 * index; if there is none, with the leader's (§5.3); and otherwise with the entry of the most up-to-date log (§5.4.1:
 * the later last term, then the longer log).
 */
export function divergent(rows: readonly LogRow[], frame: Pick<Frame, "leader" | "nodes">): Set<string> {
  const expectedTerms = new Map<number, number>();
  const leastUpToDateFirst = [...rows].sort((a, b) => lastTerm(a) - lastTerm(b) || a.lastIndex - b.lastIndex);
  for (const row of leastUpToDateFirst) for (const entry of row.entries) expectedTerms.set(entry.index, entry.term);
  for (const entry of rowOfLeader(rows, frame)?.entries ?? []) expectedTerms.set(entry.index, entry.term);
  for (const row of rows)
    for (const entry of row.entries) if (entry.index <= row.commitIndex) expectedTerms.set(entry.index, entry.term);
  const out = new Set<string>();
  for (const row of rows) {
    for (const entry of row.entries)
      if (expectedTerms.get(entry.index) !== entry.term) out.add(`${row.server}:${entry.index}`);
  }
  return out;
}

/** Returns the leader's log, unless an entry of a later term shows that this leader has been replaced. */
function rowOfLeader(rows: readonly LogRow[], { leader, nodes }: Pick<Frame, "leader" | "nodes">): LogRow | undefined {
  const term = nodes.find(({ id }) => id === leader)?.server?.term ?? 0;
  return rows.every((row) => lastTerm(row) <= term) ? rows.find(({ server }) => server === leader) : undefined;
}

/** Returns the term of the last entry in view, which may not be the last of the log; 0 if no entry is in view. */
const lastTerm = (row: LogRow) => row.entries.at(-1)?.term ?? 0;
