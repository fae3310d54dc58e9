// The values offered for latency, loss, disks and clocks, each with its name. `null` stands for the value of the run's
// configuration.

import { span } from "@splitbrain/shared/format.js";
import type { Config, Frame, LinkQuality, NodeId } from "@splitbrain/shared/internal/engine.js";

type Range = readonly [number, number];

export interface Choice<T> {
  readonly name: string;
  readonly value: T;
}

/** The shortest and the longest latency of a message, in microseconds. */
export const LATENCIES: readonly Choice<Range | null>[] = [
  { name: "as configured", value: null },
  { name: "40–120 ms", value: [40_000, 120_000] },
  { name: "200–400 ms", value: [200_000, 400_000] },
  { name: "1–2 s", value: [1_000_000, 2_000_000] },
];

/** Messages in a thousand. */
export const SHARES: readonly Choice<number>[] = [
  { name: "none", value: 0 },
  { name: "1 in 20", value: 50 },
  { name: "1 in 5", value: 200 },
  { name: "half", value: 500 },
  { name: "all", value: 1000 },
];

/** The shortest and the longest time of a write, in microseconds. */
export const DISKS: readonly Choice<Range | null>[] = [
  { name: "as configured", value: null },
  { name: "10–30 ms", value: [10_000, 30_000] },
  { name: "100–200 ms", value: [100_000, 200_000] },
  { name: "1–2 s", value: [1_000_000, 2_000_000] },
];

/** The extra time that a node takes to handle a message, in microseconds. */
export const SLOWNESS: readonly Choice<number>[] = [
  { name: "no delay", value: 0 },
  { name: "10 ms", value: 10_000 },
  { name: "100 ms", value: 100_000 },
  { name: "1 s", value: 1_000_000 },
];

/** How much a clock runs fast, in parts per million. */
export const DRIFTS: readonly Choice<number>[] = [
  { name: "exact", value: 0 },
  { name: "1 % fast", value: 10_000 },
  { name: "twice as fast", value: 1_000_000 },
  { name: "1 % slow", value: -10_000 },
  { name: "half as fast", value: -500_000 },
];

export type Measure = "loss" | "duplication" | "reordering";
export const MEASURES: readonly { readonly measure: Measure; readonly name: string }[] = [
  { measure: "loss", name: "lost" },
  { measure: "duplication", name: "duplicated" },
  { measure: "reordering", name: "reordered" },
];

/**
 * Returns the latency and the fault rates of one direction of a link: the link's own settings, or else those of the
 * configuration.
 */
export function qualityOf(frame: Pick<Frame, "qualities">, config: Config, from: NodeId, to: NodeId): LinkQuality {
  const { latency, loss, duplication, reordering = 0 } = config;
  return (
    frame.qualities.find((link) => link.from === from && link.to === to) ?? {
      from,
      to,
      latency,
      loss,
      duplication,
      reordering,
    }
  );
}

/**
 * Returns the choices for a menu, and the index of the current value `current` among them. If `current` is missing, it
 * is appended under `name`.
 */
export function offered<T>(
  choices: readonly Choice<T>[],
  current: T,
  name: string,
): { list: readonly Choice<T>[]; at: number } {
  const at = choices.findIndex(({ value }) => String(value) === String(current));
  return at >= 0 ? { list: choices, at } : { list: [...choices, { name, value: current }], at: choices.length };
}

/** Formats a range of durations that are given in microseconds: `40 ms – 120 ms`. */
export const rangeName = ([from, to]: Range): string => (from === to ? span(from) : `${span(from)} – ${span(to)}`);

/** Describes a clock's drift, which is given in parts per million: `1 % fast`. */
export const driftName = (ppm: number): string =>
  DRIFTS.find(({ value }) => value === ppm)?.name ?? `${Math.abs(ppm) / 10_000} % ${ppm > 0 ? "fast" : "slow"}`;
