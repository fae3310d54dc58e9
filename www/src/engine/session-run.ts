// The runs that a reload brings back, one for each place. Each tab of the browser keeps its own, until it is closed.

import { PREFIX } from "@splitbrain/shared/link.js";
import type { Branch, Micros } from "splitbrain";
import { hasRun, placeFor, type RunPlace, routeOf } from "../model/places.js";
import type { Consent } from "./consent.js";

/** A saved run, with the moment at which the visitor left it. */
export interface SuspendedRun {
  readonly script: string;
  readonly programs: Consent;
  readonly at: Micros;
  readonly step: number;
  /** All branches, oldest first. The current one has the `script` above. Releases up to 1.1 stored none. */
  readonly branches?: readonly (Branch & { readonly script?: string })[];
}

export interface SavedSession {
  readonly run: SuspendedRun;
  /** The runs that the visitor can go back to. */
  readonly left: readonly SuspendedRun[];
  /** The text of the story that was open. */
  readonly story: string | null;
  /** The link that the run was opened from; empty if there is none. */
  readonly hash: string;
  /** Set if the storage had no room for the other branches. */
  readonly isPruned?: boolean;
}

/** Releases up to 1.0 kept their only run under this key. */
const KEY = "splitbrain.run";
const TOO_LARGE = "too large";

/**
 * Saves a place's run in `sessionStorage` for the next reload. If it does not fit, saves only its current branch, or
 * else "too large".
 */
export function saveSession(place: RunPlace, session: SavedSession): void {
  const prune = (run: SuspendedRun) => ({ ...run, branches: run.branches?.filter(({ current }) => current) });
  const pruned = { ...session, run: prune(session.run), left: session.left.map(prune), isPruned: true };
  for (const kept of [session, pruned, null]) {
    try {
      sessionStorage.setItem(`${KEY}/${place}`, kept ? JSON.stringify(kept) : TOO_LARGE);
      return;
    } catch {
      // Without storage a reload begins anew.
    }
  }
}

/**
 * Returns what `saveSession` saved for a place; "too large" if the run did not fit; null if nothing readable was saved.
 */
export function savedSession(place: RunPlace): SavedSession | typeof TOO_LARGE | null {
  try {
    const own = parse(sessionStorage.getItem(`${KEY}/${place}`));
    if (own) return own;
    const released = parse(sessionStorage.getItem(KEY));
    return released && placeOf(released) === place ? released : null;
  } catch {
    return null;
  }
}

function parse(text: string | null): SavedSession | typeof TOO_LARGE | null {
  if (text === TOO_LARGE) return text;
  const read = JSON.parse(text ?? "null") as SavedSession | null;
  return typeof read?.run.script === "string" ? read : null;
}

/** Returns the place for the session of a release. */
function placeOf(session: SavedSession | typeof TOO_LARGE): RunPlace {
  if (session === TOO_LARGE) return "raft";
  const linked = session.hash.startsWith(PREFIX) ? null : routeOf(session.hash)?.place;
  if (linked && hasRun(linked)) return linked;
  return session.story === null ? placeFor(session.run.script) : "lesson";
}
