// What keeps a user's Raft from a test without being a mistake in the protocol.

/**
 * Finds the sentence with which splitbrain_test.go refuses to run a Raft; null if `text` lacks it. Every other run would be refused too.
 */
export const refusalIn = (text: string): string | null =>
  /Splitbrain cannot run this (?:Raft|service|MapReduce): .*/.exec(text)?.[0] ?? null;

export const WITHOUT_SNAPSHOTS =
  "Your Raft has no method Snapshot(index int, snapshot []byte), as in the course until 2020. So snapshots are not tested.";
