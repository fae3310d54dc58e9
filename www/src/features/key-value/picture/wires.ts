// The lines along which messages travel, the links that are blocked, and the borders of a partition.

import type { Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, svg, type TemplateResult } from "lit";
import { n, type Point } from "../../../model/geometry/geometry.js";
import { marks } from "../../../model/marks.js";
import { pairs, stateOf } from "../../../model/network.js";
import { groups } from "../../../model/partition.js";
import { isOpen, isReachedByAClient } from "../../../model/service/evidence.js";
import { rowTop, type ServiceLayout } from "../../../model/service/layout.js";
import { along, PORT_GAP, portY, routeOf, trunkX } from "../../../model/service/routes.js";
import { type BlockedLinks, blockedLinks } from "../../../model/service/story-links.js";
import { nameIn } from "../../../model/view.js";
import type { Context } from "./context.js";

/**
 * More blocked links than this would fill the gutter. Those that the border of a partition explains are then left out.
 */
const MAX_BLOCKED = 6;
/** The height of a fault's name, and the width of each. */
const FAULT_NAME = { height: 13, partition: 56, cutOff: 44 };

export function drawWires(context: Context): TemplateResult {
  const { layout, view, cards } = context;
  const { frame } = view;
  const servers = view.logs.rows.map(({ server }) => server);
  const between = pairs(frame);
  const { borders, single } = (context.span ? blockedLinks : everyBlockedLink)(frame, servers);
  // Nearly all messages between servers are to or from the leader.
  const used = between.filter(
    ({ a, b }) => isOpen(frame, a, b) && (servers.length <= 3 || a === frame.leader || b === frame.leader),
  );
  const [firstCard] = cards;
  const waiting = frame.nodes.flatMap(({ id, client }) => (client?.pending ? [{ a: id, b: client.pending.to }] : []));
  // Clients share the route to a server, so it gets a sign only if it is blocked for all. Their cards tell the rest.
  const toClients = servers
    .flatMap((b) => cards.map(({ id }) => ({ a: id, b })))
    .filter(({ a, b }) => isCutOff(context, a) || !isReachedByAClient(frame, b));
  const trunk = [
    ...(firstCard ? servers.map((server) => route(context, firstCard.id, server)) : []),
    ...cards.map(({ id }) => route(context, id, servers[0] ?? id)),
    ...servers.map((_, row) => [layout.gutter - PORT_GAP, layout.gutter].map((x) => ({ x, y: portY(layout, row) }))),
    ...[...context.ports.values()].flatMap((port) =>
      "x" in port ? [[0, layout.lane / 2 + 1].map((down) => ({ x: port.x, y: layout.clients + down }))] : [],
    ),
  ];
  return html`<svg class="wires" aria-hidden="true">
    <path d=${[...trunk, ...used.map(({ a, b }) => route(context, a, b))].map(pathOf).join("")} />
    <path class="waiting" d=${waiting.map(({ a, b }) => pathOf(route(context, a, b))).join("")} />
    ${borders.map((row) => svg`<path class="border" d="M${trunkX(layout) + 6} ${borderY(layout, row)}H${layout.width}" />`)}
    ${single.map(({ a, b }) => drawBlocked(context, a, b, true))}
    ${toClients.map(({ a, b }) => drawBlocked(context, a, b, false))}
  </svg>`;
}

/** Returns the blocked links as free play shows them, where each link can be changed by itself. */
function everyBlockedLink(frame: Frame, servers: readonly NodeId[]): BlockedLinks {
  const sides = groups(frame);
  const isApart = (a: NodeId, b?: NodeId) =>
    b !== undefined && !sides.some((side) => side.includes(a) && side.includes(b));
  const blocked = pairs(frame).filter(({ a, b }) => !isOpen(frame, a, b));
  return {
    borders: servers.flatMap((server, row) => (isApart(server, servers[row + 1]) ? row : [])),
    isolated: [],
    single: blocked.length > MAX_BLOCKED ? blocked.filter(({ a, b }) => !isApart(a, b)) : blocked,
  };
}

