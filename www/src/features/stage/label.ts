// The label of a protocol's node: its text, cut to the room that it has, and its place.

import { cut } from "@splitbrain/shared/format.js";
import type { Node } from "splitbrain";
import type { Layout } from "../../model/geometry/layout.js";
import { labelOf } from "../../model/geometry/protocol.js";
import { FONT } from "../../ui/dom/canvas.js";
import { textWidth } from "../../ui/dom/measure.js";

/** A node with a smaller radius has room only for its name. */
export const ROOMY = 26;

export function labelFor(layout: Layout, node: Node) {
  const { x, y, from, to } = labelOf(layout, node.id);
  const isSmall = layout.nodeR < ROOMY;
  const size = isSmall || layout.width < 420 ? 11.5 : 13;
  const text = fitted([isSmall && faultOf(node), node.shown?.role].filter(Boolean).join(" · "), to - from, size);
  const width = widthOf(text, size);
  // A long label moves away from the edge of the stage.
  const middle = Math.min(Math.max(x, from + width / 2), to - width / 2);
  return { text, size, width, x: middle, y };
}

/** Returns why a node does not work, in a word or two such as `crashed`; empty if it works. */
export const faultOf = ({ status, stalled }: Node): string =>
  status === "down" ? "crashed" : status === "paused" ? "paused" : stalled ? "disk stalled" : "";

/** Returns the width of a text at the font size `size`, both in pixels. */
export const widthOf = (text: string, size: number) => textWidth(text, `${size}px ${FONT}`);

/** Cuts a text to `width` pixels at the font size `size`. Returns an empty text if it must be cut and fewer than three characters fit. */
export function fitted(text: string, width: number, size: number): string {
  // No letter is narrower than a quarter of its size.
  let shown = cut(text, Math.ceil((4 * width) / size));
  for (let shownWidth = widthOf(shown, size); shownWidth > width && shown.length > 1; shownWidth = widthOf(shown, size))
    shown = cut(shown, Math.min(shown.length - 1, Math.ceil((shown.length * width) / shownWidth)));
  return shown !== text && shown.length < 4 ? "" : shown;
}
