// The sizes of the key/value picture. They follow from its box and from the number of servers, so that drawing never
// measures the page.
//
// From the top: the clients, the lane of their messages, the column titles, a row for each server, and the path of the
// followed operation. From the left: the gutter of the messages, then a server with its snapshot, its log, its store
// and its session table. A story has sizes of its own, in story-layout.ts.

import type { Point } from "../geometry/geometry.js";

/**
 * How much room an entry has: a card has two lines and a caption, a line has one, and a narrow cell has smaller type.
 */
export type Density = "card" | "line" | "narrow";

/** What the picture must find room for. */
export interface Contents {
  readonly servers: number;
  readonly hasClients: boolean;
  readonly hasStore: boolean;
  readonly hasTable: boolean;
  /** Whether a server has a snapshot from another server, which takes more words. */
  readonly hasInstalled: boolean;
  /** Whether the size of each log is shown against maxraftstate. */
  readonly hasGauge: boolean;
  /** Whether a client is under steady load, whose commands are longer than most typed ones. */
  readonly hasLoad: boolean;
  /** Whether each server is labelled with its rack or region. */
  readonly hasSites: boolean;
  /** Whether each row ends with the moves of a run by hand. */
  readonly hasMoves?: boolean;
  /** Whether a server has a snapshot. */
  readonly hasSnapshots?: boolean;
  /** The number of entries in the longest log, and the letters of the longest line in a store. */
  readonly entries?: number;
  readonly storeLetters?: number;
  /** What a simplified picture needs. It has no path, and no room for what it does not show. */
  readonly simplified?: { readonly namesMessages: boolean; readonly hasDisk: boolean; readonly hasVotes: boolean };
}

/** All lengths are pixels of the picture, which is enlarged by `scale`. */
export interface ServiceLayout {
  readonly scale: number;
  readonly width: number;
  /** More than the box has, if the rows are too many. The picture then scrolls. */
  readonly height: number;
  readonly isPhone: boolean;
  /** Whether the store and the table stand below the log, and not beside it. */
  readonly isStacked: boolean;
  /** Whether the words for a server's state stand below its circle, beside it, or nowhere. */
  readonly words: "below" | "beside" | "none";
  readonly density: Density;
  /** The heights of the parts, from the top. `row` includes `rowGap`. */
  readonly clients: number;
  readonly lane: number;
  readonly titles: number;
  readonly row: number;
  readonly rowGap: number;
  readonly path: number;
  /**
   * The widths of the parts, from the left. `margin` is on either side of the log, and marks entries that are out of
   * view.
   */
  readonly gutter: number;
  readonly server: number;
  readonly snapshot: number;
  readonly margin: number;
  readonly log: number;
  readonly store: number;
  readonly table: number;
  readonly moves: number;
  /** The height of an entry without its caption. */
  readonly entry: number;
  /** In a story, the height of the line below an entry; 0 without one. */
  readonly caption: number;
  /** The least width of an entry, and of one that was skipped as a duplicate. */
  readonly column: number;
  readonly duplicateColumn: number;
  /** The number of lines that a store or a table has room for. */
  readonly lines: number;
  /** The radius of a server's circle, and its centre from the top left corner of its row. */
  readonly radius: number;
  readonly centre: Point;
}

export const LINE_HEIGHT = 17;
const MIN_WIDTH = 300;
const PHONE_WIDTH = 620;
const MIN_ROW = 21;
const MIN_ROW_WITH_MOVES = 42;
const MAX_ROW = 124;
const LEAST_COLUMN = 42;
const MOVES_WIDTH = 156;
/** The width of a letter in a store, and what a line takes besides its letters. */
export const STORE = { letter: 6.7, padding: 12, maxWidth: 280 };
/** The width of the snapshots' column while it is empty and its room is needed. It opens the dialog of snapshots. */
const EMPTY_SNAPSHOT = 38;
/** The width of the empty edge around the picture, and the width that a row's border and padding take on its right. */
const EDGE = 6;
const ROW_END = 6;

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

/** A large box, such as a projector's, gets larger text before it gets more entries. */
export const scaleOf = (boxWidth: number, boxHeight: number, servers: number): number =>
  clamp(Math.min(boxWidth / 1020, boxHeight / (130 + servers * 84)), 1, 2);

