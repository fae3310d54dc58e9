// The guest that runs as the servers of the cluster. It stays in this browser.

import type { Capabilities, GuestFile } from "@splitbrain/go-host/guest-file.js";
import type { Config } from "@splitbrain/shared/internal/engine.js";

/** How a program is run in a new run. */
export const DEFAULT_GUEST_OPTIONS = { datesApart: true, snapshotsBetween: true, parksBusyWaits: true };

/** Returns the settings of a new run in which a program with these abilities runs as the servers. */
export function guestConfig({ service }: Capabilities, servers: number): Partial<Config> {
  if (!service) return { servers, seating: DEFAULT_GUEST_OPTIONS };
  return {
    servers: service.form === "single" ? 1 : servers,
    service: service.form === "sessions" ? "sessions" : "versions",
    seating: { datesApart: true, parksBusyWaits: true, service: true },
  };
}

/** The program that was opened last, and what it can do. Workers get it before their next call. */
export const guest: { program: GuestFile | null; capabilities: Capabilities } = {
  program: null,
  capabilities: { serves: false, tests: [] },
};
