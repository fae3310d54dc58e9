// What the visitor has written, in the browser's local storage: one draft for each example, challenge or file that was changed.

import { store, stored } from "../dom/storage.js";

/** A version of a protocol that runs. */
export interface Version {
  readonly code: string;
  /** The code as the engine has it. In the run of a challenge that includes the exam, with its requests and its claims. */
  readonly whole: string;
  readonly nodes: number;
}

export interface Draft {
  readonly title: string;
  /** The code before the visitor's changes. */
  readonly original: string;
  readonly text: string;
  readonly nodes: number;
  /** The last version that ran. */
  readonly working: Version;
  /** When it was last changed, in milliseconds since 1970. */
  readonly at: number;
}

const PREFIX = "splitbrain.protocol/";
const LAST = "splitbrain.protocol";

/** The drafts that the storage has refused. They last until the page is left. */
const unsaved = new Map<string, Draft>();

/** Returns the draft with this key; null if there is none, or if it is damaged. */
export function draftOf(key: string): Draft | null {
  try {
    const draft = unsaved.get(key) ?? (JSON.parse(stored(PREFIX + key) ?? "null") as Draft);
    const { title, original, text, nodes, working } = draft;
    const hasTexts = [title, original, text, working.code, working.whole].every((one) => typeof one === "string");
    return hasTexts && [nodes, working.nodes].every(Number.isInteger) ? draft : null;
  } catch {
    return null;
  }
}

/** Keeps a draft. Returns false if the storage is full or forbidden, so that it will not survive a reload. */
export function keepDraft(key: string, draft: Draft): boolean {
  const json = JSON.stringify(draft);
  store(PREFIX + key, json);
  const isStored = stored(PREFIX + key) === json;
  if (isStored) unsaved.delete(key);
  else unsaved.set(key, draft);
  return isStored;
}

export function forgetDraft(key: string): void {
  unsaved.delete(key);
  tryStorage(() => localStorage.removeItem(PREFIX + key));
}

/** Returns the drafts whose keys begin with `prefix`, the latest first. */
export function draftsUnder(prefix: string): (Draft & { readonly key: string })[] {
  const storageKeys = (tryStorage(() => Object.keys(localStorage)) ?? []).filter((name) => name.startsWith(PREFIX));
  return [...new Set([...storageKeys.map((name) => name.slice(PREFIX.length)), ...unsaved.keys()])]
    .flatMap((key) => {
      const draft = key.startsWith(prefix) ? draftOf(key) : null;
      return draft ? [{ ...draft, key }] : [];
    })
    .sort((a, b) => b.at - a.at);
}

/** The key of what this tab had in its editor last. After a reload it tells to which draft the run belongs. */
export const lastKey = (): string | null => tryStorage(() => sessionStorage.getItem(LAST));
/** Remembers, for this tab, the key of the text that is now in the editor. `lastKey` reads it back. */
export const keepLastKey = (key: string): void => void tryStorage(() => sessionStorage.setItem(LAST, key));

/** Returns the result of `use`, which accesses the browser's storage; null if it throws, as it does when storage is forbidden. */
function tryStorage<T>(use: () => T): T | null {
  try {
    return use();
  } catch {
    return null;
  }
}
