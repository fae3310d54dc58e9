// The visitor's own Raft: a program that runs as the servers of the cluster. It stays in this browser.

export interface OwnRaft {
  readonly name: string;
  /** The hash of the file. Runs name their program by it. */
  readonly hash: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** How a program is run in a new run. */
export const SEATING = { datesApart: true, snapshotsBetween: true };

/** What a program can do here. */
export interface Abilities {
  /** Whether it can be a server of the cluster, because it has our file in it. */
  readonly serves: boolean;
  /** The names of its own tests that can run here. */
  readonly tests: readonly string[];
  /** Whether its tests start processes, so that they cannot run here. */
  readonly startsProcesses: boolean;
  /** Whether its Raft is of a year without the lab on snapshots. */
  readonly lacksSnapshots?: boolean;
}

/** The program that was opened last, and what it can do. Workers get it before their next call. */
export const own: { raft: OwnRaft | null; can: Abilities } = {
  raft: null,
  can: { serves: false, tests: [], startsProcesses: false },
};

export async function ownRaft(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<OwnRaft> {
  // A page that comes by plain HTTP from another machine has no `crypto.subtle`.
  const hash = crypto.subtle
    ? new Uint8Array(await crypto.subtle.digest("SHA-256", bytes))
    : (await import("@noble/hashes/sha2.js")).sha256(bytes);
  return { name, bytes, hash: Array.from(hash.subarray(0, 8), (byte) => byte.toString(16).padStart(2, "0")).join("") };
}
