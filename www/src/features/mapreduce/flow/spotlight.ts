// The part of the picture that a stop of a demonstration is about. It gets a frame, and a narrow drawing scrolls to it.

import type { Box } from "../../../model/geometry/layout.js";
import type { Opened } from "../state.js";
import type { FlowLayout } from "./layout.js";

export interface Spotlight {
  /** A narrow drawing that has no room for all of these shows the first. */
  readonly on: readonly ("splits" | "maps" | "files" | "reduces" | "outputs")[];
  /** The number of the one task whose boxes are meant; otherwise all are. */
  readonly task?: number;
  readonly opens?: Opened;
}

/** The distance between the frame and its boxes. */
const MARGIN = 3;

/** Returns the frame around the boxes of a spotlight; null if the drawing has none of them. */
export function frameOf({ on, task }: Spotlight, layout: FlowLayout): Box | null {
  const boxes = on.flatMap((column) => (task === undefined ? layout[column].flat() : (layout[column][task] ?? [])));
  if (boxes.length === 0) return null;

  // A drawing that scrolls cuts off what is beside it.
  const side = layout.isDown ? 0 : MARGIN;
  const left = Math.min(...boxes.map(({ x }) => x)) - side;
  const right = Math.max(...boxes.map(({ x, width }) => x + width)) + side;
  const top = Math.min(...boxes.map(({ y }) => y)) - MARGIN;
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + MARGIN;
  return { x: left, y: top, width: right - left, height: bottom - top };
}
