// The guest: a user's own Raft, which runs as the servers of the cluster. It stays in this browser.

import type { Config } from "splitbrain";
import type { Abilities, GuestFile } from "../worker/contract.js";

/** How a program is run in a new run. */
export const SEATING = { datesApart: true, snapshotsBetween: true };

/** Returns the settings with which a program that has these abilities takes the seats in a new run of so many servers. */
export function seatsFor({ service }: Abilities, servers: number): Partial<Config> {
  if (!service) return { servers, seating: SEATING };
  return {
    servers: service.form === "single" ? 1 : servers,
    service: service.form === "sessions" ? "sessions" : "versions",
    seating: { datesApart: true, service: true },
  };
}

/** The program that was opened last, and what it can do. Workers get it before their next call. */
export const guest: { raft: GuestFile | null; can: Abilities } = {
  raft: null,
  can: { serves: false, tests: [], startsProcesses: false },
};

/** Bundles a compiled program with its name and a hash that identifies it: the first 8 bytes of its SHA-256, in hexadecimal. */
export async function guestFile(name: string, bytes: Uint8Array<ArrayBuffer>): Promise<GuestFile> {
  // A page that comes by plain HTTP from another machine has no `crypto.subtle`.
  const hash = crypto.subtle
    ? new Uint8Array(await crypto.subtle.digest("SHA-256", bytes))
    : (await import("@noble/hashes/sha2.js")).sha256(bytes);
  return { name, bytes, hash: Array.from(hash.subarray(0, 8), (byte) => byte.toString(16).padStart(2, "0")).join("") };
}
