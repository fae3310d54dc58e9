// Keeps a tab's logs for a reload. They are too large for session storage, which holds only the key of their entry in
// IndexedDB.

import { del, delMany, get, set } from "idb-keyval";
import { navigationType, newKey, removeOldEntries } from "../../../engine/tab-entries.js";
import type { LogFile } from "./files.js";

const KEY = "splitbrain.logs";

export class LogStorage {
  state: "empty" | "saving" | "saved" | "failed" = "empty";
  /** The keys of the entries of other tabs and of earlier visits. */
  others: string[] = [];

  #key: string | null = null;
  #files: readonly LogFile[] = [];
  #writes = Promise.resolve();

  constructor(private readonly onChange: () => void) {}

  /**
   * Returns the files that the tab had before a reload; null if it had some and they are gone. A new visit begins
   * without files.
   */
  async restore(): Promise<readonly LogFile[] | null> {
    try {
      if (navigationType() !== "navigate") this.#key = sessionStorage.getItem(KEY);
      if (this.#key) this.#files = (await get<LogFile[]>(this.#key)) ?? [];
      if (this.#files.length > 0) this.state = "saved";
      else sessionStorage.removeItem(KEY);
      this.others = await removeOldEntries(KEY, this.#key ? [this.#key] : []);
    } catch {
      // `keep` reports a storage that does not work, once there is something to lose.
    }
    return this.#key && this.#files.length === 0 ? null : this.#files;
  }

  /** Replaces the tab's entry, or removes it if there are no files. */
  keep(files: readonly LogFile[]): void {
    if (files === this.#files || files.length + this.#files.length === 0) return;
    this.#files = files;
    this.state = "saving";
    this.#writes = this.#writes.then(async () => {
      const state = await this.#write(files).catch(() => "failed" as const);
      if (files === this.#files) this.state = state;
      this.onChange();
    });
  }

  async forgetOthers(): Promise<void> {
    try {
      await delMany(this.others);
      this.others = [];
    } catch {
      this.state = "failed";
    }
    this.onChange();
  }

  /** The old entry goes first: that makes room, and a reload never shows outdated files. */
  async #write(files: readonly LogFile[]): Promise<"empty" | "saved"> {
    if (this.#key) await del(this.#key);
    this.#key = null;
    sessionStorage.removeItem(KEY);
    if (files.length === 0) return "empty";
    const key = newKey(KEY);
    sessionStorage.setItem(KEY, key);
    await set(key, files);
    this.#key = key;
    return "saved";
  }
}
