// Draws the space-time diagram: lanes, what is on them, the messages between them, and the time.

import { ticks, trim } from "@splitbrain/shared/format.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { plain } from "../../../ui/style/palette.js";
import type { Ink } from "../export/ink.js";
import { drawNumbers, placeNumbers } from "./chain-numbers.js";
import { drawCounts, drawDensity } from "./density.js";
import { drawLanes, drawMarks } from "./lanes.js";
import { drawChain, drawLit, drawMessages, drawPoints } from "./messages.js";
import { across, along, gap, length, lineAcross, type Picture, point, rectangle, type Scale } from "./picture.js";
import { drawLines } from "./shapes.js";

/** More events than this are not drawn one by one: their arrows would be a solid surface. */
const MAX_SINGLE_EVENTS = 1_500;
/** With more events than this there is no room for what is on the lanes. */
const MAX_EVENTS_WITH_SIGNS = 600;

/**
 * Draws the whole diagram on `ink`, a canvas context or an SVG writer. With many events, their density replaces the
 * details.
 */
export function drawDiagram(ink: Ink, picture: Picture): void {
  const { scale, events, lit, chain } = picture;
  ink.textBaseline = "middle";
  ink.setLineDash([]);
  ink.font = `11px ${FONT}`;
  picture.backdrop?.(ink, picture);
  drawGaps(ink, picture);
  drawTimeGrid(ink, picture);
  // `firstAt` is the index of the first event at or after a time. `counts` replaces `events` if there were too many to
  // fetch.
  const eventsInView = events ? events.firstAt(scale.to) - events.firstAt(scale.from) : 0;
  if (picture.counts) drawCounts(ink, picture, picture.counts);
  // `drawDensity` returns the kinds of message that are rare enough to be drawn as arrows all the same. Null draws all
  // kinds.
  const rareKinds = events && eventsInView > MAX_SINGLE_EVENTS ? drawDensity(ink, picture, events) : null;
  drawLanes(ink, picture);
  const showsChain = !!chain && chain.from <= scale.to && chain.to >= scale.from;
  const numbers = chain ? placeNumbers(picture, chain) : [];
  // While an event is selected (`lit`) or a causal chain is in view, all others are pale.
  ink.globalAlpha = lit || showsChain ? (picture.unlit ?? 0.35) : 1;
  if (events) drawMessages(ink, picture, events, rareKinds, !showsChain);
  if (events && eventsInView <= MAX_EVENTS_WITH_SIGNS) drawPoints(ink, picture, events);
  ink.globalAlpha = 1;
  if (events && showsChain) drawChain(ink, picture, events, chain, numbers);
  fadeFuture(ink, picture);
  picture.overlay?.(ink, picture);
  drawMarks(ink, picture);
  if (events && lit) drawLit(ink, picture, events, lit);
  drawNow(ink, picture);
  drawNames(ink, picture);
  if (chain) drawNumbers(ink, picture, numbers);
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
function fadeFuture(ink: Ink, { scale, theme, now }: Picture): void {
  if (now >= scale.to) return;
  const start = along(scale, Math.max(now, scale.from));
  const size = along(scale, scale.to) - start;
  ink.globalAlpha = 0.55;
  ink.fillStyle = plain("ground", theme);
  ink.fillRect(...rectangle(scale, start, across(scale, -0.5), size, gap(scale) * scale.lanes));
  ink.globalAlpha = 1;
}

/** Draws the lanes' names on an opaque background, which hides arrows that begin before the time in view. */
function drawNames(ink: Ink, { scale, theme, lanes }: Picture): void {
  const start = along(scale, scale.from);
  ink.fillStyle = plain("ground", theme);
  if (scale.down) ink.fillRect(0, 0, scale.width, start);
  else ink.fillRect(0, across(scale, -0.5), start, gap(scale) * scale.lanes);
  ink.fillStyle = plain("ink", theme);
  ink.font = `600 12px ${FONT}`;
  ink.textAlign = scale.down ? "center" : "right";
  // If the lanes are too close for their names, only every n-th lane is named.
  const nameEvery = Math.ceil((scale.down ? 26 : 12) / gap(scale));
  lanes.forEach(({ name }, i) => {
    if (i % nameEvery === 0) ink.fillText(name, ...point(scale, start - (scale.down ? 12 : 10), across(scale, i)));
  });
}

/** Returns the ticks of an axis on which time runs evenly. */
function evenTicks(scale: Scale) {
  const times = ticks(Math.max(0, scale.from), scale.to, length(scale) / (scale.down ? 60 : 100));
  const step = (times[1] ?? scale.to) - (times[0] ?? 0);
  return times.map((at) => ({ at, label: timeLabel(at, step, scale.to) }));
}

/** Draws each squeezed stretch of time as a band across all lanes, with its real length where that has room. */
function drawGaps(ink: Ink, { scale, theme, axis }: Picture): void {
  const [near, far] = [across(scale, -0.5), across(scale, scale.lanes - 0.5)];
  let labelledUntil = along(scale, scale.from);
  ink.textAlign = scale.down ? "right" : "center";
  for (const { from, to, label } of axis?.gaps(scale) ?? []) {
    const [start, end] = [along(scale, Math.max(from, scale.from)), along(scale, Math.min(to, scale.to))];
    ink.fillStyle = plain("line", theme);
    ink.globalAlpha = 0.5;
    ink.fillRect(...rectangle(scale, start, near, end - start, far - near));
    ink.globalAlpha = 1;
    const middle = (start + end) / 2;
    const half = scale.down ? 6 : ink.measureText(label).width / 2;
    if (middle - half < labelledUntil) continue;
    labelledUntil = middle + half + 6;
    ink.fillStyle = plain("soft", theme);
    ink.fillText(label, ...point(scale, middle, far - (scale.down ? 2 : 8)));
  }
}

/** Draws the time axis: a grid line across all lanes at each tick, and the ticks' times. */
function drawTimeGrid(ink: Ink, { scale, theme, axis }: Picture): void {
  const inView = axis?.ticks(scale) ?? evenTicks(scale);
  const [start, end] = [across(scale, -0.5), across(scale, scale.lanes - 0.5)];
  const grid = inView.map(({ at }) => lineAcross(scale, Math.round(along(scale, at)) + 0.5));
  ink.globalAlpha = 0.6;
  drawLines(ink, grid, plain("line", theme), 1);
  ink.globalAlpha = 1;
  ink.fillStyle = plain("soft", theme);
  ink.textAlign = scale.down ? "right" : "center";
  for (const { at, label } of inView) {
    const t = along(scale, at);
    if (scale.down) ink.fillText(label, start - 4, t);
    else if (t > 30 && t < scale.width - (axis ? 40 : 20)) ink.fillText(label, t, end + 11);
  }
}

/** Draws a line across all lanes at the moment that the page shows. */
function drawNow(ink: Ink, { scale, theme, now }: Picture): void {
  if (now < scale.from || now > scale.to) return;
  drawLines(ink, [lineAcross(scale, along(scale, now), Math.min(6, gap(scale)))], plain("accent", theme), 2);
}
