// Paints the lanes of the timeline: the roles and terms of servers, or the bars of clients.

import type { Mark } from "@splitbrain/shared/internal/engine.js";
import { bisect } from "../../../model/bisect.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { edge, fill, onFill, plain } from "../../../ui/style/palette.js";
import type { Bar } from "./bars.js";
import { laneMiddle, type Picture } from "./picture.js";
import { forVisible, timeAt, xOf } from "./scale.js";

type DrawingContext = CanvasRenderingContext2D;

/** The thickness of a lane in each role, as a part of the lane's height. */
const THICKNESS = { leader: 0.92, candidate: 0.5, follower: 0.26 };
/** Text needs a bar of this height. */
const MIN_TEXT_HEIGHT = 9.5;

/** In a lower bar, an outline would run through the letters. */
const MIN_OUTLINED_HEIGHT = 14;

const timeOf = ({ at }: Mark) => at;

/**
 * Draws a lane for each server. The thickness shows its Raft role, the colour its term, dots a crash, and ticks its
 * commits.
 */
export function drawRoles(ctx: DrawingContext, picture: Picture): void {
  const { scale, theme, marks, nodes, known } = picture;
  const laneHeight = Math.min(18, picture.rows.laneHeight);
  ctx.font = `600 ${laneHeight < 14 ? 9.5 : 11}px ${FONT}`;
  ctx.textAlign = "left";
  const labels: { from: number; to: number; node: number }[] = [];
  nodes.forEach(({ id }, row) => {
    const y = laneMiddle(picture, row);
    const lane = marks.lane(id);
    for (let place = 0, stretch = lane[0]; stretch; stretch = lane[place]) {
      const { role, term } = stretch;
      const from = xOf(scale, stretch.from);
      const size = Math.max(1, xOf(scale, stretch.to ?? known) - from);
      // Of the periods that end within one pixel, only the first is drawn.
      const drawnUntil = timeAt(scale, from + 1);
      place = Math.max(
        place + 1,
        bisect(lane, ({ to }) => to === null || to > drawnUntil),
      );
      if (role === "down") {
        ctx.fillStyle = plain("card", theme);
        ctx.fillRect(from, y - 1, size, 2);
        ctx.fillStyle = plain("warn", theme);
        for (let x = 0; x < size; x += 6) ctx.fillRect(from + x, Math.floor(y), Math.min(2, size - x), 1);
        continue;
      }
      const thickness = laneHeight * THICKNESS[role];
      ctx.globalAlpha = role === "follower" ? 0.6 : 1;
      ctx.fillStyle = (role === "leader" ? fill : edge)(term, theme);
      ctx.beginPath();
      ctx.roundRect(from, y - thickness / 2, size, thickness, Math.min(3, size / 2));
      ctx.fill();
      ctx.globalAlpha = 1;
      if (role !== "leader" || thickness < MIN_TEXT_HEIGHT) continue;
      const label = [`leader, term ${term}`, `${term}`].find((text) => ctx.measureText(text).width + 10 < size);
      if (!label) continue;
      ctx.fillStyle = onFill(term, theme);
      ctx.fillText(label, from + 5, y + 0.5);
      labels.push({ from, to: from + 8 + ctx.measureText(label).width, node: id });
    }
  });
  ctx.fillStyle = plain("card", theme);
  forVisible(marks.ofKind("commit"), timeOf, scale, 4, ({ node }, x) => {
    const row = nodes.findIndex(({ id }) => id === node);
    if (row < 0 || labels.some((label) => label.node === node && label.from <= x && x <= label.to)) return;
    ctx.fillRect(x - 0.6, laneMiddle(picture, row) - laneHeight * 0.26, 1.2, laneHeight * 0.52);
  });
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export const visibleBars = ({ bars, scale }: Picture): Bar[] =>
  bars.filter(({ from, to }) => from <= scale.end && (to === null || to > scale.start));

export function boxOf(picture: Picture, { node, from, to, half }: Bar): Box {
  const { kind, scale, nodes, rows } = picture;
  const gap = kind === "clients" ? 5 : 2;
  const room = rows.laneHeight - (rows.laneHeight < 4 ? 0.4 : rows.laneHeight < 16 ? 1 : gap);
  const height = Math.min(22, half === undefined ? room : room / 2);
  const middle = laneMiddle(
    picture,
    nodes.findIndex(({ id }) => id === node),
  );
  const x = xOf(scale, from);
  const top = middle - height * (1 - (half ?? 0.5));
  return { x, y: height < 4 ? top : Math.round(top), width: Math.max(2, xOf(scale, to ?? picture.until) - x), height };
}

/** Draws a bar for each operation, with its text, its linearization point and its retries. */
export function drawBars(ctx: DrawingContext, picture: Picture): void {
  const { scale, theme, rows, followed } = picture;
  ctx.font = `${rows.laneHeight < 20 ? 10 : 12}px ${FONT}`;
  ctx.textAlign = "left";
  /** For each lane, the pixel at which its next bar begins: the bars are drawn from right to left. */
  const nextBar = new Map<number, number>();
  const edgeOfText = picture.hidden ? xOf(scale, picture.known) : scale.right;
  for (const bar of visibleBars(picture).reverse()) {
    const box = boxOf(picture, bar);
    const free = nextBar.get(bar.node) ?? Number.POSITIVE_INFINITY;
    if (free - box.x < 1 && bar.tone === "plain" && bar !== followed) continue;
    nextBar.set(bar.node, box.x);
    drawBox(ctx, picture, bar, box);
    ctx.fillStyle = plain(bar.tone === "broken" ? "broken" : "ink", theme);
    if (box.height >= MIN_TEXT_HEIGHT) drawText(ctx, bar, box, Math.min(free, edgeOfText));
    if (bar.point !== null && bar.point >= scale.start && bar.point <= scale.end)
      drawPoint(ctx, picture, xOf(scale, bar.point), box);
  }
  drawIncidents(ctx, picture);
}

/** Says what the lanes will show, while they have no bar. */
export function drawEmptyState(ctx: DrawingContext, { kind, scale, rows, theme }: Picture): void {
  const height = 16;
  if (rows.faultsTop < height) return;
  ctx.font = `12px ${FONT}`;
  ctx.textAlign = "left";
  const text = kind === "clients" ? "Each operation becomes a bar here." : "Each task becomes a bar here.";
  const width = ctx.measureText(text).width;
  const x = (scale.left + scale.right - width) / 2;
  const y = rows.faultsTop / 2;
  ctx.fillStyle = plain("card", theme);
  ctx.fillRect(x - 8, y - height / 2, width + 16, height);
  ctx.fillStyle = plain("soft", theme);
  ctx.fillText(text, x, y);
}

/** Draws the outline of a bar. One that lasts, or goes beyond the window, is open at that end. */
function drawBox(
  ctx: DrawingContext,
  { scale, theme, followed }: Picture,
  bar: Bar,
  { x, y, width, height }: Box,
): void {
  const radius = Math.min(4, width / 2, height / 2);
  const isOpenLeft = bar.from < scale.start;
  const isOpenRight = bar.to === null || bar.to > scale.end;
  const [left, right] = [isOpenLeft ? 0 : radius, isOpenRight ? 0 : radius];
  ctx.beginPath();
  const isOutlined = height >= MIN_OUTLINED_HEIGHT || bar.tone !== "plain";
  const inset = isOutlined ? 0.5 : 0;
  ctx.roundRect(x + 0.5, y + inset, width - 1, height - 2 * inset, [left, right, right, left]);
  ctx.fillStyle = plain(bar === followed ? "highlight" : theme === "light" && isOutlined ? "recessed" : "line", theme);
  ctx.fill();
  const colour = bar.tone === "broken" ? "broken" : bar.tone === "failed" ? "warn" : bar === followed ? "ink" : "soft";
  ctx.strokeStyle = plain(colour, theme);
  ctx.lineWidth = bar.tone === "broken" ? 2 : 1;
  ctx.setLineDash(bar.tone === "failed" ? [3, 2] : []);
  if (isOutlined) ctx.stroke();
  ctx.setLineDash([]);
  if (isOpenLeft) ctx.fillRect(x, y + 1, 1.5, height - 2);
  if (isOpenRight) ctx.fillRect(x + width - 1.5, y + 1, 1.5, height - 2);
}

/** Writes a bar's text in it, or else after it up to the pixel `free`, or else as much as fits in it. */
function drawText(ctx: DrawingContext, { text }: Bar, { x, y, width, height }: Box, free: number): void {
  const needed = ctx.measureText(text).width;
  const middle = y + height / 2 + (height > 16 ? -0.5 : 0.5);
  const room = width - 10;
  const fitting = Math.floor((text.length * room) / needed) - 2;
  // A text that is a little too long is squeezed.
  if (needed * 0.85 <= room) ctx.fillText(text, x + 5, middle, room);
  else if (x + width + 8 + needed < free) {
    ctx.clearRect(x + width + 3, y + height / 2 - 2, needed + 4, 4);
    ctx.fillText(text, x + width + 5, middle);
  } else if (fitting >= 3) ctx.fillText(`${[...text].slice(0, fitting).join("")}…`, x + 5, middle, room);
}

/** Draws a linearization point on the lower edge of its bar, where it covers no text. */
function drawPoint(ctx: DrawingContext, { theme }: Picture, x: number, { y, height }: Box): void {
  ctx.beginPath();
  ctx.arc(x, y + height - 0.5, height > 16 ? 4.2 : height < MIN_OUTLINED_HEIGHT ? 2.4 : 3, 0, 2 * Math.PI);
  ctx.fillStyle = plain("ink", theme);
  ctx.strokeStyle = plain("card", theme);
  ctx.lineWidth = 1.2;
  ctx.fill();
  ctx.stroke();
}

const INCIDENTS = [
  ["lost-reply", "reply lost"],
  ["retry", "retry"],
] as const;

/** Marks each lost reply and each retry in its client's bar, with a label if that has room. */
function drawIncidents(ctx: DrawingContext, picture: Picture): void {
  const { scale, marks, theme } = picture;
  const bars = visibleBars(picture);
  const found: { bar: Bar; x: number; label: string }[] = [];
  for (const [kind, label] of INCIDENTS)
    forVisible(marks.ofKind(kind), timeOf, scale, 1, ({ node, at }, x) => {
      const bar = bars.find(
        ({ node: client, from, to }) => client === node && from <= at && at <= (to ?? picture.until),
      );
      if (bar) found.push({ bar, x, label });
    });
  found.sort((a, b) => a.x - b.x);
  ctx.fillStyle = plain("warn", theme);
  found.forEach(({ bar, x, label }, i) => {
    const box = boxOf(picture, bar);
    const isOnText = x < box.x + ctx.measureText(bar.text).width + 9;
    ctx.fillRect(x - 1, box.y, 2, isOnText ? 3 : box.height);
    const end = found.find((later, k) => k > i && later.bar === bar)?.x ?? box.x + box.width;
    if (!isOnText && box.height >= MIN_TEXT_HEIGHT && x + 8 + ctx.measureText(label).width < end)
      ctx.fillText(label, x + 5, box.y + box.height / 2 + (box.height > 16 ? -0.5 : 0.5));
  });
}
