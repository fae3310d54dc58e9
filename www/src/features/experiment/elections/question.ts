// The question that the experiment begins with. The trials give the verdict.

import { downtimeText, isSameRange, type Range, rangeName, type Statistics } from "./series.js";

export const CHOICES: readonly { readonly range: Range; readonly reason: string }[] = [
  { range: [150_000, 150_000], reason: "no server waits longer than it must" },
  { range: [150_000, 155_000], reason: "a little randomness breaks the tie" },
  { range: [150_000, 300_000], reason: "one server usually times out well before the others" },
];

export interface Verdict {
  readonly isRight: boolean;
  readonly text: string;
}

/** Compares the median of the `guess` with those of all choices. Returns null until `measured` has statistics for each. */
export function verdictOn(guess: Range, measured: (range: Range) => Statistics | null): Verdict | null {
  const medians = CHOICES.map(({ range }) => ({ range, median: measured(range)?.median ?? NaN }));
  const own = medians.find(({ range }) => isSameRange(range, guess));
  if (!own || medians.some(({ median }) => Number.isNaN(median))) return null;
  const best = medians.reduce((a, b) => (b.median < a.median ? b : a), own);
  const result = ({ range, median }: typeof own) => `${rangeName(range)} took ${downtimeText(median)}`;
  const others = medians.filter((one) => one !== own).map(result);
  return best === own
    ? { isRight: true, text: `Right. In the median trial ${result(own)}, while ${others.join(" and ")}.` }
    : { isRight: false, text: `Not so. In the median trial ${result(own)}, but ${result(best)}.` };
}
