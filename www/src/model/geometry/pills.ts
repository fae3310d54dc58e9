// The places of messages that are drawn as pills with their names. A pill steps aside where another one is, so that
// both can be read.

import type { Point } from "./geometry.js";

export const PILL_HEIGHT = 20;
/**
 * The most messages that are drawn with a label (a pill). More labels would cover each other, so further messages are
 * drawn as dots.
 */
const MAX_PILLS = 40;
/** The rows in which a pill looks for room, counted from its own place. */
const ROWS = [0, 1, -1, 2, -2];

interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle, given by its centre. */
export interface Area extends Size {
  readonly at: Point;
}

export interface Wanted extends Area {
  /** The direction in which the pill steps aside first: 1 is down. */
  readonly first: 1 | -1;
}

/**
 * Returns the centre of each pill, within `room`; null for a pill that finds no place. No pill covers another one or an
 * area in `forbidden`. A pill covers an area in `avoided` only if it has no other place. Earlier pills choose first.
 */
export function spread(
  pills: readonly Wanted[],
  room: Size,
  forbidden: readonly Area[],
  avoided: readonly Area[] = [],
): (Point | null)[] {
  const taken = [...forbidden];
  return pills.map(({ at, width, height, first }) => {
    if (taken.length >= forbidden.length + MAX_PILLS) return null;
    const x = Math.min(Math.max(at.x, width / 2 + 2), room.width - width / 2 - 2);
    /** Whether this pill, centred at the height `y`, stays clear of the area `other`. */
    const isClear = (y: number, other: Area) =>
      Math.abs(other.at.y - y) >= (other.height + height) / 2 + 1 ||
      Math.abs(other.at.x - x) >= (other.width + width) / 2 + 2;
    /** Whether this pill, centred at the height `y`, is inside the room and covers no area that is taken. */
    const isFree = (y: number) =>
      y > height / 2 && y < room.height - height / 2 && taken.every((other) => isClear(y, other));
    const free = ROWS.map((row) => at.y + row * first * (height + 2)).filter(isFree);
    const y = free.find((y) => avoided.every((other) => isClear(y, other))) ?? free[0];
    if (y === undefined) return null;
    taken.push({ at: { x, y }, width, height });
    return { x, y };
  });
}
