// The visitor's own Raft between two visits. The browser keeps the file, so that a reload of the page does not ask for it again.

import { del, get, set } from "idb-keyval";
import { own } from "./guest.js";

const KEY = "splitbrain.raft";

/** Keeps the program that is open, or forgets the last one if none is. Without storage it lasts until the page is closed. */
export async function keepRaft(): Promise<void> {
  await (own.raft ? set(KEY, { ...own }) : del(KEY)).catch(() => {});
}

/** Opens the program that was kept, unless one is open. */
export async function lastRaft(): Promise<void> {
  const last = await get<typeof own>(KEY).catch(() => undefined);
  if (last && !own.raft) Object.assign(own, last);
}
