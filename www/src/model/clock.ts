// The offset of the clock of a protocol's node. The engine takes it as a request with a name that no protocol can
// declare.

import type { Action, Micros, NodeId } from "splitbrain";

const CLOCK_OFFSET = "clock offset";

/** Returns the action that sets a node's clock to true time plus `offset`. */
export const setClock = (node: NodeId, offset: Micros): Action => ({
  do: "request",
  node,
  what: CLOCK_OFFSET,
  value: String(offset),
});

/** Returns the offset that an action sets; null for any other action. */
export const offsetSetBy = (action: Action): Micros | null =>
  action.do === "request" && action.what === CLOCK_OFFSET ? Number(action.value) : null;
