// The part of a canvas that the pictures need, as a writer of SVG.

import { escaped } from "@splitbrain/shared/escape.js";
import { n as rounded } from "../../../model/geometry/geometry.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { type Attributes, rectanglePath, tag } from "./svg.js";

type Canvas = CanvasRenderingContext2D;

/** The members of a canvas that `SvgContext` has too. */
export type DrawingContext = Pick<Canvas, keyof Canvas & keyof SvgContext>;

const ANCHORS: Record<CanvasTextAlign, string> = {
  left: "start",
  start: "start",
  center: "middle",
  right: "end",
  end: "end",
};

/** The distance from a canvas's baseline `middle` to the alphabetic one, in em. */
const MIDDLE = 0.28;

/** Draws like a canvas, and writes down what it draws. */
export class SvgContext {
  fillStyle: Canvas["fillStyle"] = "#000";
  strokeStyle: Canvas["strokeStyle"] = "#000";
  font = "11px sans-serif";
  globalAlpha = 1;
  lineWidth = 1;
  textAlign: CanvasTextAlign = "left";
  textBaseline: CanvasTextBaseline = "middle";
  readonly #parts: string[] = [];
  #path = "";
  #dash = "";
  #rects = { fill: "", alpha: 1, d: "" };

  beginPath(): void {
    this.#path = "";
  }
  moveTo(x: number, y: number): void {
    this.#path += `M${rounded(x)} ${rounded(y)}`;
  }
  lineTo(x: number, y: number): void {
    this.#path += `${this.#path ? "L" : "M"}${rounded(x)} ${rounded(y)}`;
  }
  bezierCurveTo(...coordinates: number[]): void {
    this.#path += `C${coordinates.map(rounded).join(" ")}`;
  }
  closePath(): void {
    this.#path += "Z";
  }
  rect(x: number, y: number, width: number, height: number): void {
    this.#path += rectanglePath(x, y, width, height);
  }
  /** Adds a rounded rectangle. Unlike a canvas, it takes only one radius for all four corners. */
  roundRect(x: number, y: number, width: number, height: number, radius?: unknown): void {
    this.#path += rectanglePath(x, y, width, height, Number(radius ?? 0));
  }
  /** Adds a clockwise arc in three parts, because rounding would distort an SVG arc of half a circle or more. */
  arc(x: number, y: number, radius: number, from: number, to: number): void {
    for (let third = 0; third <= 3; third++) {
      const angle = from + ((to - from) * third) / 3;
      this.#path += third === 0 ? "M" : `A${rounded(radius)} ${rounded(radius)} 0 0 1 `;
      this.#path += `${rounded(x + radius * Math.cos(angle))} ${rounded(y + radius * Math.sin(angle))}`;
    }
  }
  setLineDash(dash: Iterable<number>): void {
    this.#dash = [...dash].join(" ");
  }
  /** Measures a text. The result has only the field `width`. */
  measureText(text: string): TextMetrics {
    return { width: textWidth(text, this.font) } as TextMetrics;
  }
  fill(): void {
    this.#add("path", { d: this.#path, fill: `${this.fillStyle}` });
  }
  stroke(): void {
    const line = { stroke: `${this.strokeStyle}`, "stroke-width": this.lineWidth, "stroke-dasharray": this.#dash };
    this.#add("path", { d: this.#path, fill: "none", ...line });
  }
  /** Draws a filled rectangle. Consecutive rectangles of one style are buffered, and written as one path. */
  fillRect(x: number, y: number, width: number, height: number): void {
    const fill = `${this.fillStyle}`;
    const alpha = this.globalAlpha;
    if (fill !== this.#rects.fill || alpha !== this.#rects.alpha) this.#flush();
    this.#rects = { fill, alpha, d: this.#rects.d + rectanglePath(x, y, width, height) };
  }
  /** Writes an SVG text. Of `font` it uses only the weight and the size, and it always centres the text vertically. */
  fillText(text: string, x: number, y: number): void {
    const [, weight = "", size = "11"] = /^(?:(\d+) )?([\d.]+)px/.exec(this.font) ?? [];
    const font = { "font-size": size, "font-weight": weight, "text-anchor": ANCHORS[this.textAlign] };
    this.#add("text", { x, y: y + MIDDLE * Number(size), ...font, fill: `${this.fillStyle}` }, escaped(text));
  }

  /** Returns all that was drawn. */
  markup(): string {
    this.#flush();
    return this.#parts.join("");
  }

  /** Appends an SVG element, after any rectangles that are still buffered. */
  #add(name: string, attributes: Attributes, content?: string): void {
    this.#flush();
    this.#parts.push(tag(name, { ...attributes, opacity: this.globalAlpha < 1 && this.globalAlpha }, content));
  }

  /** Writes the rectangles that `fillRect` has buffered as one SVG path. */
  #flush(): void {
    const { d, fill, alpha } = this.#rects;
    if (d) this.#parts.push(tag("path", { d, fill, opacity: alpha < 1 && alpha }));
    this.#rects.d = "";
  }
}
