// Lines, circles and polygons on a canvas. The diagram and the chart of a job draw with them.

import type { Ink } from "../export/ink.js";

/** A point in pixels. */
export type Pixel = readonly [x: number, y: number];
export type Line = readonly [from: Pixel, to: Pixel];

/** Draws straight lines as one path. `dash` has the lengths of the dashes and of the gaps between them. */
export function drawLines(ink: Ink, lines: readonly Line[], colour: string, width: number, dash: number[] = []): void {
  ink.strokeStyle = colour;
  ink.lineWidth = width;
  ink.setLineDash(dash);
  ink.beginPath();
  for (const [from, to] of lines) {
    ink.moveTo(...from);
    ink.lineTo(...to);
  }
  ink.stroke();
  ink.setLineDash([]);
}

/**
 * Draws a circle of radius `r`, filled with the colour `inside`. Its outline has the colour `outline`, and is `width`
 * pixels thick.
 */
export function drawCircle(ink: Ink, [x, y]: Pixel, r: number, inside: string, outline: string, width: number): void {
  ink.fillStyle = inside;
  ink.strokeStyle = outline;
  ink.lineWidth = width;
  ink.beginPath();
  ink.arc(x, y, r, 0, 2 * Math.PI);
  ink.fill();
  ink.stroke();
}

/** Adds a polygon with these corners to the current path. */
export function tracePolygon(ink: Ink, first: Pixel, ...others: Pixel[]): void {
  ink.moveTo(...first);
  for (const corner of others) ink.lineTo(...corner);
  ink.closePath();
}
