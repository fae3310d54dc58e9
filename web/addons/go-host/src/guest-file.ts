// A user's compiled Go program, and what it can do.

import type { LabTest, ServiceForm } from "@splitbrain/shared/internal/extras.js";

/** The compiled program of a guest. */
export interface GuestFile {
  readonly name: string;
  /** The hash of the file. Runs name their program by it. */
  readonly hash: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** What a program can do here. */
export interface Capabilities {
  /** Whether it can be a server of the cluster, because it has our file in it. */
  readonly serves: boolean;
  /** The names of its own tests. */
  readonly tests: readonly string[];
  /** The year of the course whose Go tests are in it, if they show one for sure. */
  readonly year?: number | undefined;
  /** Whether its Raft is of a year without the lab on snapshots. */
  readonly lacksSnapshots?: boolean;
  /** Set if it is a MapReduce: the titles of our tests of it. */
  readonly jobs?: readonly string[];
  /** Set if it is a whole key/value service: its variant, and the course's tests for that variant. */
  readonly service?: { readonly form: ServiceForm; readonly tests: readonly LabTest[] };
}

/**
 * Bundles a compiled program with its name and a hash that identifies it: the first 8 bytes of its SHA-256, in
 * hexadecimal.
 */
export async function guestFile(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<GuestFile> {
  // A page that comes by plain HTTP from another machine has no `crypto.subtle`.
  const hash = crypto.subtle
    ? new Uint8Array(await crypto.subtle.digest("SHA-256", bytes))
    : (await import("@noble/hashes/sha2.js")).sha256(bytes);
  return { name, bytes, hash: Array.from(hash.subarray(0, 8), (byte) => byte.toString(16).padStart(2, "0")).join("") };
}
