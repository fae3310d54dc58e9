// Where the parts of a large job are drawn. A row has the same maps in the first three columns: their splits, their
// tasks, and their intermediate files, added up for each partition.

import { isMapOnly } from "../records/parts.js";
import { type JobParts, largest, sum } from "./figures.js";

export const COLUMNS = ["splits", "maps", "files", "shuffle", "reduces", "outputs"] as const;
export type Column = (typeof COLUMNS)[number];

/** Returns the columns that are drawn. */
export const columnsOf = (layout: Layout): readonly Column[] =>
  isMapOnly(layout) ? ["splits", "maps", "outputs"] : COLUMNS;

/** The width of each column in per cent, with the gap after it. The headings use the same numbers. */
export const WIDTHS = {
  wide: [15, 22, 18, 18, 16, 11],
  narrow: [12, 26, 18, 14, 17, 13],
  mapOnly: [32, 38, 0, 0, 0, 30],
} as const;
const NARROW_BELOW = { withShuffle: 720, mapOnly: 480 };

/** The room above the rows for the numbers of the partitions. */
const TOP = 14;
const MAX_ROW_HEIGHT = 44;
/** A row of this height has room for text. */
export const TEXT_HEIGHT = 11.5;
/** The numbers of maps that a row can have. They are round, so that a map is easy to find. */
const ROW_LENGTHS = [1, 2, 4, 5, 8, 10, 15, 20, 25, 30, 40, 50, 75, 100, 150];
/** More shuffle bands than this cannot be told apart, so neighbouring rows then share theirs. */
const MAX_BANDS = 70;

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** An item of a column. In `files` the index is row × partitions + partition; elsewhere it is the number of a task. */
export interface Item {
  readonly column: Exclude<Column, "shuffle">;
  readonly index: number;
}

export interface Layout {
  readonly isNarrow: boolean;
  readonly columns: Readonly<Record<Column, { readonly x: number; readonly width: number }>>;
  readonly maps: number;
  readonly mapsPerRow: number;
  readonly rows: number;
  readonly rowHeight: number;
  readonly top: number;
  /** The number of rows whose shuffle bands are drawn as one. */
  readonly rowsPerBand: number;
  readonly splits: readonly Box[];
  readonly reduces: readonly Box[];
}

export function layOut({ splits, reduces, job }: JobParts, width: number, height: number): Layout {
  const isNarrow = width < (isMapOnly({ reduces }) ? NARROW_BELOW.mapOnly : NARROW_BELOW.withShuffle);
  const widthsWithShuffle = isNarrow ? WIDTHS.narrow : WIDTHS.wide;
  const columns = placeColumns(width, isMapOnly({ reduces }) ? WIDTHS.mapOnly : widthsWithShuffle, isNarrow);
  const room = Math.max(1, height - TOP - 2);
  const mapsPerRow = rowLength(splits.length, columns.maps.width, room);
  const rows = Math.max(1, Math.ceil(splits.length / mapsPerRow));
  const rowHeight = Math.min(MAX_ROW_HEIGHT, room / rows);
  const top = TOP + (room - rows * rowHeight) / 2;

  const rowBytes = Array.from({ length: rows }, (_, row) =>
    sum(splits.slice(row * mapsPerRow, (row + 1) * mapsPerRow).map(({ bytes }) => bytes)),
  );
  const perByte = columns.splits.width / Math.max(1, largest(rowBytes));
  let x = 0;
  const splitBoxes = splits.map(({ bytes }, map) => {
    if (map % mapsPerRow === 0) x = 0;
    const box = { x, y: top + Math.floor(map / mapsPerRow) * rowHeight, width: bytes * perByte, height: rowHeight };
    x += box.width;
    return box;
  });

  let y = TOP;
  const sizes = reduces.map(({ number }) => job?.partitionBytes[number] ?? 0);
  const reduceBoxes = share(room, sizes, Math.min(22, (0.5 * room) / sizes.length)).map((height) => {
    y += height;
    return { ...columns.reduces, y: y - height, height };
  });

  const sources = Math.min(10, Math.max(1, Math.floor(MAX_BANDS / reduces.length)));
  const rowsPerBand = Math.ceil(rows / sources);
  const shape = { maps: splits.length, mapsPerRow, rows, rowHeight, top, rowsPerBand };
  return { isNarrow, columns, ...shape, splits: splitBoxes, reduces: reduceBoxes };
}

