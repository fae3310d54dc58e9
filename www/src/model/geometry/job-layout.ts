// Lays out the MapReduce area of the stage (`ground`): a tile for each task, and a card for each node. The *heads* are the coordinators and the
// storage. Sizes are in pixels.

import type { NodeId } from "splitbrain";
import type { Point } from "./geometry.js";
import type { Box, PutCard } from "./layout.js";

/** The tiles of a job's tasks, and the text above them. */
export interface JobArea {
  readonly title: Point;
  readonly tiles: Box;
  readonly columns: number;
  /** The distance from one tile to the next. */
  readonly pitch: { readonly x: number; readonly y: number };
}

/** The nodes of MapReduce, and the number of tasks. */
export interface JobNodes {
  /** The nodes that workers talk to: the coordinators and the store. */
  readonly heads: readonly NodeId[];
  readonly workers: readonly NodeId[];
  readonly tasks: number;
}

/** The room for the text above the tiles. */
const TITLE = 22;

/** Messages to a second column of workers pass over the first, so the cards get this low before there is one. */
const MIN_CARD_PITCH = 30;

/** A tile with text: its least width, its greatest width (`most`) and its height. */
const LABELLED_TILE = { width: 84, most: 150, height: 50 };

/**
 * Lays out MapReduce in `place`. Calls `put` for each node's card, and returns the layout of the task tiles, which are wide enough
 * for text if there are few.
 */
export function placeJob(place: Box, { heads, workers, tasks }: JobNodes, put: PutCard): JobArea {
  const tileWidth = Math.min(LABELLED_TILE.most, place.width / Math.max(1, tasks));
  const hasLabels = tileWidth >= LABELLED_TILE.width;
  const tiles = {
    x: place.x,
    y: place.y + TITLE,
    width: place.width,
    height: hasLabels ? LABELLED_TILE.height : Math.max(36, place.height * 0.22),
  };
  const top = tiles.y + tiles.height + Math.min(24, place.height / 24);
  const height = place.y + place.height - top;
  /**
   * Places the cards of `ids` in a centred column of `rows` rows, each at most `maxHeight` pixels high. Messages meet a card at its right
   * edge if `isLeftColumn`, else at its left edge.
   */
  const placeColumn = (
    ids: readonly NodeId[],
    x: number,
    width: number,
    maxHeight: number,
    rows: number,
    isLeftColumn: boolean,
  ) => {
    const gap = Math.min(20, height / rows / 6);
    const size = { width, height: Math.min(maxHeight, (height - (rows - 1) * gap) / rows) };
    const start = top + (height - rows * size.height - (rows - 1) * gap) / 2;
    ids.forEach((id, i) => {
      const y = start + i * (size.height + gap);
      put(id, { x, y, ...size }, { x: isLeftColumn ? x + width : x, y: y + size.height / 2 });
    });
  };
  placeColumn(heads, place.x, Math.min(180, Math.max(112, place.width * 0.22)), 68, heads.length, true);
  const columns = Math.ceil(workers.length / Math.max(4, Math.floor(height / MIN_CARD_PITCH)));
  const rows = Math.ceil(workers.length / columns);
  const width = Math.min(300, (place.width * (columns > 1 ? 0.56 : 0.46)) / columns - 6);
  for (let i = 0; i < columns; i++) {
    const x = place.x + place.width - (columns - i) * width - (columns - 1 - i) * 6;
    placeColumn(workers.slice(i * rows, (i + 1) * rows), x, width, 84, rows, false);
  }
  const oneRow = { columns: Math.max(1, tasks), pitch: { x: tileWidth, y: LABELLED_TILE.height } };
  return { title: { x: place.x, y: place.y + 12 }, tiles, ...(hasLabels ? oneRow : tiling(tiles, tasks)) };
}

/**
 * Returns the number of columns and the distance between tiles: the largest distance from 3 to 20 pixels at which all tasks fit in `box`.
 */
function tiling(box: Box, tasks: number): Pick<JobArea, "columns" | "pitch"> {
  let pitch = 20;
  while (pitch > 3 && Math.floor(box.width / pitch) * Math.floor(box.height / pitch) < tasks) pitch -= 0.5;
  return { pitch: { x: pitch, y: pitch }, columns: Math.max(1, Math.floor(box.width / pitch)) };
}
