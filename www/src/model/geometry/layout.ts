// The position of everything on the stage, in pixels. It depends on the numbers of nodes and the size of the stage,
// so that a node stays where it was. Only a partition moves nodes (sides.ts). Node ids run through the servers, the
// clients, the MapReduce nodes, and then all others.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import { type Box, nearestIn, type Point } from "./geometry.js";
import { type Labels, labelsAround, RADIUS_FOR_LOG, ringWithClients, VOTE } from "./ring.js";

export type { Box };

export interface Shape {
  readonly servers: number;
  readonly clients: number;
  /** The coordinators, the store and the workers of MapReduce. They have ids, but the picture Data flow draws them. */
  readonly jobNodes?: number;
  /** Nodes of kinds for which the page has no drawing: they stand on the ring after the servers. */
  readonly others?: number;
  /** Whether the logs get room beside the ring. */
  readonly logs?: boolean;
  /** Whether each server gets room for its vote. */
  readonly votes?: boolean;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Whether there is no room for long texts beside the nodes. */
  readonly narrow: boolean;
  /** The circle on which the servers stand. It may be stretched to an ellipse, `wide` times as wide as it is high. */
  readonly ring: { readonly centre: Point; readonly r: number; readonly wide?: number };
  readonly nodeR: number;
  /** Radius of the election timer's arc. */
  readonly timerR: number;
  /** The point where the messages of a node start and end. */
  readonly at: ReadonlyMap<NodeId, Point>;
  /** How far from that point the messages are drawn. */
  readonly inset: ReadonlyMap<NodeId, number>;
  /** The cards of the clients. */
  readonly cards: ReadonlyMap<NodeId, Box>;
  /** The labels of each server, by its id. */
  readonly labels?: readonly Labels[];
  readonly logs?: Box | null;
  /** The part of the stage for the ring and the cards, if that is not all of it. */
  readonly room?: Box;
}

/** Puts the card of a node on the stage, with the point where its messages start and end. */
type PutCard = (id: NodeId, box: Box, anchor: Point) => void;

export const NARROW = 700;
/** The room for the fields beside a node of a kind that the page has no drawing for. */
const FIELDS_WIDTH = 200;
/** The room for a term beside a server. */
const TERM_WIDTH = 54;
/** The distance between a card and the centre of a message, so that the message covers no text. */
const CARD_INSET = 11;
/** The least room for the ring. In a smaller one it is drawn smaller. */
const SMALLEST = { width: 240, height: 130 };
/**
 * The logs stand below the ring only in a stage that is less wide than `WIDTH`, and only if the ring keeps
 * `RING_HEIGHT`.
 */
const BELOW = { WIDTH: 560, RING_HEIGHT: 165 };
const MAX_LOGS_WIDTH = 680;

/**
 * Places all nodes on a stage of `width` × `height`. If they do not fit, the result is a layout for a larger stage of
 * the same proportions, which is then drawn scaled down.
 */
export function layout(width: number, height: number, shape: Shape): Layout {
  const count = shape.servers + (shape.others ?? 0);
  const zoom = Math.max(1, SMALLEST.width / width, SMALLEST.height / height);
  const stage = { width: width * zoom, height: height * zoom, narrow: width < NARROW };
  const margin = stage.narrow ? 8 : 20;
  const all = { x: margin, y: margin / 2, width: stage.width - 2 * margin, height: stage.height - margin / 2 - 2 };
  const hasLogs = !!shape.logs && !shape.others;
  const [ringBox, rest] = hasLogs ? splitForLogs(all, count) : [all, null];
  const labelWidth = shape.votes ? VOTE.width : TERM_WIDTH;
  const side = shape.others && !stage.narrow ? FIELDS_WIDTH : hasLogs || ringBox.width < 480 ? 0 : labelWidth;
  const { ring, cards } = ringWithClients(ringBox, count, shape.clients, side);
  const { put, ...places } = emptyPlaces();
  const firstOther = shape.servers + shape.clients + (shape.jobNodes ?? 0);
  ring.places.forEach((place, i) => {
    const id = i < shape.servers ? i : firstOther + i - shape.servers;
    places.at.set(id, place);
    places.inset.set(id, ring.timerR);
  });
  for (const [i, card] of cards.entries()) put(shape.servers + i, card, nearestIn(card, ring.centre));
  const { centre, r, wide, nodeR, timerR } = ring;
  return {
    ...stage,
    ...places,
    ring: { centre, r, wide },
    nodeR,
    timerR,
    // Without the logs beside it, a server shows the end of its log, and its term stands outside.
    labels: labelsAround(ringBox, ring, cards, { terms: !hasLogs && nodeR >= RADIUS_FOR_LOG, votes: !!shape.votes }),
    logs: rest,
    room: ringBox,
  };
}

/** Divides a box into the room for the ring of `servers` and that for their logs. */
function splitForLogs(all: Box, servers: number): [Box, Box] {
  const logsHeight = 18 + servers * Math.min(34, Math.max(17, (all.height - 260) / servers));
  const isBelow = all.width < BELOW.WIDTH || all.width < all.height;
  if (isBelow && all.height - logsHeight >= BELOW.RING_HEIGHT) return splitDown(all, all.height - logsHeight - 4);
  const ringWidth = Math.min(all.height * 1.3, all.width * (all.width < BELOW.WIDTH ? 0.64 : 0.54));
  const spare = Math.max(0, all.width - ringWidth - MAX_LOGS_WIDTH);
  return splitAcross({ ...all, x: all.x + spare / 2, width: all.width - spare }, ringWidth);
}

function splitAcross(box: Box, width: number): [Box, Box] {
  const gap = box.width < BELOW.WIDTH ? 4 : 20;
  return [
    { ...box, width },
    { ...box, x: box.x + width + gap, width: box.width - width - gap },
  ];
}

const splitDown = (box: Box, height: number): [Box, Box] => [
  { ...box, height },
  { ...box, y: box.y + height + 4, height: box.height - height - 4 },
];

/** The maps of a layout without any node, and a function that adds a card to them. */
export function emptyPlaces() {
  const at = new Map<NodeId, Point>();
  const inset = new Map<NodeId, number>();
  const cards = new Map<NodeId, Box>();
  const put: PutCard = (id, box, anchor) => {
    cards.set(id, box);
    at.set(id, anchor);
    inset.set(id, CARD_INSET);
  };
  return { at, inset, cards, put };
}
