// Stands in for `idb-keyval` in tests without a browser.

export const database = { entries: new Map<string, unknown>(), isFull: false };

export const keys = async () => [...database.entries.keys()];
export const get = async (key: string) => structuredClone(database.entries.get(key));
export const getMany = (all: string[]) => Promise.all(all.map(get));
export const del = async (key: string) => database.entries.delete(key);
export const delMany = (all: string[]) => Promise.all(all.map(del));

export async function set(key: string, value: unknown): Promise<void> {
  if (database.isFull) throw new DOMException("No room", "QuotaExceededError");
  database.entries.set(key, structuredClone(value));
}
