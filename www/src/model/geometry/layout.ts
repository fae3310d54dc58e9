// The position of every node on the stage, in pixels. It depends on the numbers of nodes and the size of the stage, never on what happens,
// so that a node stays where it was. Node ids run through the servers, the clients, the MapReduce nodes, and then all others.

import type { NodeId } from "splitbrain";
import { angleOf, depthOf, ellipse } from "./ellipse.js";
import { type Point, polar } from "./geometry.js";
import { groundBelow, groundHeight, groundOnWholeStage, type JobArea, type JobNodes } from "./job-layout.js";

export interface Shape {
  readonly servers: number;
  readonly clients: number;
  readonly workers: number;
  /** Coordinators of MapReduce: one, or two if one stands by. */
  readonly coordinators?: number;
  /** Nodes of kinds for which the page has no drawing: they stand on the ring after the servers. */
  readonly others?: number;
  /** Map and reduce tasks, each of which gets a tile. */
  readonly tasks: number;
  /** Whether the ring leaves room for the card of a story below it. */
  readonly low?: boolean;
  /** Whether a job is running. */
  readonly working?: boolean;
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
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
  /** Cards of clients, coordinator, store and workers, and of a server that nothing asks. */
  readonly cards: ReadonlyMap<NodeId, Box>;
  readonly ground: JobArea | null;
}

/** Puts the card of a node on the stage, with the point where its messages start and end. */
export type PutCard = (id: NodeId, box: Box, anchor: Point) => void;

/** A stage below this width puts the ring, the clients and MapReduce under one another. */
export const NARROW = 700;
/** The width assumed while the size of the page is unknown, and the smallest one. */
const NARROWEST = 320;
const TIMER_GAP = 12;
const SMALLEST = 8;
const CLIENT = { width: 148, height: 56, gap: 16 };
/** The gap between the cards of clients on a narrow stage. */
const GAP = 6;
/** The height above the clients of a wide stage that the choice of views covers. */
const VIEWS = 36;

/** The least room for a job alone. In a smaller one it is drawn smaller. */
const SMALLEST_JOB = { width: 460, height: 220 };
/** The height of a label above or under a server. */
const LABEL = 18;
/** The least height of the ring on a narrow stage. A lower one is drawn smaller. */
const LOWEST = 210;

/**
 * Places all nodes on a stage `room` pixels wide and `height` high. A narrow stage with a `height` of 0 becomes as high as needed. If the
 * nodes do not fit, the result is a layout for a larger stage of the same proportions, which is then drawn scaled down.
 */
export function layout(room: number, height: number, shape: Shape): Layout {
  const width = Math.max(room, NARROWEST);
  const narrow = width < NARROW;
  const margin = narrow ? 14 : 24;
  const { servers, clients } = shape;
  const ringCount = servers + (shape.others ?? 0);
  const { at, inset, cards, put } = emptyPlaces();
  const party = partyOf(shape);
  const heads = party.heads.length;
  // A run about a job alone has one server, which no client and no coordinator asks. The job then has the whole stage.
  const isJobOnly = ringCount === 1 && clients === 0 && heads === 2 && shape.workers > 0;
  // That server, whose id is 0, gets a card with the coordinator and the store.
  if (isJobOnly) party.heads.push(0);
  if (isJobOnly && (!narrow || height > 0)) {
    const zoom = Math.max(SMALLEST_JOB.width / width, SMALLEST_JOB.height / height);
    if (zoom > 1.01) return layout(width * zoom, height * zoom, shape);
    return jobAlone(
      { width, height, narrow },
      { x: margin, y: 0, width: width - 2 * margin, height: height - margin },
      party,
    );
  }

  const jobHeight = shape.workers > 0 ? groundHeight(party, narrow, margin) : 0;
  const columns = narrow ? Math.min(2, Math.max(1, clients)) : 1;
  const rows = Math.ceil(clients / columns);
  const clientWidth = narrow ? (width - 2 * margin - (columns - 1) * GAP) / columns : CLIENT.width;
  const clientsHeight = rows * CLIENT.height + Math.max(0, rows - 1) * (narrow ? GAP : CLIENT.gap);

  const heightBelowRing = clientsHeight + (clients ? 18 : 0) + jobHeight;
  if (narrow && height > 0 && !isJobOnly && height < LOWEST + heightBelowRing) {
    const zoom = (LOWEST + heightBelowRing) / height;
    return layout(width * zoom, height * zoom, shape);
  }
  const ringRoom = narrow && height > 0 ? height - heightBelowRing : 380;
  const ringHeight = isJobOnly ? 0 : narrow ? Math.min(width - 30, ringRoom) : Math.max(240, height - jobHeight - 6);
  const ringWidth = narrow || clients === 0 ? width : width - CLIENT.width - margin;
  const { centre, r, wide, nodeR, timerR } =
    narrow && height > 0 ? flatRing(width, ringHeight, ringCount) : ring(ringWidth, ringHeight, ringCount, narrow);
  const totalHeight = narrow
    ? Math.max(height, ringHeight + heightBelowRing)
    : Math.max(height, ringHeight + jobHeight);

  const firstOther = servers + clients + (shape.workers > 0 ? heads + shape.workers : 0);
  for (let i = 0; i < ringCount && !isJobOnly; i++) {
    const id = i < servers ? i : firstOther + i - servers;
    const { x, y } = polar(centre, r, angleOf(i, ringCount));
    at.set(id, { x: centre.x + (x - centre.x) * wide, y });
    inset.set(id, timerR);
  }
  placeClients(shape, { width, narrow, margin, columns, clientWidth, ringHeight, ringY: centre.y }, put);
  const place = { x: margin, y: totalHeight - jobHeight, width: width - 2 * margin, height: jobHeight };
  const ground = shape.workers > 0 ? groundBelow(place, party, narrow, put) : null;
  return {
    width,
    height: totalHeight,
    narrow,
    ring: { centre, r, wide },
    nodeR,
    timerR,
    at,
    inset,
    cards,
    ground,
  };
}

