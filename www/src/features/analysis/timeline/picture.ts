// All that the timeline's canvas shows, and the heights of its parts: the lanes, the faults below them, and the axis at
// the bottom.

import type { Branch, Micros } from "@splitbrain/shared/internal/engine.js";
import type { MarkIndex } from "../../../model/mark-index.js";
import type { Theme } from "../../../ui/style/palette.js";
import type { Bar } from "./bars.js";
import type { Span } from "./compress.js";
import type { Lanes } from "./lanes-model.js";
import type { Scale } from "./scale.js";

export interface Picture extends Lanes {
  readonly width: number;
  readonly rows: Rows;
  /** The linear scale of the whole run. */
  readonly whole: Scale;
  readonly marks: MarkIndex;
  /** The faults that have a bar in the fault track, and so need no mark. */
  readonly faults: readonly Span[];
  readonly followed: Bar | undefined;
  readonly branches: readonly Branch[];
  readonly now: Micros;
  /** The furthest time that this branch has reached. */
  readonly known: Micros;
  /** Why the rest of the axis is hidden; null if it is not. */
  readonly hidden: string | null;
  /** Whether achievements get a mark. What a story brings about is not the visitor's. */
  readonly hasAchievements: boolean;
  readonly theme: Theme;
}

/** In pixels from the top. */
export interface Rows {
  readonly laneHeight: number;
  readonly faultsTop: number;
  readonly faultHeight: number;
  /** The line of the axis. Its labels are below it. */
  readonly axis: number;
  readonly height: number;
}

const MAX_LANE_HEIGHT = 60;
/** A timeline lower than this is a phone's. */
const LOW = 80;
/** A timeline lower than this has no lanes. */
export const MIN_HEIGHT_FOR_LANES = 50;

export function rowsOf(
  height: number,
  { kind, nodes }: Pick<Lanes, "kind" | "nodes">,
  faultRows: number,
  isTouch: boolean,
): Rows {
  // Below the labels of the axis, the clients' lanes need room for the overview.
  const axis = height - (height < MIN_HEIGHT_FOR_LANES ? 20 : height < LOW ? 15 : kind === "clients" ? 23 : 17);
  const faultHeight = height < LOW ? 14 : isTouch ? 26 : faultRows > 1 ? 15 : 19;
  const faultsTop = axis - 3 - faultHeight * Math.max(1, faultRows);
  return {
    laneHeight: Math.min(MAX_LANE_HEIGHT, (faultsTop - 1) / Math.max(1, nodes.length)),
    faultsTop,
    faultHeight,
    axis,
    height,
  };
}

/** Returns the height of the middle of the lane with the number `lane`. The lanes stand on the faults. */
export const laneMiddle = ({ rows, nodes }: Pick<Picture, "rows" | "nodes">, lane: number): number =>
  rows.faultsTop - rows.laneHeight * (nodes.length - lane - 0.5);

/** Whether the lanes show only a part of the run. An overview of the whole then lies below them. */
export const isWindowed = ({ scale, known }: Pick<Picture, "scale" | "known">): boolean =>
  scale.start > 0 || scale.end < known;
