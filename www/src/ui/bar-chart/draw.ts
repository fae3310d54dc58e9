// Draws a chart of bars: the axis, the names of the lanes, the bars in view, and the time that the page shows.
// Bars that fall on the same pixel are drawn once, so the cost depends on the size of the picture and not on the number
// of bars.

import { ticks } from "@splitbrain/shared/format.js";
import { clearedContext, FONT } from "../dom/canvas.js";
import { plain, type Theme } from "../style/palette.js";
import { type Bar, firstUntil, type Lane } from "./bars.js";

/** The height of the time axis, in pixels. */
export const AXIS = 22;
/** Room for the names of the lanes, left of the bars. */
export const LABELS = 46;
/** Room between two ticks of the axis, at least. */
const TICK = 80;
/** An ordinary bar is drawn only if it ends at least this many pixels to the right of the last one drawn. */
const MIN_ADVANCE = 0.7;

/** Which part of time is in view, and in how many pixels. */
export interface Scale {
  readonly width: number;
  readonly height: number;
  readonly from: number;
  readonly to: number;
  /** How far the lanes are scrolled, in pixels. */
  readonly top: number;
  /** The height of one row of bars, in pixels. */
  readonly laneHeight: number;
  readonly barHeight: number;
}

export interface Chart extends Scale {
  readonly lanes: readonly Lane[];
  /** The time that the page shows; null for a chart that does not belong to the run. */
  readonly now: number | null;
  readonly name: (process: number) => string;
  readonly tick: (at: number) => string;
  readonly theme: Theme;
}

/** What a chart draws itself. */
export interface Painter {
  /** Draws one bar, with its upper edge at `y`. */
  bar(ctx: CanvasRenderingContext2D, bar: Bar, y: number): void;
  /** Returns true for an important bar, which is drawn on top of the others and is never left out. */
  matters(bar: Bar): boolean;
  /** Draws a layer above the ordinary bars and below the important ones. */
  between?(ctx: CanvasRenderingContext2D): void;
  over?(ctx: CanvasRenderingContext2D): void;
}

type Range = Pick<Scale, "width" | "from" | "to">;

/** Returns the width in pixels that is left for the bars, right of the lanes' names. */
const plotWidth = (scale: Range) => Math.max(1, scale.width - LABELS - 8);

export const xOf = (scale: Range, at: number): number =>
  LABELS + (plotWidth(scale) * (at - scale.from)) / Math.max(1e-9, scale.to - scale.from);

export const timeAt = (scale: Range, x: number): number =>
  scale.from + ((x - LABELS) * (scale.to - scale.from)) / plotWidth(scale);

/** Returns the y position in pixels of the top edge of the bars in the lane with this index. */
export const yOf = ({ top, laneHeight, barHeight }: Scale, lane: number): number =>
  lane * laneHeight - top + (laneHeight - barHeight) / 2;

/** Draws the axis, the lanes and the line of the time shown, and lets `painter` draw each visible bar. */
export function drawChart(canvas: HTMLCanvasElement, chart: Chart, painter: Painter): void {
  const { width, height, lanes, from, to, top, now, theme } = chart;
  const ctx = clearedContext(canvas, width, height);
  if (!ctx) return;
  ctx.textBaseline = "middle";
  drawTimeRuler(ctx, chart);

  ctx.save();
  clip(ctx, 0, width, height - AXIS);
  const first = Math.max(0, Math.floor(top / chart.laneHeight));
  const last = Math.min(lanes.length, Math.ceil((top + height - AXIS) / chart.laneHeight));
  drawNames(ctx, chart, first, last);
  clip(ctx, LABELS - 6, width, height - AXIS);
  const importantBars: [Bar, number][] = [];
  for (let lane = first; lane < last; lane++) {
    const bars = lanes[lane]?.bars ?? [];
    const y = yOf(chart, lane);
    let lastRightEdge = Number.NEGATIVE_INFINITY;
    for (let i = firstUntil(bars, from); i < bars.length; i++) {
      const bar = bars[i];
      if (!bar || bar.from > to) break;
      const right = xOf(chart, Math.min(bar.to, to));
      if (painter.matters(bar)) importantBars.push([bar, y]);
      else if (right - lastRightEdge >= MIN_ADVANCE) {
        lastRightEdge = right;
        painter.bar(ctx, bar, y);
      }
    }
  }
  painter.between?.(ctx);
  for (const [bar, y] of importantBars) painter.bar(ctx, bar, y);
  painter.over?.(ctx);
  if (now !== null) {
    ctx.fillStyle = plain("accent", theme);
    ctx.fillRect(xOf(chart, now) - 0.75, 0, 1.5, height - AXIS);
  }
  ctx.restore();
}

export function outline(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  x: number,
  y: number,
  width: number,
  height: number,
  radius: number,
): void {
  ctx.beginPath();
  ctx.roundRect(x - 2, y - 2, width + 4, height + 4, radius + 2);
  ctx.strokeStyle = plain("accent", theme);
  ctx.lineWidth = 2;
  ctx.stroke();
}

function clip(ctx: CanvasRenderingContext2D, left: number, right: number, height: number): void {
  ctx.beginPath();
  ctx.rect(left, 0, right - left, height);
  ctx.clip();
}

/** Draws the lines of the lanes from index `first` to before `last`, and each process's name at its first lane. */
function drawNames(ctx: CanvasRenderingContext2D, chart: Chart, first: number, last: number): void {
  ctx.font = `600 12px ${FONT}`;
  ctx.textAlign = "left";
  for (let lane = first; lane < last; lane++) {
    const y = yOf(chart, lane) + chart.barHeight / 2;
    ctx.fillStyle = plain("line", chart.theme);
    ctx.fillRect(LABELS - 6, y - 0.5, chart.width - LABELS, 1);
    const process = chart.lanes[lane]?.process ?? 0;
    if (chart.lanes[lane - 1]?.process === process) continue;
    ctx.fillStyle = plain("ink", chart.theme);
    ctx.fillText(chart.name(process), 0, y, LABELS - 10);
  }
}

/** Draws the time axis below the lanes: a line with labelled ticks. */
function drawTimeRuler(ctx: CanvasRenderingContext2D, chart: Chart): void {
  const { from, to, width, height, theme, tick } = chart;
  const y = height - AXIS;
  ctx.fillStyle = plain("line", theme);
  ctx.fillRect(LABELS - 6, y, width - LABELS, 1);
  ctx.font = `11px ${FONT}`;
  ctx.fillStyle = plain("soft", theme);
  ctx.textAlign = "center";
  for (const at of ticks(from, to, (width - LABELS) / TICK)) {
    const x = xOf(chart, at);
    if (x < LABELS + 6 || x > width - 20) continue;
    ctx.fillRect(x - 0.5, y, 1, 4);
    ctx.fillText(tick(at), x, y + 13);
  }
}
