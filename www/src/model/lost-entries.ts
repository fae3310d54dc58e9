// The entries that the logs of servers have lost, and the sentences that say so.

import { list } from "@splitbrain/shared/format.js";
import type { Entry, LogRow, LostEntries, NodeId } from "@splitbrain/shared/internal/engine.js";

/** A loss is shown for this long after it, in microseconds of the run. */
const SHOWN_FOR = 3_000_000;

/**
 * Returns the entries that a server's log has lost within `SHOWN_FOR` before `now` (microseconds); null if there are
 * none.
 */
export const lostBy = (row: LogRow, now: number): LostEntries | null =>
  row.lost && now - row.lost.at <= SHOWN_FOR ? row.lost : null;

/**
 * Returns the entries that a leader has overwritten at the end of a log, however long ago; null once the log has grown
 * beyond them.
 */
export function overwrittenAtEnd({ lost, lastIndex }: LogRow): LostEntries | null {
  const isAtEnd = lost?.entries.some(({ index }) => index === lastIndex);
  return isAtEnd && lost?.leader !== null ? lost : null;
}

/** Returns the loss that a picture shows in a log. */
export type LossOf = (row: LogRow) => LostEntries | null;

/**
 * Says which entries are gone, from which servers, and why. What several servers lost in the same way is one sentence.
 */
export function describeLosses(rows: readonly LogRow[], lossOf: LossOf, name: (node: NodeId) => string): string[] {
  const serversBySentence = new Map<string, string[]>();
  for (const row of rows) {
    const lost = lossOf(row);
    if (!lost) continue;
    const many = lost.entries.length > 1;
    const what = `${entriesInWords(lost.entries)} ${many ? "are" : "is"} gone from`;
    // `lost.leader` is the leader that made the server drop the entries; null if a crash lost them.
    const why = lost.leader === null ? crashReason(many) : replacementReason(row, lost, name(lost.leader));
    const key = JSON.stringify([what, why]);
    serversBySentence.set(key, [...(serversBySentence.get(key) ?? []), name(row.server)]);
  }
  return [...serversBySentence].map(([key, names]) => {
    const [what, why] = JSON.parse(key) as [string, string];
    return `${what} ${list(names)}: ${why}.`;
  });
}

/** Names a range of log entries: `Entry 2 of term 2`, `Entries 2 to 4 of terms 2 and 3`. */
function entriesInWords(lost: readonly Entry[]): string {
  const first = lost[0]?.index;
  const last = lost.at(-1)?.index;
  const terms = [...new Set(lost.map(({ term }) => String(term)))];
  return `${first === last ? `Entry ${first}` : `Entries ${first} to ${last}`} of term${terms.length > 1 ? "s" : ""} ${list(terms)}`;
}

/** The entries may never have reached the disk, or the disk may have been wiped. */
const crashReason = (many: boolean) => `the server crashed, and its disk does not have ${many ? "them" : "it"}`;

/** Says how the named leader removed the `lost` entries from the log `row`, and which of its own replaced them. */
function replacementReason(row: LogRow, lost: LostEntries, leader: string): string {
  const lostIndexes = new Set(lost.entries.map(({ index }) => index));
  const [first, ...more] = row.entries.filter(({ index }) => lostIndexes.has(index));
  if (lost.entries.some(({ index }) => index < row.first))
    return `the snapshot does not include ${lost.entries.length > 1 ? "them" : "it"}`;
  // Without some rules, a late message removes entries that the leader still has.
  if (!first) return `a message from the leader ${leader} removed ${lost.entries.length > 1 ? "them" : "it"}`;
  return more.length > 0
    ? `the entries of the leader ${leader} took their place`
    : `${leader}'s entry of term ${first.term} took ${lost.entries.length > 1 ? "their" : "its"} place`;
}
