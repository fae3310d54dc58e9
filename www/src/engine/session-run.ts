// The run that a reload brings back. Each tab of the browser keeps its own, until it is closed.

import type { Micros } from "splitbrain";
import type { Consent } from "./consent.js";

/** A saved run, with the moment at which the visitor left it. */
export interface SuspendedRun {
  readonly script: string;
  readonly programs: Consent;
  readonly at: Micros;
  readonly step: number;
}

export interface SavedSession {
  readonly run: SuspendedRun;
  /** The runs that the visitor can go back to. */
  readonly left: readonly SuspendedRun[];
  /** The text of the story that was open. */
  readonly story: string | null;
  /** The fragment of the address. With another one, the visitor has asked for something else. */
  readonly hash: string;
}

const KEY = "splitbrain.run";

/** Saves the open run, its story and the earlier runs in `sessionStorage` for the next reload. If that fails, saves "too large" instead. */
export function saveSession(session: SavedSession): void {
  try {
    sessionStorage.setItem(KEY, JSON.stringify(session));
  } catch {
    try {
      sessionStorage.setItem(KEY, "too large");
    } catch {
      // Without storage a reload begins anew.
    }
  }
}

/** Returns what `saveSession` saved for the URL fragment `hash`; "too large" if the run did not fit; null if nothing readable was saved for it. */
export function savedSession(hash: string): SavedSession | "too large" | null {
  try {
    const text = sessionStorage.getItem(KEY);
    if (text === "too large") return text;
    const read = JSON.parse(text ?? "null") as SavedSession | null;
    return read?.hash === hash && typeof read.run.script === "string" ? read : null;
  } catch {
    return null;
  }
}
