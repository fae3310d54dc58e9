// How the rows of a story show blocked links. A sign for each link would be a tangle, so a partition is one line, and a
// server that reaches no other has one sign.

import type { Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { type Pair, pairs, stateOf } from "../network.js";
import { groups } from "../partition.js";
import { isOpen, isReachedByAClient } from "./evidence.js";

export interface BlockedLinks {
  /** The rows that have the border of a partition below them. */
  readonly borders: readonly number[];
  /** The servers that reach no other node. */
  readonly isolated: readonly NodeId[];
  /** The links that have a sign of their own. */
  readonly single: readonly Pair[];
}

/** `servers` are in the order of their rows. A link to a crashed server carries nothing anyway, so it gets no sign. */
export function blockedLinks(frame: Pick<Frame, "nodes" | "links">, servers: readonly NodeId[]): BlockedLinks {
  const nodes = frame.nodes.filter(({ id, status }) => servers.includes(id) && status !== "down");
  const running = nodes.map(({ id }) => id);
  const sides = groups({ nodes, links: frame.links });
  const isTogether = (a: NodeId, b: NodeId) => sides.some((side) => side.includes(a) && side.includes(b));
  const isCut = (a: NodeId, b: NodeId) => stateOf(frame, a, b) === "cut" && stateOf(frame, b, a) === "cut";

  const isBlockedBothWays = (a: NodeId, b: NodeId) =>
    stateOf(frame, a, b) !== "open" && stateOf(frame, b, a) !== "open";
  const isolated = running.filter((a) => {
    const others = running.filter((b) => b !== a);
    // With a client beside it, a server is one side of a partition.
    return others.length > 1 && others.every((b) => isBlockedBothWays(a, b)) && !isReachedByAClient(frame, a);
  });
  const touchesIsolated = ({ a, b }: Pair) => isolated.includes(a) || isolated.includes(b);

  // Lines around an isolated server would seem to separate its neighbours too, so it belongs to neither side.
  const connected = running.filter((id) => !isolated.includes(id));
  const borders = connected.flatMap((above, i) => {
    const below = connected[i + 1];
    if (below === undefined || isTogether(above, below)) return [];
    // A crashed server between them stands on the side that it is not cut off from.
    const between = servers.slice(servers.indexOf(above) + 1, servers.indexOf(below));
    return servers.indexOf(between.find((id) => isCut(above, id)) ?? below) - 1;
  });
  const crossesBorder = ({ a, b }: Pair) =>
    !isTogether(a, b) && borders.some((row) => servers.indexOf(a) <= row && row < servers.indexOf(b));

  const blocked = pairs({ nodes }).filter(({ a, b }) => !isOpen(frame, a, b));
  return { borders, isolated, single: blocked.filter((link) => !crossesBorder(link) && !touchesIsolated(link)) };
}
