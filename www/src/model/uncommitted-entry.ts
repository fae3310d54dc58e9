// An entry on its way to a majority. The leader counts the members that hold it as a candidate counts votes.

import type { Frame, LogRow, Node, NodeId } from "@splitbrain/shared/internal/engine.js";

type Members = Frame["members"];

/** Servers of which a majority is needed. While the members change there are two such groups. */
interface Group {
  readonly held: number;
  readonly of: number;
  readonly needs: number;
}

export interface UncommittedEntry {
  readonly index: number;
  /** The servers that are known to hold the entry: the leader, and the followers that have acknowledged it. */
  readonly held: readonly NodeId[];
  readonly groups: readonly Group[];
  /** Whether the entry is of an earlier term: its leader may not commit it by counting (§5.4.2). */
  readonly isOld: boolean;
}

/**
 * Returns the replication progress of a leader's first uncommitted entry; null if there is none, or if the node is not
 * a running leader.
 */
export function uncommittedEntryOf(
  { id, status, server }: Node,
  logs: readonly LogRow[],
  members: Members,
): UncommittedEntry | null {
  if (status !== "up" || server?.role !== "leader" || server.lastIndex <= server.commitIndex) return null;
  const index = server.commitIndex + 1;
  const followers = server.progress.filter(({ matchIndex }) => matchIndex >= index).map(({ peer }) => peer);
  // A leader that writes in parallel has a match index of its own, and counts only when its write is done.
  const held = server.progress.some(({ peer }) => peer === id) ? followers : [id, ...followers];
  // `next` is the new set of voters during joint consensus, which needs a majority of both sets.
  const groups = [members.voters, members.next ?? []]
    .filter((voters) => voters.length > 0)
    .map((voters) => ({
      held: voters.filter((voter) => held.includes(voter)).length,
      of: voters.length,
      needs: Math.floor(voters.length / 2) + 1,
    }));
  // `logs` has only the entries in view. An entry outside them counts as of the current term, unless it is the last of
  // the log.
  const known = logs.find((row) => row.server === id)?.entries.find((entry) => entry.index === index)?.term;
  const term = known ?? (index === server.lastIndex ? server.lastLogTerm : server.term);
  return { index, held, groups, isOld: term < server.term };
}

/**
 * Describes how many servers hold an entry: `2 of 5, needs 3`, or `2 of 3 old, 1 of 3 new` while the members change.
 */
export function inWords({ groups, isOld }: UncommittedEntry): string {
  const counts = groups.map(({ held, of }) => `${held} of ${of}`);
  if (isOld && groups.every(({ held, needs }) => held >= needs))
    return `${counts.join(" and ")} copies, of an old term`;
  return counts.length > 1 ? `${counts[0]} old, ${counts[1]} new` : `${counts[0]}, needs ${groups[0]?.needs}`;
}
