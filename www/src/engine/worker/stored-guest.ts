// Holds the guest's file in a worker. A first visit has no guest, so the code that uses it is loaded on demand.

import { imported } from "../load-error.js";
import type { StoredGuest } from "./guest.js";
import type { LoadBinding } from "./modules.js";

export let guest: StoredGuest | null = null;

/** Stores the guest's compiled file, in place of an earlier one. It is parsed at its first use. */
export function setGuest(file: StoredGuest["file"]): void {
  guest = { file, reading: null };
}

/** Lets a module run the guest, if there is one. */
export async function loadGuest(load: LoadBinding): Promise<void> {
  if (guest) await (await imported(import("./guest.js"))).registerGuest(load, guest);
}
