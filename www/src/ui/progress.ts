// The visitor's progress through the lessons. It is kept in this browser; without storage it lasts until the page is
// closed.

import { isBookmark, type StoredBookmark } from "../model/bookmark.js";
import { store, stored } from "./dom/storage.js";
import { LESSONS_KEY } from "./visitor.js";

export interface Progress {
  /** The finished stories by name. For a story with a goal, the fewest actions with which it was solved. */
  readonly done: ReadonlyMap<string, number | null>;
  /** The stories that are started but not finished, by name. The one that was read most recently comes last. */
  readonly bookmarks: ReadonlyMap<string, StoredBookmark>;
  /** The lesson that was opened last. */
  readonly last: string | null;
  /** Whether the page asks questions in free play. */
  readonly quiz: boolean;
}

const NONE: Progress = { done: new Map(), bookmarks: new Map(), last: null, quiz: false };

let cached = NONE;
/** What local storage held when it was last read. */
let lastRead: string | null = null;

/** Returns the visitor's progress, including what other tabs have saved. */
export function progress(): Progress {
  const text = stored(LESSONS_KEY);
  if (text !== lastRead) cached = parse(text);
  lastRead = text;
  return cached;
}

/** Returns true if the story with this name is started but not finished. */
export const isStarted = (name: string): boolean => progress().bookmarks.has(name);

/**
 * Returns true if this page is the full application. A cluster that is embedded in an author's page stores no progress.
 */
export const isLaboratory = () => document.querySelector('split-brain:is([buttons="all"], [controls="all"])') !== null;

/** Merges `change` into the progress. Only the full application also writes it to local storage. */
export function saveProgress(change: Partial<Progress>): void {
  cached = { ...progress(), ...change };
  if (isLaboratory())
    store(LESSONS_KEY, JSON.stringify({ ...cached, done: [...cached.done], bookmarks: [...cached.bookmarks] }));
}

/** Saves where a story opens next time. With null, or if the story is finished, that is its beginning. */
export function saveBookmark(name: string, bookmark: StoredBookmark | null): void {
  const bookmarks = new Map(progress().bookmarks);
  bookmarks.delete(name);
  if (bookmark && !progress().done.has(name)) bookmarks.set(name, bookmark);
  saveProgress({ bookmarks });
}

/**
 * Saves that a story is finished. `actions` is the number of actions that solved its task, or null; the lowest number
 * is kept.
 */
export function finish(name: string, actions: number | null): void {
  const done = new Map(progress().done);
  const before = done.get(name);
  done.set(name, actions === null ? (before ?? null) : Math.min(actions, before ?? actions));
  saveProgress({ done });
  saveBookmark(name, null);
}

/** Parses the JSON that `saveProgress` stores. Missing or invalid parts get their initial values. */
export function parse(text: string | null): Progress {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text ?? "null");
  } catch {
    return NONE;
  }
  if (typeof parsed !== "object" || parsed === null) return NONE;
  const { done, bookmarks, last, quiz } = parsed as Record<keyof Progress, unknown>;
  /** Returns true for a valid entry of `done`: a story's name with a number of actions or null. */
  const isEntry = (entry: unknown): entry is [string, number | null] =>
    Array.isArray(entry) && typeof entry[0] === "string" && (entry[1] === null || Number.isFinite(entry[1]));
  const isNamedBookmark = (entry: unknown): entry is [string, StoredBookmark] =>
    Array.isArray(entry) && typeof entry[0] === "string" && isBookmark(entry[1]);
  return {
    done: new Map(Array.isArray(done) ? done.filter(isEntry) : []),
    bookmarks: new Map(Array.isArray(bookmarks) ? bookmarks.filter(isNamedBookmark) : []),
    last: typeof last === "string" ? last : null,
    quiz: quiz === true,
  };
}
