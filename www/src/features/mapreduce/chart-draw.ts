// How the attempts at a job's tasks look. A map task is a box and a reduce task a pill. A sign says how the attempt ended and why there
// is more than one; the colour repeats it.
// A bar's `place` is the index of its attempt in `picture.attempts`.

import type { Attempt } from "splitbrain";
import type { Box } from "../../model/geometry/layout.js";
import type { Bar } from "../../ui/bar-chart/bars.js";
import { BAR, type Chart, drawChart, LANE, outline, xOf, yOf } from "../../ui/bar-chart/draw.js";
import { FONT } from "../../ui/dom/canvas.js";
import { plain } from "../../ui/style/palette.js";
import { drawCircle, drawLines, type Line, type Pixel, tracePolygon } from "../diagram/shapes.js";
import { reasonOf, signOf } from "./gantt.js";

/** Narrower bars carry no text. */
const MIN_TEXT_WIDTH = 15;
/** The width of a character. It is not measured, since that costs more than drawing the bar. */
const CHARACTER_WIDTH = 7.2;

export interface Crash {
  readonly at: number;
  /** The worker, or null for the coordinator. */
  readonly worker: number | null;
}

export interface Picture extends Chart {
  readonly now: number;
  readonly attempts: readonly Attempt[];
  /** For each attempt, its number among the attempts at its task, from 1. */
  readonly ordinals: readonly number[];
  readonly crashes: readonly Crash[];
  readonly chosen: number | null;
}

/** Draws the Gantt chart of a job: a bar for each attempt at a task, and marks for crashes. */
export function drawAttempts(canvas: HTMLCanvasElement, picture: Picture): void {
  drawChart(canvas, picture, {
    bar: (ink, bar, y) => drawBar(ink, picture, bar, y),
    // A bar that `matters` is drawn on top of the others, and is never left out of a crowded chart.
    matters: ({ place }) => place === picture.chosen || picture.attempts[place]?.end !== "committed",
    over: (ink) => drawCrashes(ink, picture),
  });
}

type Fill = "soft" | "ink" | "faint";

/** Returns the grey that fills a committed or running attempt, as on the tiles of the tasks. Other attempts are outlines. */
const fillOf = ({ end, phase }: Attempt): Fill | undefined =>
  end === "running" ? "faint" : end !== "committed" ? undefined : phase === "reduce" ? "ink" : "soft";

/** Draws one attempt with its top edge at pixel `y`: filled if it is running or committed, else as an outline. */
function drawBar(ink: CanvasRenderingContext2D, picture: Picture, bar: Bar, y: number): void {
  const attempt = picture.attempts[bar.place];
  if (!attempt) return;
  const { theme, now } = picture;
  const left = xOf(picture, bar.from);
  const right = xOf(picture, Math.min(bar.to, Math.max(bar.from, now)));
  const width = Math.max(2.5, right - left - 1);
  const isReduce = attempt.phase === "reduce";
  const [top, height] = isReduce ? [y + 3, BAR - 6] : [y, BAR];
  const radius = isReduce ? Math.min(height, width) / 2 : Math.min(2.5, width / 2);
  const fill = fillOf(attempt);
  // After a seek back, attempts that begin later are faint.
  ink.globalAlpha = bar.from > now ? 0.35 : 1;
  ink.beginPath();
  ink.roundRect(left, top, width, height, radius);
  ink.fillStyle = plain(fill ?? "card", theme);
  ink.fill();
  if (fill === undefined) {
    const bad = attempt.end === "failed" || attempt.end === "crashed";
    const colour = plain(bad ? "hold" : "soft", theme);
    if (!bad) hatch(ink, { x: left, y: top, width, height }, colour);
    ink.strokeStyle = colour;
    ink.lineWidth = 1.4;
    ink.setLineDash(attempt.end === "lost" ? [3, 2.5] : []);
    ink.beginPath();
    ink.roundRect(left + 0.7, top + 0.7, Math.max(1.2, width - 1.4), height - 1.4, radius);
    ink.stroke();
    ink.setLineDash([]);
  }
  // A tick marks the time at which the attempt timed out, so that another worker could get the task.
  if (attempt.overdueAt !== null) {
    const x = xOf(picture, attempt.overdueAt);
    if (x <= left + width + 1) {
      ink.fillStyle = plain("ink", theme);
      ink.fillRect(x - 0.75, top - 3, 1.5, height + 6);
    }
  }
  if (bar.place === picture.chosen) outline(ink, theme, left, top, width, height, radius);
  drawSigns(ink, picture, bar.place, { x: left + width / 2, y: top + height / 2, width }, fill);
  ink.globalAlpha = 1;
}

