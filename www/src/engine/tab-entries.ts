// Entries of IndexedDB in which a tab keeps, for a reload, what is too large for session storage. Session storage holds
// only their keys, which have the form `PREFIX/TIME/ID`.

import { delMany, keys } from "idb-keyval";
import { dateNow } from "./clock.js";

/** A tab cannot remove its entries when it closes, so a later visit removes those that are older than this. */
const MAX_AGE_MS = 24 * 3_600_000;

/** Returns a key that no other tab has. */
export const newKey = (prefix: string): string =>
  `${prefix}/${dateNow()}/${crypto.getRandomValues(new Uint32Array(1))}`;

/** Removes the old entries with this prefix, except the tab's `own`. Returns the keys of other tabs' remaining ones. */
export async function removeOldEntries(
  prefix: string,
  own: readonly string[],
  maxAgeMs = MAX_AGE_MS,
): Promise<string[]> {
  const others = (await keys()).map(String).filter((key) => key.startsWith(`${prefix}/`) && !own.includes(key));
  const recent = others.filter((key) => dateNow() - Number(key.split("/")[1]) < maxAgeMs);
  await delMany(others.filter((key) => !recent.includes(key)));
  return recent;
}

/** Returns how this page was reached: by a link, by a reload, or through the history, as a duplicated tab is. */
export function navigationType(): NavigationTimingType | undefined {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return navigation?.type;
}
