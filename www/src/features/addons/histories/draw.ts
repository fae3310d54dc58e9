// How the bars of a history look, and the line through the order that the checker found.

import { cut } from "@splitbrain/shared/format.js";
import type { HistoryOperation, TestNote } from "@splitbrain/shared/internal/extras.js";
import { bisect } from "../../../model/bisect.js";
import { isBad, type OperationStates } from "../../../model/history.js";
import type { Bar } from "../../../ui/bar-chart/bars.js";
import { type Chart, drawChart, LABELS, outline, xOf, yOf } from "../../../ui/bar-chart/draw.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { plain, type Theme } from "../../../ui/style/palette.js";

/** What the chart of a history shows. An operation's place is its index in `operations`. */
export interface Picture extends Chart {
  readonly operations: readonly HistoryOperation[];
  readonly notes: readonly TestNote[];
  readonly states: OperationStates;
  readonly line: {
    /** The places of its operations. */
    readonly order: readonly number[];
    /** The time at which each of them took effect. */
    readonly points: readonly number[];
    /** The lane of every operation, by place. */
    readonly laneOf: ReadonlyMap<number, number>;
  };
  /** The place of the selected operation. */
  readonly chosen: number | null;
  /** Draws labels on top of everything. With it, bars lack their usual texts, and cover the line of the order. */
  readonly annotate?: (ctx: CanvasRenderingContext2D) => void;
}

/** Paints the chart of a history: a bar for each operation and note, and the line of the linearization order. */
export function drawHistory(canvas: HTMLCanvasElement, picture: Picture): void {
  drawChart(canvas, picture, {
    bar: (ctx, bar, y) => drawBar(ctx, picture, bar, y),
    // A bar that `matters` is drawn on top and is never left out. `isBad` means blamed or unplaced. Notes are numbered
    // after operations.
    matters: ({ place }) =>
      picture.annotate !== undefined ||
      isBad(picture.states, place) ||
      place === picture.chosen ||
      picture.notes[place - picture.operations.length]?.kind === "failed",
    // This layer lies above the ordinary bars and below those that matter.
    between: (ctx) => drawOrder(ctx, picture),
    over: picture.annotate,
  });
}

/**
 * Draws the bar of an operation or a note, with its top edge at pixel `y`. A dashed outline means that the operation
 * has no answer, or that the linearizability check could not fit it into an order.
 */
function drawBar(ctx: CanvasRenderingContext2D, picture: Picture, bar: Bar, y: number): void {
  const { theme, states, width, barHeight } = picture;
  const operation = picture.operations[bar.place];
  const note = picture.notes[bar.place - picture.operations.length];
  if (note) drawNote(ctx, picture, bar, y, note);
  if (!operation) return;
  const state = states.states[bar.place];
  const bad = isBad(states, bar.place);
  const isUnanswered = bar.to === Number.POSITIVE_INFINITY;
  // `LABELS` is the width of the lane names at the left. A long bar is cut 20 pixels outside the plot, so that the cut
  // end is not seen.
  const left = Math.max(LABELS - 20, xOf(picture, bar.from));
  const right = Math.min(width + 20, isUnanswered ? width + 20 : xOf(picture, bar.to));
  const length = Math.max(1.5, right - left);
  ctx.globalAlpha = state === "open" ? 0.72 : 1;
  if (length < 5) {
    ctx.fillStyle = plain(bad ? "broken" : "soft", theme);
    ctx.fillRect(left, y, length, barHeight);
    if (bad) drawCross(ctx, left + length / 2, y - 5, theme);
    ctx.globalAlpha = 1;
    return;
  }
  ctx.beginPath();
  ctx.roundRect(left + 0.75, y + 0.75, Math.max(1, length - 1.5), barHeight - 1.5, 4);
  ctx.fillStyle = plain(state === "blamed" ? "broken" : operation.reads ? "card" : "line", theme);
  ctx.fill();
  ctx.strokeStyle = plain(bad ? "broken" : "soft", theme);
  ctx.lineWidth = bad ? 2 : 1.2;
  ctx.setLineDash(isUnanswered || state === "unplaced" ? [5, 3] : []);
  ctx.stroke();
  ctx.setLineDash([]);
  if (bar.place === picture.chosen) outline(ctx, theme, left, y, length, barHeight, 4);
  if (!picture.annotate)
    drawText(ctx, picture, bar.place, Math.max(left, LABELS - 4) + 5, right - 3, y + barHeight / 2);
  ctx.globalAlpha = 1;
}

/**
 * The colour of each kind of note and, if its bar is filled, of its text. Faults and failed checks are filled to stand
 * out.
 */
const NOTES = {
  fault: ["warn", "card"],
  failed: ["broken", "card"],
  passed: ["good", null],
  check: ["soft", null],
  test: ["soft", null],
  own: ["accent", null],
} as const;

/**
 * Draws a note of a test's record as a bar, with its text if there is room. A note without a duration is a narrow mark.
 */
