// The ring of servers in a box: the size and the place of each server, of its labels, and of the clients' cards. Sizes
// are in pixels.

import { angleOf, depthOf, withPlaces } from "./ellipse.js";
import { type Box, distance, nearestIn, overlap, type Point, polar } from "./geometry.js";

const MAX_RADIUS = 68;
const MIN_RADIUS = 2;
/** A smaller server has no room for the end of its log. */
export const RADIUS_FOR_LOG = 32;
/** The room around a timer, for the ring that marks a selected server. */
export const HALO = 7;
const TERM = { width: 54, height: 15 };
export const VOTE = { width: 84, height: 15 };
const COUNT = { width: 116, height: 15 };
const CARD = { width: 136, height: 46 };
export const LOW_CARD = { width: 108, height: 30 };
/** A card that has room only for a name. */
const NAME_CARD = { width: 48, height: 26 };
const GAP = 6;

export type Size = Pick<Box, "width" | "height">;
export type Ring = ReturnType<typeof withPlaces>;
export type Circles = Pick<Ring, "places" | "timerR">;

/**
 * The boxes of the texts outside a server; null where there is no room. `count` says how many servers hold its
 * uncommitted entry.
 */
export interface Labels {
  readonly term: Box | null;
  readonly vote: Box | null;
  readonly count: Box | null;
}

/** The labels that stand outside the servers, besides the count. */
export interface WantedLabels {
  readonly terms: boolean;
  readonly votes: boolean;
}

/**
 * Places `count` servers and `clients` cards in `box`. `side` is the room that stays free left and right of the
 * servers.
 */
export function ringWithClients(box: Box, count: number, clients: number, side: number): { ring: Ring; cards: Box[] } {
  const card = box.height >= 300 && box.width >= 420 ? CARD : LOW_CARD;
  const whole = largestRing(box, count, side);
  const corners = side > VOTE.width ? [] : freeCorners(box, whole, card);
  if (corners.length >= clients) return { ring: whole, cards: corners.slice(0, clients) };
  const { rest, cards } = box.width > 1.25 * box.height ? column(box, clients, card) : rows(box, clients);
  return { ring: largestRing(rest, count, side), cards };
}

/** Returns the ring with the largest servers that leave room for messages between them. */
function largestRing(box: Box, count: number, side: number): Ring {
  const spacing = count > 12 ? 0.2 : count > 6 ? 0.65 : count < 5 ? 1.7 : box.height < 260 ? 0.9 : 1.45;
  let ring = ringOf(
    box,
    count,
    side,
    Math.max(MIN_RADIUS, Math.floor(Math.min(MAX_RADIUS, box.height / 4, box.width / 4))),
  );
  while (ring.nodeR > MIN_RADIUS && ring.gap < Math.max(1, ring.nodeR * spacing))
    ring = ringOf(box, count, side, ring.nodeR - 1);
  return ring;
}

/**
 * Returns the largest ring of servers of radius `nodeR`. In a low box it is stretched, so that the servers can be
 * larger.
 */
function ringOf(box: Box, count: number, side: number, nodeR: number): Ring {
  const timerR = nodeR + Math.min(9, nodeR / 4.5);
  const reach = timerR + HALO;
  const depth = depthOf(count);
  const sideways = Math.max(0.01, ...Array.from({ length: count }, (_, i) => Math.sin(angleOf(i, count))));
  const halfWidth = Math.max(1, box.width / 2 - reach - side) / sideways;
  const r = count > 1 ? Math.max(1, Math.min((box.height - 2 * reach) / (1 + depth), halfWidth * 1.15)) : 0;
  const widest = Math.min(2.1, Math.max(count > 6 ? 1.35 : 1.12, 1 + (380 - box.height) / 170));
  const wide = r > 0 ? Math.min(widest, halfWidth / r) : 1;
  const centre = { x: box.x + box.width / 2, y: box.y + (box.height + r * (1 - depth)) / 2 };
  return withPlaces({ centre, r, wide, nodeR, timerR }, count);
}

export const isClear = (box: Box, { places, timerR }: Circles, gap: number): boolean =>
  places.every((place) => distance(place, nearestIn(box, place)) >= timerR + gap);

