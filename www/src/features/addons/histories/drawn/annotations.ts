// What a drawing adds to the picture of a history: its labels, numbered linearization points, and the grips of bars.

import type { DrawnHistoryAnswers } from "@splitbrain/shared/internal/extras.js";
import { isBad } from "../../../../model/history.js";
import { LABELS, outline, xOf, yOf } from "../../../../ui/bar-chart/draw.js";
import { FONT } from "../../../../ui/dom/canvas.js";
import { plain } from "../../../../ui/style/palette.js";
import type { Picture } from "../draw.js";
import type { Part } from "./edits.js";
import type { Outcome } from "./outcomes.js";

const MONO = 'ui-monospace, "DejaVu Sans Mono", monospace';
const POINT_RADIUS = 9;

/** Writes each label as the user wrote it. Where there is room, it also has its value for a `?`, or how it was read. */
export function drawLabels(
  ctx: CanvasRenderingContext2D,
  picture: Picture,
  answers: DrawnHistoryAnswers,
  outcome: Outcome | null,
): void {
  for (const [index, { client, label, start, end }] of answers.drawing.bars.entries()) {
    const left = Math.max(LABELS, xOf(picture, start));
    const right = Math.min(picture.width, xOf(picture, end ?? picture.to));
    const room = right - left - 8;
    if (room <= 0) continue;

    const isInConflict = isBad(picture.states, index);
    const value = outcome?.values[answers.unknown.indexOf(index)];
    const marked = isInConflict ? `✕ ${label}` : label;
    const answered = value === undefined ? marked : `${label} = ${value}`;
    const reading = picture.operations[index]?.text ?? "";
    const x = (left + right) / 2;
    const y = yOf(picture, client) + picture.barHeight / 2;

    ctx.textAlign = "center";
    ctx.font = `11px ${FONT}`;
    ctx.fillStyle = plain(isInConflict ? "card" : "ink", picture.theme);
    const hasReading = ctx.measureText(reading).width <= room;
    if (hasReading) ctx.fillText(reading, x, y + 7);

    ctx.font = `600 ${picture.width < 520 ? 11 : 14}px ${MONO}`;
    // The canvas can narrow a text a little before it becomes hard to read.
    const text = ctx.measureText(answered).width <= room * 1.4 ? answered : marked;
    ctx.fillText(text, x, hasReading ? y - 8 : y, room);
  }
}

/** Draws each linearization point with its number in the order, on the lower edge of its bar. */
export function drawPoints(ctx: CanvasRenderingContext2D, picture: Picture): void {
  const { order, points, laneOf } = picture.line;
  ctx.font = `700 11px ${FONT}`;
  ctx.textAlign = "center";
  for (const [position, index] of order.entries()) {
    const x = xOf(picture, points[position] ?? 0);
    const y = yOf(picture, laneOf.get(index) ?? 0) + picture.barHeight + 2;
    ctx.beginPath();
    ctx.arc(x, y, POINT_RADIUS, 0, 2 * Math.PI);
    ctx.fillStyle = plain("accent", picture.theme);
    ctx.fill();
    ctx.fillStyle = plain("card", picture.theme);
    ctx.fillText(String(position + 1), x, y + 0.5);
  }
}

/** Draws a grip on each end of each bar. `focused` is the end of the selected bar that has the keyboard's focus. */
export function drawGrips(
  ctx: CanvasRenderingContext2D,
  picture: Picture,
  answers: DrawnHistoryAnswers,
  focused: Part | null,
): void {
  for (const [index, bar] of answers.drawing.bars.entries()) {
    const isSelected = index === picture.chosen;
    for (const part of ["start", "end"] as const) {
      const column = bar[part];
      if (column === null) continue;
      const left = xOf(picture, column) - 2.5;
      const top = yOf(picture, bar.client) + picture.barHeight / 2 - 8;
      ctx.beginPath();
      ctx.roundRect(left, top, 5, 16, 2.5);
      ctx.fillStyle = plain(isSelected ? "accent" : "soft", picture.theme);
      ctx.fill();
      if (isSelected && part === focused) outline(ctx, picture.theme, left - 3, top - 3, 11, 22, 4);
    }
  }
}
