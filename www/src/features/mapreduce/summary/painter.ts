// The strokes that the drawings of the summary share.

import { partitionHue } from "../../../model/partition-hue.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { EDGE, FILL, PLAIN, pick, plain, type Theme } from "../../../ui/style/palette.js";
import type { Box } from "./layout.js";

/** The palette's `highlight` is too pale for a line or a small tile, so these have its amber. */
const AMBER = 4;

/** Returns the box without the gap that separates it from its neighbours. A small box has a small gap. */
export function inset({ x, y, width, height }: Box): Box {
  const gap = (side: number) => (side < 3 ? 0 : side < 12 ? 1 : 2);
  const between = height >= 24 ? 4 : gap(height);
  return { x, y: y + between / 2, width: width - gap(width), height: height - between };
}

export class Painter {
  readonly colours: Readonly<Record<keyof typeof PLAIN, string>>;
  /** The colour of the followed key's outlines and path. */
  readonly trail: string;
  // The state of the context. Setting it costs about as much as filling a tile, of which there are thousands.
  #font = "";
  #fillColour = "";
  #alpha = 1;

  constructor(
    readonly ctx: CanvasRenderingContext2D,
    private readonly theme: Theme,
  ) {
    const names = Object.keys(PLAIN) as (keyof typeof PLAIN)[];
    this.colours = Object.fromEntries(names.map((name) => [name, plain(name, theme)])) as Painter["colours"];
    this.trail = pick(FILL[AMBER] ?? PLAIN.warn, theme);
    ctx.textBaseline = "middle";
    ctx.globalAlpha = 1;
  }

  hue(partition: number): string {
    return pick(EDGE[partitionHue(partition)] ?? PLAIN.soft, this.theme);
  }

  /** Chooses the colour of what `ctx` fills next. Nothing else may set it. */
  fillWith(colour: string, alpha = 1): void {
    if (colour !== this.#fillColour) this.ctx.fillStyle = colour;
    this.#fillColour = colour;
    this.#setAlpha(alpha);
  }

  strokeWith(colour: string, thickness: number): void {
    this.ctx.strokeStyle = colour;
    this.ctx.lineWidth = thickness;
    this.#setAlpha(1);
  }

  #setAlpha(alpha: number): void {
    if (alpha !== this.#alpha) this.ctx.globalAlpha = alpha;
    this.#alpha = alpha;
  }

  fill({ x, y, width, height }: Box, colour: string, alpha = 1, isRound = true): void {
    const { ctx } = this;
    this.fillWith(colour, alpha);
    // Round corners cost far more than square ones, and do not show on a small tile.
    if (!isRound || Math.min(width, height) < 12) ctx.fillRect(x, y, width, height);
    else {
      ctx.beginPath();
      ctx.roundRect(x, y, width, height, height < 20 ? 3 : 5);
      ctx.fill();
    }
  }

  outline({ x, y, width, height }: Box, colour: string, thickness = 1, isDashed = false): void {
    const { ctx } = this;
    this.strokeWith(colour, thickness);
    if (isDashed) ctx.setLineDash([3, 2]);
    ctx.beginPath();
    const radius = Math.min(width, height) < 12 ? 0 : height < 20 ? 3 : 5;
    ctx.roundRect(x + thickness / 2, y + thickness / 2, width - thickness, height - thickness, radius);
    ctx.stroke();
    if (isDashed) ctx.setLineDash([]);
  }

  /** Marks a box as one that the followed key has passed. */
  highlight(box: Box): void {
    const isSmall = Math.min(box.width, box.height) < 12;
    this.fill(box, isSmall ? this.trail : this.colours.highlight);
    if (!isSmall) this.outline(box, this.trail, 1.5);
  }

  /** Writes the first of `texts` that fits into `room`, and returns its width. */
  write(texts: readonly string[], x: number, y: number, room: number, style: TextStyle = {}): number {
    const { ctx } = this;
    const font = `${style.isBold ? 600 : 400} ${style.size ?? 11}px ${FONT}`;
    if (font !== this.#font) ctx.font = this.#font = font;
    for (const text of texts) {
      const { width } = ctx.measureText(text);
      if (width > room) continue;
      this.fillWith(style.colour ?? this.colours.ink);
      ctx.fillText(text, x - width * (style.anchor ?? 0), y + 0.5);
      return width;
    }
    return 0;
  }
}

interface TextStyle {
  readonly colour?: string;
  readonly size?: number;
  readonly isBold?: boolean;
  /** The point of the text that stands at `x`: 0 is its left end, and 1 its right end. */
  readonly anchor?: number;
}
