// Translates the colours, background, border, outline and shadows of a CSS box to SVG.

import { newCanvas } from "./files.js";
import { type Attributes, rectanglePath, tag } from "./svg.js";

/** Adds a gradient or a clip path to the drawing, and returns the reference to it. */
export type Define = (name: string, attributes: Attributes, content: string) => string;

/** A computed colour with the lengths after it: a shadow, or a stop of a gradient. */
const COLOURED = /(\w+\([^()]*\))([^,)]*)/g;

/** Returns a computed length as a number. A percentage refers to `whole`. */
export const pixels = (length: string, whole = 0): number =>
  (Number.parseFloat(length) || 0) * (length.endsWith("%") ? whole / 100 : 1);

const colours = new Map<string, { hex: string; alpha: number }>();

/** Converts a colour to sRGB, because only browsers read `oklab()`. */
export function colourOf(css: string): { hex: string; alpha: number } {
  const known = colours.get(css);
  if (known) return known;

  // The browser converts the colour when it paints a pixel with it.
  const ctx = newCanvas(1, 1);
  ctx.fillStyle = css === "none" ? "transparent" : css;
  ctx.fillRect(0, 0, 1, 1);
  const rgba = new DataView(ctx.getImageData(0, 0, 1, 1).data.buffer).getUint32(0);

  const colour = { hex: `#${(rgba >>> 8).toString(16).padStart(6, "0")}`, alpha: (rgba & 255) / 255 };
  colours.set(css, colour);
  return colour;
}

/** Returns the attributes that fill or stroke a shape with a CSS colour. */
export function paint(what: "fill" | "stroke", css: string, opacity = 1): Attributes {
  const { hex, alpha } = colourOf(css);
  if (alpha === 0) return { [what]: "none" };

  const combined = alpha * opacity;
  return { [what]: hex, [`${what}-opacity`]: combined < 1 && combined };
}

export const filled = (d: string, css: string): string =>
  colourOf(css).alpha > 0 ? tag("path", { d, ...paint("fill", css), "fill-rule": "evenodd" }) : "";

/** Returns the path around a box, `grown` by some pixels on each side and moved by `dx` and `dy`. */
type Outline = (grown?: number, dx?: number, dy?: number) => string;

const radiusOf = ({ width }: DOMRect, style: CSSStyleDeclaration, zoom: number): number =>
  pixels(style.borderTopLeftRadius, width / zoom) * zoom;

function outlineOf({ x, y, width, height }: DOMRect, radius: number): Outline {
  return (grown = 0, dx = 0, dy = 0) =>
    rectanglePath(x + dx - grown, y + dy - grown, width + 2 * grown, height + 2 * grown, radius && radius + grown);
}

/** Draws a box without its content. `zoom` converts the lengths in `style` to those of `box`. */
export function drawBox(box: DOMRect, style: CSSStyleDeclaration, zoom: number, define: Define): string {
  const radius = radiusOf(box, style, zoom);
  const outline = outlineOf(box, radius);

  const background = filled(outline(), style.backgroundColor) + drawGradient(box, radius, style, define);
  const shadows = drawShadows(outline, style, zoom, define);
  return shadows.outer + background + shadows.inset + drawBorders(box, radius, outline, style, zoom);
}

/** Draws a solid CSS `outline`. A very wide one dims everything but the subject of a story's stop. */
export function drawOutline(box: DOMRect, style: CSSStyleDeclaration, zoom: number): string {
  if (style.outlineStyle !== "solid") return "";
  const outline = outlineOf(box, radiusOf(box, style, zoom));
  const inner = pixels(style.outlineOffset) * zoom;
  const outer = inner + pixels(style.outlineWidth) * zoom;
  return filled(outline(outer) + outline(inner), style.outlineColor);
}

/** Returns the part of a box that `clip-path: inset(…)` leaves visible; null if it has no such style. */
export function insetOf(box: DOMRect, style: CSSStyleDeclaration, zoom: number): DOMRect | null {
  const lengths = /^inset\((.*)\)/.exec(style.clipPath)?.[1];
  if (!lengths) return null;
  const [top = 0, right = top, bottom = top, left = right] = wordsOf(lengths).map((length) => pixels(length) * zoom);
  return new DOMRect(box.x + left, box.y + top, box.width - left - right, box.height - top - bottom);
}

