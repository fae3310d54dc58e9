// Paints the timeline: the lanes with their names, the marks of faults and violations, branches, the axis, and the time
// that the page shows.

import { seconds, span, tickLabel, ticks } from "@splitbrain/shared/format.js";
import type { Mark } from "@splitbrain/shared/internal/engine.js";
import { clearedContext, FONT } from "../../../ui/dom/canvas.js";
import { shortName } from "../../../ui/dom/measure.js";
import { plain } from "../../../ui/style/palette.js";
import { drawBars, drawEmptyState, drawRoles } from "./draw-lanes.js";
import { isWindowed, laneMiddle, MIN_HEIGHT_FOR_LANES, type Picture } from "./picture.js";
import { forVisible, xOf } from "./scale.js";

type DrawingContext = CanvasRenderingContext2D;

/** The height that the name of a lane needs. */
const NAME_HEIGHT = 9;
/** The distance of the names where only some of many workers have one. */
const SPARSE_NAME_HEIGHT = 13;
/** The width that the label of a fault's bar may take beside it. */
const FAULT_LABEL_WIDTH = 120;
const SMALL_FONT = `11px ${FONT}`;

export function drawTimeline(canvas: HTMLCanvasElement, picture: Picture): void {
  const ctx = clearedContext(canvas, picture.width, picture.rows.height);
  if (!ctx) return;
  ctx.textBaseline = "middle";
  drawTrack(ctx, picture);
  drawTimeLabels(ctx, picture);
  const hasLanes = picture.rows.height >= MIN_HEIGHT_FOR_LANES;
  if (hasLanes) {
    drawNames(ctx, picture);
    if (picture.kind === "servers") drawRoles(ctx, picture);
    else (picture.draw ?? drawBars)(ctx, picture);
  }
  ctx.font = SMALL_FONT;
  // The first screen has no room above the axis.
  if (picture.rows.faultsTop > 0) drawMarks(ctx, picture);
  if (hasLanes) {
    drawBranches(ctx, picture);
    drawFuture(ctx, picture);
  }
  if (isWindowed(picture)) drawOverview(ctx, picture);
  drawPresent(ctx, picture);
  const { kind, bars, hidden, now, known } = picture;
  if (kind !== "servers" && bars.length === 0 && !hidden && now >= known) drawEmptyState(ctx, picture);
}

/** Writes the name of each lane, and draws its line. In low lanes only every second or third is named. */
function drawNames(ctx: DrawingContext, picture: Picture): void {
  const { nodes, rows, scale, theme } = picture;
  const isSparse = picture.kind === "workers" && rows.laneHeight < NAME_HEIGHT;
  const nameEvery = Math.ceil((isSparse ? SPARSE_NAME_HEIGHT : NAME_HEIGHT) / rows.laneHeight);
  const x = scale.left < 50 ? 10 : 18;
  ctx.textAlign = "left";
  ctx.font = `600 ${rows.laneHeight < 12 ? 9.5 : rows.laneHeight < 18 ? 11 : 12}px ${FONT}`;
  nodes.forEach(({ name }, lane) => {
    const y = laneMiddle(picture, lane);
    ctx.fillStyle = plain("ink", theme);
    // The canvas squeezes a text that is a little too wide.
    const text = shortName(name, (short) => ctx.measureText(short).width <= 1.5 * (scale.left - x - 4));
    if (lane % nameEvery === 0)
      ctx.fillText(text, x, Math.max(isSparse ? NAME_HEIGHT / 2 : 0, y + 0.5), scale.left - x - 4);
    ctx.fillStyle = plain("line", theme);
    ctx.fillRect(scale.left, Math.floor(y), scale.right - scale.left, 1);
  });
  ctx.font = scale.left < 50 ? `9.5px ${FONT}` : SMALL_FONT;
  ctx.fillStyle = plain("soft", theme);
  ctx.fillText("faults", x, rows.faultsTop + rows.faultHeight / 2 + 0.5);
}

const SIGNS = {
  violation: ["✕", "broken"],
  fault: ["▲", "warn"],
  breach: ["⚠", "warn"],
  job: ["●", "soft"],
  achievement: ["★", "good"],
} as const;

