// Which runs can be driven by hand, and what the last move has changed, so that the pictures can mark it.

import type { Config, Frame, NodeId } from "@splitbrain/shared/internal/engine.js";

/** A user's own program or protocol cannot be driven by hand. */
export const canBeDriven = ({ servers, workers, program, protocol }: Config): boolean =>
  servers + workers > 0 && !program && !protocol;

const changeAt = ({ byHand }: Frame, id: NodeId) => byHand?.changed.find(({ node }) => node === id);

/** Returns texts such as `currentTerm 1 → 2`. */
export const changedFields = (frame: Frame, node: NodeId): readonly string[] => changeAt(frame, node)?.fields ?? [];

export const isNewEntry = (frame: Frame, node: NodeId, index: number): boolean =>
  index >= (changeAt(frame, node)?.firstNewIndex ?? Number.POSITIVE_INFINITY);