/** Draws the sharp shadows of a box, which carry meaning. Blurred ones only decorate, and are left out. */
function drawShadows(outline: Outline, style: CSSStyleDeclaration, zoom: number, define: Define) {
  const border = pixels(style.borderTopWidth) * zoom;
  let outer = "";
  let inset = "";
  for (const [, colour = "", lengths = ""] of style.boxShadow.matchAll(COLOURED)) {
    const [dx, dy, blur, spread = 0] = wordsOf(lengths).map((length) => pixels(length) * zoom);
    if (blur) continue;

    if (lengths.includes("inset")) {
      const shadow = filled(outline() + outline(-border - spread, dx, dy), colour);
      inset += clipped(shadow, outline(-border), define);
    } else {
      outer = filled(outline(spread, dx, dy) + outline(), colour) + outer;
    }
  }
  return { outer, inset };
}

/**
 * Draws the borders of a box. If it has all four, and the top and the left one are equal, one path goes all around, and
 * only the sides that differ are added.
 */
function drawBorders(box: DOMRect, radius: number, outline: Outline, style: CSSStyleDeclaration, zoom: number): string {
  const { x, y, right, bottom } = box;
  const isClosed = [style.borderTopWidth, style.borderRightWidth, style.borderBottomWidth].every(
    (width) => pixels(width) > 0,
  );
  const isAround = isClosed && style.borderTop === style.borderLeft;

  // `path` gets half of the thickness, because a stroke is centred on its path.
  const drawSide = (side: "Top" | "Right" | "Bottom" | "Left", path: (half: number) => string) => {
    const thickness = pixels(style[`border${side}Width`]) * zoom;
    const isDrawnAlready = isAround && side !== "Top" && style[`border${side}`] === style.borderTop;
    if (thickness === 0 || isDrawnAlready) return "";

    const dashes = style[`border${side}Style`] === "dashed" && `${3 * thickness} ${2 * thickness}`;
    const line = { ...paint("stroke", style[`border${side}Color`]), "stroke-width": thickness };
    return tag("path", { d: path(thickness / 2), fill: "none", ...line, "stroke-dasharray": dashes });
  };

  return (
    drawSide("Top", (half) => (isAround ? outline(-half) : `M${x} ${y + half}H${right}`)) +
    drawSide("Left", (half) => `M${x + half} ${y + radius}V${bottom - radius}`) +
    drawSide("Right", (half) => `M${right - half} ${y + radius}V${bottom - radius}`) +
    drawSide("Bottom", (half) => `M${x + radius} ${bottom - half}H${right - radius}`)
  );
}

const wordsOf = (text: string): string[] => text.trim().split(" ");

export const clipped = (markup: string, d: string, define: Define): string =>
  markup && tag("g", { "clip-path": define("clipPath", {}, tag("path", { d })) }, markup);

/** Draws a linear gradient that has an angle, and a position for each stop. The pictures use these for hatching. */
function drawGradient(
  { x, y, width, height }: DOMRect,
  radius: number,
  style: CSSStyleDeclaration,
  define: Define,
): string {
  const [, repeats, degrees, list] = /^(repeating-)?linear-gradient\((\d+)deg,(.*)/.exec(style.backgroundImage) ?? [];
  if (!list) return "";

  const angle = (Number(degrees) * Math.PI) / 180;
  const dx = Math.sin(angle);
  const dy = -Math.cos(angle);
  const across = Math.abs(width * dx) + Math.abs(height * dy);

  const stops: { hex: string; alpha: number; at: number }[] = [];
  for (const [, colour = "", positions = ""] of list.matchAll(COLOURED)) {
    for (const position of wordsOf(positions)) stops.push({ ...colourOf(colour), at: pixels(position, across) });
  }

  // A repeating gradient ends at its last stop, and any other at the far corner of the box.
  const length = (repeats && stops.at(-1)?.at) || across;
  const stopTags = stops.map(({ hex, alpha, at }) =>
    tag("stop", { offset: at / length, "stop-color": hex, "stop-opacity": alpha }),
  );
  const line = { x1: x, y1: y, x2: x + dx * length, y2: y + dy * length };
  const fill = define(
    "linearGradient",
    { gradientUnits: "userSpaceOnUse", spreadMethod: "repeat", ...line },
    stopTags.join(""),
  );

  // A background that is lower than its box is a band through the middle.
  const band = pixels(style.backgroundSize.split(" ")[1] ?? "", height) || height;
  return tag("path", { d: rectanglePath(x, y + (height - band) / 2, width, band, radius), fill });
}
