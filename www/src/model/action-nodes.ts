// Gives other numbers to the nodes that an action names.

import type { Action, NodeId, NodeRef, WithNames } from "@splitbrain/shared/internal/engine.js";
import type { SavedAction } from "@splitbrain/shared/saved-run.js";

/** The fields of the actions `A` that hold nodes: those in which the engine accepts a name as well as a number. */
type NodeField<A> = A extends unknown
  ? { [Field in keyof A]-?: NodeRef extends Leaf<WithNames<A>[Field]> ? Field : never }[keyof A]
  : never;

/** The type of the items in nested lists. */
type Leaf<T> = T extends readonly (infer Item)[] ? Leaf<Item> : T;

/** The engine states these fields only in its types. The compiler refuses a missing one, and one too many. */
const HOLDS_NODES: Readonly<Record<NodeField<Action>, true>> = {
  node: true,
  client: true,
  from: true,
  to: true,
  voters: true,
  between: true,
  groups: true,
};

/** Returns an action in which each node has the number that `numberOf` gives it. */
export function renumbered(action: SavedAction, numberOf: (node: NodeId) => NodeId): SavedAction {
  const mapNodes = (nodes: unknown): unknown => {
    if (Array.isArray(nodes)) return nodes.map(mapNodes);
    return typeof nodes === "number" ? numberOf(nodes) : nodes;
  };
  const fields = Object.entries(action).map(([field, value]) => [
    field,
    field in HOLDS_NODES ? mapNodes(value) : value,
  ]);
  return Object.fromEntries(fields);
}