function placeColumns(width: number, widths: readonly number[], isNarrow: boolean): Layout["columns"] {
  const gaps = isNarrow ? [6, 6, 0, 0, 6, 0] : [30, 18, 0, 0, 18, 0];
  const place = (i: number) => ({
    x: (sum(widths.slice(0, i)) * width) / 100,
    width: ((widths[i] ?? 0) * width) / 100 - (gaps[i] ?? 0),
  });
  return { splits: place(0), maps: place(1), files: place(2), shuffle: place(3), reduces: place(4), outputs: place(5) };
}

/** Gives each map a row of its own if text then fits. Otherwise chooses the length with the largest tiles. */
function rowLength(maps: number, width: number, height: number): number {
  if (height / maps >= TEXT_HEIGHT + 3) return 1;
  const side = (length: number) => Math.min(width / length, height / Math.ceil(maps / length));
  return ROW_LENGTHS.reduce((best, length) => (side(length) > side(best) ? length : best));
}

/** Divides `room` in proportion to `sizes`, except that no part is below `least`. */
export function share(room: number, sizes: readonly number[], least: number): number[] {
  let rest = room;
  let bytes = sum(sizes);
  if (bytes === 0) return sizes.map(() => room / sizes.length);
  for (const size of [...sizes].sort((a, b) => a - b)) {
    if ((size * rest) / bytes >= least) break;
    rest -= least;
    bytes -= size;
  }
  return sizes.map((size) => Math.max(least, (size * rest) / bytes));
}

/** The number of items in a column, and in one of its rows. */
export function gridOf(layout: Layout, column: Item["column"]): { total: number; across: number } {
  const partitions = layout.reduces.length;
  if (column === "splits" || column === "maps" || (column === "outputs" && isMapOnly(layout)))
    return { total: layout.maps, across: layout.mapsPerRow };
  return column === "files"
    ? { total: layout.rows * partitions, across: partitions }
    : { total: partitions, across: 1 };
}

export function boxOf(layout: Layout, { column, index }: Item): Box {
  const { x, width } = layout.columns[column];
  if (column === "reduces" || (column === "outputs" && !isMapOnly(layout)))
    return { y: 0, height: 0, ...layout.reduces[index], x, width };
  const split = column === "splits" && layout.mapsPerRow > 1 && layout.splits[index];
  if (split) return split;
  const { across } = gridOf(layout, column);
  const y = layout.top + Math.floor(index / across) * layout.rowHeight;
  return { x: x + ((index % across) * width) / across, y, width: width / across, height: layout.rowHeight };
}

/** Returns the item of a column that is nearest to a point, so that a finger need not hit a small tile exactly. */
export function itemAt(layout: Layout, column: Item["column"], x: number, y: number): Item {
  const { total, across } = gridOf(layout, column);
  const end = (index: number) => boxOf(layout, { column, index });
  let index = 0;
  while (index + across < total && end(index + across).y <= y) index += across;
  const last = Math.min(total, index + across) - 1;
  while (index < last && end(index + 1).x <= x) index++;
  return { column, index };
}

/** Returns the item that a key leads to; null for a key that does not move. */
export function itemAfterKey(layout: Layout, { column, index }: Item, key: string): Item | null {
  const { total, across } = gridOf(layout, column);
  const steps: Record<string, number> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -across,
    ArrowDown: across,
    PageUp: -10 * across,
    PageDown: 10 * across,
    Home: -total,
    End: total,
  };
  const step = steps[key];
  return step === undefined ? null : { column, index: Math.max(0, Math.min(total - 1, index + step)) };
}

/** The first and the last map of a row, and the partition, of an item of the column `files`. */
export function filesAt(layout: Layout, index: number): { first: number; last: number; reduce: number } {
  const first = Math.floor(index / layout.reduces.length) * layout.mapsPerRow;
  return { first, last: Math.min(layout.maps, first + layout.mapsPerRow) - 1, reduce: index % layout.reduces.length };
}
