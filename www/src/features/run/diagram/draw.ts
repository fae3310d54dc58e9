// Draws the space-time diagram: lanes, what is on them, the messages between them, and the time.

import { ticks, trim } from "@splitbrain/shared/format.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { plain } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import { drawNumbers, placeNumbers } from "./chain-numbers.js";
import { drawCounts, drawDensity } from "./density.js";
import { drawLanes, drawMarks } from "./lanes.js";
import { drawChain, drawHighlighted, drawMessages, drawPoints } from "./messages.js";
import { across, along, gap, length, lineAcross, type Picture, point, rectangle, type Scale } from "./picture.js";
import { drawLines } from "./shapes.js";

/** More events than this are not drawn one by one: their arrows would be a solid surface. */
const MAX_SINGLE_EVENTS = 1_500;
/** With more events than this there is no room for what is on the lanes. */
const MAX_EVENTS_WITH_SIGNS = 600;

/**
 * Draws the whole diagram on `ctx`, a canvas context or an SVG writer. With many events, their density replaces the
 * details.
 */
export function drawDiagram(ctx: DrawingContext, picture: Picture): void {
  const { scale, events, highlight, chain } = picture;
  ctx.textBaseline = "middle";
  ctx.setLineDash([]);
  ctx.font = `11px ${FONT}`;
  picture.backdrop?.(ctx, picture);
  drawGaps(ctx, picture);
  drawTimeGrid(ctx, picture);
  // `firstAt` is the index of the first event at or after a time. `counts` replaces `events` if there were too many to
  // fetch.
  const eventsInView = events ? events.firstAt(scale.to) - events.firstAt(scale.from) : 0;
  if (picture.counts) drawCounts(ctx, picture, picture.counts);
  // `drawDensity` returns the kinds of message that are rare enough to be drawn as arrows all the same. Null draws all
  // kinds.
  const rareKinds = events && eventsInView > MAX_SINGLE_EVENTS ? drawDensity(ctx, picture, events) : null;
  drawLanes(ctx, picture);
  const showsChain = !!chain && chain.from <= scale.to && chain.to >= scale.from;
  const numbers = chain ? placeNumbers(picture, chain) : [];
  // While an event is selected (`highlight`) or a causal chain is in view, all others are pale.
  ctx.globalAlpha = highlight || showsChain ? (picture.dimmedOpacity ?? 0.35) : 1;
  if (events) drawMessages(ctx, picture, events, rareKinds, !showsChain);
  if (events && eventsInView <= MAX_EVENTS_WITH_SIGNS) drawPoints(ctx, picture, events);
  ctx.globalAlpha = 1;
  if (events && showsChain) drawChain(ctx, picture, events, chain, numbers);
  fadeFuture(ctx, picture);
  picture.overlay?.(ctx, picture);
  drawMarks(ctx, picture);
  if (events && highlight) drawHighlighted(ctx, picture, events, highlight);
  drawNow(ctx, picture);
  drawNames(ctx, picture);
  if (chain) drawNumbers(ctx, picture, numbers);
}

/**
 * Formats the tick at time `at`. The tick distance `step` and the axis `end` decide the unit. All are in microseconds.
 */
function timeLabel(at: number, step: number, end: number): string {
  if (step >= 60e6) return `${trim(at / 60e6, 1)} min`;
  if (end >= 1e6) return `${trim(at / 1e6, step >= 1_000 ? 3 : 6)} s`;
  return `${trim(at / 1_000, 3)} ms`;
}

/** Makes the part of the diagram after the moment shown paler. */
function fadeFuture(ctx: DrawingContext, { scale, theme, now }: Picture): void {
  if (now >= scale.to) return;
  const start = along(scale, Math.max(now, scale.from));
  const size = along(scale, scale.to) - start;
  ctx.globalAlpha = 0.55;
  ctx.fillStyle = plain("ground", theme);
  ctx.fillRect(...rectangle(scale, start, across(scale, -0.5), size, gap(scale) * scale.lanes));
  ctx.globalAlpha = 1;
}

