// The form of drafts in the browser's local storage. A draft is one entry under its own key, and each text that was set
// aside is another. No entry lists others, so two tabs never have to update the same list.

import { noteDraft } from "./persistence.js";

/** An earlier or a conflicting version of a draft. It is kept until the user restores or discards it. */
export interface Aside {
  readonly id: string;
  readonly text: string;
  /** `conflict` if two tabs changed the draft; `replaced` if an example, a file or another version took its place. */
  readonly cause: "conflict" | "replaced";
  /** When it was set aside, in milliseconds since 1970. */
  readonly at: number;
  /** What is stored with the text, such as a program's language. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

/** The key of an aside is this prefix, its id, a space, and the key of its draft. */
const ASIDE = "splitbrain.aside/";

export class DraftStorage {
  /** `open` returns the browser's storage. It throws if the browser blocks that. */
  constructor(private readonly open: () => Storage) {}

  /** Returns the draft with this key; null if there is none, or if the storage is blocked. */
  read(key: string): string | null {
    return this.readEntry(key);
  }

  /** Writes a draft, or removes it if `value` is null. Returns false if the storage is full or blocked. */
  write(key: string, value: string | null): boolean {
    return this.writeEntry(key, value);
  }

  keys(prefix: string): string[] {
    const all = this.#use((storage) => Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? ""));
    return (all ?? []).filter((key) => key.startsWith(prefix));
  }

  /** Returns the asides of the draft with this key. */
  asides(key: string): Aside[] {
    return this.keys(ASIDE).flatMap((name) => {
      const id = name.slice(ASIDE.length, name.indexOf(" "));
      return name === asideKey(key, id) ? (parseAside(id, this.readEntry(name)) ?? []) : [];
    });
  }

  /** Stores an aside of the draft with this key. Returns false if the storage is full or blocked. */
  addAside(key: string, { id, ...aside }: Aside): boolean {
    return this.writeEntry(asideKey(key, id), JSON.stringify(aside));
  }

  removeAside(key: string, { id }: Aside): void {
    this.writeEntry(asideKey(key, id), null);
  }

  protected readEntry(key: string): string | null {
    const entry = this.#use((storage) => storage.getItem(key));
    if (entry !== null) noteDraft();
    return entry;
  }

  protected writeEntry(key: string, value: string | null): boolean {
    this.#use((storage) => (value === null ? storage.removeItem(key) : storage.setItem(key, value)));
    return this.readEntry(key) === value;
  }

  #use<T>(use: (storage: Storage) => T): T | null {
    try {
      return use(this.open());
    } catch {
      return null;
    }
  }
}

const asideKey = (key: string, id: string): string => `${ASIDE}${id} ${key}`;

/** Returns null if the entry is damaged. */
function parseAside(id: string, json: string | null): Aside | null {
  try {
    const { text, cause, at, fields } = JSON.parse(json ?? "") as Aside;
    return typeof text === "string" && typeof at === "number" ? { id, text, cause, at, fields } : null;
  } catch {
    return null;
  }
}
