// Where map tasks have read their splits (MapReduce §3.4).

import { list } from "../format.js";
import type { FlowAttempt, FlowTask } from "../internal/extras.js";

export type Read = NonNullable<FlowAttempt["read"]>;
export type Reads = Record<Read["locality"], number>;

export const LOCALITIES: Readonly<Record<Read["locality"], string>> = {
  local: "local",
  rack: "same-rack",
  remote: "remote",
};

/**
 * Counts the reads of all attempts. Returns null if there are none, as in the lab, where every map reads from the
 * shared store.
 */
export function readsOf(maps: readonly FlowTask[]): Reads | null {
  const reads = { local: 0, rack: 0, remote: 0 };
  for (const { read } of maps.flatMap(({ attempts }) => attempts)) {
    if (read) reads[read.locality]++;
  }
  return Object.values(reads).some(Boolean) ? reads : null;
}

/** Returns a text such as `7 local, 1 same-rack and 0 remote`. */
export function readsInWords(reads: Reads): string {
  const counts = Object.entries(LOCALITIES).map(([locality, word]) => `${reads[locality as keyof Reads]} ${word}`);
  return list(counts);
}