/** Draws the lanes' names on an opaque background, which hides arrows that begin before the time in view. */
function drawNames(ctx: DrawingContext, { scale, theme, lanes }: Picture): void {
  const start = along(scale, scale.from);
  ctx.fillStyle = plain("ground", theme);
  if (scale.down) ctx.fillRect(0, 0, scale.width, start);
  else ctx.fillRect(0, across(scale, -0.5), start, gap(scale) * scale.lanes);
  ctx.fillStyle = plain("ink", theme);
  ctx.font = `600 12px ${FONT}`;
  ctx.textAlign = scale.down ? "center" : "right";
  // If the lanes are too close for their names, only every n-th lane is named.
  const nameEvery = Math.ceil((scale.down ? 26 : 12) / gap(scale));
  lanes.forEach(({ name }, i) => {
    if (i % nameEvery === 0) ctx.fillText(name, ...point(scale, start - (scale.down ? 12 : 10), across(scale, i)));
  });
}

/** Returns the ticks of an axis on which time runs evenly. */
function evenTicks(scale: Scale) {
  const times = ticks(Math.max(0, scale.from), scale.to, length(scale) / (scale.down ? 60 : 100));
  const step = (times[1] ?? scale.to) - (times[0] ?? 0);
  return times.map((at) => ({ at, label: timeLabel(at, step, scale.to) }));
}

/** Draws each squeezed stretch of time as a band across all lanes, with its real length where that has room. */
function drawGaps(ctx: DrawingContext, { scale, theme, axis }: Picture): void {
  const [near, far] = [across(scale, -0.5), across(scale, scale.lanes - 0.5)];
  let labelledUntil = along(scale, scale.from);
  ctx.textAlign = scale.down ? "right" : "center";
  for (const { from, to, label } of axis?.gaps(scale) ?? []) {
    const [start, end] = [along(scale, Math.max(from, scale.from)), along(scale, Math.min(to, scale.to))];
    ctx.fillStyle = plain("line", theme);
    ctx.globalAlpha = 0.5;
    ctx.fillRect(...rectangle(scale, start, near, end - start, far - near));
    ctx.globalAlpha = 1;
    const middle = (start + end) / 2;
    const half = scale.down ? 6 : ctx.measureText(label).width / 2;
    if (middle - half < labelledUntil) continue;
    labelledUntil = middle + half + 6;
    ctx.fillStyle = plain("soft", theme);
    ctx.fillText(label, ...point(scale, middle, far - (scale.down ? 2 : 8)));
  }
}

/** Draws the time axis: a grid line across all lanes at each tick, and the ticks' times. */
function drawTimeGrid(ctx: DrawingContext, { scale, theme, axis }: Picture): void {
  const inView = axis?.ticks(scale) ?? evenTicks(scale);
  const [start, end] = [across(scale, -0.5), across(scale, scale.lanes - 0.5)];
  const grid = inView.map(({ at }) => lineAcross(scale, Math.round(along(scale, at)) + 0.5));
  ctx.globalAlpha = 0.6;
  drawLines(ctx, grid, plain("line", theme), 1);
  ctx.globalAlpha = 1;
  ctx.fillStyle = plain("soft", theme);
  ctx.textAlign = scale.down ? "right" : "center";
  for (const { at, label } of inView) {
    const t = along(scale, at);
    if (scale.down) ctx.fillText(label, start - 4, t);
    else if (t > 30 && t < scale.width - (axis ? 40 : 20)) ctx.fillText(label, t, end + 11);
  }
}

/** Draws a line across all lanes at the moment that the page shows. */
function drawNow(ctx: DrawingContext, { scale, theme, now }: Picture): void {
  if (now < scale.from || now > scale.to) return;
  drawLines(ctx, [lineAcross(scale, along(scale, now), Math.min(6, gap(scale)))], plain("accent", theme), 2);
}
