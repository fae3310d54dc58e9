// The positions of a protocol's nodes, their labels and their client, in pixels. `nodeR` is a node's radius, `timerR`
// that of the timer arc around it, and `wide` the ring's width divided by its height.

import { angleOf, depthOf, withPlaces } from "./ellipse.js";
import { distance, nearestIn, type Point, polar } from "./geometry.js";
import { emptyPlaces, type Layout, NARROW } from "./layout.js";

const MARGIN = 12;
const MAX_NODE_RADIUS = 42;
const MIN_NODE_RADIUS = 5;
const LINE = 18;
/** Up to this number of nodes each has its label below it. With more, the labels stand outside the ring. */
const FEW_NODES = 8;
const MAX_STRETCH = 1.6;
const MAX_LABEL_WIDTH = 300;
/** A higher stage leaves room for a message between the client and the nearest node. */
const TALL_STAGE = 300;
const CLIENT = { width: 122, height: 44 };

/** The place of a label: where its text is anchored, and how far it may reach to the left and to the right. */
export interface Label extends Point {
  readonly anchor: "start" | "middle" | "end";
  readonly from: number;
  readonly to: number;
}

/** Places `count` nodes on a ring, and their client at the top left. */
export function protocolLayout(width: number, height: number, count: number): Layout {
  const client = { x: MARGIN + (width < NARROW ? 2 : 12), y: 4, ...CLIENT };
  let ring = largestRing(width, height, 0, count);
  const clientClearance = ring.timerR + (count > FEW_NODES ? 2 * LINE : height > TALL_STAGE ? 60 : 4);
  // If a node comes too near to the client's card, the ring moves below the card.
  if (ring.places.some((place) => distance(place, nearestIn(client, place)) < clientClearance))
    ring = largestRing(width, height, client.y + client.height, count);
  const { centre, r, wide, nodeR, timerR, places } = ring;

  const { at, inset, cards, put } = emptyPlaces();
  places.forEach((place, id) => {
    at.set(id, place);
    // A message is a wide mark, and must not cover the name of its sender.
    inset.set(id, timerR + (count > FEW_NODES ? 0 : nodeR / 3));
  });
  put(count, client, { x: client.x + client.width / 2, y: client.y + client.height + 8 });
  return {
    width,
    height,
    narrow: width < NARROW,
    ring: { centre, r, wide },
    nodeR,
    timerR,
    at,
    inset,
    cards,
  };
}

/**
 * The ring with the largest nodes that leave room for messages and labels between them. It begins `top` pixels below
 * the edge.
 */
function largestRing(width: number, height: number, top: number, count: number) {
  const minGap = count > FEW_NODES ? 4 : 2.5 * LINE;
  const minNodeR = count > FEW_NODES ? MIN_NODE_RADIUS : 13;
  const maxNodeR = Math.max(MIN_NODE_RADIUS, Math.min(MAX_NODE_RADIUS, Math.round(Math.min(width / 12, height / 9))));
  let ring = ringOf(width, height, top, count, maxNodeR);
  while (ring.gap < minGap && ring.nodeR > minNodeR) ring = ringOf(width, height, top, count, ring.nodeR - 1);
  return ring;
}

/**
 * Returns the ring of `count` nodes of radius `nodeR`, below `top`. Its `gap` is the least distance between two nodes'
 * timer arcs.
 */
function ringOf(width: number, height: number, top: number, count: number, nodeR: number) {
  const timerR = nodeR + Math.min(7, nodeR / 4);
  const topmostY = top + MARGIN + timerR + (count > FEW_NODES ? LINE : 0);
  const freeHeight = Math.max(0, height - topmostY - timerR - LINE - MARGIN);
  const sideMargin = MARGIN + (count > FEW_NODES ? timerR + width * 0.13 : Math.max(timerR, width * 0.15));
  // With an odd number of nodes the ring reaches less far down than up, and with few it reaches less far to the sides.
  const depthBelowCentre = depthOf(count);
  const reachSideways = Math.max(0.01, ...Array.from({ length: count }, (_, i) => Math.sin(angleOf(i, count))));
  const maxHalfWidth = (width / 2 - sideMargin) / reachSideways;
  const r = count > 1 ? Math.min(freeHeight / (1 + depthBelowCentre), maxHalfWidth * 1.25) : 0;
  const wide = r > 0 ? Math.min(count === 3 && r > 200 ? 1 : MAX_STRETCH, maxHalfWidth / r) : 1;
  const centre = { x: width / 2, y: topmostY + (freeHeight - r * (1 + depthBelowCentre)) / 2 + r };
  return withPlaces({ centre, r, wide, nodeR, timerR }, count);
}

/**
 * The place of the label of node `id`. It is as wide as it can be without touching the edge, a node, or another label.
 */
export function labelOf({ at, cards, width, timerR, ring }: Layout, id: number): Label {
  const nodes = [...at].filter(([node]) => !cards.has(node)).map(([, place]) => place);
  /**
   * Returns where the label of the node at this point is anchored: below the node, or outside the ring if there are
   * many nodes.
   */
  const anchorOf = ({ x, y }: Point): Omit<Label, "from" | "to"> => {
    const below = { x, y: y + timerR + LINE, anchor: "middle" as const };
    if (nodes.length <= FEW_NODES) return below;
    if (Math.abs(x - ring.centre.x) < 1) return y > ring.centre.y ? below : { ...below, y: y - timerR - 6 };
    // The direction at a right angle to the ellipse.
    const outward = Math.atan2((x - ring.centre.x) / (ring.wide ?? 1) ** 2, ring.centre.y - y);
    const out = polar({ x, y }, timerR + 6, outward);
    return { x: out.x, y: out.y + 4 + (out.y - y) / 6, anchor: x > ring.centre.x ? "start" : "end" };
  };
  const own = anchorOf(at.get(id) as Point);
  // The free pixels on each side of the anchor.
  let left = own.x - 4;
  let right = width - own.x - 4;
  /** Limits the label to `room` pixels on the side where an obstacle at `x` is. */
  const avoidObstacle = (x: number, room: number) => {
    if (x < own.x) left = Math.min(left, room);
    else right = Math.min(right, room);
  };
  nodes.forEach((place, other) => {
    if (other === id) return;
    if (Math.abs(place.y - (own.y - 4)) < timerR + 6) avoidObstacle(place.x, Math.abs(place.x - own.x) - timerR - 4);
    const label = anchorOf(place);
    if (Math.abs(label.y - own.y) < LINE - 5) avoidObstacle(label.x, Math.abs(label.x - own.x) / 2 - 4);
  });
  const maxReach = own.anchor === "middle" ? MAX_LABEL_WIDTH / 2 : MAX_LABEL_WIDTH;
  /** Returns how far the label may reach to one side, if `room` pixels are free there. */
  const reach = (room: number) => Math.max(0, Math.min(maxReach, room));
  return {
    ...own,
    from: own.x - (own.anchor === "start" ? 0 : reach(left)),
    to: own.x + (own.anchor === "end" ? 0 : reach(right)),
  };
}
