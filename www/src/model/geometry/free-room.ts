// Finds room around the ring for what has no fixed place: a note, or a card that has to move.

import { type Box, overlap, padded } from "./geometry.js";
import type { Layout } from "./layout.js";
import { type Circles, HALO, isClear, type Size } from "./ring.js";

/** The room around a box, and the distance between the places that are tried, in pixels. */
export const GAP = 4;

/** Returns the box of least cost that covers no server and nothing in `taken`. An infinite cost rules a box out. */
export function freeBox(layout: Layout, size: Size, taken: readonly Box[], costOf: (box: Box) => number): Box | null {
  const room = roomOf(layout);
  const circles = circlesOf(layout);
  const isFree = (box: Box) => isClear(box, circles, HALO) && !taken.some((other) => overlap(padded(box, GAP), other));

  let best: Box | null = null;
  let leastCost = Infinity;
  for (let x = room.x; x + size.width <= room.x + room.width; x += GAP) {
    for (let y = room.y; y + size.height <= room.y + room.height; y += GAP) {
      const box = { x, y, width: size.width, height: size.height };
      const cost = costOf(box);
      if (cost >= leastCost || !isFree(box)) continue;
      best = box;
      leastCost = cost;
    }
  }
  return best;
}

export const roomOf = ({ room, width, height }: Layout): Box => room ?? { x: 0, y: 0, width, height };

/** Returns the circles of the nodes on the ring, clockwise from the top. */
export function circlesOf({ at, cards, timerR }: Layout): Circles {
  const places = [...at].filter(([id]) => !cards.has(id)).map(([, place]) => place);
  return { places, timerR };
}
