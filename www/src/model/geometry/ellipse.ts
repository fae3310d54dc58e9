// Servers on an ellipse, as large as their messages leave room for. It is for pictures that are wider than high.

import { distance, type Point, polar } from "./geometry.js";

const MARGIN = 16;
const TIMER_GAP = 8;
/** The smallest radius of a server. */
const SMALLEST = 6;
/** The least room between two servers. */
const GAP = 20;
/** The most that the ring is stretched. */
const WIDEST = 1.7;

/** The clockwise angle of server number `i` of `count`, the first at the top. */
export const angleOf = (i: number, count: number): number => (2 * Math.PI * i) / Math.max(1, count);

/**
 * How far a ring of `count` nodes reaches below its centre, as a part of its radius. With an odd number it reaches less
 * far down than up.
 */
export const depthOf = (count: number): number => (count > 1 && count % 2 === 1 ? Math.cos(Math.PI / count) : 1);

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The shape of a ring, and the size of its nodes. */
interface Ellipse {
  readonly centre: Point;
  /** Half of its height. It is `wide` times as wide. */
  readonly r: number;
  readonly wide: number;
  readonly nodeR: number;
  readonly timerR: number;
}

/**
 * Places `count` servers on an ellipse. Their radius shrinks from `largest` until they are `GAP` apart or reach
 * `SMALLEST`. `sideMargin` is the free space left and right. All sizes are in pixels.
 */
export function ellipse(count: number, largest: number, room: Size, sideMargin: number) {
  let ring = ellipseForRadius(count, largest, room, sideMargin);
  while (ring.gap < GAP && ring.nodeR > SMALLEST) ring = ellipseForRadius(count, ring.nodeR - 1, room, sideMargin);
  return ring;
}

/**
 * Places `count` servers of radius `nodeR` on the largest ellipse that fits. `gap` in the result is the space between
 * the nearest two, in pixels.
 */
function ellipseForRadius(count: number, nodeR: number, { width, height }: Size, sideMargin: number) {
  const timerR = nodeR + TIMER_GAP;
  const r = count > 1 ? (height - 2 * timerR - MARGIN) / (1 + depthOf(count)) : 0;
  const wide = r > 0 ? Math.min(WIDEST, (width / 2 - timerR - sideMargin) / r) : 1;
  const centre = { x: width / 2, y: count > 1 ? MARGIN / 2 + timerR + r : height / 2 };
  return withPlaces({ centre, r, wide, nodeR, timerR }, count);
}

/**
 * Returns a ring with the places of its `count` nodes. `gap` is the least distance between the timer arcs of two nodes,
 * in pixels.
 */
export function withPlaces(ring: Ellipse, count: number) {
  const { centre, r, wide, timerR } = ring;
  const places = Array.from({ length: count }, (_, i) => {
    const { x, y } = polar({ x: 0, y: 0 }, r, angleOf(i, count));
    return { x: centre.x + x * wide, y: centre.y + y };
  });
  const neighbourDistances = places.map((place, i) => distance(place, places[(i + 1) % count] ?? place));
  const gap = count > 1 ? Math.min(...neighbourDistances) - 2 * timerR : Number.POSITIVE_INFINITY;
  return { ...ring, places, gap };
}
