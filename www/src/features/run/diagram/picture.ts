// What the diagram shows, and where its times and lanes are. On a wide screen time runs to the right, as on the
// timeline below it. On a narrow one it runs down, because there the height has more room for it.

import type { Mark } from "@splitbrain/shared/internal/engine.js";
import type { CausalChain, DiagramCounts, DiagramOutage } from "@splitbrain/shared/internal/extras.js";
import { type Limits, panned, type TimeWindow } from "../../../ui/bar-chart/window.js";
import type { Theme } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import type { Events } from "./events.js";
import type { Line, Pixel } from "./shapes.js";

export interface Scale extends TimeWindow {
  readonly width: number;
  readonly height: number;
  readonly down: boolean;
  readonly lanes: number;
  /**
   * The room at the left for the names of lanes or, if time runs down, for the times, in pixels. The usual room suits a
   * run.
   */
  readonly left?: number;
}

/** A diagram narrower than this runs down. */
export const NARROW = 560;

/** A notable event. A `remark` is a few words at a place on a lane. */
export type Sign = Pick<Mark, "at" | "node" | "term" | "role" | "label"> & { readonly kind: Mark["kind"] | "remark" };

/**
 * A time axis that is not even, because idle time is squeezed. All other times of the picture are then places on this
 * axis.
 */
export interface Axis {
  ticks(scale: Scale): readonly { readonly at: number; readonly label: string }[];
  /** Returns the squeezed stretches in view, each with its real length as a label. */
  gaps(scale: Scale): readonly (TimeWindow & { readonly label: string })[];
  /** Converts a place on the axis to the real time in microseconds. */
  real(at: number): number;
}

export interface Lane {
  readonly node: number;
  readonly name: string;
}

export interface Picture {
  readonly scale: Scale;
  readonly theme: Theme;
  readonly lanes: readonly Lane[];
  /** The number of servers. They have the lowest numbers. */
  readonly servers: number;
  /** Whether messages have their names on them, as those of a user's protocol do. Otherwise they have letters. */
  readonly named?: boolean;
  /** Without an axis, time runs evenly. */
  readonly axis?: Axis;
  readonly marks: readonly Sign[];
  readonly outages: readonly DiagramOutage[];
  /** Draws what lies behind the lanes. */
  readonly backdrop?: (ctx: DrawingContext, picture: Picture) => void;
  /** Draws further marks, on top of the lanes. */
  readonly overlay?: (ctx: DrawingContext, picture: Picture) => void;
  readonly events: Events | null;
  readonly counts: DiagramCounts | null;
  /** The moment that the page shows. */
  readonly now: number;
  /** The furthest moment that is known. */
  readonly end: number;
  /** The event that is pointed at, with its causes and effects. */
  readonly highlight: { readonly place: number; readonly related: readonly number[] } | null;
  /** What led to a violation. */
  readonly chain?: CausalChain | null;
  /** The opacity of all other events while one is pointed at. By default they are pale. */
  readonly dimmedOpacity?: number;
}

/** Room for the names of lanes and for words on the one side, and for the times on the other, in pixels. */
const ACROSS = { names: 62, words: 22, times: 20, end: 10 };
const DOWN = { names: 24, words: 50, times: 0, end: 8 };

/** Returns the margins in pixels for the direction in which time runs. */
const margins = ({ down, left }: Scale) => {
  if (left === undefined) return down ? DOWN : ACROSS;
  return down ? { ...DOWN, words: left } : { ...ACROSS, names: left };
};

/** Returns the length of the time axis in pixels. */
export const length = (scale: Scale): number => {
  const { names, end } = margins(scale);
  return Math.max(1, (scale.down ? scale.height : scale.width) - names - end);
};

/** Converts a time in microseconds to a pixel on the time axis. */
export const along = (scale: Scale, at: number): number =>
  margins(scale).names + ((at - scale.from) / (scale.to - scale.from)) * length(scale);

/** Converts a pixel on the time axis to a time in microseconds. It is the inverse of `along`. */
export const timeAt = (scale: Scale, pixel: number): number =>
  scale.from + ((pixel - margins(scale).names) / length(scale)) * (scale.to - scale.from);

/** Returns the distance between two neighbouring lanes in pixels. */
export const gap = (scale: Scale): number => {
  const { words, times } = margins(scale);
  // The box may be smaller than its margins, and a canvas throws at a negative radius.
  return Math.max(1, (scale.down ? scale.width : scale.height) - words - times) / Math.max(1, scale.lanes);
};

/** The pixel of the middle of a lane, across the axis of time. */
export const across = (scale: Scale, lane: number): number => margins(scale).words + gap(scale) * (lane + 0.5);

/** Returns the index of the lane at a pixel across the time axis; null outside the lanes. */
export function laneAt(scale: Scale, pixel: number): number | null {
  const lane = Math.floor((pixel - margins(scale).words) / gap(scale));
  return lane >= 0 && lane < scale.lanes ? lane : null;
}

export const point = (scale: Scale, time: number, lane: number): Pixel => (scale.down ? [lane, time] : [time, lane]);

/**
 * Returns x, y, width and height of the rectangle that begins at the pixels `time` and `lane`, and is `size` long along
 * the time axis.
 */
export const rectangle = (scale: Scale, time: number, lane: number, size: number, thickness: number) =>
  [...point(scale, time, lane), ...point(scale, size, thickness)] as const;

/**
 * Returns the line across all lanes at the pixel `time`. It begins `overhang` pixels before the first lane's outer
 * edge.
 */
export const lineAcross = (scale: Scale, time: number, overhang = 0): Line => [
  point(scale, time, across(scale, -0.5) - overhang),
  point(scale, time, across(scale, scale.lanes - 0.5)),
];

// ── The stretch in view ──────────────────────────────────────────────────────────────────────────────────────────────

/** The diagram shows from 20 microseconds to an hour of a run, which has no end. */
export const LIMITS: Limits = { from: 0, to: Number.POSITIVE_INFINITY, shortest: 20, longest: 3_600e6, margin: 1 / 20 };

/** Returns the time window unchanged if it contains `at` (microseconds), else centred on `at`. */
export function revealed(timeWindow: TimeWindow, at: number): TimeWindow {
  const span = timeWindow.to - timeWindow.from;
  if (at >= timeWindow.from && at <= timeWindow.to) return timeWindow;
  return panned(timeWindow, LIMITS, at - timeWindow.from - span / 2);
}

/**
 * Scrolls the time window after the time shown has changed from `was` to `now` (microseconds), if `was` was in view.
 * With `reducedMotion` (reduced motion) the window jumps instead of gliding.
 */
export function followed(timeWindow: TimeWindow, was: number, now: number, reducedMotion: boolean): TimeWindow {
  const { from, to } = timeWindow;
  const span = to - from;
  if (was === now || was < from || was > to) return timeWindow;
  if (now >= from && now <= from + span * 0.9) return timeWindow;
  const animates = now > was && now - was < span / 4 && !reducedMotion;
  // Where `now` lies in the new window, as a fraction of its length.
  const position = animates ? 0.9 : now > was ? 0.15 : 0.5;
  return panned(timeWindow, LIMITS, now - from - span * position);
}
