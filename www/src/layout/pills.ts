// The places of messages that are drawn as pills with their names. A pill steps aside where another one is, so that both can be read.

import type { Point } from "./geometry.js";

export const PILL_HEIGHT = 20;
/** With more pills than this nobody reads them, and the later messages are dots. */
const MOST = 40;
/** The rows in which a pill looks for room, counted from its own place. */
const ROWS = [0, 1, -1, 2, -2];

export interface Wanted {
  readonly at: Point;
  readonly width: number;
  /** The direction in which the pill steps aside first: 1 is down. */
  readonly first: 1 | -1;
}

/** Returns the centre of each pill, within `room`; null for one that finds no place. Earlier pills keep their places. */
export function spread(
  pills: readonly Wanted[],
  room: { readonly width: number; readonly height: number },
): (Point | null)[] {
  const taken: { at: Point; width: number }[] = [];
  return pills.map(({ at, width, first }) => {
    if (taken.length >= MOST) return null;
    const x = Math.min(Math.max(at.x, width / 2 + 2), room.width - width / 2 - 2);
    const isFree = (y: number) =>
      y > PILL_HEIGHT / 2 &&
      y < room.height - PILL_HEIGHT / 2 &&
      taken.every(
        (other) =>
          Math.abs(other.at.y - y) >= PILL_HEIGHT + 1 || Math.abs(other.at.x - x) >= (other.width + width) / 2 + 2,
      );
    const y = ROWS.map((row) => at.y + row * first * (PILL_HEIGHT + 2)).find(isFree);
    if (y === undefined) return null;
    taken.push({ at: { x, y }, width });
    return { x, y };
  });
}