function drawNote(ctx: CanvasRenderingContext2D, picture: Picture, bar: Bar, y: number, note: TestNote): void {
  const { theme, width, barHeight } = picture;
  const [colour, textColour] = NOTES[note.kind];
  const left = Math.max(LABELS - 20, xOf(picture, bar.from));
  const length = Math.max(5, Math.min(width + 20, xOf(picture, bar.to)) - left);
  ctx.beginPath();
  ctx.roundRect(left + 0.75, y + 0.75, length - 1.5, barHeight - 1.5, 2);
  ctx.fillStyle = plain(textColour ? colour : "card", theme);
  ctx.fill();
  ctx.strokeStyle = plain(colour, theme);
  ctx.lineWidth = 1.4;
  ctx.stroke();
  if (bar.place === picture.chosen) outline(ctx, theme, left, y, length, barHeight, 2);
  const start = Math.max(left, LABELS - 4) + 5;
  // A character of this font is about 6.2 pixels wide.
  const maxCharacters = Math.floor((left + length - 3 - start) / 6.2);
  if (note.kind === "failed" && length < 16) drawCross(ctx, left + length / 2, y - 5, theme);
  const mark = note.kind === "failed" ? "✕ " : "";
  if (maxCharacters < (mark ? 1 : 4)) return;
  ctx.textAlign = "left";
  ctx.font = `11px ${FONT}`;
  ctx.fillStyle = plain(textColour ?? "ink", theme);
  ctx.fillText(maxCharacters < 4 ? mark : cut(`${mark}${note.text}`, maxCharacters), start, y + barHeight / 2);
}

/**
 * Writes the text of the operation with the index `place`, and its number in the linearization order, as far as they
 * fit between the pixels `left` and `right`.
 */
function drawText(
  ctx: CanvasRenderingContext2D,
  picture: Picture,
  place: number,
  left: number,
  right: number,
  y: number,
) {
  const { operations, states, theme } = picture;
  const room = right - left;
  if (room < 12) return;
  ctx.textAlign = "left";
  ctx.fillStyle = plain(states.states[place] === "blamed" ? "card" : "ink", theme);
  ctx.font = '11px ui-monospace, "DejaVu Sans Mono", monospace';
  const number = states.numbers[place];
  const mark = isBad(states, place) ? "✕ " : number === null ? "" : `${number}· `;
  const words = `${mark}${operations[place]?.text ?? ""}`;
  // A character of this font is about 6.7 pixels wide.
  const maxCharacters = Math.floor(room / 6.7);
  if (maxCharacters >= words.length) ctx.fillText(words, left, y);
  else if (maxCharacters >= Math.max(5, mark.length + 3))
    ctx.fillText(`${words.slice(0, maxCharacters - 1)}…`, left, y);
  else if (mark && maxCharacters >= mark.length - 1) ctx.fillText(mark.trim().replace("·", ""), left, y);
}

/** Draws ✕ at a point, to mark a failed operation or check whose bar is too narrow for text. */
function drawCross(ctx: CanvasRenderingContext2D, x: number, y: number, theme: Theme): void {
  ctx.fillStyle = plain("broken", theme);
  ctx.font = "700 11px system-ui, sans-serif";
  ctx.textAlign = "center";
  ctx.fillText("✕", x, y);
}

/** The line of the order ends after this many distinct points. */
const MAX_POINTS = 4000;
/** With more points than this, the line is drawn without dots. */
const MAX_DOTS = 600;

/**
 * Draws the linearization order as a line through the times at which its operations took effect. It includes one point
 * beyond each end of the view.
 */
function drawOrder(ctx: CanvasRenderingContext2D, picture: Picture): void {
  const { order, points, laneOf } = picture.line;
  const firstVisible = bisect(points, (at) => at >= picture.from);
  ctx.strokeStyle = plain("accent", picture.theme);
  ctx.fillStyle = plain("accent", picture.theme);
  ctx.lineWidth = 1.4;
  ctx.lineJoin = "round";
  ctx.beginPath();
  const dots: [number, number][] = [];
  for (let i = Math.max(0, firstVisible - 1); i < order.length; i++) {
    const at = points[i] ?? 0;
    const x = xOf(picture, at);
    const y = yOf(picture, laneOf.get(order[i] ?? -1) ?? 0) + picture.barHeight + 1;
    ctx.lineTo(x, y);
    const before = dots.at(-1);
    if (!before || Math.abs(before[0] - x) > 1 || before[1] !== y) dots.push([x, y]);
    if (at > picture.to || dots.length > MAX_POINTS) break;
  }
  ctx.globalAlpha = 0.65;
  ctx.stroke();
  ctx.globalAlpha = 1;
  if (dots.length > MAX_DOTS) return;
  for (const [x, y] of dots) {
    ctx.beginPath();
    ctx.arc(x, y, 3, 0, 2 * Math.PI);
    ctx.fill();
  }
}
