// Where the boxes of the detailed drawing stand, in pixels. In a wide box the data flows across, as in Figure 1 of the
// paper. In a narrow one it flows down, and the drawing scrolls.

import type { Box } from "../../../model/geometry/layout.js";

export type Stage = "splits" | "map" | "files" | "shuffle" | "reduce" | "output";

export interface Shape {
  readonly maps: number;
  readonly reduces: number;
}

/** The room that the contents would like. Rows are counted for a box whose contents are `width` pixels wide. */
export interface Needs {
  splitRows(map: number, width: number): number;
  fileRows(reduce: number, width: number): number;
  groupRows(reduce: number, width: number): number;
  /** The rows that a list of the groups needs in addition, if each long group continues on further lines. */
  wrappedRows(reduce: number, width: number): number;
  outputRows(reduce: number, width: number): number;
  /** The lines that tell a task's attempts. */
  attemptLines(phase: "map" | "reduce", number: number): number;
}

export interface FlowLayout {
  readonly isDown: boolean;
  readonly width: number;
  readonly height: number;
  /** The height of a row of records. */
  readonly row: number;
  readonly headings: Readonly<Record<Stage, Box>>;
  readonly splits: readonly Box[];
  readonly maps: readonly Box[];
  /** By map, then by reduce. */
  readonly files: readonly (readonly Box[])[];
  readonly reduces: readonly Box[];
  readonly outputs: readonly Box[];
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The heights of a task's title and the line of an attempt, and the room below the last row. */
export const HEIGHT = { task: 22, attempt: 16, foot: 3 };
/** The width that the border and the padding take from a box. */
export const PADDING = 10;
export const MIN_ROW = 15;
const MAX_ROW = 20;
const HEADINGS = 34;
const GAP = { file: 2, task: 7 };
/** The drawing is made smaller down to this factor, at which its records have 10 pixels. */
const MIN_SCALE = 0.85;
/** On a screen that enlarges it, a drawing that flows across may be made smaller down to this factor. */
const MIN_ENLARGED_SCALE = 0.6;
const MIN_ACROSS_WIDTH = 740;
/** A drawing that keeps its size accepts narrower columns. */
const MIN_KEPT_WIDTH = 680;
const MIN_DOWN_COLUMN = 84;
const MAX_DOWN_FILES = 16;
/** The most rows of a box in a drawing that scrolls. */
const MAX_DOWN_ROWS = 9;

/** Each column's share of the width, and that of the gap after it, in per cent. */
const SHARES: Readonly<Record<Stage, readonly [width: number, gap: number]>> = {
  splits: [15.8, 2],
  map: [15.6, 2.8],
  files: [21, 0],
  shuffle: [10.4, 0],
  reduce: [17.4, 2],
  output: [13, 0],
};

/** The same in a drawing that is narrower than `COMPACT_WIDTH`, where the records keep their room. */
const COMPACT_SHARES: typeof SHARES = {
  splits: [16.2, 1.6],
  map: [14.4, 2],
  files: [23.6, 0],
  shuffle: [7.8, 0],
  reduce: [20.4, 1.6],
  output: [12.4, 0],
};
const COMPACT_WIDTH = 800;

/** The shares in a job without reduce tasks. */
const MAP_ONLY_SHARES: typeof SHARES = {
  splits: [31, 7],
  map: [20, 7],
  files: [0, 0],
  shuffle: [0, 0],
  reduce: [0, 0],
  output: [35, 0],
};

const numbers = (length: number) => Array.from({ length }, (_, i) => i);
const sum = (all: readonly number[]) => all.reduce((a, b) => a + b, 0);
/** Returns the height of a file's title, which grows a little with its rows. */
export const titleHeight = (row: number): number => Math.min(19, row);
const fileHeight = (rows: number, row: number) => titleHeight(row) + rows * row + HEIGHT.foot;
const taskHeight = (lines: number) => HEIGHT.task + lines * HEIGHT.attempt + HEIGHT.foot;

/**
 * Returns how a job is drawn legibly in `size`: its direction, and the factor by which it shrinks. Null if it has too
 * many tasks. `enlargement` is the factor by which a story's screen enlarges the drawing; null on other screens. An
 * enlarged drawing shrinks only if it must, and shrinks further before it turns to flow down.
 */
export function fitOf(
  { width, height }: Size,
  { maps, reduces }: Shape,
  enlargement: number | null = null,
): { isDown: boolean; scale: number } | null {
  if (maps === 0) return null;
  const keepsSize = enlargement !== null;
  const mapRow = Math.max(taskHeight(keepsSize ? 1 : 2), reduces * (MIN_ROW + 2 + GAP.file) - GAP.file);
  const reduceRow = taskHeight(1) + MIN_ROW;
  const least = HEADINGS + Math.max(maps * (mapRow + GAP.task), reduces * (reduceRow + GAP.task)) - GAP.task;
  const forWidth = width / (keepsSize ? MIN_KEPT_WIDTH : MIN_ACROSS_WIDTH);
  const across = Math.min(1, forWidth, height / least);
  const isWideEnough = forWidth >= Math.max(MIN_ENLARGED_SCALE, MIN_SCALE / (enlargement ?? 1));
  const isHighEnough = height / least >= Math.min(MIN_SCALE, forWidth);
  // A little shrinking is worth it if it gives each file a second row.
  const forTwoRows = height / (HEADINGS + maps * (reduces * (2 * MIN_ROW + HEIGHT.foot + GAP.file) + GAP.task));
  if (isWideEnough && isHighEnough)
    return { isDown: false, scale: Math.min(across, forTwoRows >= MIN_SCALE && !keepsSize ? forTwoRows : 1) };
  const isNarrow = width < MIN_ACROSS_WIDTH * MIN_SCALE;
  const down = Math.min(1, width / (Math.max(maps, reduces) * MIN_DOWN_COLUMN));
  return isNarrow && down >= MIN_SCALE && maps * reduces <= MAX_DOWN_FILES ? { isDown: true, scale: down } : null;
}

function headingsAcross(width: number, shares: typeof SHARES): Record<Stage, Box> {
  let left = 0;
  return Object.fromEntries(
    Object.entries(shares).map(([stage, [share, gap]]) => {
      const box = { x: Math.round(left), y: 0, width: Math.floor((width * share) / 100), height: HEADINGS };
      left += (width * (share + gap)) / 100;
      return [stage, box];
    }),
  ) as Record<Stage, Box>;
}

export function layoutAcross({ width, height }: Size, { maps, reduces }: Shape, needs: Needs): FlowLayout {
  const sharesWithShuffle = width < COMPACT_WIDTH ? COMPACT_SHARES : SHARES;
  const headings = headingsAcross(width, reduces === 0 ? MAP_ONLY_SHARES : sharesWithShuffle);
  const inner = (stage: Stage) => headings[stage].width - PADDING;
  const room = height - HEADINGS;
  const mapRoom = (room + GAP.task) / maps - GAP.task;
  const fileRoom = (mapRoom + GAP.file) / reduces - GAP.file;
  const reducesRoom = room - (reduces - 1) * GAP.task;

  const fileRows = Math.max(2, ...numbers(reduces).map((r) => needs.fileRows(r, inner("files"))));
  // A width of 0 gives each group a row of its own.
  const groupRows = numbers(reduces).map((r) => Math.max(3, needs.groupRows(r, 0)));
  const reduceHeights = (row: number) => {
    const heightOf = (rows: number, r: number) => taskHeight(needs.attemptLines("reduce", r)) + rows * row;
    const wrapped = groupRows.map((rows, r) =>
      heightOf(Math.max(rows, needs.groupRows(r, 0) + needs.wrappedRows(r, inner("reduce"))), r),
    );
    return sum(wrapped) <= reducesRoom ? wrapped : groupRows.map(heightOf);
  };
  const rowsWrittenByMaps = reduces === 0 ? numbers(maps).map((m) => needs.outputRows(m, 0)) : [];
  const splitRows = numbers(maps).map((m) => needs.splitRows(m, inner("splits")));
  // A split that is cut off even with the lowest rows is no reason to shrink them.
  const fittingSplits = splitRows.filter((rows) => fileHeight(rows, MIN_ROW) <= mapRoom);
  let row = MAX_ROW;
  // The spare line keeps the rows from shrinking when a task gets a second attempt.
  const isTooHigh = () =>
    [...fittingSplits, ...rowsWrittenByMaps].some((rows) => fileHeight(rows, row) > mapRoom) ||
    fileHeight(fileRows, row) > fileRoom ||
    sum(groupRows) * row + reduces * taskHeight(2) > reducesRoom;
  while (row > MIN_ROW && isTooHigh()) row--;

  /** Returns a box of a column whose middle is at `middle`. */
  const boxAt = (stage: Stage, middle: number, height: number): Box => ({
    ...headings[stage],
    y: Math.round(middle - height / 2),
    height: Math.floor(height),
  });
  const mapMiddle = (m: number) => HEADINGS + m * (mapRoom + GAP.task) + mapRoom / 2;
  const file = Math.min(fileRoom, fileHeight(fileRows, row) + 2);
  const reduceBoxes = stacked(reduceHeights(row), reducesRoom, taskHeight(1) + MIN_ROW).map(({ middle, size }, r) =>
    boxAt("reduce", HEADINGS + middle + r * GAP.task, size),
  );
  const fileBesideMap = (stage: Stage, m: number, rows: number) =>
    boxAt(stage, mapMiddle(m), Math.min(mapRoom, fileHeight(Math.max(1, rows), row) + 2));
  const outputs =
    reduces === 0
      ? rowsWrittenByMaps.map((rows, m) => fileBesideMap("output", m, rows))
      : reduceBoxes.map(({ y, height }) => ({ ...headings.output, y, height }));
  return {
    isDown: false,
    width,
    height,
    row,
    headings,
    splits: splitRows.map((rows, m) => fileBesideMap("splits", m, rows)),
    maps: numbers(maps).map((m) =>
      boxAt("map", mapMiddle(m), Math.min(mapRoom, taskHeight(needs.attemptLines("map", m)))),
    ),
    files: numbers(maps).map((m) =>
      numbers(reduces).map((r) => boxAt("files", mapMiddle(m) + (r - (reduces - 1) / 2) * (file + GAP.file), file)),
    ),
    reduces: reduceBoxes,
    outputs,
  };
}

/** Returns the height at which `layoutAcross` has room for the records of a small job. */
export function preferredHeight(width: number, { maps, reduces }: Shape, needs: Needs): number {
  const inner = (stage: Stage) => (width * COMPACT_SHARES[stage][0]) / 100 - PADDING;
  const row = MIN_ROW + 1;
  if (reduces === 0) {
    const outputRows = Math.max(3, ...numbers(maps).map((m) => needs.outputRows(m, 0)));
    return HEADINGS + maps * (fileHeight(outputRows, row) + 2 + GAP.task);
  }
  const fileRows = Math.max(1, ...numbers(reduces).map((r) => needs.fileRows(r, inner("files"))));
  const splitRows = Math.max(1, ...numbers(maps).map((m) => needs.splitRows(m, inner("splits"))));
  const files = reduces * (fileHeight(fileRows, row) + 2 + GAP.file);
  const map = Math.max(taskHeight(2), fileHeight(splitRows, row) + 2, files);
  const groups = numbers(reduces).map((r) => taskHeight(2) + Math.max(3, needs.groupRows(r, 0)) * row + GAP.task);
  return HEADINGS + Math.max(maps * (map + GAP.task), sum(groups));
}

/**
 * Spreads boxes of the `wanted` sizes evenly over `room`. If they do not fit, each keeps `least` and a share of the
 * rest.
 */
function stacked(wanted: readonly number[], room: number, least: number): { middle: number; size: number }[] {
  const spare = Math.max(0, room - sum(wanted)) / wanted.length;
  const share = Math.min(1, (room - least * wanted.length) / (sum(wanted) - least * wanted.length));
  let top = 0;
  return wanted.map((one) => {
    const size = least + (one - least) * share;
    top += size + spare;
    return { middle: top - (size + spare) / 2, size };
  });
}

/** `row` is the height of a row of records, which must be larger for a finger. */
export function layoutDown(width: number, { maps, reduces }: Shape, needs: Needs, row: number): FlowLayout {
  const gap = 6;
  let top = 0;
  const heading = (height: number): Box => {
    top += height;
    return { x: 0, y: top - height, width, height };
  };
  /** Returns `count` boxes side by side, as high as the highest needs to be. */
  const band = (count: number, heightOf: (index: number, width: number) => number): Box[] => {
    const each = Math.floor((width + gap) / count - gap);
    const height = Math.max(0, ...numbers(count).map((i) => heightOf(i, each - PADDING)));
    top += height;
    return numbers(count).map((i) => ({ x: i * (each + gap), y: top - height, width: each, height }));
  };
  const rows = (wanted: number) => Math.min(MAX_DOWN_ROWS, Math.max(1, wanted));

  const splitsHeading = heading(22);
  const splits = band(maps, (m, inner) => fileHeight(rows(needs.splitRows(m, inner)), row) + 2);
  const mapHeading = heading(24);
  const mapBoxes = band(maps, (m) => taskHeight(Math.min(4, needs.attemptLines("map", m))));
  const hasShuffle = reduces > 0;
  const filesHeading = heading(hasShuffle ? 24 : 0);
  const partitions = numbers(reduces).map((r) => {
    top += r > 0 ? GAP.file : 0;
    return band(maps, (_, inner) => fileHeight(rows(needs.fileRows(r, inner)), row) + 2);
  });
  const shuffle = heading(hasShuffle ? 24 : 0);
  top += hasShuffle ? 38 : 0;
  const reduceHeading = heading(hasShuffle ? 24 : 0);
  const reduceBoxes = band(
    reduces,
    (r, inner) => taskHeight(Math.min(4, needs.attemptLines("reduce", r))) + rows(needs.groupRows(r, inner)) * row,
  );
  const output = heading(24);
  const outputs = band(
    hasShuffle ? reduces : maps,
    (r, inner) => fileHeight(rows(needs.outputRows(r, inner)), row) + 2,
  );
  return {
    isDown: true,
    width,
    height: top + 6,
    row,
    headings: { splits: splitsHeading, map: mapHeading, files: filesHeading, shuffle, reduce: reduceHeading, output },
    splits,
    maps: mapBoxes,
    files: numbers(maps).map((m) => partitions.map((boxes) => boxes[m] as Box)),
    reduces: reduceBoxes,
    outputs,
  };
}
