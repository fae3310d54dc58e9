// The label of a protocol's node: its text, cut to the room that it has, and its place.

import { cut } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import type { Point } from "../../../model/geometry/geometry.js";
import type { Layout } from "../../../model/geometry/layout.js";
import { labelOf } from "../../../model/geometry/protocol.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { shortName, textWidth } from "../../../ui/dom/measure.js";

/** A node with a smaller radius has room only for its name. */
export const MIN_RADIUS_FOR_DETAILS = 26;

export function labelFor(layout: Layout, node: Node) {
  const { x, y, from, to } = labelOf(layout, node.id);
  const isSmall = layout.nodeR < MIN_RADIUS_FOR_DETAILS;
  const size = isSmall || layout.width < 420 ? 11.5 : 13;
  const text = fitted([isSmall && faultOf(node), node.shown?.role].filter(Boolean).join(" · "), to - from, size);
  const width = widthOf(text, size);
  // A long label moves away from the edge of the stage.
  const middle = Math.min(Math.max(x, from + width / 2), to - width / 2);
  return { text, size, width, x: middle, y };
}

/** A name is not made smaller than this to fit into its node. */
const MIN_NAME_SIZE = 10.5;
/** Bold text is about so much wider. */
const BOLD = 1.15;

/**
 * Returns a node's name as it is drawn. One that is too long for the circle gets a plate of the width `plate`, which is
 * else 0.
 */
export function nameFor({ nodeR: r, at, width }: Layout, { id, name }: Node) {
  const usual = Math.max(7, Math.min(20, r * (r < 18 ? 0.8 : 0.55)));
  if (name.length <= 3) return { text: name, size: usual, plate: 0 };
  const fitting = Math.min(usual, (usual * 1.75 * r) / (BOLD * widthOf(name, usual)));
  const size = Math.min(usual, MIN_NAME_SIZE);
  if (fitting >= size) return { text: name, size: fitting, plate: 0 };
  const { x, y } = at.get(id) as Point;
  const beside = [...at].filter(([other, place]) => other !== id && Math.abs(place.y - y) < r + size);
  const room = Math.min(2 * x, 2 * (width - x), ...beside.map(([, place]) => Math.abs(place.x - x))) - 14;
  const text = shortName(name, (short) => BOLD * widthOf(short, size) <= room);
  return { text, size, plate: BOLD * widthOf(text, size) + 12 };
}

/** Returns why a node does not work, in a word or two such as `crashed`; empty if it works. */
export const faultOf = ({ status, stalled }: Node): string =>
  status === "down" ? "crashed" : status === "paused" ? "paused" : stalled ? "disk stalled" : "";

/** Returns the width of a text at the font size `size`, both in pixels. */
export const widthOf = (text: string, size: number) => textWidth(text, `${size}px ${FONT}`);

/**
 * Cuts a text to `width` pixels at the font size `size`. Returns an empty text if it must be cut and fewer than three
 * characters fit.
 */
export function fitted(text: string, width: number, size: number): string {
  // No letter is narrower than a quarter of its size.
  let shown = cut(text, Math.ceil((4 * width) / size));
  for (let shownWidth = widthOf(shown, size); shownWidth > width && shown.length > 1; shownWidth = widthOf(shown, size))
    shown = cut(shown, Math.min(shown.length - 1, Math.ceil((shown.length * width) / shownWidth)));
  return shown !== text && shown.length < 4 ? "" : shown;
}
