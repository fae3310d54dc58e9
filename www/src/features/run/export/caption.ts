// Puts a margin around a traced picture, and its caption below it.

import { escaped } from "@splitbrain/shared/escape.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { type Drawing, tag } from "./svg.js";

const MARGIN = 12;
const INDENT = 8;
const TYPE_SIZE = 16;
const LINE_HEIGHT = 22;

/** Returns the drawing with a margin, and with its title as a caption in the colour `textColour`. */
export function captioned(drawing: Drawing, textColour: string): Drawing {
  const measure = (text: string) => textWidth(text, `${TYPE_SIZE}px ${FONT}`);
  const fits = (text: string) => measure(text) <= drawing.width - 2 * INDENT;
  const lines = wrap(drawing.title, fits).map((line, i) => {
    const place = { x: INDENT, y: drawing.height + LINE_HEIGHT * (i + 1) };
    const length = { textLength: measure(line), lengthAdjust: "spacingAndGlyphs" };
    return tag("text", { ...place, ...length, "font-size": TYPE_SIZE, fill: textColour }, escaped(line));
  });

  return {
    ...drawing,
    width: drawing.width + 2 * MARGIN,
    height: drawing.height + LINE_HEIGHT * lines.length + 2 * MARGIN + INDENT,
    markup: tag("g", { transform: `translate(${MARGIN} ${MARGIN})` }, drawing.markup + lines.join("")),
  };
}

/** Breaks a text into lines at spaces, and within a word that is longer than a line. */
export function wrap(text: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  for (const word of text.match(/\S+/g) ?? []) {
    const pieces = fits(word) ? [word] : [...word];
    for (const [i, piece] of pieces.entries()) {
      const space = i === 0 ? " " : "";
      const longer = `${lines.at(-1)}${space}${piece}`;
      if (lines.length > 0 && fits(longer)) lines[lines.length - 1] = longer;
      else lines.push(piece);
    }
  }
  return lines;
}
