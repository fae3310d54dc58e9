// The axis of the timeline, which its picture, the fault track and the chart of the clients share.

import type { View } from "../../model/view.js";

export interface Scale {
  /** Left and right end of the axis, in pixels. */
  readonly left: number;
  readonly right: number;
  /** Virtual time at the right end. */
  readonly end: number;
  /** Where texts end, in pixels: none stands on what a story has not reached yet. */
  readonly edge: number;
}

/** Converts the virtual time `at`, in microseconds, to an x position in pixels. */
export const xOf = (scale: Scale, at: number): number =>
  scale.left + ((scale.right - scale.left) * at) / Math.max(1, scale.end);

/** What the fault track shows, which lies over the top of the picture. */
export interface Track {
  /** In pixels. */
  readonly height: number;
  /** The times of the faults that need no mark besides. */
  readonly times: readonly (number | null)[];
}

export const furthest = ({ frame, now }: View): number => Math.max(frame.end.at, now);
