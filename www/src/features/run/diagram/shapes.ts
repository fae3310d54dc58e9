// Lines, circles and polygons on a canvas. The diagram and the chart of a job draw with them.

import type { DrawingContext } from "../export/svg-context.js";

/** A point in pixels. */
export type Pixel = readonly [x: number, y: number];
export type Line = readonly [from: Pixel, to: Pixel];

/** Draws straight lines as one path. `dash` has the lengths of the dashes and of the gaps between them. */
export function drawLines(
  ctx: DrawingContext,
  lines: readonly Line[],
  colour: string,
  width: number,
  dash: number[] = [],
): void {
  ctx.strokeStyle = colour;
  ctx.lineWidth = width;
  ctx.setLineDash(dash);
  ctx.beginPath();
  for (const [from, to] of lines) {
    ctx.moveTo(...from);
    ctx.lineTo(...to);
  }
  ctx.stroke();
  ctx.setLineDash([]);
}

/**
 * Draws a circle of radius `r`, filled with the colour `inside`. Its outline has the colour `outline`, and is `width`
 * pixels thick.
 */
export function drawCircle(
  ctx: DrawingContext,
  [x, y]: Pixel,
  r: number,
  inside: string,
  outline: string,
  width: number,
): void {
  ctx.fillStyle = inside;
  ctx.strokeStyle = outline;
  ctx.lineWidth = width;
  ctx.beginPath();
  ctx.arc(x, y, r, 0, 2 * Math.PI);
  ctx.fill();
  ctx.stroke();
}

/** Adds a polygon with these corners to the current path. */
export function tracePolygon(ctx: DrawingContext, first: Pixel, ...others: Pixel[]): void {
  ctx.moveTo(...first);
  for (const corner of others) ctx.lineTo(...corner);
  ctx.closePath();
}