/** Draws a sign in the lane of faults for each event that has no bar there, with its label if that has room. */
function drawMarks(ctx: DrawingContext, picture: Picture): void {
  const { scale, rows, theme, faults } = picture;
  const y = rows.faultsTop + rows.faultHeight / 2 + 0.5;
  const withBar = new Set(faults.flatMap(({ from, to }) => [from, to]));
  const signs: { mark: Mark; x: number; kind: keyof typeof SIGNS }[] = [];
  for (const kind of Object.keys(SIGNS) as (keyof typeof SIGNS)[]) {
    forVisible(picture.marks.ofKind(kind), timeOf, scale, 6, (mark, x) => {
      // The bars of workers show the phases of a job already.
      if (kind === "job" && picture.kind === "workers") return;
      if (kind === "achievement" && !picture.hasAchievements) return;
      if (kind !== "fault" || !withBar.has(mark.at)) signs.push({ mark, x, kind });
    });
  }
  signs.sort((a, b) => a.x - b.x);
  const bars = faults
    .filter(({ from, to }) => from <= scale.end && (to ?? scale.end) >= scale.start)
    .map(({ from, to }) => {
      const [left, right] = [xOf(scale, from), xOf(scale, to ?? picture.known)];
      return { left, right: right - left < FAULT_LABEL_WIDTH ? right + FAULT_LABEL_WIDTH : right };
    });
  const edge = picture.hidden ? xOf(scale, picture.known) : scale.right;
  signs.forEach(({ mark, x, kind }, i) => {
    const [sign, colour] = SIGNS[kind];
    ctx.fillStyle = plain(colour, theme);
    if (kind === "violation") ctx.fillRect(x - 1, 0, 2, rows.faultsTop);
    const end = Math.min(edge, (signs[i + 1]?.x ?? edge) - 6, ...bars.map((bar) => (bar.right > x ? bar.left : edge)));
    ctx.textAlign = "center";
    // Where a fault's bar is in the way, the sign stands on the axis.
    const isCovered = bars.some((bar) => bar.left < x + 5 && x < bar.right);
    ctx.strokeStyle = plain("card", theme);
    ctx.lineWidth = 4;
    ctx.strokeText(sign, x, isCovered ? rows.axis : y);
    ctx.fillText(sign, x, isCovered ? rows.axis : y);
    ctx.textAlign = "left";
    // Of several violations only the last has room for a label, and it is usually a side effect.
    if (kind === "violation" && signs[i - 1]?.kind === kind) return;
    if (x + 8 + ctx.measureText(mark.label).width < end) ctx.fillText(mark.label, x + 8, y);
  });
}

const timeOf = ({ at }: Mark) => at;

/** Draws each other branch as a dashed line that leaves the axis where it was forked. */
function drawBranches(ctx: DrawingContext, { scale, rows, theme, branches }: Picture): void {
  ctx.strokeStyle = plain("soft", theme);
  ctx.lineWidth = 1;
  ctx.setLineDash([3, 3]);
  for (const { current, forkedAt, end } of branches) {
    if (current || !forkedAt || forkedAt.at < scale.start || forkedAt.at > scale.end) continue;
    const from = xOf(scale, forkedAt.at);
    ctx.beginPath();
    ctx.moveTo(from, rows.axis);
    ctx.lineTo(from + 6, rows.axis - 3.5);
    ctx.lineTo(Math.min(scale.right, Math.max(from + 24, xOf(scale, end.at))), rows.axis - 3.5);
    ctx.stroke();
  }
  ctx.setLineDash([]);
}

/**
 * Fades what comes after the time shown. Covers the part that an open story has not reached, and writes the reason on
 * it.
 */
function drawFuture(ctx: DrawingContext, { scale, rows, theme, now, known, hidden }: Picture): void {
  const here = xOf(scale, now);
  if (now < known) {
    ctx.fillStyle = plain("card", theme);
    ctx.globalAlpha = 0.5;
    ctx.fillRect(here, 0, scale.right - here, rows.faultsTop);
    ctx.globalAlpha = 1;
  }
  const from = xOf(scale, known) + 6;
  if (!hidden || from >= scale.right || scale.end < known) return;
  ctx.fillStyle = plain("recessed", theme);
  ctx.beginPath();
  ctx.roundRect(from, 1, scale.right - from, rows.axis - 5, 6);
  ctx.fill();
  ctx.fillStyle = plain("soft", theme);
  ctx.textAlign = "center";
  if (ctx.measureText(hidden).width < scale.right - from - 16)
    ctx.fillText(hidden, (from + scale.right) / 2, rows.axis / 2 - 1);
}

