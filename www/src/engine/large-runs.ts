// Keeps the saved runs of a large run in IndexedDB, one entry for each branch, so that an action rewrites only its own.

import { delMany, getMany, keys, set } from "idb-keyval";
import { once } from "../model/once.js";
import { hasRun, PLACES, type PlaceId } from "../model/places.js";
import { entriesOf, SESSION_KEY } from "./session-run.js";
import { navigationType, newKey, removeOldEntries } from "./tab-entries.js";

/** The prefix of the keys while the open run holds a removed file. The next visit removes these, whatever their age. */
const OF_REMOVED_FILE = `${SESSION_KEY}-of-removed-file`;

export class LargeRun {
  /** The key of each saved run that this page has finished writing. */
  readonly written = new Map<string, string>();
  /**
   * The entries from before the reload. They outlive the first write, because the run is still being restored then, and
   * another reload would need them.
   */
  #inherited: string[] = [];
  #isFirstWrite = true;

  /** Returns the saved runs in these entries, by key. */
  async read(entries: string[]): Promise<Map<string, string | undefined>> {
    const savedRuns = await getMany<string | undefined>(entries);
    // A duplicated tab has the keys of the original tab, which still needs them.
    if (navigationType() === "reload") this.#inherited = entries;
    return new Map(entries.map((key, i) => [key, savedRuns[i]]));
  }

  /** Makes the entries hold exactly these saved runs. Rejects if the storage is full or blocked. */
  async write(savedRuns: readonly string[], holdsRemovedFile = false): Promise<void> {
    if (!this.#isFirstWrite) await delMany(this.#inherited.splice(0));
    this.#isFirstWrite = false;

    const existing = await keys();
    const prefix = holdsRemovedFile ? OF_REMOVED_FILE : SESSION_KEY;
    const isCurrent = (key: string) => existing.includes(key) && key.startsWith(`${prefix}/`);
    const outdated = [...this.written].filter(([savedRun, key]) => !savedRuns.includes(savedRun) || !isCurrent(key));
    for (const [savedRun] of outdated) this.written.delete(savedRun);
    await delMany(outdated.map(([, key]) => key));

    for (const savedRun of savedRuns) {
      if (this.written.has(savedRun)) continue;
      const key = newKey(prefix);
      await set(key, savedRun);
      this.written.set(savedRun, key);
    }
  }
}

/** Removes what closed tabs have left behind. */
export const removeOldRuns = once(async (): Promise<void> => {
  const places = (Object.keys(PLACES) as PlaceId[]).filter(hasRun);
  const own = places.flatMap(entriesOf);
  await Promise.allSettled([removeOldEntries(SESSION_KEY, own), removeOldEntries(OF_REMOVED_FILE, own, 0)]);
});
