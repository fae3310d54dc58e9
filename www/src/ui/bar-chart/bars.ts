// Bars in lanes over time, and the part of the time axis that is in view.

import { bisect } from "../../model/bisect.js";
import { type Limits, panned, type TimeWindow } from "./window.js";

/** A bar in its lane. `place` is its place in the list that the chart shows; `to` is infinite while it has no end. */
export interface Bar {
  readonly place: number;
  readonly from: number;
  readonly to: number;
}

/** Bars of one process that do not overlap, in order. */
export interface Lane {
  readonly process: number;
  readonly bars: readonly Bar[];
}

/** The first and the last time of a chart. */
export type Extent = readonly [first: number, last: number];

/**
 * Puts items into lanes, sorted by process. A process gets a further lane for bars that overlap. `items` must be sorted
 * by `called`; a bar's `place` is its item's index.
 */
export function lanesOf(items: readonly { process: number; called: number; returned: number | null }[]): Lane[] {
  const byProcess = new Map<number, Bar[][]>();
  items.forEach(({ process, called, returned }, place) => {
    const lanesOfProcess = byProcess.get(process) ?? [];
    byProcess.set(process, lanesOfProcess);
    const bar: Bar = { place, from: called, to: returned ?? Number.POSITIVE_INFINITY };
    const free = lanesOfProcess.find((bars) => (bars.at(-1)?.to ?? 0) <= called);
    if (free) free.push(bar);
    else lanesOfProcess.push([bar]);
  });
  const processes = [...byProcess.keys()].sort((one, other) => one - other);
  return processes.flatMap((process) => (byProcess.get(process) ?? []).map((bars) => ({ process, bars })));
}

/** Returns the index of a lane's first bar that ends at time `at` or later; the number of bars if there is none. */
export const firstUntil = (bars: readonly Bar[], at: number): number => bisect(bars, ({ to }) => to >= at);

/**
 * Returns the bar of a lane nearest to the time `at`; null if none is within the time `reach`. Bars without an end
 * count as ending at `end`.
 */
export function nearest(lane: Lane | undefined, at: number, end: number, reach: number): Bar | null {
  let best: Bar | null = null;
  let smallestGap = reach;
  // Bars do not overlap, so the nearest one is among the three around this time.
  const first = Math.max(0, firstUntil(lane?.bars ?? [], at) - 1);
  for (const bar of lane?.bars.slice(first, first + 3) ?? []) {
    const gap = Math.max(bar.from - at, at - Math.min(bar.to, end), 0);
    if (gap <= smallestGap && (best === null || gap < smallestGap)) [best, smallestGap] = [bar, gap];
  }
  return best;
}

/**
 * Returns the index after (1) or before (-1) `place` among `count` bars. If `place` is null, it is the first or the
 * last index.
 */
export function nextInTime(count: number, place: number | null, by: 1 | -1): number | null {
  if (count === 0) return null;
  if (place === null) return by > 0 ? 0 : count - 1;
  return Math.max(0, Math.min(count - 1, place + by));
}

/**
 * Returns the `place` of the bar in the next lane below (1) or above (-1) that begins nearest in time to the bar
 * `place`. Empty lanes are skipped. If there is no such lane, it returns `place`.
 */
export function nearestInNextLane(lanes: readonly Lane[], place: number | null, by: 1 | -1): number | null {
  const laneIndex = lanes.findIndex(({ bars }) => bars.some((bar) => bar.place === place));
  const from = lanes[laneIndex]?.bars.find((bar) => bar.place === place)?.from ?? 0;
  for (let i = laneIndex + by; i >= 0 && i < lanes.length; i += by) {
    const bars = lanes[i]?.bars ?? [];
    const [first] = bars;
    if (!first) continue;
    // The time between the start of `bar` and the start of the bar `place`.
    const startGap = (bar: Bar) => Math.abs(bar.from - from);
    return bars.reduce((best, bar) => (startGap(bar) < startGap(best) ? bar : best), first).place;
  }
  return place;
}

/** Returns the limits for zooming and panning: the view stays inside the extent, and zooms in at most 100,000 times. */
export function limitsOf([from, to]: Extent): Limits {
  return { from, to, shortest: (to - from) / 100_000, longest: to - from, margin: 0 };
}

/**
 * Returns the window, moved just far enough to show a bar. Of a long bar it shows the start, in up to 80% of the
 * window.
 */
export function revealed(window: TimeWindow, limits: Limits, bar: Bar): TimeWindow {
  const { from, to } = window;
  const end = Math.min(bar.to === Number.POSITIVE_INFINITY ? bar.from : bar.to, bar.from + (to - from) * 0.8);
  if (bar.from < from) return panned(window, limits, bar.from - from);
  return end > to ? panned(window, limits, end - to) : window;
}
