// A scale that fits a job. It is linear while workers begin and end tasks. A long stretch in which nothing changes is
// shortened, because a timeout of ten seconds would turn tasks of 150 ms into slivers.

import { ticks } from "@splitbrain/shared/format.js";
import type { Micros } from "@splitbrain/shared/internal/engine.js";
import type { Span } from "../compress.js";
import { type Scale, scaleThrough } from "../scale.js";
import type { AttemptBar } from "./attempts.js";

/** The length of a task until the first one is committed. */
const USUAL_TASK: Micros = 160_000;
/** The longest stretch that stays linear, and the room that a longer one approaches, both in lengths of a task. */
const BUSY = { linear: 2.5, most: 4.5 };
const IDLE = { linear: 0.25, most: 0.6 };
/** The same as `most`, before the first attempt and after the last. */
const MARGIN = { linear: 0.1, most: 0.35 };
/**
 * In a long job such a stretch gets at least this part of the time that the tasks take, so that it can still be seen.
 */
const MIN_SHARE = 1 / 30;
/**
 * While a job runs, the axis has room for at least this many tasks in a row, and grows by this factor when it is full.
 */
const MIN_TASKS = 6;
const GROWTH = 1.4;
/** The least distance of the axis's labels, and the least width of a stretch that gets one. */
const TICK_PIXELS = 70;
const MIN_LABELLED_PIXELS = 24;

export interface JobScale {
  readonly scale: Scale;
  /** The stretches that are shortened. */
  readonly breaks: readonly Span[];
  /** Round times at which to label the axis. */
  readonly labelled: readonly Micros[];
}

interface Segment {
  readonly from: Micros;
  readonly to: Micros;
  /** Its length on the axis. It equals `to - from` if the stretch is linear. */
  readonly room: number;
}

/**
 * Returns the scale from time 0 to `end` between two pixels. Open bars last until `until`. With `mayGrow` it leaves
 * room for more.
 */
export function jobScale(
  bars: readonly AttemptBar[],
  { until, end, mayGrow }: { until: Micros; end: Micros; mayGrow: boolean },
  left: number,
  right: number,
): JobScale {
  // The first task sets the unit, so that the picture does not twitch with each later one.
  const first = bars.reduce<AttemptBar | null>(
    (best, bar) => (bar.end === "committed" && (bar.to ?? until) < (best?.to ?? until + 1) ? bar : best),
    null,
  );
  const task = first?.to ? Math.max(1, first.to - first.from) : USUAL_TASK;
  const stretches = stretchesOf(bars, until, Math.max(1, end), task);
  const needed = stretches.reduce((sum, { room }) => sum + room, 0);
  let room = mayGrow ? MIN_TASKS * task : needed;
  while (mayGrow && room * 0.9 < needed) room *= GROWTH;
  const slope = (right - left) / room;

  const times = [0];
  const xs = [left];
  const labelled = [0];
  let x = left;
  for (const { from, to, room } of stretches) {
    const width = room * slope;
    if (width >= MIN_LABELLED_PIXELS) labelled.push(...ticks(from, to, width / TICK_PIXELS));
    x += width;
    times.push(to);
    xs.push(Math.min(x, right));
  }
  const breaks = stretches.filter(({ from, to, room }) => room < (to - from) * 0.7);
  return { scale: scaleThrough(times, xs, right), breaks, labelled };
}

/** Cuts the time at the ends of the bars, and joins the pieces that stay linear. */
function stretchesOf(bars: readonly AttemptBar[], until: Micros, end: Micros, task: Micros): Segment[] {
  const opened = new Map<Micros, number>([[end, 0]]);
  const add = (at: Micros, change: number) =>
    opened.set(Math.min(at, end), (opened.get(Math.min(at, end)) ?? 0) + change);
  for (const span of bars.flatMap((bar): Span[] => (bar.wait ? [bar, bar.wait] : [bar]))) {
    add(span.from, 1);
    add(span.to ?? until, -1);
  }
  const knots = [...opened.keys()].sort((a, b) => a - b);
  const busyTime = knots.reduce((sum, at, i) => sum + Math.min(task, at - (knots[i - 1] ?? at)), 0);
  const unit = Math.max(task, busyTime * MIN_SHARE);

  const stretches: Segment[] = [];
  let from = 0;
  let open = 0;
  for (const to of knots) {
    const { linear, most } = open > 0 ? BUSY : from === 0 || to === end ? MARGIN : IDLE;
    const excess = to - from - linear * unit;
    const spare = (most - linear) * unit;
    const room = excess <= 0 ? to - from : linear * unit + (spare * excess) / (spare + excess);
    const last = stretches.at(-1);
    if (excess <= 0 && last && last.room === last.to - last.from)
      stretches[stretches.length - 1] = { from: last.from, to, room: to - last.from };
    else if (to > from) stretches.push({ from, to, room });
    open += opened.get(to) ?? 0;
    from = to;
  }
  return stretches;
}