const borderY = (layout: ServiceLayout, row: number): number => rowTop(layout, row + 1) - layout.rowGap / 2;

/** Names a story's partition and fences its isolated servers, because the links that they stand for are not drawn. */
export function drawFaultNames({ layout, view, span }: Context): TemplateResult | typeof nothing {
  if (!span) return nothing;
  const servers = view.logs.rows.map(({ server }) => server);
  const { borders, isolated } = blockedLinks(view.frame, servers);
  const drawName = (text: string, { x, y }: Point, width: number) => svg`<g class="fault-name">
    <rect x=${x - width / 2} y=${y - FAULT_NAME.height / 2} width=${width} height=${FAULT_NAME.height} rx="4" />
    <text x=${x} y=${y}>${text}</text></g>`;
  // A phone has room for a name only on the edge between two rows, at their end.
  const onEdge = (row: number): Point => ({
    x: (layout.isPhone ? layout.width : layout.gutter + layout.server) - FAULT_NAME.partition / 2 - 6,
    y: borderY(layout, row),
  });
  const beside = (row: number): Point =>
    layout.isPhone ? onEdge(row - 1) : { x: layout.gutter - FAULT_NAME.cutOff / 2, y: portY(layout, row) };
  const drawCutOffBorder = (
    row: number,
  ) => svg`<rect class="border" x=${layout.gutter + 0.5} y=${rowTop(layout, row) + 0.5}
      width=${layout.width - layout.gutter - 1} height=${layout.row - layout.rowGap - 1} rx=${Math.min(12, layout.row / 5)} />
    ${drawName("cut off", beside(row), FAULT_NAME.cutOff)}`;
  return html`<svg class="wires" aria-hidden="true">
    ${borders.slice(0, 1).map((row) => drawName("partition", onEdge(row), FAULT_NAME.partition))}
    ${isolated.map((server) => drawCutOffBorder(servers.indexOf(server)))}
  </svg>`;
}

/** Returns the route of a message between two nodes; empty if one of them is not in the picture. */
export function route({ layout, ports }: Context, from: NodeId, to: NodeId): Point[] {
  const [start, end] = [ports.get(from), ports.get(to)];
  return start && end ? routeOf(layout, start, end) : [];
}

const isCutOff = ({ view }: Context, client: NodeId): boolean =>
  view.logs.rows.every(({ server }) => !isOpen(view.frame, client, server));

const pathOf = (points: readonly Point[]) =>
  points.map(({ x, y }, i) => `${i === 0 ? "M" : "L"}${n(x)} ${n(y)}`).join("");

/**
 * Draws a cross on a link that is cut, or a pause sign on one that holds messages. If one direction is open, the sign
 * is near the other's sender.
 */
function drawBlocked(context: Context, a: NodeId, b: NodeId, isBetweenServers: boolean) {
  const { frame } = context.view;
  const points = route(context, a, b);
  const [forward, back] = [stateOf(frame, a, b), stateOf(frame, b, a)];
  // In a story's narrow gutter the signs of one sender would touch, so each stands before its receiver.
  const oneWay = context.span ? 0.88 : 0.25;
  const betweenServers = back === "open" ? oneWay : forward === "open" ? 1 - oneWay : 0.5;
  // Clients share most of their route, so the sign stands at the end that is blocked for more of them.
  const toClient = isCutOff(context, a) ? 0 : 1;
  const part = isBetweenServers ? betweenServers : toClient;
  const { x, y } = along(points, part).at;
  const isCut = forward === "cut" || back === "cut";
  const sign = isCut ? "m-3-3l6 6m0-6l-6 6" : "m-2-3.5v7m4-7v7";
  const [one, other] = [nameIn(frame, a), nameIn(frame, b)];
  return svg`<g class="blocked" data-mark=${marks(isCut ? "cut" : "held")}><title>${one} to ${other}: ${forward}. ${other} to ${one}: ${back}</title>
    ${isBetweenServers ? svg`<path d=${pathOf(points)} />` : nothing}
    <circle cx=${n(x)} cy=${n(y)} r="6" /><path class="sign" d="M${n(x)} ${n(y)}${sign}" /></g>`;
}
