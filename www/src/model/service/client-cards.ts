// The places of the clients' cards above the servers.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";

export interface ClientCard {
  readonly id: NodeId;
  readonly x: number;
  readonly width: number;
  /** Whether it has room for an operation besides the client's name. */
  readonly isWide: boolean;
}

export const CARD_GAP = 6;
export const NAME_CARD = 38;
const MIN_WIDE_CARD = 112;
const WIDE_CARD = 170;
const MAX_WIDE_CARD = 340;

/**
 * Places cards in a row of `room` pixels. If not all can be wide, only the card of `followed` is. If not all names fit,
 * they are shown from the client number `start` on, and room stays free for one more card that stands for the others.
 */
export function clientCards(ids: readonly NodeId[], room: number, followed: NodeId | null, start = 0): ClientCard[] {
  const share = Math.floor((room + CARD_GAP) / Math.max(1, ids.length)) - CARD_GAP;
  if (share >= MIN_WIDE_CARD) return placed(ids, () => Math.min(share, MAX_WIDE_CARD));
  const wide = ids.filter((id) => id === followed);
  const others = ids.filter((id) => id !== followed);
  const fitting = Math.floor((room + CARD_GAP - wide.length * (WIDE_CARD + CARD_GAP)) / (NAME_CARD + CARD_GAP));
  const count = others.length <= fitting ? others.length : Math.max(0, fitting - 1);
  const shown = new Set([...wide, ...Array.from({ length: count }, (_, i) => others[(start + i) % others.length])]);
  return placed(
    ids.filter((id) => shown.has(id)),
    (id) => (id === followed ? WIDE_CARD : NAME_CARD),
  );
}

function placed(ids: readonly NodeId[], widthOf: (id: NodeId) => number): ClientCard[] {
  let next = 0;
  return ids.map((id) => {
    const x = next;
    const width = widthOf(id);
    next += width + CARD_GAP;
    return { id, x, width, isWide: width >= MIN_WIDE_CARD };
  });
}