/** Returns the places for a card in the corners around the ring that no server comes near, the upper ones first. */
function freeCorners(box: Box, ring: Ring, card: Size): Box[] {
  const reach = Math.max(...ring.places.map(({ x }) => x - ring.centre.x)) + ring.timerR + card.width + 24;
  const left = Math.max(box.x, ring.centre.x - reach);
  const right = 2 * ring.centre.x - left - card.width;
  if (right < left + card.width + GAP) return [];
  const bottom = box.y + box.height - card.height;
  return [box.y, bottom]
    .flatMap((y) => [left, right].map((x) => ({ x, y, ...card })))
    .filter((corner) => isClear(corner, ring, HALO + 2));
}

/** Puts the cards in columns at the left edge. `rest` is the room that they leave. */
function column(box: Box, count: number, preferred: Size) {
  const perColumn = (size: Size) => Math.max(1, Math.floor((box.height + GAP) / (size.height + GAP)));
  const card = [preferred, LOW_CARD].find((size) => perColumn(size) >= count) ?? NAME_CARD;
  const columns = Math.ceil(count / perColumn(card));
  const rows = Math.ceil(count / columns);
  const top = box.y + (box.height + GAP - rows * (card.height + GAP)) / 2;
  const cards = Array.from({ length: count }, (_, i) => ({
    x: box.x + Math.floor(i / rows) * (card.width + GAP),
    y: top + (i % rows) * (card.height + GAP),
    ...card,
  }));
  const used = columns * (card.width + GAP) + 2 * GAP;
  return { cards, rest: { ...box, x: box.x + used, width: box.width - used } };
}

/** Puts the cards in rows at the lower edge. */
function rows(box: Box, count: number) {
  const perRow = (size: Size) => Math.max(1, Math.floor((box.width + GAP) / (size.width + GAP)));
  const card = count <= 2 * perRow(LOW_CARD) ? LOW_CARD : NAME_CARD;
  const rows = Math.ceil(count / perRow(card));
  const columns = Math.ceil(count / rows);
  const left = box.x + (box.width + GAP - columns * (card.width + GAP)) / 2;
  const used = rows * (card.height + GAP);
  const cards = Array.from({ length: count }, (_, i) => ({
    x: left + (i % columns) * (card.width + GAP),
    y: box.y + box.height - used + GAP + Math.floor(i / columns) * (card.height + GAP),
    ...card,
  }));
  return { cards, rest: { ...box, height: box.height - used } };
}

/**
 * Finds the places of each server's labels: inside `box`, clear of all servers, cards and other labels, and outside the
 * ring if possible.
 */
export function labelsAround(box: Box, ring: Circles, cards: readonly Box[], { terms, votes }: WantedLabels): Labels[] {
  const taken = [...cards];
  const isInside = ({ x, y, width, height }: Box) =>
    x >= box.x && y >= box.y && x + width <= box.x + box.width && y + height <= box.y + box.height;
  const find = (place: Point, i: number, size: Size): Box | null => {
    const outward = angleOf(i, ring.places.length);
    const found = [0, 1, 2, 3, 4, 5, 6, 7]
      .map((eighth) => (eighth * Math.PI) / 4)
      // A label reads best straight beside, above or below its server.
      .map((angle, eighth) => ({ angle, cost: (eighth % 2) * 0.6 - Math.cos(angle - outward) }))
      .sort((a, b) => a.cost - b.cost)
      .map(({ angle }) => boxBeside(polar(place, ring.timerR + HALO, angle), angle, size))
      .find((one) => isInside(one) && isClear(one, ring, HALO - 1) && !taken.some((other) => overlap(one, other)));
    if (found) taken.push(found);
    return found ?? null;
  };
  // A vote stands below its term. If there is no room for both, the term moves into the server.
  const findTermAndVote = (place: Point, i: number): Pick<Labels, "term" | "vote"> => {
    if (!votes) return { term: terms ? find(place, i, TERM) : null, vote: null };
    const both = terms ? find(place, i, { ...VOTE, height: TERM.height + VOTE.height }) : null;
    if (!both) return { term: null, vote: find(place, i, VOTE) };
    return { term: { ...both, height: TERM.height }, vote: { ...both, ...VOTE, y: both.y + TERM.height } };
  };
  const found = ring.places.map((place, i) => ({ place, ...findTermAndVote(place, i) }));
  return found.map(({ place, term, vote }, i) => ({ term, vote, count: find(place, i, COUNT) }));
}

/** Returns the box that touches `point` and lies beyond it in the direction `angle`. */
function boxBeside(point: Point, angle: number, size: Size): Box {
  const across = Math.round(Math.sin(angle));
  const down = Math.round(-Math.cos(angle));
  return { x: point.x + ((across - 1) * size.width) / 2, y: point.y + ((down - 1) * size.height) / 2, ...size };
}
