// What keeps a user's Raft from a test without being a mistake in the protocol.

/** The sentence with which splitbrain_test.go refuses a Raft, if a text has it. Every other run would end in the same way. */
export const refusalIn = (text: string): string | null => /Splitbrain cannot run this Raft: .*/.exec(text)?.[0] ?? null;

export const WITHOUT_SNAPSHOTS =
  "Your Raft has no method Snapshot(index int, snapshot []byte), as in the course until 2020. So snapshots are not tested.";
