// Interprets the drag of a message. Dropped on its path, it arrives sooner or later. Dropped on its receiver, it
// arrives now. Dropped just before the receiver, it is held. Dropped away from its path, it is lost.

import { span } from "@splitbrain/shared/format.js";
import type { Action, Flight } from "@splitbrain/shared/internal/engine.js";
import { ends, travelled } from "./geometry/flight.js";
import { distance, type Point, side } from "./geometry/geometry.js";

/** The line of a message between two nodes, and how far from them it leaves and arrives. */
export interface Line {
  readonly from: Point;
  readonly to: Point;
  readonly insets: readonly [number, number];
}

/** This far from its line a message is thrown away, in pixels. */
const ASIDE = 44;
/** This near to the edge of its receiver it is held there, in pixels; and where that is on its way. */
const HOLD_DISTANCE = 18;
export const HOLD_PART = 0.95;
/** A message that is moved by less stays as it is, in pixels. */
const STILL = 5;

export interface DragResult {
  readonly actions: readonly Action[];
  /** What will happen, without the names of the message and its nodes. */
  readonly words: string;
}

/**
 * Returns the actions for dragging a message from `drag.from` to `drag.to`, with a description. `now` is the time
 * shown, in microseconds, and `receiver` is the name of the message's receiver.
 */
export function dragResult(
  flight: Flight,
  now: number,
  line: Line,
  drag: { from: Point; to: Point },
  receiver: string,
): DragResult {
  /** Returns the result that does each of `fates` to the message, described by `words`. */
  const result = (words: string, ...fates: Extract<Action, { do: "flight" }>["fate"][]): DragResult => ({
    words,
    actions: fates.map((fate) => ({ do: "flight", flight: flight.id, fate })),
  });
  const { part, pixelsLeft } = project(line, drag.to);
  if (distance(drag.to, line.to) < line.insets[1]) return result("arrives now", "deliver");
  if (isAside(line, drag.to)) return result("is lost", "drop");
  if (distance(drag.from, drag.to) < STILL) return result("stays as it is");
  // A message without a time of arrival is held.
  if (flight.arrivesAt === null) return result("goes on from here", "release");
  if (flight.lost) return result("will still be lost");
  const { hurry, delay } = retimed(flight, now, pixelsLeft < HOLD_DISTANCE ? HOLD_PART : part);
  const fates = hurry > 0 ? [{ hurry }] : delay > 0 ? [{ delay }] : [];
  if (pixelsLeft < HOLD_DISTANCE) return result(`waits just before ${receiver} until you release it`, ...fates, "hold");
  if (fates.length === 0) return result("stays as it is");
  return result(hurry > 0 ? `arrives ${span(hurry)} sooner` : `arrives ${span(delay)} later`, ...fates);
}

/**
 * Returns how many microseconds sooner or later a message arrives if it is moved to the fraction `part` of its path at
 * `now`.
 */
export function retimed(flight: Flight, now: number, part: number): { hurry: number; delay: number } {
  const remaining = Math.max(0, (flight.arrivesAt ?? now) - now);
  const newRemaining = Math.round((remaining * (1 - part)) / Math.max(0.02, 1 - travelled(flight, now)));
  return { hurry: Math.max(0, remaining - newRemaining), delay: Math.max(0, newRemaining - remaining) };
}

/** Whether a point is so far from a message's line that the message is thrown away there. */
export function isAside({ from, to }: Pick<Line, "from" | "to">, point: Point): boolean {
  return Math.abs(side(from, to, point)) > ASIDE * distance(from, to);
}

/**
 * Projects a point onto a message's path. Returns the fraction travelled (negative behind the sender) and the pixels
 * left.
 */
function project({ from, to, insets }: Line, point: Point): { part: number; pixelsLeft: number } {
  const length = distance(from, to) || 1;
  const pixelsAlong = ((point.x - from.x) * (to.x - from.x) + (point.y - from.y) * (to.y - from.y)) / length;
  const [start, end] = ends(from, to, insets);
  const part = Math.min(0.99, (pixelsAlong / length - start) / (end - start));
  return { part, pixelsLeft: end * length - pixelsAlong };
}
