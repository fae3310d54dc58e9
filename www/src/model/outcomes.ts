// Groups and counts the runs of a random search by how they ended.

import type { RandomRun } from "@splitbrain/shared/internal/extras.js";

/** Runs that ended alike. */
export interface Outcome {
  /** What the outcome is about. */
  readonly about: "leader" | "wait";
  /** The server that leads at the end, or an index into `WAITS`. */
  readonly which: number | null;
  readonly hits: number;
  /** The seed of the first such run. */
  readonly seed: number;
}

export interface ViolatedProperty {
  readonly property: string;
  readonly sentence: string;
  /** The reason in the run with the lowest seed. */
  readonly why: string;
  readonly hits: number;
  readonly seed: number;
}

/** The longest wait of a client falls into one of these classes; each ends before the next begins. In microseconds. */
export const WAITS: readonly { readonly from: number; readonly name: string }[] = [
  { from: 0, name: "under 0.1 s" },
  { from: 100_000, name: "0.1 to 1 s" },
  { from: 1_000_000, name: "1 to 3 s" },
  { from: 3_000_000, name: "3 s or more" },
];

/** Counts the runs without a violation by final leader and by longest client wait. */
export function outcomes(runs: readonly RandomRun[]): Outcome[] {
  const unbroken = runs.filter((run) => run.broken === null);
  const leaders = grouped(unbroken, (run) => run.leader).map(
    ([which, all]): Outcome => ({ about: "leader", which, ...tally(all) }),
  );
  const waits = grouped(unbroken, ({ waited }) => WAITS.findLastIndex(({ from }) => waited >= from)).map(
    ([which, all]): Outcome => ({ about: "wait", which, ...tally(all) }),
  );
  return [
    // Among equal counts, “no leader” (null) comes last.
    ...leaders.sort((a, b) => b.hits - a.hits || (a.which ?? 99) - (b.which ?? 99)),
    ...waits.sort((a, b) => (a.which ?? 0) - (b.which ?? 0)),
  ];
}

/** The properties that were violated, the most frequent first. */
export function violations(runs: readonly RandomRun[]): ViolatedProperty[] {
  const broken = runs.flatMap(({ seed, broken }) => (broken ? [{ seed, ...broken }] : []));
  return grouped(broken, ({ property }) => property)
    .map(([property, all]) => {
      const first = all.reduce((a, b) => (b.seed < a.seed ? b : a));
      return { property, sentence: first.sentence, why: first.why, ...tally(all) };
    })
    .sort((a, b) => b.hits - a.hits || a.seed - b.seed);
}

/**
 * Returns the first sample from which on at least half of the runs fail; null if there is none. `samples` must be in
 * order of time, and `share.seen` is the failing share in thousandths.
 */
export function decisive<T extends { readonly share: { readonly seen: number } }>(samples: readonly T[]): T | null {
  return samples[samples.findLastIndex(({ share }) => share.seen < 500) + 1] ?? null;
}

/**
 * Returns the two sampled steps between which the share of failing runs last rises to a half; null if none exist or
 * they are adjacent. `samples` must be sorted by step, and `share.seen` is in thousandths.
 */
export function turningPoint(samples: readonly { step: number; share: { seen: number } }[]): [number, number] | null {
  const after = samples.findLastIndex(({ share }) => share.seen < 500) + 1;
  const before = samples[after - 1];
  const first = samples[after];
  // The caller bisects between the two steps. Adjacent steps have none between them, so null ends its search.
  return before && first && first.step - before.step > 1 ? [before.step, first.step] : null;
}

/** Returns the size of a group of runs, and its lowest seed as an example. */
const tally = (all: readonly { readonly seed: number }[]) => ({
  hits: all.length,
  seed: Math.min(...all.map(({ seed }) => seed)),
});

/**
 * Groups items by the key that `keyOf` gives them. Returns each key with its items, in the order in which the keys
 * first occur.
 */
function grouped<T, K>(all: readonly T[], keyOf: (one: T) => K): [K, T[]][] {
  const groups = new Map<K, T[]>();
  for (const one of all) {
    const key = keyOf(one);
    const group = groups.get(key);
    if (group) group.push(one);
    else groups.set(key, [one]);
  }
  return [...groups];
}
