// Draws how much happened on each lane, when there are too many events to draw them one by one.

import type { DiagramCounts } from "splitbrain/extras";
import { plain } from "../style/palette.js";
import type { Events } from "./events.js";
import type { Ink } from "./ink.js";
import { across, along, gap, length, type Picture, point, type Scale } from "./picture.js";

/** Messages of rare kinds matter most, for instance votes. This many are drawn singly among a mass of others. */
const RARE = 120;
/** The width of a bar in pixels. */
const WIDE = 2;
/** The number of shades. The bars of one shade are drawn at once. */
const SHADES = 6;

/**
 * Draws the density of the events in view as bars. Returns a filter, indexed by kind of message: 1 if the kind is rare enough to be drawn
 * as single arrows, else 0.
 */
export function drawDensity(ink: Ink, picture: Picture, events: Events): Uint8Array {
  const { scale, lanes } = picture;
  const { at, node, kind } = events.columns;
  const bars = Math.ceil(length(scale) / WIDE);
  const laneOf = new Int32Array(65_536).fill(-1);
  lanes.forEach((lane, i) => {
    laneOf[lane.node] = i;
  });
  const counts = new Uint32Array(bars * lanes.length);
  const kinds = new Uint32Array(256);
  const perBar = bars / (scale.to - scale.from);
  const end = events.firstAt(scale.to);
  for (let place = events.firstAt(scale.from); place < end; place++) {
    kinds[kind[place] as number] = (kinds[kind[place] as number] as number) + 1;
    const lane = laneOf[node[place] as number] as number;
    if (lane < 0) continue;
    const bar = Math.min(bars - 1, Math.floor(((at[place] as number) - scale.from) * perBar));
    counts[lane * bars + bar] = (counts[lane * bars + bar] as number) + 1;
  }
  drawBars(ink, picture, bars, (lane, bar) => counts[lane * bars + bar] as number);

  const rare = new Uint8Array(256);
  let drawn = 0;
  for (const [count, one] of [...kinds].map((count, one) => [count, one] as const).sort(([a], [b]) => a - b)) {
    if (count === 0 || one === 255) continue;
    drawn += count;
    if (drawn > RARE) break;
    rare[one] = 1;
  }
  return rare;
}

/** Draws density bars from the engine's counts of events. This is for a time window with too many events to fetch them. */
export function drawCounts(ink: Ink, picture: Picture, { length: period, nodes, counts }: DiagramCounts): void {
  const { scale, lanes } = picture;
  const bars = Math.ceil(length(scale) / WIDE);
  const perBar = (scale.to - scale.from) / bars;
  drawBars(ink, picture, bars, (lane, bar) => {
    const place = Math.floor((scale.from + (bar + 0.5) * perBar) / period);
    return place < 0 ? 0 : ((counts[place * nodes + (lanes[lane]?.node ?? 0)] ?? 0) * perBar) / period;
  });
}

/** Draws `bars` bars along each lane. A bar is thicker and darker the larger `count`, its number of events, is. */
function drawBars(
  ink: Ink,
  { scale, theme, lanes }: Picture,
  bars: number,
  count: (lane: number, bar: number) => number,
) {
  let most = 0;
  for (let lane = 0; lane < lanes.length; lane++)
    for (let bar = 0; bar < bars; bar++) most = Math.max(most, count(lane, bar));
  if (most === 0) return;
  const start = along(scale, scale.from);
  const high = gap(scale) * 0.42;
  const shades: [x: number, y: number, width: number, height: number][][] = Array.from({ length: SHADES }, () => []);
  for (let lane = 0; lane < lanes.length; lane++) {
    const middle = across(scale, lane);
    let [since, last] = [0, 0];
    for (let bar = 0; bar <= bars; bar++) {
      const part = bar < bars ? count(lane, bar) / most : 0;
      const shade = Math.ceil(Math.sqrt(part) * SHADES);
      if (shade === last) continue;
      if (last > 0)
        shades[last - 1]?.push(box(scale, start + since * WIDE, (bar - since) * WIDE, middle, (high * last) / SHADES));
      [since, last] = [bar, shade];
    }
  }
  const alpha = ink.globalAlpha;
  ink.fillStyle = plain("soft", theme);
  shades.forEach((boxes, shade) => {
    if (boxes.length === 0) return;
    ink.globalAlpha = alpha * (0.12 + (0.3 * (shade + 1)) / SHADES);
    // Single rectangles at whole pixels are drawn several times faster than a path of them.
    for (const one of boxes) ink.fillRect(...one);
  });
  ink.globalAlpha = alpha;
}

/** Returns x, y, width and height of a bar: `size` long from `time`, and `high` to each side of `lane`. All are in pixels. */
function box(scale: Scale, time: number, size: number, lane: number, high: number): [number, number, number, number] {
  const [x, y] = point(scale, Math.round(time), Math.round(lane - high));
  const across = Math.max(1, Math.round(2 * high));
  return scale.down ? [x, y, across, size] : [x, y, size, across];
}
