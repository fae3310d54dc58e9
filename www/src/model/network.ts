// The state of the links between nodes. Each direction has its own.

import type { Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { ringOf } from "./view.js";

export interface Pair {
  readonly a: NodeId;
  readonly b: NodeId;
}

export type LinkState = "open" | "cut" | "hold";

/** The state of one direction of a link. */
export const stateOf = (frame: Pick<Frame, "links">, from: NodeId, to: NodeId): LinkState =>
  frame.links.find((link) => link.from === from && link.to === to)?.state ?? "open";

/** Every pair of nodes on the ring once. In a sharded service, every pair of replicas of one group. */
export function pairs(frame: Pick<Frame, "nodes" | "shards">): Pair[] {
  const sets = frame.shards?.groups.map(({ replicas }) => replicas) ?? [ringOf(frame).map((node) => node.id)];
  return sets.flatMap((set) => set.flatMap((a, i) => set.slice(i + 1).map((b) => ({ a, b }))));
}
