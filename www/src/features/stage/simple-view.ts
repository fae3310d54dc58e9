// Draws the cluster in the simple view: large servers with the ends of their logs, and no idle clients or workers.

import { type SVGTemplateResult, svg } from "lit";
import type { Node } from "splitbrain";
import { inWords, onItsWay } from "../../model/commitment.js";
import { angleOf, depthOf } from "../../model/geometry/ellipse.js";
import { n, type Point, polar } from "../../model/geometry/geometry.js";
import { emptyPlaces, layout as fullLayout, type Layout, NARROW, type Shape } from "../../model/geometry/layout.js";
import { partOf } from "../../model/members.js";
import { ringOf } from "../../model/view.js";
import { drawClient } from "./cards.js";
import { type Context, drawLabelLine, type Look } from "./context.js";
import { drawLogTail, roleOf, serverButton, stateOf, type TileStyle } from "./server.js";

const MARGIN = 16;
const TIMER_GAP = 9;
/** The radius of a server: as large as the ring allows, between these two. */
const MAX_RADIUS = 68;
const MIN_RADIUS = 20;
/** The height of the term above the topmost server. */
const LABEL = 20;
/** The room for the term beside a server. */
const BESIDE = 56;
const CLIENT = { width: 150, height: 56 };
const TILE: TileStyle = { size: 19, corner: 4, fontSize: 12, baseline: 13.49, shows: "term" };

/** Places the nodes in `room` × `height` pixels: the servers on a ring, and clients in the corners or, on a narrow page, below. */
function layout(room: number, height: number, shape: Shape): Layout {
  const onRing = shape.servers + (shape.others ?? 0);
  const narrow = room < NARROW;
  // MapReduce, other kinds of node, a single server and many clients need the layout of the detailed view.
  if (shape.workers > 0 || shape.others || onRing < 2 || (shape.clients > 4 && !narrow))
    return fullLayout(room, height, shape);
  // A `height` of 0 lets the layout choose it. `low` asks for room for a story's card below the ring.
  const ringHeight = narrow && height === 0 ? room * (shape.low ? 0.7 : 0.96) : height;
  // With an odd number of servers the ring reaches less far down than up.
  const depthBelowCentre = depthOf(onRing);
  const beside = narrow ? 4 : BESIDE;
  const radiusFor = (size: number) =>
    Math.min(
      (ringHeight - LABEL - MARGIN - 2 * (size + TIMER_GAP)) / (1 + depthBelowCentre),
      room / 2 - size - TIMER_GAP - beside,
    );
  let nodeR = Math.min(MAX_RADIUS, ringHeight / 8);
  while (nodeR > MIN_RADIUS && radiusFor(nodeR) * Math.sin(Math.PI / onRing) < nodeR + TIMER_GAP + 12) nodeR--;
  const timerR = nodeR + TIMER_GAP;
  const r = radiusFor(nodeR);
  const used = LABEL + 2 * timerR + r * (1 + depthBelowCentre);
  const centre = { x: room / 2, y: (ringHeight - used) / 2 + LABEL + timerR + r };

  const { at, inset, cards, put } = emptyPlaces();
  for (let id = 0; id < onRing; id++) {
    at.set(id, polar(centre, r, angleOf(id, onRing)));
    inset.set(id, timerR);
  }
  const width = narrow ? (room - 3 * MARGIN) / 2 : CLIENT.width;
  const pitch = CLIENT.height + 12;
  for (let i = 0; i < shape.clients; i++) {
    // From right to left on a wide page, where the first two stand above one another.
    const isRight = narrow ? i % 2 === 1 : i < 2;
    const x = isRight ? room - MARGIN - width : MARGIN;
    // The label of a partition stands in the upper left corner.
    const upperY = isRight ? 8 : 44;
    // Two of three servers stand in the lower corners, so the second card of each side is right below the first.
    const lowerY = onRing === 3 ? upperY + pitch : ringHeight - CLIENT.height - MARGIN;
    const y = narrow ? ringHeight + Math.floor(i / 2) * pitch : i % 2 === 0 ? upperY : lowerY;
    const anchor = narrow ? { x: x + width / 2, y } : { x: isRight ? x : x + width, y: y + CLIENT.height / 2 };
    put(shape.servers + i, { x, y, width, height: CLIENT.height }, anchor);
  }
  const total = narrow ? Math.max(height, ringHeight + Math.ceil(shape.clients / 2) * pitch) : ringHeight;
  return { width: room, height: total, narrow, ring: { centre, r }, nodeR, timerR, at, inset, cards, ground: null };
}

