// Translates the colours, background, border and shadows of a CSS box to SVG.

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
  let colour = colours.get(css);
  if (!colour) {
    const ink = newCanvas(1, 1);
    ink.fillStyle = css === "none" ? "transparent" : css;
    ink.fillRect(0, 0, 1, 1);
    const rgba = new DataView(ink.getImageData(0, 0, 1, 1).data.buffer).getUint32(0);
    colour = { hex: `#${(rgba >>> 8).toString(16).padStart(6, "0")}`, alpha: (rgba & 255) / 255 };
    colours.set(css, colour);
  }
  return colour;
}

export function paint(what: "fill" | "stroke", css: string, opacity = 1): Attributes {
  const { hex, alpha } = colourOf(css);
  return alpha === 0
    ? { [what]: "none" }
    : { [what]: hex, [`${what}-opacity`]: alpha * opacity < 1 && alpha * opacity };
}

export const filled = (d: string, css: string): string =>
  colourOf(css).alpha > 0 ? tag("path", { d, ...paint("fill", css), "fill-rule": "evenodd" }) : "";

/** Draws a box without its content. `zoom` converts the lengths in `style` to those of `box`. */
export function drawBox(box: DOMRect, style: CSSStyleDeclaration, zoom: number, define: Define): string {
  const { x, y, width, height, right, bottom } = box;
  const radius = pixels(style.borderTopLeftRadius, width / zoom) * zoom;
  const outline = (grown = 0, dx = 0, dy = 0) =>
    rectanglePath(x + dx - grown, y + dy - grown, width + 2 * grown, height + 2 * grown, radius && radius + grown);
  const border = pixels(style.borderTopWidth) * zoom;

  let drawn = filled(outline(), style.backgroundColor) + drawGradient(box, radius, style, define);
  for (const [, colour = "", lengths = ""] of style.boxShadow.matchAll(COLOURED)) {
    const [dx, dy, blur, spread = 0] = lengths
      .trim()
      .split(" ")
      .map((length) => pixels(length) * zoom);
    // Sharp shadows carry meaning, and blurred ones only decorate.
    if (blur) continue;
    if (lengths.includes("inset")) {
      const shadow = filled(outline() + outline(-border - spread, dx, dy), colour);
      drawn += clipped(shadow, outline(-border), define);
    } else drawn = filled(outline(spread, dx, dy) + outline(), colour) + drawn;
  }

  const drawBorder = (side: "Top" | "Right" | "Bottom" | "Left", path: (half: number) => string) => {
    const thickness = pixels(style[`border${side}Width`]) * zoom;
    if (thickness === 0) return "";
    const dashes = style[`border${side}Style`] === "dashed" && `${3 * thickness} ${2 * thickness}`;
    const line = { ...paint("stroke", style[`border${side}Color`]), "stroke-width": thickness };
    return tag("path", { d: path(thickness / 2), fill: "none", ...line, "stroke-dasharray": dashes });
  };
  const isAround = border > 0 && style.borderTop === style.borderLeft;
  drawn += drawBorder("Top", (half) => (isAround ? outline(-half) : `M${x} ${y + half}H${right}`));
  for (const [side, path] of [
    ["Left", (half: number) => `M${x + half} ${y + radius}V${bottom - radius}`],
    ["Right", (half: number) => `M${right - half} ${y + radius}V${bottom - radius}`],
    ["Bottom", (half: number) => `M${x + radius} ${bottom - half}H${right - radius}`],
  ] as const)
    if (!isAround || style[`border${side}`] !== style.borderTop) drawn += drawBorder(side, path);
  return drawn;
}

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
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const across = Math.abs(width * dx) + Math.abs(height * dy);
  const stops = [...list.matchAll(COLOURED)].flatMap(([, colour = "", positions = ""]) =>
    positions
      .trim()
      .split(" ")
      .map((position) => ({ ...colourOf(colour), at: pixels(position, across) })),
  );
  const length = (repeats && stops.at(-1)?.at) || across;
  const fill = define(
    "linearGradient",
    { gradientUnits: "userSpaceOnUse", spreadMethod: "repeat", x1: x, y1: y, x2: x + dx * length, y2: y + dy * length },
    stops
      .map(({ hex, alpha, at }) => tag("stop", { offset: at / length, "stop-color": hex, "stop-opacity": alpha }))
      .join(""),
  );
  const band = pixels(style.backgroundSize.split(" ")[1] ?? "", height) || height;
  return tag("path", { d: rectanglePath(x, y + (height - band) / 2, width, band, radius), fill });
}
