// Writes plain SVG. It has no style sheet, no HTML and no `dominant-baseline`, which editors and slide programs ignore.

import { escaped } from "@splitbrain/shared/escape.js";
import { n } from "../../../model/geometry/geometry.js";
import { FONT } from "../../../ui/dom/canvas.js";

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Drawing extends Size {
  readonly markup: string;
  /** The background colour. */
  readonly ground: string;
  /** For screen readers. */
  readonly title: string;
}

/** An attribute that is false or empty is left out. */
export type Attributes = Record<string, string | number | false>;

/** Returns an element. It escapes the attributes, but `content` is markup. */
export function tag(name: string, attributes: Attributes, content = ""): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    if (value === false || value === "") return "";
    const text = typeof value === "number" ? Number(value.toFixed(2)) : escaped(value);
    return ` ${key}="${text}"`;
  });
  const rest = content ? `>${content}</${name}>` : "/>";
  return `<${name}${written.join("")}${rest}`;
}

export function rectanglePath(x: number, y: number, width: number, height: number, radius = 0): string {
  const r = Math.min(radius, width / 2, height / 2);
  if (r <= 0) return `M${n(x)} ${n(y)}h${n(width)}v${n(height)}h${n(-width)}Z`;

  // The path goes clockwise from the top edge. Each line is an edge with the corner after it.
  const corner = (dx: number, dy: number) => `a${n(r)} ${n(r)} 0 0 1 ${n(dx)} ${n(dy)}`;
  return (
    `M${n(x + r)} ${n(y)}H${n(x + width - r)}${corner(r, r)}` +
    `V${n(y + height - r)}${corner(-r, r)}` +
    `H${n(x + r)}${corner(-r, -r)}` +
    `V${n(y + r)}${corner(r, -r)}Z`
  );
}

export function svgDocument({ width, height, markup, ground, title }: Drawing): string {
  const root = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}`, role: "img" };
  const content = tag("title", {}, escaped(title)) + tag("rect", { width, height, fill: ground }) + markup;
  return `${tag("svg", { ...root, "font-family": FONT, "xml:space": "preserve" }, content)}\n`;
}
