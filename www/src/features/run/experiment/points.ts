// The points of an experiment's curves, with their trials and statistics.

import { csvRow } from "@splitbrain/shared/csv.js";
import type { Metric, Setup, Trial } from "../../../model/trials/setup.js";
import type { Design, Setting } from "./experiment.js";
import { METRICS } from "./metrics.js";

/** What the user has chosen. */
export interface Plan {
  readonly design: Design;
  readonly varied: Setting;
  readonly values: readonly string[];
  /** The settings that differ from the base. */
  readonly changed: ReadonlyMap<Setting, string>;
}

export interface Point {
  readonly value: string;
  /** The value of the setting `curves`; empty if there is only one curve. */
  readonly curve: string;
  readonly setup: Setup;
  readonly seeds: number;
  /** Those that have ended, in any order. */
  readonly trials: Trial[];
}

export interface Statistics {
  /** From the best to the worst. A failed trial is worse than any figure. */
  readonly ranked: readonly Trial[];
  readonly median: Trial | undefined;
  /** Unknown if a trial has failed. */
  readonly mean: number | undefined;
}

/** The trials of a point are handed to the workers in at most this many parts. */
const MAX_BATCHES = 10;

export function firstPlan(design: Design): Plan {
  const [varied] = design.settings;
  return { design, varied, values: varied.values, changed: new Map() };
}

export function pointsOf({ design, varied, values, changed }: Plan): Point[] {
  const { base, curves, seeds } = design;
  const fixed = [...changed].reduce((setup, [one, value]) => (one === varied ? setup : one.apply(setup, value)), base);
  return (curves?.values ?? [""]).flatMap((curve) =>
    values.map((value) => {
      const setup = varied.apply(curves?.apply(fixed, curve) ?? fixed, value);
      return { value, curve, setup, seeds: seeds(setup), trials: [] };
    }),
  );
}

/** Returns the trials that are still missing. Every point gets its first seeds first, so that the whole curve appears early. */
export function batchesOf(points: readonly Point[]): { point: Point; seeds: number[] }[] {
  return Array.from({ length: MAX_BATCHES }, (_, round) =>
    points.flatMap((point) => {
      const length = Math.ceil(point.seeds / MAX_BATCHES);
      const done = new Set(point.trials.map(({ seed }) => seed));
      const seeds = Array.from({ length }, (_, i) => round * length + i + 1).filter(
        (seed) => seed <= point.seeds && !done.has(seed),
      );
      return seeds.length > 0 ? { point, seeds } : [];
    }),
  ).flat();
}

export function statisticsOf({ trials }: Pick<Point, "trials">, metric: Metric): Statistics {
  const sign = METRICS[metric].isMoreBetter ? -1 : 1;
  const cost = ({ figures }: Trial) => sign * (figures?.[metric] ?? sign * Infinity);
  // The difference of two infinite costs is NaN, which counts as equal.
  const ranked = trials.toSorted((a, b) => cost(a) - cost(b) || a.seed - b.seed);
  const mean = ranked.reduce((sum, { figures }) => sum + (figures?.[metric] ?? NaN), 0) / ranked.length;
  return { ranked, median: ranked[(ranked.length - 1) >> 1], mean: Number.isNaN(mean) ? undefined : mean };
}

/** Undefined if there is no such point, or more than half of its trials have failed. */
export const medianOf = (point: Point | undefined, metric: Metric): number | undefined =>
  point && statisticsOf(point, metric).median?.figures?.[metric];

export function figureText({ figures }: Trial, metric: Metric): string {
  const figure = figures?.[metric];
  return figure === undefined ? "failed" : METRICS[metric].text(figure);
}

export const curveName = ({ curves }: Design, curve: string): string => `${curves?.label}: ${curve}`;

/** Returns one row for each trial, with all settings. A failed one has no figures. */
export function csvOf({ design, varied, changed }: Plan, points: readonly Point[]): string {
  const { base, settings, curves, metrics } = design;
  const head = [
    ...[...settings, curves].flatMap((setting) => setting?.label ?? []),
    "Seed",
    ...metrics.map((metric) => `${METRICS[metric].label}, ${METRICS[metric].unit}`),
    "Failure",
  ];
  const rows = points.flatMap(({ value, curve, trials }) =>
    trials
      .toSorted((a, b) => a.seed - b.seed)
      .map(({ seed, figures, failure = "" }) => [
        ...settings.map((setting) => (setting === varied ? value : (changed.get(setting) ?? setting.read(base)))),
        ...(curves ? [curve] : []),
        seed,
        ...metrics.map((metric) => figures?.[metric] ?? ""),
        failure,
      ]),
  );
  return [head, ...rows].map(csvRow).join("");
}
