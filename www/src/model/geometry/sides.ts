// The places of the clients' cards during a partition. Each server has a sector of the stage, and the partition's line
// leaves the ring between two sectors. So a card is on its side if it lies within the sectors of its own servers.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import { circlesOf, freeBox, GAP, roomOf } from "./free-room.js";
import { type Box, bearing, distance, middleOf, nearestIn, type Point, padded } from "./geometry.js";
import type { Layout } from "./layout.js";
import { isClear, LOW_CARD, labelsAround, type Size } from "./ring.js";

type Sides = ReadonlyMap<NodeId, readonly NodeId[]>;

/** A card with its operation below its name, for the narrow gaps around the ring. */
export const NARROW_CARD = { width: 70, height: 34 };
const NAME_CARD = { width: 38, height: 24 };
/** The room between a card and the link of two neighbours, as a part of the ring's radius. */
const MESSAGE_ROOM = 0.12;
/** The ring shrinks only if a side has no room even for a client's name. */
const RING_SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5];

/**
 * Moves each client of `sides` beside the servers that it reaches, unless it stands there already. Returns the usual
 * layout if the clients are too many for that.
 */
export function withClientsOnTheirSides(usual: Layout, sides: Sides): Layout {
  if (sides.size === 0) return usual;
  for (const scale of RING_SCALES) {
    const layout = withScaledRing(usual, scale);
    // Large cards for the first clients can leave no room for the last ones.
    const cards =
      placeCards(layout, sides, [LOW_CARD, NARROW_CARD, NAME_CARD]) ?? placeCards(layout, sides, [NAME_CARD]);
    if (cards) return withCards(layout, cards);
  }
  return usual;
}

/** A smaller ring also moves to the middle, so that there is room on all of its sides. */
function withScaledRing(layout: Layout, scale: number): Layout {
  if (scale === 1) return layout;
  const { ring, cards } = layout;
  const centre = middleOf(roomOf(layout));
  const timerR = layout.timerR * scale;
  const at = new Map(layout.at);
  const inset = new Map(layout.inset);
  for (const [id, place] of layout.at) {
    if (cards.has(id)) continue;
    at.set(id, { x: centre.x + (place.x - ring.centre.x) * scale, y: centre.y + (place.y - ring.centre.y) * scale });
    inset.set(id, timerR);
  }
  return { ...layout, at, inset, timerR, nodeR: layout.nodeR * scale, ring: { ...ring, centre, r: ring.r * scale } };
}

function withCards(layout: Layout, cards: ReadonlyMap<NodeId, Box>): Layout {
  const at = new Map(layout.at);
  for (const [id, card] of cards) at.set(id, nearestIn(card, layout.ring.centre));
  const circles = circlesOf(layout);
  const has = (label: "term" | "vote"): boolean => !!layout.labels?.some((ofServer) => ofServer[label]);
  const wanted = { terms: has("term"), votes: has("vote") };
  const labels = layout.labels && labelsAround(roomOf(layout), circles, [...cards.values()], wanted);
  return { ...layout, at, cards, labels };
}

/** Gives each card that must move the first of `sizes` that has room. Returns null if a card finds no place. */
function placeCards(layout: Layout, sides: Sides, sizes: readonly Size[]): Map<NodeId, Box> | null {
  const cards = new Map(layout.cards);
  const circles = circlesOf(layout);
  const everyServer = [...circles.places.keys()];
  const moving = [...layout.cards].flatMap(([id, card]) => {
    const servers = sides.get(id) ?? everyServer;
    return isOnSide(layout, card, servers) && isClear(card, circles, 0) ? [] : [{ id, servers }];
  });
  for (const { id } of moving) cards.delete(id);
  for (const { id, servers } of moving) {
    const own = circles.places.filter((_, server) => servers.includes(server));
    const farthest = (box: Box) => Math.max(...own.map((place) => distance(place, middleOf(box))));
    const costOf = (box: Box) => (isOnSide(layout, box, servers) ? farthest(box) : Infinity);
    let card: Box | null = null;
    for (const size of sizes) card ??= freeBox(layout, size, [...cards.values()], costOf);
    if (!card) return null;
    cards.set(id, card);
  }
  return cards;
}

/** Returns true if a card is outside the ring, and touches only the sectors of `servers`. */
function isOnSide({ ring, at, cards }: Layout, card: Box, servers: readonly NodeId[]): boolean {
  const { centre, r, wide = 1 } = ring;
  const unstretched = ({ x, y }: Point) => ({ x: centre.x + (x - centre.x) / wide, y });
  const count = at.size - cards.size;
  const outerLinks = r * Math.cos(Math.PI / count);
  if (distance(centre, unstretched(nearestIn(card, centre))) < outerLinks + r * MESSAGE_ROOM) return false;

  const sectorOf = (point: Point) =>
    Math.round(count * (1 + bearing(centre, unstretched(point)) / (2 * Math.PI))) % count;
  const { x, y, width, height } = padded(card, GAP);
  const isOwn = (across: number, down: number) =>
    servers.includes(sectorOf({ x: x + across * width, y: y + down * height }));
  // The sector of one of many servers can pass between two corners.
  return [0, 0.25, 0.5, 0.75, 1].every((across) => isOwn(across, 0) && isOwn(across, 1));
}