/** Draws the time axis as the track of a slider. It is dotted where a compressed axis leaves time out. */
function drawTrack(ctx: DrawingContext, { scale, rows, theme, now, breaks }: Picture): void {
  ctx.fillStyle = plain("line", theme);
  ctx.fillRect(scale.left, rows.axis - 1.5, scale.right - scale.left, 3);
  ctx.fillStyle = plain("accent", theme);
  ctx.fillRect(scale.left, rows.axis - 1.5, xOf(scale, now) - scale.left, 3);
  ctx.fillStyle = plain("card", theme);
  for (const { from, to } of breaks ?? [])
    for (let gap = xOf(scale, from) + 4; gap < xOf(scale, to ?? from) - 4; gap += 6)
      ctx.fillRect(gap, rows.axis - 2, 3, 4);
}

/** Writes times below the track. A compressed axis is labelled at its knots, unless the lanes name round times. */
function drawTimeLabels(ctx: DrawingContext, picture: Picture): void {
  const { scale, rows, theme, now } = picture;
  const here = xOf(scale, now);
  const isCompressed = scale !== picture.whole;
  // On a phone the overview takes the place of the labels.
  if (isWindowed(picture) && rows.height - rows.axis < 20) return;
  ctx.fillStyle = plain("soft", theme);
  ctx.font = `10px ${FONT}`;
  let free = 0;
  const round = picture.labelled ?? (isCompressed ? null : ticks(0, scale.end, (scale.right - scale.left) / 100));
  for (const at of round ?? scale.times) {
    const x = xOf(scale, at);
    if (Math.abs(x - Math.min(here, scale.right - 24)) < 54 || x < free || x > scale.right - 16) continue;
    ctx.textAlign = x === scale.left ? "left" : "center";
    const label = round ? tickLabel(at, scale.end) : at < 1e6 ? span(at) : seconds(at);
    ctx.fillText(isCompressed && at === 0 ? "0" : label, x, rows.axis + 10);
    free = isCompressed ? x + (round ? 48 : 90) : 0;
  }
}

/**
 * Draws the whole run as a thin strip, like a scroll bar: its commits, its faults, and the part that the lanes show.
 */
function drawOverview(ctx: DrawingContext, { whole, scale, rows, theme, marks, known }: Picture): void {
  const top = rows.height - 6;
  ctx.fillStyle = plain("line", theme);
  ctx.fillRect(whole.left, top + 1, xOf(whole, known) - whole.left, 3);
  for (const [kind, colour] of [
    ["commit", "faint"],
    ["fault", "warn"],
    ["violation", "broken"],
  ] as const) {
    ctx.fillStyle = plain(colour, theme);
    forVisible(marks.ofKind(kind), timeOf, whole, 2, (_, x) => ctx.fillRect(x - 1, top + 1, 2, 3));
  }
  const from = xOf(whole, scale.start);
  ctx.fillStyle = plain("accent", theme);
  ctx.beginPath();
  ctx.roundRect(from, top, Math.max(8, xOf(whole, scale.end) - from), 5, 2.5);
  ctx.fill();
}

/** Draws the time shown as a line through the lanes, with the slider's thumb on the axis. */
function drawPresent(ctx: DrawingContext, picture: Picture): void {
  const { scale, rows, theme, now } = picture;
  const x = xOf(scale, now);
  ctx.fillStyle = plain("accent", theme);
  if (rows.height >= MIN_HEIGHT_FOR_LANES) ctx.fillRect(x - 1, 0, 2, rows.axis);
  ctx.font = `600 10px ${FONT}`;
  const text = seconds(now);
  const width = ctx.measureText(text).width + 12;
  const left = Math.max(scale.left - 8, Math.min(x - width / 2, picture.width - width));
  ctx.beginPath();
  ctx.roundRect(left, rows.axis - 3, width, 14, 7);
  ctx.fill();
  ctx.fillStyle = plain("on-accent", theme);
  ctx.textAlign = "center";
  ctx.fillText(text, left + width / 2, rows.axis + 4.5);
}
