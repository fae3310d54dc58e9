// Draws the number of each line of a causal chain at its step.

import type { CausalChain } from "@splitbrain/shared/internal/extras.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { plain } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import { across, along, type Picture, point } from "./picture.js";
import { drawCircle, drawLines, type Line, type Pixel } from "./shapes.js";

export const NUMBER_RADIUS = 9;
const SPACING = 2 * NUMBER_RADIUS + 1;
/** Numbers on lanes that are closer than this, as on a phone, must avoid each other too. */
const MIN_LANE_GAP = SPACING - 3;

export interface ChainNumber {
  readonly number: number;
  readonly step: Pixel;
  /** Where it is drawn: at the step, or further along the lane if that place is taken. */
  readonly centre: Pixel;
}

/** Places the numbers that are in view. A line about no node has its number at the edge before the first lane. */
export function placeNumbers({ scale, lanes }: Picture, { lines }: CausalChain): ChainNumber[] {
  const edge = Math.min(across(scale, -0.5) + 4, across(scale, 0) - SPACING + 2);
  const placed: { number: number; at: number; lane: number; time: number }[] = [];
  const timesNear = (lane: number, others: typeof placed): number[] =>
    others.filter((other) => Math.abs(other.lane - lane) < MIN_LANE_GAP).map(({ time }) => time);

  for (const [i, { at, node }] of lines.entries()) {
    const index = lanes.findIndex((lane) => lane.node === node);
    if (at < scale.from || at > scale.to || (node !== null && index < 0)) continue;
    const lane = node === null ? edge : across(scale, index);
    const free = Math.max(...timesNear(lane, placed)) + SPACING;
    const time = Math.max(along(scale, scale.from) + NUMBER_RADIUS, along(scale, at), free);
    placed.push({ number: i + 1, at, lane, time });
  }

  // Numbers that were pushed past the end of the axis move back, and push the earlier ones.
  for (const [i, one] of [...placed.entries()].reverse()) {
    const latest = Math.min(...timesNear(one.lane, placed.slice(i + 1))) - SPACING;
    one.time = Math.min(one.time, along(scale, scale.to), latest);
  }
  return placed.map(({ number, at, lane, time }) => ({
    number,
    step: point(scale, along(scale, at), lane),
    centre: point(scale, time, lane),
  }));
}

export function drawNumbers(ctx: DrawingContext, { theme, chain }: Picture, numbers: readonly ChainNumber[]): void {
  drawLines(
    ctx,
    numbers.map(({ step, centre }): Line => [step, centre]),
    plain("ink", theme),
    1,
  );
  ctx.font = `700 10px ${FONT}`;
  ctx.textAlign = "center";
  for (const { number, centre } of numbers) {
    const colour = plain(number === chain?.lines.length ? "broken" : "ink", theme);
    drawCircle(ctx, centre, NUMBER_RADIUS, colour, plain("ground", theme), 1);
    ctx.fillStyle = plain("ground", theme);
    ctx.fillText(String(number), centre[0], centre[1] + 0.5);
  }
  ctx.font = `11px ${FONT}`;
}
