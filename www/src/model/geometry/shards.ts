// The places of a sharded service on the stage: the store of configurations at the top, the cards of controllers and
// users below it, and then a box for each group, with its three replicas and its twelve shards. Sizes are in pixels.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import { type Box, emptyPlaces, type Layout, NARROW } from "./layout.js";

/**
 * The nodes of a sharded service. `cards` are the controllers and the users, and `groups` has the replicas of each
 * group.
 */
export interface ShardNodes {
  readonly servers: readonly NodeId[];
  readonly cards: readonly NodeId[];
  readonly groups: readonly (readonly NodeId[])[];
}

export interface ShardsLayout extends Layout {
  /** The box of the store of configurations, and the part of it that shows the configurations. */
  readonly store: Box;
  readonly configurations: Box;
  /**
   * The box of each group, the top of its title, and the place of each shard. The title is below the replicas, where no
   * message passes.
   */
  readonly groups: readonly { readonly box: Box; readonly title: number; readonly slots: readonly Box[] }[];
}

export const SHARDS = 12;
/** The room between a box's edge and its contents, and the height of its title. */
export const PADDING = 10;
export const TITLE = 34;

/** The sizes for a wide and for a narrow stage. `group` and `card` are the least and the greatest width. */
const WIDE = {
  margin: 24,
  gap: 16,
  between: 20,
  r: 26,
  rise: 58,
  slot: 27,
  group: [190, 330],
  card: [130, 190],
} as const;
const SLIM = {
  margin: 12,
  gap: 6,
  between: 10,
  r: 18,
  rise: 38,
  slot: 21,
  group: [112, 260],
  card: [104, 240],
} as const;
type Sizes = typeof WIDE | typeof SLIM;

/** Places all nodes in `width` × `height`. If they do not fit, the result is for a larger stage. */
export function shardsLayout(width: number, height: number, nodes: ShardNodes): ShardsLayout {
  const sizes = width < NARROW ? SLIM : WIDE;
  for (let zoom = Math.max(1, 320 / width); ; zoom *= 1.04) {
    const tight = place(width * zoom, 0, nodes, sizes);
    if (tight.height <= height * zoom || zoom > 8)
      return place(width * zoom, Math.max(0, height * zoom - tight.height), nodes, sizes);
  }
}

/** Places the three rows, and spreads `spare` pixels of height around them. */
function place(width: number, spare: number, nodes: ShardNodes, sizes: Sizes): ShardsLayout {
  const { at, inset, cards, put } = emptyPlaces();
  const { r, margin } = sizes;
  const between = sizes.between + Math.min(spare / 4, 44);
  const top = 4 + (spare - 2 * (between - sizes.between)) / 2;
  const putCircle = (id: NodeId | undefined, x: number, y: number) => {
    if (id === undefined) return;
    at.set(id, { x, y });
    inset.set(id, r + 3);
  };

  const serversWidth = nodes.servers.length * (2 * r + 14);
  const storeWidth = Math.min(width - 2 * margin, 560 + serversWidth);
  const store = { x: (width - storeWidth) / 2, y: top, width: storeWidth, height: TITLE + 2 * sizes.slot + PADDING };
  const middle = store.y + TITLE + sizes.slot - 2;
  for (const [i, id] of nodes.servers.entries()) putCircle(id, store.x + PADDING + r + 4 + i * (2 * r + 14), middle);
  const x = store.x + PADDING + serversWidth;
  const configurations = { x, y: store.y + TITLE, width: store.x + storeWidth - PADDING - x, height: 2 * sizes.slot };

  const cardBoxes = grid(nodes.cards.length, width, store.y + store.height + between, sizes.card, () => 46, sizes);
  for (const [i, box] of cardBoxes.entries())
    put(nodes.cards[i] as NodeId, box, { x: box.x + box.width / 2, y: box.y + box.height / 2 });
  for (const id of nodes.cards) inset.set(id, 30);

  const replicasHeight = 2 * r + sizes.rise + 14;
  const heightOf = (boxWidth: number) =>
    TITLE + replicasHeight + (SHARDS / slotColumns(boxWidth)) * sizes.slot + PADDING;
  const boxes = grid(nodes.groups.length, width, bottomOf(cardBoxes) + between, sizes.group, heightOf, sizes);
  const groups = boxes.map((box, i) => {
    const [first, second, third] = nodes.groups[i] ?? [];
    const centre = box.x + box.width / 2;
    const y = box.y + PADDING + r + 2;
    const reach = Math.min(box.width / 2 - r - PADDING, 84);
    putCircle(first, centre, y);
    putCircle(second, centre - reach, y + sizes.rise);
    putCircle(third, centre + reach, y + sizes.rise);
    return { box, title: box.y + replicasHeight - 2, slots: slotsIn(box, box.y + TITLE + replicasHeight, sizes.slot) };
  });

  const height = bottomOf(boxes) + 6 + (spare - 2 * (between - sizes.between)) / 2;
  // A radius of 0 says that the nodes stand on no ring.
  const ring = { centre: { x: width / 2, y: height / 2 }, r: 0 };
  const common = { width, height, narrow: sizes === SLIM, ring, nodeR: r, timerR: r + 3 };
  return { ...common, at, inset, cards, store, configurations, groups };
}

/**
 * Returns `count` boxes in centred rows from `top` on, with widths in the range `widths`. `heightOf` gives a box's
 * height from its width.
 */
function grid(
  count: number,
  width: number,
  top: number,
  [least, greatest]: readonly [number, number],
  heightOf: (width: number) => number,
  { margin, gap }: Sizes,
): Box[] {
  const room = width - 2 * margin + gap;
  const rows = Math.ceil(count / Math.max(1, Math.floor(room / (least + gap))));
  const columns = Math.ceil(count / rows);
  const boxWidth = Math.min(greatest, room / columns - gap);
  const height = heightOf(boxWidth);
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / columns);
    const inRow = Math.min(columns, count - row * columns);
    const left = (width - inRow * (boxWidth + gap) + gap) / 2;
    return { x: left + (i % columns) * (boxWidth + gap), y: top + row * (height + gap), width: boxWidth, height };
  });
}

const bottomOf = (boxes: readonly Box[]): number => Math.max(...boxes.map(({ y, height }) => y + height));

const slotColumns = (width: number): number => (width < 170 ? 4 : 6);

/** Returns the places of the shards in a group's box, in rows of the height `pitch` from `top` on. */
function slotsIn(box: Box, top: number, pitch: number): Box[] {
  const columns = slotColumns(box.width);
  const step = (box.width - 2 * PADDING + 3) / columns;
  return Array.from({ length: SHARDS }, (_, shard) => ({
    x: box.x + PADDING + (shard % columns) * step,
    y: top + Math.floor(shard / columns) * pitch,
    width: step - 3,
    height: pitch - 3,
  }));
}
