// Translates HTML text to SVG, line by line as the browser has broken it.

import { escaped } from "@splitbrain/shared/escape.js";
import { boxOf } from "../../../ui/dom/box.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { paint, pixels } from "./boxes.js";
import { type Attributes, tag } from "./svg.js";

/** The distance from the middle of a line to its baseline, in em. Common fonts differ by a few hundredths. */
export const BASELINE_OFFSET = 0.35;

export interface Line {
  text: string;
  left: number;
  right: number;
  readonly middle: number;
}

export const fontOf = (style: CSSStyleDeclaration, zoom = 1): Attributes => ({
  "font-family": style.fontFamily.replaceAll('"', "'"),
  "font-size": pixels(style.fontSize) * zoom,
  "font-weight": style.fontWeight,
  "font-style": style.fontStyle !== "normal" && style.fontStyle,
  "letter-spacing": pixels(style.letterSpacing) * zoom || false,
  // An underline marks a link, which a picture does not have.
  "text-decoration": style.textDecorationLine === "line-through" && "line-through",
});

export const widthOf = (text: string, style: CSSStyleDeclaration): number =>
  textWidth(text, `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`);

export function drawLine({ text, left, right, middle }: Line, style: CSSStyleDeclaration, zoom: number): string {
  const place = { x: left, y: middle + BASELINE_OFFSET * pixels(style.fontSize) * zoom };
  // The length keeps the text in its box on a machine with other fonts.
  const length = { textLength: right - left, lengthAdjust: "spacingAndGlyphs" };
  const content = escaped(style.textTransform === "uppercase" ? text.toUpperCase() : text);
  return tag("text", { ...place, ...length, ...fontOf(style, zoom), ...paint("fill", style.color) }, content);
}

const characters = new Intl.Segmenter();

/**
 * Returns the lines of a text. If it runs past the right or the bottom of `limit`, it ends there with an ellipsis of
 * the width `dots`.
 */
export function linesOf(node: Text, parent: Element, limit: DOMRect | null, dots: number): Line[] {
  const lines: Line[] = [];
  const range = new Range();
  let spaces = "";
  for (const { segment, index } of characters.segment(node.data)) {
    range.setStart(node, index);
    range.setEnd(node, index + segment.length);
    const reported = [...range.getClientRects()].findLast(({ width }) => width > 0);
    if (!reported) continue;
    if (!segment.trim()) {
      spaces += " ";
      continue;
    }

    const { left, right, top, height } = boxOf(parent, reported);
    const middle = top + height / 2;
    const last = lines.at(-1);

    const isLastLine = limit && middle + 1.25 * height > limit.bottom;
    const isCutOff = isLastLine && (middle > limit.bottom || right > limit.right - dots);
    if (isCutOff) {
      if (last) {
        last.text += "…";
        last.right += dots;
      } else if (left <= limit.right - dots) {
        lines.push({ text: "…", left, right: left + dots, middle });
      }
      break;
    }

    const continuesLine = last && middle - last.middle < height / 2;
    if (continuesLine) {
      last.text += spaces + segment;
      last.left = Math.min(last.left, left);
      last.right = Math.max(last.right, right);
    } else {
      lines.push({ text: segment, left, right, middle });
    }
    spaces = "";
  }
  return lines;
}
