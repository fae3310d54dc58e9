// Maps virtual time to pixels. A scale is linear between its knots, so it can give much room to an operation and little
// to idle time.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { bisect } from "../../../model/bisect.js";
import type { View } from "../../../model/view.js";

export interface Scale {
  /** The knots: at least two rising times, and their pixels. */
  readonly times: readonly Micros[];
  readonly xs: readonly number[];
  /** The time of the first and of the last knot. */
  readonly start: Micros;
  readonly end: Micros;
  /** The ends of the room for the axis, in pixels. The knots need not fill it. */
  readonly left: number;
  readonly right: number;
}

export function scaleThrough(times: readonly Micros[], xs: readonly number[], right: number): Scale {
  return { times, xs, start: times[0] ?? 0, end: times.at(-1) ?? 0, left: xs[0] ?? 0, right };
}

export const linear = (left: number, right: number, end: Micros): Scale => scaleThrough([0, end], [left, right], right);

/** Returns the pixel of a time. A time outside the scale gets the pixel of its nearer end. */
export const xOf = ({ times, xs }: Scale, at: Micros): number => interpolate(times, xs, at);

/** The inverse of `xOf`. */
export const timeAt = ({ times, xs }: Scale, x: number): Micros => Math.round(interpolate(xs, times, x));

function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const next = bisect(from, (knot) => knot > value);
  const fromBefore = from[next - 1];
  const fromAfter = from[next];
  const toBefore = to[next - 1] ?? 0;
  const toAfter = to[next] ?? 0;

  if (fromBefore === undefined) return toAfter;
  if (fromAfter === undefined) return toBefore;
  return toBefore + ((toAfter - toBefore) * (value - fromBefore)) / (fromAfter - fromBefore);
}

/** The axis is at least this long, so that the time does not race across it at first. */
const MIN_AXIS_TIME = 500_000;

/**
 * Returns the end of an axis that has room for the time `known`. It grows in large steps, so that the marks seldom move
 * while playing.
 */
export function axisEnd(known: Micros): Micros {
  let end = MIN_AXIS_TIME;
  while (known > end * 0.98) end *= end < 2 * MIN_AXIS_TIME ? 2 : 1.5;
  return Math.ceil(end);
}

export const furthest = ({ frame, now }: View): Micros => Math.max(frame.end.at, now);

/**
 * Calls `visit` for the items between two times, but only for the first one within any `pixels`. The cost does not grow
 * with the list.
 */
export function forVisible<T>(
  items: readonly T[],
  timeOf: (item: T) => Micros,
  scale: Scale,
  pixels: number,
  visit: (item: T, x: number) => void,
): void {
  let place = bisect(items, (item) => timeOf(item) >= scale.start);
  for (let item = items[place]; item !== undefined && timeOf(item) <= scale.end; item = items[place]) {
    const x = xOf(scale, timeOf(item));
    visit(item, x);
    const free = timeAt(scale, x + pixels);
    place = Math.max(
      place + 1,
      bisect(items, (later) => timeOf(later) >= free && timeOf(later) > timeOf(item as T)),
    );
  }
}
