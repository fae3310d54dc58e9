// Partitions: the groups into which a line across the stage or the links that are cut divide the servers.

import type { Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { type Point, polar, side } from "./geometry/geometry.js";
import { stateOf } from "./network.js";

export interface Placed {
  readonly id: NodeId;
  readonly at: Point;
}

/** The servers on either side of the line through `from` and `to`; null if all are on one side. */
export function split(from: Point, to: Point, servers: readonly Placed[]): [NodeId[], NodeId[]] | null {
  const left: NodeId[] = [];
  const right: NodeId[] = [];
  for (const server of servers) (side(from, to, server.at) < 0 ? left : right).push(server.id);
  return left.length > 0 && right.length > 0 ? [left, right] : null;
}

/**
 * Groups the servers by connectivity. Two servers are in different groups only if their link is cut in both directions.
 */
export function groups(frame: Pick<Frame, "nodes" | "links">): NodeId[][] {
  const servers = frame.nodes.filter((node) => node.kind === "server" || node.kind === "node").map((node) => node.id);
  const cut = new Set(frame.links.filter((link) => link.state === "cut").map((link) => `${link.from}>${link.to}`));
  /** Whether the link between two servers is cut in both directions. */
  const apart = (a: NodeId, b: NodeId) => cut.has(`${a}>${b}`) && cut.has(`${b}>${a}`);
  const ungrouped = new Set(servers);
  const found: NodeId[][] = [];
  for (const first of servers) {
    if (!ungrouped.delete(first)) continue;
    const group = [first];
    for (let i = 0; i < group.length; i++) {
      for (const other of ungrouped) {
        if (apart(group[i] as NodeId, other)) continue;
        ungrouped.delete(other);
        group.push(other);
      }
    }
    found.push(group.sort((a, b) => a - b));
  }
  return found;
}

/** Returns the servers on each client's side of a partition. A client that reaches several sides, or none, is left out. */
export function sidesOfClients(frame: Pick<Frame, "nodes" | "links">): Map<NodeId, NodeId[]> {
  const found = new Map<NodeId, NodeId[]>();
  const sides = groups(frame);
  if (sides.length < 2) return found;
  for (const { id } of frame.nodes.filter(({ kind }) => kind === "client")) {
    const isLinked = (server: NodeId) => stateOf(frame, id, server) !== "cut" || stateOf(frame, server, id) !== "cut";
    const [own, another] = sides.filter((servers) => servers.some(isLinked));
    if (own && !another) found.set(id, own);
  }
  return found;
}

/**
 * Returns the ids of the servers whose next neighbour on a ring of `count` servers is in another group. `found` is the
 * result of `groups`.
 */
export function gaps(found: readonly (readonly NodeId[])[], count: number): number[] {
  const groupOf = new Map(found.flatMap((group, g) => group.map((id) => [id, g] as const)));
  const out: number[] = [];
  if (count < 2) return out;
  for (let i = 0; i < count; i++) if (groupOf.get(i) !== groupOf.get((i + 1) % count)) out.push(i);
  return out;
}

/**
 * The control point of a quadratic curve that separates two groups on a ring. The curve runs from angle `a` to angle
 * `b` at the distance `endRadius` from the centre, bends around the smaller group, and stays `clearance` away from its
 * servers.
 */
export function bend(
  ring: { centre: Point; r: number },
  endRadius: number,
  clearance: number,
  a: number,
  b: number,
): Point {
  const sweep = b - a;
  // Half of the smaller arc between `a` and `b`, and the direction of its middle.
  const halfAngle = Math.min(sweep, 2 * Math.PI - sweep) / 2;
  const middleAngle = sweep <= Math.PI ? a + sweep / 2 : b + (2 * Math.PI - sweep) / 2;
  const preferredRadius = ring.r * 0.1 * (1 - (2 * halfAngle) / Math.PI);
  // The curve's middle lies half-way between the control point and the middle of its two ends, and must stay inside the
  // servers.
  const maxRadius = 2 * (ring.r - clearance - 8) - endRadius * Math.cos(halfAngle);
  return polar(ring.centre, Math.min(preferredRadius, maxRadius), middleAngle);
}
