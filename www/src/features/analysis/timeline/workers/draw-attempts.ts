// Paints the workers' lanes: each attempt in the colour of its end, and the dashed wait for a timeout.

import { FONT } from "../../../../ui/dom/canvas.js";
import { type PLAIN, plain } from "../../../../ui/style/palette.js";
import { type Box, boxOf } from "../draw-lanes.js";
import type { Picture } from "../picture.js";
import { xOf } from "../scale.js";
import type { AttemptBar } from "./attempts.js";

type DrawingContext = CanvasRenderingContext2D;
type Colour = keyof typeof PLAIN;

interface BarStyle {
  readonly fill: Colour;
  readonly text: Colour;
  readonly outline?: Colour;
}

const BAR_STYLES: Record<AttemptBar["end"], BarStyle> = {
  running: { fill: "recessed", text: "ink", outline: "soft" },
  committed: { fill: "good", text: "card" },
  late: { fill: "line", text: "ink", outline: "warn" },
  abandoned: { fill: "line", text: "ink", outline: "warn" },
  failed: { fill: "warn", text: "card" },
  crashed: { fill: "warn", text: "card" },
  lost: { fill: "card", text: "warn", outline: "warn" },
};
const SHUFFLE: BarStyle = { fill: "card", text: "ink", outline: "faint" };
const HIGHLIGHTED: BarStyle = { fill: "highlight", text: "ink", outline: "ink" };

/** A lower bar has no label, and a bar lower than `MIN_OUTLINED_HEIGHT` is filled with the colour of its outline. */
const MIN_TEXT_HEIGHT = 9;
const MIN_OUTLINED_HEIGHT = 6;
/**
 * An attempt that did not commit is drawn at least this wide and high, so that it stands out among a thousand others.
 */
const MIN_FAULT_SIZE = 4;

/** The coordinator gives an attempt up at its timeout, and when a standby takes over. */
const GIVEN_UP = "given up";

/** `isHighlighted` says whether an attempt counted for the followed key. */
export function drawAttempts(ctx: DrawingContext, picture: Picture, isHighlighted: (bar: AttemptBar) => boolean): void {
  const bars = picture.bars as readonly AttemptBar[];
  const laneHeight = picture.rows.laneHeight / (bars.some(({ half }) => half) ? 2 : 1);
  ctx.font = `${laneHeight < 13 ? 9.5 : laneHeight < 20 ? 11 : 12}px ${FONT}`;
  ctx.textAlign = "left";
  ctx.lineWidth = 1;
  const faulty = bars.filter(({ tone }) => tone !== "plain");
  for (const bar of faulty) drawWait(ctx, picture, bar, bars);
  for (const bar of bars) {
    if (bar.tone !== "plain") continue;
    const from = bar.fetchedAt ?? bar.from;
    if (from > bar.from) {
      const shuffle = { ...bar, to: from, labels: [`${bar.text} fetches`, "fetches"] };
      drawBar(ctx, picture, shuffle, boxOf(picture, shuffle), SHUFFLE);
    }
    drawBar(
      ctx,
      picture,
      bar,
      boxOf(picture, { ...bar, from }),
      isHighlighted(bar) ? HIGHLIGHTED : BAR_STYLES[bar.end],
    );
  }
  for (const bar of faulty) {
    const { x, y, width, height } = boxOf(picture, bar);
    const grown = Math.max(0, MIN_FAULT_SIZE - height);
    const box = { x, y: y - grown / 2, width: Math.max(MIN_FAULT_SIZE, width), height: height + grown };
    drawBar(ctx, picture, bar, box, BAR_STYLES[bar.end]);
  }
}

function drawBar(ctx: DrawingContext, { theme, scale }: Picture, bar: AttemptBar, box: Box, style: BarStyle): void {
  const { x, y, width, height } = box;
  if (height < MIN_OUTLINED_HEIGHT || width < MIN_OUTLINED_HEIGHT) {
    ctx.fillStyle = plain(style.outline ?? style.fill, theme);
    ctx.fillRect(x, y, width, height);
    return;
  }
  const right = bar.to === null ? 0 : 3;
  ctx.beginPath();
  ctx.roundRect(x + 0.5, y + 0.5, width - 1, height - 1, [3, right, right, 3]);
  ctx.fillStyle = plain(style.fill, theme);
  ctx.fill();
  ctx.strokeStyle = plain(style.outline ?? style.fill, theme);
  ctx.stroke();
  ctx.fillStyle = plain(style.text, theme);
  const free = drawLabel(ctx, bar.labels, box);
  if (bar.overdueAt === null) return;
  const overdue = xOf(scale, bar.overdueAt);
  // The warning colour is unreadable on the strong fills, which are those without an outline.
  ctx.fillStyle = plain(style.outline ? "warn" : style.text, theme);
  ctx.fillRect(overdue - 1, y, 2, height);
  if (height >= MIN_TEXT_HEIGHT && free + ctx.measureText(GIVEN_UP).width + 12 < overdue)
    ctx.fillText(GIVEN_UP, overdue - ctx.measureText(GIVEN_UP).width - 5, y + height / 2 + 0.5);
}

function drawWait(ctx: DrawingContext, picture: Picture, bar: AttemptBar, bars: readonly AttemptBar[]): void {
  const { wait, node } = bar;
  if (!wait) return;
  const box = boxOf(picture, { ...bar, ...wait });
  ctx.beginPath();
  ctx.roundRect(box.x + 0.5, box.y + 0.5, box.width - 1, box.height - 1, 3);
  ctx.fillStyle = plain("card", picture.theme);
  ctx.fill();
  ctx.strokeStyle = plain("warn", picture.theme);
  ctx.setLineDash([4, 3]);
  ctx.stroke();
  ctx.setLineDash([]);
  // A worker that was restarted has later attempts, which cover the wait.
  const next = bars.find((later) => later.node === node && later.from >= wait.from);
  const width = Math.min(box.width, next ? xOf(picture.scale, next.from) - box.x : box.width);
  ctx.fillStyle = plain("warn", picture.theme);
  drawLabel(ctx, wait.labels, { ...box, width });
}

/** Writes the first of the labels that fits into the box. Returns the pixel at which it ends. */
function drawLabel(ctx: DrawingContext, labels: readonly string[], { x, y, width, height }: Box): number {
  if (height < MIN_TEXT_HEIGHT || width < 12) return x;
  const inset = width < 40 ? 2.5 : 6;
  const label = labels.find((one) => ctx.measureText(one).width + 2 * inset <= width);
  if (label === undefined) return x;
  ctx.fillText(label, x + inset, y + height / 2 + 0.5);
  return x + inset + ctx.measureText(label).width;
}
