// What each mark of the pictures means, and which of them the key of a lesson lists.

/** In the order of the key. */
export const MEANINGS = {
  committed: "known to be committed",
  uncommitted: "not known to be committed",
  conflict: "conflicts with another log",
  missing: "missing entry",
  unsaved: "not on disk",
  applied: "applied",
  "commit-line": "committed up to here",
  "match-index": "matchIndex",
  "next-index": "nextIndex",
  "own-snapshot": "own snapshot",
  "installed-snapshot": "snapshot from a leader",
  folded: "entries in the snapshot",
  "snapshot-tag": "snapshot up to entry 5",
  members: "members S1, S2, S3",
  joint: "next members",
  put: "put x 1",
  append: "append x 1",
  cas: "cas that sets x to 1",
  get: "get x",
  delete: "delete x",
  "short-term": "term 2",
  "replaced-term": "replaced an entry of term 2",
  request: "request 2 of C1",
  "seen-before": "request seen before",
  version: "version 2",
  "not-member": "not a member",
  "vote-granted": "vote received",
  "vote-refused": "vote refused",
  "vote-asked": "no reply yet",
  copy: "has the leader's entry",
  "no-copy": "not known to have it",
  term: "colour of a term",
  "election-timer": "election timer",
  "heartbeat-timer": "heartbeat timer",
  write: "disk write",
  message: "message",
  reply: "reply",
  "lost-message": "lost message",
  waiting: "client waits",
  partition: "partition",
  cut: "link cut",
  held: "link holds messages",
  violation: "part of a violation",
  effect: "takes effect",
  "reduce-task": "colour of a reduce task",
  "followed-key": "followed key",
  temporary: "temporary file",
  abandoned: "abandoned or lost file",
  repeated: "the same pair 3 times",
  more: "pairs not shown",
  replica: "replica that was read",
  progress: "progress of a task",
  transfer: "data on its way",
  "job-message": "message",
  "job-reply": "reply",
  slow: "slow worker",
  "raft-leader": "Raft leader",
} as const;

export type Mark = keyof typeof MEANINGS;

/** An open question may ask whether an entry is committed. */
const REVEALING: readonly Mark[] = ["committed", "uncommitted", "commit-line"];

/** Returns the marks that the key lists, from the values of a picture's `data-mark` attributes. */
export function keyOf(drawn: readonly string[], isAsking: boolean): Mark[] {
  const names = new Set(drawn.flatMap((value) => value.split(" ")));
  const all = Object.keys(MEANINGS) as Mark[];
  return all.filter((mark) => names.has(mark) && !(isAsking && REVEALING.includes(mark)));
}
