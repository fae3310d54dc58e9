// What happens to a message that is pulled to another point: on its line it arrives sooner or later, on its receiver now, and off the line never.

import type { Action, Flight } from "splitbrain";
import { span } from "../parse-and-format/format.js";
import { ends, travelled } from "../stage-geometry/flight.js";
import { distance, type Point, side } from "../stage-geometry/geometry.js";

/** The line of a message between two nodes, and how far from them it leaves and arrives. */
export interface Line {
  readonly from: Point;
  readonly to: Point;
  readonly insets: readonly [number, number];
}

/** This far from its line a message is thrown away, in pixels. */
const ASIDE = 44;
/** This near to the edge of its receiver it is held there, in pixels; and where that is on its way. */
const DOOR = 18;
export const DOOR_PART = 0.95;
/** A message that is moved by less stays as it is, in pixels. */
const STILL = 5;

export interface Pull {
  readonly actions: readonly Action[];
  /** What will happen, without the names of the message and its nodes. */
  readonly words: string;
}

/**
 * Returns the actions for dragging a message from `by.from` to `by.to`, with a description. `now` is the time shown, in
 * microseconds, and `receiver` is the name of the message's receiver.
 */
export function pull(flight: Flight, now: number, line: Line, by: { from: Point; to: Point }, receiver: string): Pull {
  /** Returns the result that does each of `fates` to the message, described by `words`. */
  const does = (words: string, ...fates: Extract<Action, { do: "flight" }>["fate"][]): Pull => ({
    words,
    actions: fates.map((fate) => ({ do: "flight", flight: flight.id, fate })),
  });
  const { part, left } = along(line, by.to);
  if (distance(by.to, line.to) < line.insets[1]) return does("arrives now", "deliver");
  if (isAside(line, by.to)) return does("is lost", "drop");
  if (distance(by.from, by.to) < STILL) return does("stays as it is");
  if (flight.arrivesAt === null) return does("goes on from here", "release");
  if (flight.lost) return does("will still be lost");
  const { hurry, delay } = retimed(flight, now, left < DOOR ? DOOR_PART : part);
  const fates = hurry > 0 ? [{ hurry }] : delay > 0 ? [{ delay }] : [];
  if (left < DOOR) return does(`waits at ${receiver}'s door until you release it`, ...fates, "hold");
  if (fates.length === 0) return does("stays as it is");
  return does(hurry > 0 ? `arrives ${span(hurry)} sooner` : `arrives ${span(delay)} later`, ...fates);
}

/** Returns how many microseconds sooner or later a message arrives if it is moved to the fraction `part` of its path at `now`. */
export function retimed(flight: Flight, now: number, part: number): { hurry: number; delay: number } {
  const rest = Math.max(0, (flight.arrivesAt ?? now) - now);
  const then = Math.round((rest * (1 - part)) / Math.max(0.02, 1 - travelled(flight, now)));
  return { hurry: Math.max(0, rest - then), delay: Math.max(0, then - rest) };
}

/** Whether a point is so far from a message's line that the message is thrown away there. */
export function isAside({ from, to }: Pick<Line, "from" | "to">, point: Point): boolean {
  return Math.abs(side(from, to, point)) > ASIDE * distance(from, to);
}

/** Projects a point onto a message's path. Returns the fraction travelled (negative behind the sender) and the pixels left. */
function along({ from, to, insets }: Line, point: Point): { part: number; left: number } {
  const length = distance(from, to) || 1;
  const on = ((point.x - from.x) * (to.x - from.x) + (point.y - from.y) * (to.y - from.y)) / length;
  const [start, end] = ends(from, to, insets);
  const part = Math.min(0.99, (on / length - start) / (end - start));
  return { part, left: end * length - on };
}
