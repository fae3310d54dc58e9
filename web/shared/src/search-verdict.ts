// The verdict of a search of a protocol, and the words for it that the page and the command share.

import { count, list } from "./format.js";

export const ASSUMPTIONS_QUESTION = "Which assumptions does it need?";
/** The title of the table's first row, which drops nothing. */
export const ALL_ASSUMPTIONS = "With all assumptions";

/** How often a search has injected one kind of fault. */
export interface FaultCount {
  readonly id: string;
  readonly label: string;
  readonly count: number;
  /** Why the search leaves this kind out; null if it does not. */
  readonly excluded: string | null;
}

/** The sum of some results of `searchProtocol`. */
export interface SearchTotals {
  readonly runs: number;
  readonly givenUp: number;
  readonly discardedBy: readonly { readonly id: string; readonly title: string; readonly count: number }[];
  /** How many runs broke the dropped assumption; null if none was dropped. */
  readonly outside: number | null;
  readonly faults: readonly FaultCount[];
}

export const NO_RUNS: SearchTotals = { runs: 0, givenUp: 0, discardedBy: [], outside: null, faults: [] };

function addCounts<T extends { readonly id: string; readonly count: number }>(a: readonly T[], b: readonly T[]): T[] {
  const sums = new Map<string, T>();
  for (const item of [...a, ...b]) sums.set(item.id, { ...item, count: item.count + (sums.get(item.id)?.count ?? 0) });
  return [...sums.values()];
}

export const addFaults = (a: readonly FaultCount[] = [], b: readonly FaultCount[] = []): FaultCount[] =>
  addCounts(a, b);

export const addBatch = (totals: SearchTotals, batch: SearchTotals): SearchTotals => ({
  runs: totals.runs + batch.runs,
  givenUp: totals.givenUp + batch.givenUp,
  // Sorted, so that the order in which workers answer does not show.
  discardedBy: addCounts(totals.discardedBy, batch.discardedBy).sort(
    (a, b) => b.count - a.count || a.id.localeCompare(b.id),
  ),
  outside: batch.outside === null ? totals.outside : (totals.outside ?? 0) + batch.outside,
  faults: addFaults(totals.faults, batch.faults),
});

/** `needed`: it breaks without the dropped assumption. `broken`: it breaks although all assumptions are kept. */
export type VerdictKind = "holds" | "needed" | "broken" | "unknown";

export interface Verdict {
  readonly kind: VerdictKind;
  /** A phrase for a cell of the table, such as `no failure in 1,000 runs`. */
  readonly text: string;
}

/**
 * Returns the verdict of a search that has found nothing. `properties` is the number of properties that the protocol
 * declares.
 */
export function verdictWithoutFailure(totals: SearchTotals, properties: number): Verdict {
  const { runs, givenUp, discardedBy, outside } = totals;
  const checked = discardedBy.reduce((left, by) => left - by.count, runs - givenUp);
  if (properties === 0) return cannotTell("the protocol declares no property with always(…) or eventually(…)");
  if (runs === 0) return cannotTell("no run has ended");
  // The few runs that are left are those with the mildest faults.
  if (checked * 10 <= runs) return cannotTell(`of ${count(runs, "run")}, ${list(runsLeftOut(totals))}`);
  if (outside === 0)
    return cannotTell(`it was never broken in ${count(runs, "run")}, so the other assumptions may imply it`);
  return { kind: "holds", text: `no failure in ${count(checked, "run")}` };
}

/**
 * Returns the verdict of a search that has found a counterexample. `dropped` is the id of the assumption that it went
 * without, and `breached` has the ids of those that the shrunk run goes outside of.
 */
export const verdictOfFailure = (dropped: string | null, breached: readonly string[]): Verdict =>
  dropped !== null && breached.includes(dropped)
    ? { kind: "needed", text: "breaks without it" }
    : { kind: "broken", text: dropped === null ? "breaks" : "breaks even with it" };

export const cannotTell = (why: string): Verdict => ({ kind: "unknown", text: `cannot tell: ${why}` });

/** Lists the faults that a search has injected: `crashes (1,204), message loss (87)`, or `none`. */
export const faultsTried = (faults: readonly FaultCount[]): string =>
  faults
    .filter(({ count }) => count > 0)
    .map(({ label, count }) => `${label} (${count.toLocaleString("en")})`)
    .join(", ") || "none";

/**
 * Returns a phrase for each reason why faults were not tried:
 * `clock drift and clock offset: the protocol does not read its clock`.
 */
export function faultsNotTried(faults: readonly FaultCount[]): string[] {
  const untried = faults.filter(({ count }) => count === 0);
  const labelsOf = (reason: string | null) =>
    untried.filter(({ excluded }) => excluded === reason).map(({ label }) => label);
  const reasons = new Set(untried.map(({ excluded }) => excluded));
  return [...reasons].map((reason) => `${list(labelsOf(reason))}: ${reason ?? "did not occur in these runs"}`);
}

/** Returns a phrase for each reason why runs were not checked to their end. */
export const runsLeftOut = ({ givenUp, discardedBy }: Pick<SearchTotals, "givenUp" | "discardedBy">): string[] => [
  ...(givenUp > 0 ? [`${count(givenUp, "run")} took too many steps`] : []),
  ...discardedBy.map((by) => `${count(by.count, "run")} went outside the assumption “${by.title}”`),
];
