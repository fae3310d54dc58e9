// Lays out the MapReduce area of the stage (`ground`): a tile for each task, and a card for each node. The *heads* are the coordinators and the
// file store. Sizes are in pixels.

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

const CARD = { width: 118, height: 28, gap: 6 };
/** The room for messages between the coordinator and the store on one side and the workers on the other. */
const LANE = { wide: 80, narrow: 40 };
/** The room for the text above the tiles. */
const TITLE = 22;

/** Computes the columns and the pixel sizes of the MapReduce cards and task tiles below the ring of servers. */
function sizes({ heads, workers }: JobNodes, narrow: boolean, width: number) {
  const columns = narrow ? 2 : Math.max(1, Math.ceil(workers.length / 3));
  const rows = Math.max(narrow ? 1 : 3, Math.ceil(workers.length / columns));
  const card = { width: narrow ? (width - CARD.gap) / 2 : CARD.width, height: narrow ? 44 : CARD.height };
  const headsHeight = Math.ceil(heads.length / 2) * (card.height + CARD.gap) - CARD.gap;
  const workersHeight = rows * (card.height + CARD.gap) - CARD.gap;
  const height = narrow ? headsHeight + LANE.narrow + workersHeight : workersHeight;
  return { columns, card, headsHeight, workersHeight, height, tiles: narrow ? 74 : Math.max(46, height - 24) };
}

/** The height in pixels of the MapReduce area below the ring of servers. */
export function groundHeight(party: JobNodes, narrow: boolean, margin: number): number {
  const { height, tiles } = sizes(party, narrow, 0);
  return narrow ? TITLE + tiles + 10 + height + margin : height + margin + 12;
}

/**
 * Lays out the MapReduce area below the ring, in the box `place`. Calls `put` for each node's card, and returns the layout of the task
 * tiles. On a narrow stage the cards are under the tiles, else beside them.
 */
export function groundBelow(place: Box, party: JobNodes, narrow: boolean, put: PutCard): JobArea {
  const { heads, workers } = party;
  const { columns, card, headsHeight, workersHeight, tiles: tilesHeight } = sizes(party, narrow, place.width);
  const cardsWidth = card.width + LANE.wide + columns * (card.width + CARD.gap) - CARD.gap;
  const left = narrow ? place.x : place.x + place.width - cardsWidth;
  const top = narrow ? place.y + TITLE + tilesHeight + 10 : place.y + 4;
  const rows = Math.ceil(workers.length / columns);
  // One or two rows stand in the middle of the height that the tiles need.
  const pitch = card.height + (narrow || rows > 2 ? CARD.gap : 2 * CARD.gap);
  /** Returns the top of the first of `count` cards, `pitch` pixels apart, so that they are centred vertically in the workers' area. */
  const centredTop = (count: number, pitch: number) => top + (workersHeight - (count - 1) * pitch - card.height) / 2;
  // The coordinators and the store stand left of the workers, with room for messages between them.
  const headPitch = heads.length > 2 ? card.height + CARD.gap : pitch;
  heads.forEach((id, i) => {
    const x = narrow ? left + (i % 2) * (card.width + CARD.gap) : left;
    const y = narrow
      ? top + Math.floor(i / 2) * (card.height + CARD.gap)
      : centredTop(Math.max(2, heads.length), headPitch) + i * headPitch;
    const anchor = narrow
      ? { x: x + card.width / 2, y: y + card.height }
      : { x: x + card.width, y: y + card.height / 2 };
    put(id, { x, y, ...card }, anchor);
  });
  workers.forEach((id, i) => {
    const x = (narrow ? left : left + card.width + LANE.wide) + (i % columns) * (card.width + CARD.gap);
    const y = (narrow ? top + headsHeight + LANE.narrow : centredTop(rows, pitch)) + Math.floor(i / columns) * pitch;
    put(id, { x, y, ...card }, narrow ? { x: x + card.width / 2, y } : { x, y: y + card.height / 2 });
  });
  const tiles = {
    x: place.x,
    y: place.y + TITLE,
    width: narrow ? place.width : Math.max(120, place.width - cardsWidth - 28),
    height: tilesHeight,
  };
  return { title: { x: place.x, y: place.y + 12 }, tiles, ...tiling(tiles, party.tasks) };
}

/** A tile with text: its least width, its greatest width (`most`) and its height. */
const LABELLED_TILE = { width: 84, most: 150, height: 50 };

/**
 * Lays out MapReduce on the whole stage. Calls `put` for each node's card, and returns the layout of the task tiles, which are wide enough
 * for text if there are few.
 */
export function groundOnWholeStage(place: Box, { heads, workers, tasks }: JobNodes, put: PutCard): JobArea {
  const tileWidth = Math.min(LABELLED_TILE.most, place.width / Math.max(1, tasks));
  const hasLabels = tileWidth >= LABELLED_TILE.width;
  const tiles = {
    x: place.x,
    y: place.y + TITLE,
    width: place.width,
    height: hasLabels ? LABELLED_TILE.height : Math.max(LABELLED_TILE.height, place.height * 0.25),
  };
  const top = tiles.y + tiles.height + 24;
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
  placeColumn(heads, place.x, Math.min(170, place.width * 0.22), 60, heads.length, true);
  const columns = Math.ceil(workers.length / 4);
  const rows = Math.ceil(workers.length / columns);
  const width = Math.min(300, (place.width * 0.55) / columns - 14);
  for (let i = 0; i < columns; i++) {
    const x = place.x + place.width - (columns - i) * width - (columns - 1 - i) * 14;
    placeColumn(workers.slice(i * rows, (i + 1) * rows), x, width, 100, rows, false);
  }
  const oneRow = { columns: Math.max(1, tasks), pitch: { x: tileWidth, y: LABELLED_TILE.height } };
  return { title: { x: place.x, y: place.y + 12 }, tiles, ...(hasLabels ? oneRow : tiling(tiles, tasks)) };
}

/**
 * Returns the number of columns and the distance between tiles: the largest distance from 4 to 15 pixels at which all tasks fit in `box`.
 */
function tiling(box: Box, tasks: number): Pick<JobArea, "columns" | "pitch"> {
  let pitch = 15;
  while (pitch > 4 && Math.floor(box.width / pitch) * Math.floor(box.height / pitch) < tasks) pitch -= 0.5;
  return { pitch: { x: pitch, y: pitch }, columns: Math.max(1, Math.floor(box.width / pitch)) };
}
