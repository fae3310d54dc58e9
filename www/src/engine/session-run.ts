// The runs that a reload brings back, one for each place. Each tab of the browser keeps its own, until it is closed.

import type { Branch, Micros, Moment, ReplyDrop } from "@splitbrain/shared/internal/engine.js";
import { PREFIX } from "@splitbrain/shared/link.js";
import type { SuspendedStory } from "../model/bookmark.js";
import { hasRun, placeFor, type RunPlace, routeOf } from "../model/places.js";
import type { Consent } from "./consent.js";

export interface SuspendedBranch extends Branch {
  /** Its saved run. The current branch may have none of its own. */
  readonly script?: string;
  /** The moment that was shown when the visitor chose another branch. Without one, they left it at its end. */
  readonly leftAt?: Moment;
}

/** A saved run, with the moment at which the visitor left it. */
export interface SuspendedRun {
  readonly script: string;
  readonly programs: Consent;
  readonly at: Micros;
  readonly step: number;
  /** All branches, oldest first. The current one has the `script` above. Releases up to 1.1 stored none. */
  readonly branches?: readonly SuspendedBranch[];
  /** The request to drop the next reply, if the engine was waiting for one. */
  readonly dropping?: ReplyDrop | null;
  /** Set if a job of the run has read a file that the visitor has removed since. */
  readonly holdsRemovedFile?: true;
}

export interface SavedSession {
  readonly run: SuspendedRun;
  /** The runs that the visitor can go back to. */
  readonly left: readonly SuspendedRun[];
  /** The text of the story that was open. */
  readonly story: string | null;
  /** The answers in that story. Releases up to 1.1 stored none. */
  readonly reading?: SuspendedStory;
  /** The link that the run was opened from; empty if there is none. */
  readonly hash: string;
  /** False if the visitor has not changed the run, so that a link may replace it for good. Releases up to 1.1 stored none. */
  readonly isOwn?: boolean;
  /** Set if the storage had no room for the other branches. */
  readonly isPruned?: boolean;
}

/** What session storage has in place of a saved run that is in IndexedDB. */
interface SavedRunReference {
  readonly entry: string;
}

/** The saved runs that were read from IndexedDB, by the keys of their entries. */
type LoadedSavedRuns = ReadonlyMap<string, string | undefined>;

/** The prefix of the keys. Releases up to 1.0 kept their only run under this key itself. */
export const SESSION_KEY = "splitbrain.run";
const TOO_LARGE = "too large";

/** Returns the saved run of every branch of a run. */
export const savedRunsOfBranches = (run: SuspendedRun): string[] =>
  [run, ...(run.branches ?? [])].flatMap(({ script }) => script ?? []);

/** Returns the saved run of every branch of every run in a session, and those that its task keeps. */
export function savedRunsOfSession({ run, left, reading }: SavedSession): string[] {
  const ofTask = [reading?.solution, reading?.leftTask].flatMap((kept) => kept?.script ?? []);
  return [...[run, ...left].flatMap(savedRunsOfBranches), ...ofTask];
}

/**
 * Saves a place's run in `sessionStorage` for the next reload. `written` has the keys of the saved runs that are in
 * IndexedDB. If the run does not fit, saves only its current branch, or else "too large", and returns false.
 */
export function saveSession(place: RunPlace, session: SavedSession, written?: ReadonlyMap<string, string>): boolean {
  const withKeys = (field: string, value: string): SavedRunReference | string => {
    const entry = field === "script" && written?.get(value);
    return entry ? { entry } : value;
  };
  const prune = (run: SuspendedRun) => ({ ...run, branches: run.branches?.filter(({ current }) => current) });
  const pruned = { ...session, run: prune(session.run), left: session.left.map(prune), isPruned: true };
  for (const kept of [session, pruned, null]) {
    try {
      sessionStorage.setItem(`${SESSION_KEY}/${place}`, kept ? JSON.stringify(kept, withKeys) : TOO_LARGE);
      return kept === session;
    } catch {
      // Without storage a reload begins anew.
    }
  }
  return false;
}

/** Returns the keys of the entries in IndexedDB that a place's saved run needs. */
export function entriesOf(place: RunPlace): string[] {
  try {
    const session = JSON.parse(sessionStorage.getItem(`${SESSION_KEY}/${place}`) ?? "");
    const savedRuns: unknown[] = savedRunsOfSession(session);
    return savedRuns.filter(isStored).map(({ entry }) => entry);
  } catch {
    return [];
  }
}

/**
 * Returns what `saveSession` saved for a place; "too large" if the run did not fit, or if `savedRuns` lacks one of its
 * entries; null if nothing readable was saved.
 */
export function savedSession(place: RunPlace, savedRuns?: LoadedSavedRuns): SavedSession | typeof TOO_LARGE | null {
  if (entriesOf(place).some((entry) => !savedRuns?.get(entry))) return TOO_LARGE;
  try {
    const own = parse(sessionStorage.getItem(`${SESSION_KEY}/${place}`), savedRuns);
    if (own) return own;
    const withoutPlace = parse(sessionStorage.getItem(SESSION_KEY));
    return withoutPlace && placeOf(withoutPlace) === place ? withoutPlace : null;
  } catch {
    return null;
  }
}

const isStored = (value: unknown): value is SavedRunReference =>
  typeof (value as SavedRunReference | null)?.entry === "string";

function parse(text: string | null, savedRuns?: LoadedSavedRuns): SavedSession | typeof TOO_LARGE | null {
  if (text === TOO_LARGE) return text;
  const withSavedRuns = (_: string, value: unknown) => (isStored(value) ? savedRuns?.get(value.entry) : value);
  const read = JSON.parse(text ?? "null", withSavedRuns) as SavedSession | null;
  return typeof read?.run.script === "string" ? read : null;
}

/** Returns the place for a session that was stored without one. */
function placeOf(session: SavedSession | typeof TOO_LARGE): RunPlace {
  if (session === TOO_LARGE) return "raft";
  const linked = session.hash.startsWith(PREFIX) ? null : routeOf(session.hash)?.place;
  if (linked && hasRun(linked)) return linked;
  return session.story === null ? placeFor(session.run.script) : "lesson";
}