/**
 * Writes the task's number and the symbols of the attempt with the index `place`, centred at `x` and `y`, as far as they fit in `width`
 * pixels. `fill` is the bar's colour from `fillOf`; undefined for an outlined bar.
 */
function drawSigns(
  ink: CanvasRenderingContext2D,
  { theme, attempts, ordinals }: Picture,
  place: number,
  { x, y, width }: { x: number; y: number; width: number },
  fill: Fill | undefined,
): void {
  const attempt = attempts[place] as Attempt;
  /** Marks a retry (↻) or a backup (B); empty for a first attempt. */
  const reason = reasonOf(attempt, ordinals[place] ?? 1);
  /** Says how an attempt ended that is neither running nor committed, such as ✕ for a crash. */
  const sign = fill === undefined ? signOf(attempt) : "";
  ink.font = `600 11px ${FONT}`;
  ink.textAlign = "center";
  const textsLongestFirst = [
    `${reason}${attempt.number}${sign && ` ${sign}`}`,
    `${reason}${sign}`,
    sign || reason,
    reason,
  ];
  const fittingText = textsLongestFirst.find((text) => text !== "" && text.length * CHARACTER_WIDTH + 5 <= width);
  if (fittingText && width >= MIN_TEXT_WIDTH) {
    ink.fillStyle = plain(fill === undefined || fill === "faint" ? "ink" : "card", theme);
    ink.fillText(fittingText, x, y + 0.5);
    return;
  }
  const essentialSign = sign || reason;
  if (essentialSign === "") return;
  // The bar is too narrow to write in, so the sign stands in a circle over it.
  drawCircle(ink, [x, y], 7, plain("card", theme), plain("soft", theme), 1);
  ink.fillStyle = plain("ink", theme);
  ink.fillText(essentialSign, x, y + 0.5);
}

/** Fills the canvas's current path with diagonal stripes. The rectangle is the path's bounding box, in pixels. */
function hatch(ink: CanvasRenderingContext2D, { x: left, y: top, width, height }: Box, colour: string) {
  const stripes: Line[] = [];
  for (let x = left - height; x < left + width; x += 5)
    stripes.push([
      [x, top + height],
      [x + height, top],
    ]);
  ink.save();
  ink.clip();
  ink.globalAlpha *= 0.55;
  drawLines(ink, stripes, colour, 1);
  ink.restore();
}

/** Marks the crash of a worker in its lane, and the crash of a coordinator as a line through all lanes. */
function drawCrashes(ink: CanvasRenderingContext2D, picture: Picture): void {
  const colour = plain("hold", picture.theme);
  ink.font = `700 12px ${FONT}`;
  ink.textAlign = "center";
  for (const { at, worker } of picture.crashes) {
    // A lane's `process` is the node id of its worker.
    const lane = picture.lanes.findIndex(({ process }) => process === worker);
    if (at < picture.from || at > picture.to || (worker !== null && lane < 0)) continue;
    const x = xOf(picture, at);
    const top = worker === null ? 0 : yOf(picture, lane) - (LANE - BAR) / 2;
    const from: Pixel = [x, top];
    drawLines(ink, [[from, [x, worker === null ? picture.height : top + LANE]]], colour, 1.5, [4, 3]);
    ink.fillStyle = colour;
    ink.beginPath();
    tracePolygon(ink, [x - 5, top], [x + 5, top], [x, top + 7]);
    ink.fill();
    // "J" is the coordinator's short name.
    if (worker === null) ink.fillText("J", Math.min(picture.width - 12, x + 10), 7);
  }
}