/** The sizes that decide where the clients' cards go. */
interface ClientArea {
  readonly width: number;
  readonly narrow: boolean;
  readonly margin: number;
  readonly columns: number;
  readonly clientWidth: number;
  readonly ringHeight: number;
  readonly ringY: number;
}

/** Calls `put` for each client's card: in rows below the ring on a narrow stage, else in a column at the right edge. */
function placeClients({ servers, clients }: Shape, area: ClientArea, put: PutCard): void {
  const { width, narrow, margin, columns, clientWidth, ringHeight, ringY } = area;
  // The distance from one card to the next. With many clients the cards get lower, so that all fit.
  const pitch = Math.min(CLIENT.height + CLIENT.gap, (ringHeight - VIEWS) / Math.max(1, clients));
  const columnHeight = clients * pitch;
  const top = Math.min(Math.max(ringY - columnHeight / 2, VIEWS), ringHeight - columnHeight);
  for (let i = 0; i < clients; i++) {
    const size = { width: clientWidth, height: narrow ? CLIENT.height : Math.min(CLIENT.height, pitch - 4) };
    if (narrow) {
      const x = margin + (i % columns) * (clientWidth + GAP);
      const y = ringHeight + 6 + Math.floor(i / columns) * (CLIENT.height + GAP);
      put(servers + i, { x, y, ...size }, { x: x + clientWidth / 2, y });
    } else {
      const y = top + (pitch - size.height) / 2 + i * pitch;
      const x = width - margin - CLIENT.width;
      put(servers + i, { x, y, ...size }, { x, y: y + size.height / 2 });
    }
  }
}

/** The maps of a layout without any node, and a function that adds a card to them. */
export function emptyPlaces() {
  const at = new Map<NodeId, Point>();
  const inset = new Map<NodeId, number>();
  const cards = new Map<NodeId, Box>();
  const put: PutCard = (id, box, anchor) => {
    cards.set(id, box);
    at.set(id, anchor);
    inset.set(id, 4);
  };
  return { at, inset, cards, put };
}

/**
 * Returns the ids of the MapReduce nodes, which follow those of the servers and clients. `heads` are the coordinators and the file store.
 */
export function partyOf({ servers, clients, coordinators = 1, workers, tasks }: Shape) {
  /** Returns `length` consecutive node ids, beginning `from` places after the last client. */
  const ids = (from: number, length: number) => Array.from({ length }, (_, i) => servers + clients + from + i);
  return { heads: ids(0, coordinators + 1), workers: ids(coordinators + 1, workers), tasks };
}

/** The layout of a stage that shows a job in `place`, and no ring. */
export function jobAlone(stage: Pick<Layout, "width" | "height" | "narrow">, place: Box, party: JobNodes): Layout {
  const { put, ...places } = emptyPlaces();
  const ring = { centre: { x: stage.width / 2, y: stage.height / 2 }, r: 0 };
  return {
    ...stage,
    ...places,
    ring,
    nodeR: SMALLEST,
    timerR: SMALLEST,
    ground: groundOnWholeStage(place, party, put),
  };
}

/** The centre and the radius of the largest ring that fits with its labels, and the size of its servers. */
function ring(width: number, height: number, servers: number, narrow: boolean) {
  // With an odd number of servers the ring reaches less far down than up. What is centred is the ring as it is drawn, not its circle.
  const depthBelowCentre = depthOf(servers);
  const labelAbove = narrow ? 24 : 26;
  let nodeR = Math.min(narrow ? 33 : 42, height / 9);
  // Labels stand beside the nodes on a wide stage, under them on a narrow one. With thousands of entries they are 165 pixels wide.
  const labelBeside = narrow ? 8 : Math.min(165, Math.max(130, width / 2 - 210));
  const labelBelow = narrow ? 20 : 0;
  const radiusFor = (size: number) =>
    Math.min(
      (height - 2 * (size + TIMER_GAP + 4) - labelAbove - labelBelow) / (1 + depthBelowCentre),
      width / 2 - size - TIMER_GAP - labelBeside,
    );
  let r = Math.max(40, radiusFor(nodeR));
  if (servers > 2) {
    // Neighbours need room between them for their messages and labels, but a server must stay large enough to be drawn.
    nodeR = Math.max(SMALLEST, Math.min(nodeR, r * Math.sin(Math.PI / servers) - TIMER_GAP - 6 - labelBelow / 2));
    r = Math.max(40, radiusFor(nodeR));
  }
  const drawnHeight = r * (1 + depthBelowCentre) + 2 * (nodeR + TIMER_GAP) + labelAbove + labelBelow;
  const centre = { x: width / 2, y: (height - drawnHeight) / 2 + labelAbove + nodeR + TIMER_GAP + r };
  return { centre, r, wide: 1, nodeR, timerR: nodeR + TIMER_GAP };
}

/** Like `ring`, for an area that is wider than high: returns an ellipse, with room for labels above and below it. */
function flatRing(width: number, height: number, servers: number) {
  const found = ellipse(servers, 33, { width, height: height - 2 * LABEL }, 8);
  return { ...found, centre: { x: found.centre.x, y: found.centre.y + LABEL } };
}