function drawServer(context: Context, node: Node): SVGTemplateResult {
  const state = stateOf(node);
  const at = context.layout.at.get(node.id) as Point;
  const r = context.layout.nodeR;
  const isUp = node.status === "up";
  const membership = partOf(context.frame, node.id);
  // Which servers hold a leader's first uncommitted entry; null for other servers. `groups` has a count for each set of voters.
  const uncommitted = onItsWay(node, context.logs, context.frame.members);
  const entries = r < 36 ? [] : drawLogTail(context, node, TILE);
  // What stands in the circle is centred in it, with or without a log.
  const lift = entries.length === 0 ? 0 : r * 0.2;
  const face = svg`
        <text class="name" x=${n(at.x)} y=${n(at.y + r * 0.06 - lift)} font-size=${n(Math.max(13, r * 0.44))}>${node.name}</text>
        <text class="role" x=${n(at.x)} y=${n(at.y + r * 0.4 - lift)} font-size=${n(Math.max(10, r * 0.25))}>${roleOf(node, state, membership)}</text>
        ${entries}`;
  // While a lesson asks a question (`asks`), the text leaves out how many copies are needed.
  const copiesText =
    uncommitted &&
    (context.asks ? uncommitted.groups.map(({ held, of }) => `${held} of ${of}`).join(", ") : inWords(uncommitted));
  return svg`${serverButton(context, node, membership, uncommitted, face)}
    <g class=${isUp ? "beside" : "beside down"} aria-hidden="true">${drawTerm(context, node, `term ${state.term}`, copiesText)}</g>`;
}

/** Draws a server's term outside the ring. `copiesText` says how many servers hold a leader's first uncommitted entry. */
function drawTerm(
  { layout: { at, timerR, narrow, width, height }, frame }: Context,
  node: Node,
  term: string,
  copiesText: string | null,
) {
  const { x, y } = at.get(node.id) as Point;
  const angle = angleOf(node.id, ringOf(frame).length);
  const labelDistance = timerR + 9;
  const isTopmost = Math.cos(angle) > 0.9;
  if (isTopmost) return drawLabelLine(x, y - labelDistance, "middle", copiesText ? `${term} · ${copiesText}` : term);
  if (narrow && Math.min(x, width - x) < timerR + BESIDE)
    return drawLabelLine(x, y + labelDistance + 8, "middle", copiesText ?? term);
  const isRight = Math.sin(angle) > -1e-9;
  const [besideX, anchor] = isRight ? ([x + labelDistance, "start"] as const) : ([x - labelDistance, "end"] as const);
  const termLine = drawLabelLine(besideX, y, anchor, term);
  if (!copiesText) return termLine;
  // Below the lowest servers of a wide stage there may be no room for a line.
  return narrow || y + timerR + LABEL <= height
    ? svg`${termLine}${drawLabelLine(x, y + timerR + 13, "middle", copiesText, "counted")}`
    : svg`${termLine}${drawLabelLine(besideX, y + LABEL, anchor, copiesText, "counted")}`;
}

const drawActiveClient = (context: Context, node: Node): SVGTemplateResult =>
  isActive(node) ? drawClient(context, node) : svg``;

/** Returns true if a client has sent an operation, is under load, or holds or awaits a lock. */
const isActive = ({ client }: Node): boolean =>
  !!client && (client.next > 1 || client.pending !== null || !!client.load || client.locks.length > 0);

export const SIMPLE_VIEW: Look = { layout, server: drawServer, client: drawActiveClient };
