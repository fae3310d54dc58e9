// Keeps a tab's logs for a reload. They are too large for session storage, which holds only the key of their entry in
// IndexedDB.

import { del, delMany, get, keys, set } from "idb-keyval";
import { dateNow } from "../../../engine/clock.js";
import type { LogFile } from "./files.js";

/** An entry's key is `splitbrain.logs/TIME/ID`. */
const KEY = "splitbrain.logs";
/** A tab cannot remove its entry when it closes, so a later visit removes those that are older than this. */
const MAX_AGE_MS = 24 * 3_600_000;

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
    const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    try {
      if (navigation?.type !== "navigate") this.#key = sessionStorage.getItem(KEY);
      if (this.#key) this.#files = (await get<LogFile[]>(this.#key)) ?? [];
      if (this.#files.length > 0) this.state = "saved";
      else sessionStorage.removeItem(KEY);
      const others = (await keys()).map(String).filter((key) => key.startsWith(`${KEY}/`) && key !== this.#key);
      this.others = others.filter((key) => dateNow() - Number(key.split("/")[1]) < MAX_AGE_MS);
      await delMany(others.filter((key) => !this.others.includes(key)));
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
    const key = `${KEY}/${dateNow()}/${crypto.getRandomValues(new Uint32Array(1))}`;
    sessionStorage.setItem(KEY, key);
    await set(key, files);
    this.#key = key;
    return "saved";
  }
}
