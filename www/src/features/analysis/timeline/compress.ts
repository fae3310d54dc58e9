// A scale on which bars can be read. An operation takes some 50 ms of a run of many seconds, so idle time gets only a
// few pixels, and a long wait not many more than a short one. The order of all times is kept, and with it which
// operations overlap.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { type Scale, scaleThrough, timeAt, xOf } from "./scale.js";

export interface Span {
  readonly from: Micros;
  /** null while it lasts. */
  readonly to: Micros | null;
}

/** The pixels of a microsecond between two knots that are close together. */
const SLOPE = 3.4 / 1_000;
/** The most pixels between two knots: while a bar lasts, after a fault (whose label needs room), and in idle time. */
const MAX_BUSY = 320;
const MAX_AFTER_FAULT = 110;
const MAX_IDLE = 44;

/**
 * Returns a scale from `start` to `end` that begins at pixel 0 and is as wide as it needs. It has a knot at each end of
 * a bar and at each time in `faults`.
 */
export function compress(bars: readonly Span[], faults: readonly Micros[], start: Micros, end: Micros): Scale {
  const opened = new Map<Micros, number>([[start, 0]]);
  const add = (at: Micros, change: number) => {
    const knot = Math.max(start, Math.min(at, end));
    opened.set(knot, (opened.get(knot) ?? 0) + change);
  };
  add(end, 0);
  for (const at of faults) add(at, 0);
  for (const { from, to } of bars) {
    add(from, 1);
    add(to ?? end, -1);
  }
  const times = [...opened.keys()].sort((a, b) => a - b);
  if (times.length === 1) times.push(start + 1);
  const isFault = new Set(faults);
  let x = 0;
  let open = 0;
  const xs = times.map((at, i) => {
    const here = x;
    open += opened.get(at) ?? 0;
    const most = open > 0 ? MAX_BUSY : isFault.has(at) ? MAX_AFTER_FAULT : MAX_IDLE;
    const plain = ((times[i + 1] ?? at) - at) * SLOPE;
    x += (most * plain) / (most + plain);
    return here;
  });
  return scaleThrough(times, xs, x);
}

/**
 * Returns the part of `whole` from the time `start` on that fits between two pixels, with each of its pixels `zoom`
 * wide.
 */
export function windowOf(whole: Scale, start: Micros, left: number, right: number, zoom: number): Scale {
  const origin = xOf(whole, start);
  const end = Math.max(start + 1, timeAt(whole, origin + (right - left) / zoom));
  const times = [start, ...whole.times.filter((at) => start < at && at < end), end];
  const xs = times.map((at) => Math.min(right, left + (xOf(whole, at) - origin) * zoom));
  return scaleThrough(times, xs, right);
}

/** A gap of the scale with fewer pixels for a microsecond than this is drawn as a break in the axis. */
const BREAK_SLOPE = 0.4 / 1_000;

export const breaksOf = ({ times, xs }: Scale): Span[] =>
  times.flatMap((from, i) => {
    const to = times[i + 1] ?? from;
    const x = xs[i] ?? 0;
    const next = xs[i + 1] ?? x;
    return next - x < (to - from) * BREAK_SLOPE ? [{ from, to }] : [];
  });

/** After the window has turned, the present is at this part of its width. */
const AFTER_PAGING = 0.65;

/**
 * Returns the time at which a window of `width` pixels begins. It stays at `start` while `now` is in it, and then turns
 * like a page: text that scrolls cannot be read.
 */
export function pageStart(whole: Scale, start: Micros, now: Micros, width: number): Micros {
  if (whole.right <= width) return whole.start;
  const x = xOf(whole, now);
  if (start >= whole.start && start <= now && x - xOf(whole, start) <= width + 0.5) return start;
  return timeAt(whole, x - width * AFTER_PAGING);
}
