// What the diagram is drawn with: the part of a canvas that it needs, or the same as the text of an SVG picture.

import { n as rounded } from "../../model/geometry/geometry.js";

type Canvas = CanvasRenderingContext2D;

/** The members of a canvas that `SvgInk` has too. */
export type Ink = Pick<Canvas, keyof Canvas & keyof SvgInk>;

const ANCHORS: Record<CanvasTextAlign, string> = {
  left: "start",
  start: "start",
  center: "middle",
  right: "end",
  end: "end",
};

/** Escapes a text for XML. */
const escaped = (text: string) =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** Returns the SVG path around a rectangle. */
const rectanglePath = (x: number, y: number, width: number, height: number) =>
  `M${rounded(x)} ${rounded(y)}h${rounded(width)}v${rounded(height)}h${rounded(-width)}Z`;

/** Draws like a canvas, and writes down what it draws. */
export class SvgInk {
  fillStyle: Canvas["fillStyle"] = "#000";
  strokeStyle: Canvas["strokeStyle"] = "#000";
  font = "11px sans-serif";
  globalAlpha = 1;
  lineWidth = 1;
  textAlign: CanvasTextAlign = "left";
  textBaseline: CanvasTextBaseline = "middle";
  readonly #measure: (text: string, font: string) => TextMetrics;
  readonly #parts: string[] = [];
  #path = "";
  #dash = "";
  #rects = { style: "", path: "" };

  /** `measure` measures a text in a font, which needs a real canvas. */
  constructor(measure: (text: string, font: string) => TextMetrics) {
    this.#measure = measure;
  }

  beginPath(): void {
    this.#path = "";
  }
  moveTo(x: number, y: number): void {
    this.#path += `M${rounded(x)} ${rounded(y)}`;
  }
  lineTo(x: number, y: number): void {
    this.#path += `L${rounded(x)} ${rounded(y)}`;
  }
  closePath(): void {
    this.#path += "Z";
  }
  rect(x: number, y: number, width: number, height: number): void {
    this.#path += rectanglePath(x, y, width, height);
  }
  /** Adds a whole circle to the path. Unlike a canvas, it takes no angles. */
  arc(x: number, y: number, radius: number): void {
    const r = rounded(radius);
    this.#path += `M${rounded(x - radius)} ${rounded(y)}a${r} ${r} 0 1 0 ${rounded(2 * radius)} 0a${r} ${r} 0 1 0 ${rounded(-2 * radius)} 0Z`;
  }
  setLineDash(dash: Iterable<number>): void {
    this.#dash = [...dash].join(" ");
  }
  measureText(text: string): TextMetrics {
    return this.#measure(text, this.font);
  }
  /** Writes the current path as a filled SVG path. */
  fill(): void {
    this.#add(`<path d="${this.#path}" fill="${this.fillStyle}"${this.#opacity}/>`);
  }
  /** Writes the current path as an SVG outline, with the current colour, width and dashes. */
  stroke(): void {
    const dash = this.#dash && ` stroke-dasharray="${this.#dash}"`;
    this.#add(
      `<path d="${this.#path}" fill="none" stroke="${this.strokeStyle}" stroke-width="${rounded(this.lineWidth)}"${dash}${this.#opacity}/>`,
    );
  }
  /** Draws a filled rectangle. Consecutive rectangles of one style are buffered, and written as one path. */
  fillRect(x: number, y: number, width: number, height: number): void {
    const style = `fill="${this.fillStyle}"${this.#opacity}`;
    if (style !== this.#rects.style) this.#flush();
    this.#rects = { style, path: this.#rects.path + rectanglePath(x, y, width, height) };
  }
  /** Writes an SVG text. Of `font` it uses only the weight and the size, and it always centres the text vertically. */
  fillText(text: string, x: number, y: number): void {
    const [, weight = "", size = "11"] = /^(\d+ )?([\d.]+)px/.exec(this.font) ?? [];
    const bold = weight && ` font-weight="${weight.trim()}"`;
    const alignment = `text-anchor="${ANCHORS[this.textAlign]}" dominant-baseline="central"`;
    this.#add(
      `<text x="${rounded(x)}" y="${rounded(y)}" font-size="${size}"${bold} ${alignment} fill="${this.fillStyle}"${this.#opacity}>${escaped(text)}</text>`,
    );
  }

  /** Appends an SVG element, after any rectangles that are still buffered. */
  #add(part: string): void {
    this.#flush();
    this.#parts.push(part);
  }

  /** Writes the rectangles that `fillRect` has buffered as one SVG path. */
  #flush(): void {
    const { path, style } = this.#rects;
    this.#rects = { style: "", path: "" };
    if (path) this.#parts.push(`<path d="${path}" ${style}/>`);
  }

  /** The SVG attribute for `globalAlpha`, with a space before it; empty if the ink is opaque. */
  get #opacity(): string {
    return this.globalAlpha < 1 ? ` opacity="${Math.round(this.globalAlpha * 100) / 100}"` : "";
  }

  /** Returns the finished SVG document. `ground` is the background colour, and `title` is for screen readers. */
  picture(width: number, height: number, ground: string, title: string): string {
    this.#flush();
    const size = `width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
    const content = `<title>${escaped(title)}</title><rect width="100%" height="100%" fill="${ground}"/>${this.#parts.join("")}`;
    return `<svg xmlns="http://www.w3.org/2000/svg" ${size} role="img" font-family="system-ui, sans-serif">${content}</svg>\n`;
  }
}
