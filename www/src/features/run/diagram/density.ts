// Draws how much happened on each lane, when there are too many events to draw them one by one.

import type { DiagramCounts } from "@splitbrain/shared/internal/extras.js";
import { plain } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import type { Events } from "./events.js";
import { NO_MESSAGE } from "./events.js";
import { across, along, gap, length, type Picture, rectangle } from "./picture.js";

/** Messages of rare kinds matter most, for instance votes. This many are drawn singly among a mass of others. */
const MAX_RARE_MESSAGES = 120;
/** The width of a bar in pixels. */
const BAR_WIDTH = 2;
/** The number of shades. The bars of one shade are drawn at once. */
const SHADES = 6;
const KINDS = 256;

/**
 * Draws the density of the events in view as bars. Returns a filter, indexed by kind of message: 1 if the kind is rare
 * enough to be drawn as single arrows, else 0.
 */
export function drawDensity(ctx: DrawingContext, picture: Picture, events: Events): Uint8Array {
  const { scale, lanes } = picture;
  const { at, node, kind } = events.columns;
  const bars = Math.ceil(length(scale) / BAR_WIDTH);
  // The lane of each 16-bit node number; -1 for a node without a lane, and for an event that belongs to no single node.
  const laneOf = new Int32Array(65_536).fill(-1);
  lanes.forEach((lane, i) => {
    laneOf[lane.node] = i;
  });
  const counts = new Uint32Array(bars * lanes.length);
  const countsByKind = new Uint32Array(KINDS);
  const barsPerMicro = bars / (scale.to - scale.from);
  const end = events.firstAt(scale.to);
  for (let row = events.firstAt(scale.from); row < end; row++) {
    countsByKind[kind[row] as number] = (countsByKind[kind[row] as number] as number) + 1;
    const lane = laneOf[node[row] as number] as number;
    if (lane < 0) continue;
    const bar = Math.min(bars - 1, Math.floor(((at[row] as number) - scale.from) * barsPerMicro));
    counts[lane * bars + bar] = (counts[lane * bars + bar] as number) + 1;
  }
  drawBars(ctx, picture, bars, (lane, bar) => counts[lane * bars + bar] as number);
  return rareKinds(countsByKind);
}

/**
 * Takes the number of events of each kind. Marks the rarest kinds with 1, as long as they have at most
 * `MAX_RARE_MESSAGES` together.
 */
function rareKinds(countsByKind: Uint32Array): Uint8Array {
  const rare = new Uint8Array(KINDS);
  let drawn = 0;
  const rarestFirst = [...countsByKind].map((count, kind) => [count, kind] as const).sort(([a], [b]) => a - b);
  for (const [count, kind] of rarestFirst) {
    if (count === 0 || kind === NO_MESSAGE) continue;
    drawn += count;
    if (drawn > MAX_RARE_MESSAGES) break;
    rare[kind] = 1;
  }
  return rare;
}

/**
 * Draws density bars for a time window with too many events to fetch them. The engine's `counts` has, for each period
 * of `period` microseconds, one count of events for each of the `nodes` nodes.
 */
export function drawCounts(
  ctx: DrawingContext,
  picture: Picture,
  { length: period, nodes, counts }: DiagramCounts,
): void {
  const { scale, lanes } = picture;
  const bars = Math.ceil(length(scale) / BAR_WIDTH);
  const microsPerBar = (scale.to - scale.from) / bars;
  drawBars(ctx, picture, bars, (lane, bar) => {
    const periodIndex = Math.floor((scale.from + (bar + 0.5) * microsPerBar) / period);
    return periodIndex < 0
      ? 0
      : ((counts[periodIndex * nodes + (lanes[lane]?.node ?? 0)] ?? 0) * microsPerBar) / period;
  });
}

/** Draws `bars` bars along each lane. A bar is thicker and darker the larger `count`, its number of events, is. */
function drawBars(
  ctx: DrawingContext,
  { scale, theme, lanes }: Picture,
  bars: number,
  count: (lane: number, bar: number) => number,
) {
  let maxCount = 0;
  for (let lane = 0; lane < lanes.length; lane++)
    for (let bar = 0; bar < bars; bar++) maxCount = Math.max(maxCount, count(lane, bar));
  if (maxCount === 0) return;
  const start = along(scale, scale.from);
  const halfThickness = gap(scale) * 0.42;
  const shades: ReturnType<typeof rectangle>[][] = Array.from({ length: SHADES }, () => []);
  for (let lane = 0; lane < lanes.length; lane++) {
    const middle = across(scale, lane);
    // Neighbouring bars of the same shade become one rectangle. Shade 0 is not drawn.
    let firstBar = 0;
    let lastShade = 0;
    for (let bar = 0; bar <= bars; bar++) {
      const part = bar < bars ? count(lane, bar) / maxCount : 0;
      const shade = Math.ceil(Math.sqrt(part) * SHADES);
      if (shade === lastShade) continue;
      if (lastShade > 0) {
        const half = (halfThickness * lastShade) / SHADES;
        const from = Math.round(start + firstBar * BAR_WIDTH);
        const size = (bar - firstBar) * BAR_WIDTH;
        const thickness = Math.max(1, Math.round(2 * half));
        shades[lastShade - 1]?.push(rectangle(scale, from, Math.round(middle - half), size, thickness));
      }
      firstBar = bar;
      lastShade = shade;
    }
  }
  const alpha = ctx.globalAlpha;
  ctx.fillStyle = plain("soft", theme);
  shades.forEach((boxes, shade) => {
    ctx.globalAlpha = alpha * (0.12 + (0.3 * (shade + 1)) / SHADES);
    // Single rectangles at whole pixels are drawn several times faster than a path of them.
    for (const one of boxes) ctx.fillRect(...one);
  });
  ctx.globalAlpha = alpha;
}