export function layoutOfService(boxWidth: number, boxHeight: number, contents: Contents): ServiceLayout {
  const { servers, hasClients, hasStore, hasTable, hasLoad, hasSites } = contents;
  const scale = scaleOf(boxWidth, boxHeight, servers);
  const isPhone = boxWidth < PHONE_WIDTH;
  const width = Math.max(MIN_WIDTH, Math.floor(boxWidth / scale) - 2 * EDGE * (isPhone ? 1 : 2));
  const room = Math.floor(boxHeight / scale);

  const isLow = isPhone || room < 130 + servers * 36;
  const [clients, lane] = !hasClients ? [0, 0] : isLow ? [26, 16] : [32, 20];
  const titles = isLow ? 14 : 18;
  const path = isPhone ? 44 : isLow ? 32 : 42;
  const fixed = clients + lane + titles + path;
  const wantedStore = hasStore
    ? Math.min(STORE.maxWidth, Math.ceil((contents.storeLetters ?? 0) * STORE.letter) + STORE.padding)
    : 0;
  // On a phone, a long value has room only below the log.
  const needsSecondLine = isPhone && servers <= 3 && wantedStore > 80;
  const minRow = contents.hasMoves || needsSecondLine ? MIN_ROW_WITH_MOVES : MIN_ROW;
  const row = clamp(Math.floor((room - fixed) / Math.max(1, servers)), minRow, MAX_ROW);
  const rowGap = row >= 80 ? 8 : row >= 50 ? 4 : 2;
  const inside = row - rowGap - 2;

  const isStacked = hasStore && width < 780 && inside >= 35;
  const logHeight = isStacked ? inside - LINE_HEIGHT - (inside >= 70 ? 6 : 1) : inside;
  const isCard = logHeight >= 42;
  const words = inside >= (isPhone ? 46 : 76) ? "below" : isPhone && !hasSites ? "none" : "beside";
  const wordsHeight = words !== "below" ? 0 : inside >= 58 ? 24 : 12;
  const radius = clamp(
    Math.floor((inside - wordsHeight) / 2) - (inside < 30 ? 2 : inside < 70 ? 5 : 8),
    8,
    isPhone ? 17 : 23,
  );
  const circle = 2 * radius + 12;
  const [below, besideCircle] = !hasSites ? [isPhone ? 54 : 84, 66] : isPhone ? [70, 42] : [104, 104];
  const server = words === "below" ? below : words === "beside" ? circle + besideCircle : circle;
  const centre = { x: words === "beside" ? circle / 2 + 1 : server / 2, y: (row - rowGap - wordsHeight) / 2 };

  // One line on a phone has room for a few letters of each part.
  const isTight = width < 620 && !isStacked && hasStore;
  const gutter = clamp(Math.round(width * 0.1), isTight ? 36 : 42, 104);
  const margin = isPhone ? 9 : 14;
  const moves = contents.hasMoves ? MOVES_WIDTH : 0;
  const beside = (has: boolean, tight: number, part: number) =>
    !has || isStacked ? 0 : isTight ? tight : clamp(Math.round((width - moves) * part), 92, 190);
  const table = beside(hasTable, 76, 0.14);
  const usual = {
    snapshot: snapshotWidth(isCard, isPhone, isTight, contents),
    store: beside(hasStore, 48, 0.125),
  };
  const shared = width - gutter - server - 2 * margin - table - moves - ROW_END;
  const { snapshot, store } = isStacked ? usual : withRoomForValues(usual, wantedStore, shared, contents);
  const log = shared - snapshot - store;

  const density = isCard ? "card" : log >= 280 ? "line" : "narrow";
  // Where two such cells fit, a narrow cell has room for `append x 1`.
  const narrowColumn = log >= 176 ? 66 : LEAST_COLUMN;
  // The commands of a user's own service are long.
  const column = density === "narrow" ? narrowColumn : !hasStore ? 150 : (isPhone ? 76 : 86) + (hasLoad ? 16 : 0);
  return {
    scale,
    width,
    height: fixed + servers * row,
    isPhone,
    isStacked,
    words,
    density,
    clients,
    lane,
    titles,
    row,
    rowGap,
    path,
    gutter,
    server,
    snapshot,
    margin,
    log,
    store,
    table,
    moves,
    entry: density === "card" ? clamp(logHeight - 34, 28, 58) : clamp(logHeight - 4, 15, 26),
    caption: 0,
    column,
    duplicateColumn: Math.max(column, density === "narrow" && log < 160 ? 58 : isPhone ? 108 : 124),
    lines: isStacked ? 1 : Math.max(1, Math.floor((inside - 12) / LINE_HEIGHT)),
    radius,
    centre,
  };
}

/** Widens the store to `wanted`, first at the cost of an empty column of snapshots, and then of the log's empty columns. */
function withRoomForValues(
  usual: { snapshot: number; store: number },
  wanted: number,
  shared: number,
  { hasSnapshots, hasGauge, entries = 0 }: Contents,
): typeof usual {
  const missing = Math.max(0, wanted - usual.store);
  const spareSnapshot = hasSnapshots || hasGauge ? 0 : Math.max(0, usual.snapshot - EMPTY_SNAPSHOT);
  const fromSnapshot = missing > 0 ? spareSnapshot : 0;

  // A long log is paged anyway, so it keeps only a few columns.
  const neededByLog = clamp(entries, 2, 3) * 86;
  const spareLog = Math.max(0, shared - usual.snapshot - usual.store - neededByLog);
  return { snapshot: usual.snapshot - fromSnapshot, store: usual.store + Math.min(missing, fromSnapshot + spareLog) };
}

/** A figure cannot scroll its path, so it wraps it into two lines, or three on a phone. */
export const extraPathHeight = (boxWidth: number): number => (boxWidth < PHONE_WIDTH ? 32 : 8);

/** A figure has no dialog of snapshots, so their column is the log's until there is one. */
export function layoutOfFigure(boxWidth: number, boxHeight: number, contents: Contents): ServiceLayout {
  const usual = layoutOfService(boxWidth, boxHeight - extraPathHeight(boxWidth), contents);
  const more = extraPathHeight(boxWidth) / usual.scale;
  const freed = contents.hasSnapshots || (contents.hasGauge && !usual.isPhone) ? 0 : usual.snapshot;
  return {
    ...usual,
    height: usual.height + more,
    path: usual.path + more,
    snapshot: usual.snapshot - freed,
    log: usual.log + freed,
    column: usual.density === "narrow" ? LEAST_COLUMN : usual.column,
  };
}

function snapshotWidth(
  isCard: boolean,
  isPhone: boolean,
  isTight: boolean,
  { hasInstalled, hasGauge }: Contents,
): number {
  if (isTight) return hasInstalled ? 78 : 38;
  if (isPhone) return !hasInstalled ? 70 : isCard ? 108 : 86;
  if (hasInstalled && !isCard) return 138;
  return hasGauge ? 128 : hasInstalled ? 112 : 92;
}

/** Returns the top of the row number `index`. */
export const rowTop = ({ clients, lane, titles, row }: ServiceLayout, index: number): number =>
  clients + lane + titles + index * row;
