import type { Action, Frame } from "@splitbrain/shared/internal/engine.js";

/** Returns the actions by which every running server takes a snapshot, if it has applied something since its last one. */
export const snapshotNow = ({ nodes }: Frame): Action[] =>
  nodes
    .filter(({ status, server }) => status === "up" && server && server.lastApplied > server.lastIncludedIndex)
    .map(({ id }) => ({ do: "take-snapshot", node: id }));
