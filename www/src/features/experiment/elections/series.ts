// The trials of one range of timeouts, their statistics, and what the paper reports for that range.

import { span, trim } from "@splitbrain/shared/format.js";
import type { Micros } from "splitbrain";
import { MAX_DOWNTIME, type Trial, type TrialSettings } from "../../../model/election-trial.js";

export type Range = TrialSettings["electionTimeout"];

export interface Series {
  readonly settings: TrialSettings;
  /** Ordered by downtime, the fastest first. */
  readonly trials: readonly Trial[];
}

export interface Statistics {
  readonly median: Micros;
  readonly mean: Micros;
  readonly worst: Micros;
}

interface PaperRange {
  readonly range: Range;
  /** The figures in the text of §9.3. */
  readonly reported: Partial<Statistics>;
  readonly says: string;
}

export const PAPER: readonly PaperRange[] = [
  { range: [150_000, 150_000], reported: { median: Infinity }, says: "consistently over 10 s" },
  { range: [150_000, 155_000], reported: { median: 287_000 }, says: "median 287 ms" },
  { range: [150_000, 200_000], reported: { worst: 513_000 }, says: "worst 513 ms" },
  { range: [150_000, 300_000], reported: {}, says: "recommended" },
  { range: [12_000, 24_000], reported: { mean: 35_000, worst: 152_000 }, says: "mean 35 ms, worst 152 ms" },
];

export const isSameRange = (a: Range, b: Range): boolean => a[0] === b[0] && a[1] === b[1];

export const paperOn = (range: Range): PaperRange | undefined => PAPER.find((one) => isSameRange(one.range, range));

/** Without randomness each trial runs for the full 10 s, so there are fewer, as in the paper. */
export const trialCount = ([shortest, longest]: Range): number => (shortest === longest ? 100 : 1_000);

export const rangeName = ([shortest, longest]: Range): string =>
  `${trim(shortest / 1000, 1)}–${trim(longest / 1000, 1)} ms`;

/** Infinite if the trial elected no leader. */
export const downtimeOf = (trial: Trial): Micros => trial.downtime ?? Infinity;

export const downtimeText = (downtime: Micros): string =>
  Number.isFinite(downtime) ? span(Math.round(downtime)) : `over ${span(MAX_DOWNTIME)}`;

export function withTrials(series: Series, more: readonly Trial[]): Series {
  // The difference of two infinite times is NaN, which counts as equal.
  const trials = [...series.trials, ...more].sort((a, b) => downtimeOf(a) - downtimeOf(b) || a.seed - b.seed);
  return { ...series, trials };
}

/** Returns the trial that `share` of all, from 0 to 1, are at least as fast as. */
export const trialAt = ({ trials }: Series, share: number): Trial | undefined =>
  trials[Math.min(trials.length - 1, Math.max(0, Math.ceil(share * trials.length) - 1))];

/** Returns null if there is no trial yet. One trial without a leader makes the mean unknown, which is NaN. */
export function statisticsOf(series: Series): Statistics | null {
  const [middle, last] = [trialAt(series, 0.5), series.trials.at(-1)];
  if (!middle || !last) return null;
  const total = series.trials.reduce((sum, trial) => sum + (trial.downtime ?? NaN), 0);
  return { median: downtimeOf(middle), mean: total / series.trials.length, worst: downtimeOf(last) };
}
