// Where a message on its way is drawn. This depends only on the message and the time shown, so seeking needs no
// animation state.

import type { Flight } from "@splitbrain/shared/internal/engine.js";
import { bearing, between, distance, type Point } from "./geometry.js";

export interface Pose {
  readonly at: Point;
  /** 0 to 1. Messages that will be lost fade out half-way. */
  readonly opacity: number;
  /** Direction of travel, radians clockwise from the top. */
  readonly heading: number;
}

/** Where a message waits that its link holds, as a part of its way. It has not set off. */
const HELD = 0.22;
/** Where a message that will be lost disappears, as a part of its way. */
export const LOSS_POINT = 0.56;

/**
 * Returns the part of its way that a message has travelled at `now`, 0 to 1. It moves evenly from `legFrom`
 * (thousandths of the way) at the time `legSince` until it arrives. A message that its link holds has no `arrivesAt`,
 * and stands still.
 */
export function travelled(flight: Pick<Flight, "legFrom" | "legSince" | "arrivesAt">, now: number): number {
  const from = flight.legFrom / 1000;
  if (flight.arrivesAt === null) return from || HELD;
  const duration = flight.arrivesAt - flight.legSince;
  return duration <= 0 ? 1 : from + (1 - from) * Math.min(1, Math.max(0, (now - flight.legSince) / duration));
}

/**
 * Returns where a message starts and ends, as fractions of the line between two nodes. `insets` are the gaps there, in
 * pixels.
 */
export function ends(from: Point, to: Point, insets: readonly [number, number]): [number, number] {
  const length = distance(from, to) || 1;
  return [Math.min(0.45, insets[0] / length), 1 - Math.min(0.45, insets[1] / length)];
}

/**
 * Returns where a message is drawn at `now` (microseconds). `insets` are the gaps in pixels between its path and the
 * nodes at `from` and `to`. Returns null once a lost message has faded out.
 */
export function poseOf(
  flight: Flight,
  now: number,
  from: Point,
  to: Point,
  insets: readonly [number, number],
): Pose | null {
  const part = travelled(flight, now);
  if (flight.lost && part >= LOSS_POINT) return null;
  const length = distance(from, to) || 1;
  const [start, end] = ends(from, to, insets);
  // Each direction keeps to its own side of the line, so that messages that meet do not cover each other.
  const sideGap = 5;
  const offset = { x: (-(to.y - from.y) / length) * sideGap, y: ((to.x - from.x) / length) * sideGap };
  const onLine = between(from, to, start + (end - start) * part);
  return {
    at: { x: onLine.x + offset.x, y: onLine.y + offset.y },
    opacity: flight.lost ? Math.max(0, 1 - part / LOSS_POINT) : 1,
    heading: bearing(from, to),
  };
}
