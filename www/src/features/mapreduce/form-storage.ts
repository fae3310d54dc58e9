// Keeps the form of a job for a reload of its tab. A closing page cannot wait for IndexedDB, so the choices are in
// session storage, with the key and the names of the files that are in IndexedDB.

import { del, get, keys, set } from "idb-keyval";
import { clock } from "../../engine/clock.js";
import { newKey, removeOldEntries } from "../../engine/tab-entries.js";
import type { JobDraft } from "./job-draft.js";
import type { ProgramVersion } from "./program/own.js";
import { type TabEntry, tabEntryIn, tabEntryOf } from "./stored-draft.js";

/** The user's own job, while the form shows that of a run. Their files stay in the form. */
export interface JobAside {
  readonly draft: JobDraft;
  readonly program: ProgramVersion;
  readonly pasted: string;
}

/** The parts of a form that may be too large for session storage. */
export interface LargeParts extends Partial<Pick<JobDraft, "brought" | "broughtSideFiles" | "broughtEncodings">> {
  readonly files: JobDraft["files"];
  readonly aside: JobAside | null;
}

const NO_PARTS: LargeParts = { files: [], aside: null };

export class FormStorage {
  /** What the tab had stored before this page was loaded. */
  readonly before: TabEntry | null;
  /** False if a reload would lose the files. */
  hasRoom = true;

  readonly #name: string;
  #entry: TabEntry | null;
  #parts = NO_PARTS;
  #writes = Promise.resolve();

  constructor(
    scope: string,
    private readonly changed: () => void,
  ) {
    // The key of an entry in IndexedDB has its time after the first slash.
    this.#name = `splitbrain.job-form:${encodeURIComponent(scope)}`;
    this.before = this.#readEntry();
    this.#entry = this.before;
  }

  /** Removes the files that closed tabs have left behind. */
  removeOld(): void {
    const own = this.before?.key ? [this.before.key] : [];
    this.#enqueue(() => removeOldEntries(this.#name, own));
  }

  /** Returns the large parts from before the reload; null if they are gone. */
  async read(key: string | null): Promise<LargeParts | null> {
    if (key === null) return null;
    try {
      const parts = await clock.track(get<LargeParts>(key));
      if (parts) this.#parts = parts;
      return parts ?? null;
    } catch {
      return null;
    }
  }

  /** Stores the form. The large parts are written only if they are other ones than the last time. */
  write(entry: Omit<TabEntry, "key" | "names">, parts: LargeParts): void {
    const { files, brought = [], aside } = parts;
    const old = this.#entry?.key ?? null;
    const isEmpty = files.length + brought.length === 0 && aside === null;
    const isSame = files === this.#parts.files && parts.brought === this.#parts.brought && aside === this.#parts.aside;
    const key = isEmpty ? null : isSame && old ? old : newKey(this.#name);
    const names = [...new Set([...files, ...brought].map(({ name }) => name))];

    this.#parts = parts;
    this.#writeEntry({ ...entry, key, names });
    // The old entry goes first, which makes room.
    if (old && old !== key) this.#enqueue(() => del(old));
    if (key !== old) this.#writeParts();
    if (key) addEventListener("focus", this.#writeParts);
  }

  /** Resolves when IndexedDB is up to date, or has refused. */
  get settled(): Promise<void> {
    return this.#writes;
  }

  /** Writes the large parts unless they are there. Another tab may have removed them as old, or as its own copy. */
  readonly #writeParts = (): void =>
    this.#enqueue(async () => {
      const key = this.#entry?.key;
      const parts = this.#parts;
      try {
        if (key && !(await keys()).includes(key)) await set(key, parts);
        this.hasRoom = this.#readEntry()?.key === key;
      } catch {
        this.hasRoom = false;
      }
      this.changed();
    });

  #enqueue(work: () => Promise<unknown>): void {
    const ignore = () => {};
    this.#writes = clock.track(this.#writes.then(work).then(ignore, ignore));
  }

  #readEntry(): TabEntry | null {
    try {
      return tabEntryIn(sessionStorage.getItem(this.#name));
    } catch {
      return null;
    }
  }

  #writeEntry(entry: TabEntry): void {
    this.#entry = entry;
    try {
      // If the new entry does not fit, a reload must not find the old one.
      sessionStorage.removeItem(this.#name);
      sessionStorage.setItem(this.#name, tabEntryOf(entry));
    } catch {
      this.hasRoom = false;
    }
  }
}
