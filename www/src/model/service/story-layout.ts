// The sizes of the rows in a story. They follow from what the whole story needs, so they are the same at all its stops.
// Text never gets smaller: where room is short, an entry shows less.

import { type Contents, clamp, LINE_HEIGHT, type ServiceLayout, STORE, scaleOf } from "./layout.js";

/** The least widths of a column whose entries read `4`, `t4`, `term 4`, `put x 1` and that in larger type. */
export const COLUMN = { number: 20, short: 34, term: 52, command: 72, large: 110, most: 130 };
/** The least height of an entry that has its command above its term. */
const TWO_LINES = 31;

/** Beside a side box, a laptop or a projector is narrower than what free play takes for a phone. */
const PHONE_WIDTH = 440;
const CAPTION = 14;
/** The line that says whom a server has voted for. */
const VOTE = { width: 78, height: 12 };
/** The height of the column titles, with the mark of the committed entries above them. */
const TITLES = 31;
const FOOT = 16;
/** The height that stays empty, so that the picture does not touch the sentence above it. */
const EDGE = 4;
const MAX_ROW = 110;
/** The least height of a row without the lines below its log. */
const MIN_ROW = 26;
/** The width that a row's border and padding take on its right. */
const ROW_END = 6;
/** The widths of a server's disk and of its memory, if they have only one line or two. */
const DISK_WIDTHS = [
  [235, 145],
  [155, 116],
] as const;

export function layoutOfStory(boxWidth: number, boxHeight: number, contents: Contents): ServiceLayout {
  const preferred = arrange(boxWidth, boxHeight, contents, { isCompact: false, hasFoot: false });
  const entries = contents.entries ?? 0;
  if (preferred.log >= entries * COLUMN.command) return preferred;

  const compact = arrange(boxWidth, boxHeight, contents, { isCompact: true, hasFoot: false });
  if (compact.log >= entries * COLUMN.term) return compact;
  // The foot says what the entries no longer say, or which are left out.
  return arrange(boxWidth, boxHeight, contents, { isCompact: true, hasFoot: true });
}

interface Arrangement {
  /** Whether a high row gives the log more width, by putting the server's words and its store on lines of their own. */
  readonly isCompact: boolean;
  readonly hasFoot: boolean;
}

function arrange(
  boxWidth: number,
  boxHeight: number,
  contents: Contents,
  { isCompact, hasFoot }: Arrangement,
): ServiceLayout {
  const { servers, hasClients, hasStore, hasTable, simplified } = contents;
  const scale = scaleOf(boxWidth, boxHeight, servers);
  const isPhone = boxWidth < PHONE_WIDTH;
  const width = Math.floor(boxWidth / scale) - (isPhone ? 8 : 20);

  const clients = hasClients ? 26 : 0;
  const lane = hasClients ? 12 : 0;
  const path = hasFoot ? FOOT : 0;
  const fixed = clients + lane + TITLES + path;
  const linesBelow = hasStore ? LINE_HEIGHT * (simplified?.hasDisk ? 2 : 1) : 0;
  const share = Math.floor((boxHeight / scale - EDGE - fixed) / Math.max(1, servers));
  const row = clamp(share, MIN_ROW + (isPhone ? linesBelow : 0), MAX_ROW);
  // A phone's gutter is too narrow for the name of a message, so that stands between two rows.
  const hasNamesBetween = isPhone && simplified?.namesMessages && row - linesBelow >= 44;
  const rowGap = hasNamesBetween ? 14 : row >= 70 ? 7 : row >= 36 ? 4 : 2;
  const inside = row - rowGap - 2;

  const isStacked = hasStore && (isPhone || (isCompact && inside - linesBelow >= TWO_LINES + 4));
  const logHeight = isStacked ? inside - linesBelow : inside;
  // Only a store makes it matter whether an entry is applied.
  const caption = hasStore && !simplified?.hasDisk && logHeight >= TWO_LINES + CAPTION + 6 ? CAPTION : 0;
  const padding = logHeight - caption >= 50 ? 14 : logHeight - caption >= 34 ? 8 : 4;
  const entry = Math.min(56, logHeight - caption - padding);

  const circle = serverCircle(inside, isPhone, isCompact, contents);
  const gutter = gutterOf(isPhone, hasFoot, contents);
  const margin = isPhone ? 1 : 3;
  const snapshot = contents.hasGauge ? (isPhone ? 84 : 128) : contents.hasSnapshots ? (isPhone ? 62 : 84) : 0;
  const wantedStore = Math.ceil((contents.storeLetters ?? 0) * STORE.letter) + STORE.padding;
  const lines = isStacked ? 1 : Math.max(1, Math.floor((inside - 8) / LINE_HEIGHT));
  const [leastStore, leastTable] = (simplified?.hasDisk ? DISK_WIDTHS[lines - 1] : null) ?? [100, 116];
  const store = hasStore && !isStacked ? clamp(wantedStore, leastStore, Math.floor(width / 5)) : 0;
  const table = hasTable && !isStacked ? leastTable : 0;
  const besideLog = gutter + circle.server + snapshot + 2 * margin + store + table + ROW_END;
  // A few entries do not stretch over the whole width.
  const wantedLog = Math.max(isStacked || !hasStore ? 3 : 2, contents.entries ?? 0) * COLUMN.most;
  const log = clamp(width - besideLog, COLUMN.term, wantedLog);

  return {
    ...circle,
    scale,
    width: besideLog + log,
    height: fixed + servers * row,
    isPhone,
    isStacked,
    density: entry >= TWO_LINES ? "card" : "line",
    clients,
    lane,
    titles: TITLES,
    row,
    rowGap,
    path,
    gutter,
    snapshot,
    margin,
    log,
    store,
    table,
    moves: 0,
    entry,
    caption,
    column: COLUMN.number,
    duplicateColumn: COLUMN.number,
    lines,
  };
}

/** Places a server's circle and its words in a row that is `inside` high without its border. */
function serverCircle(
  inside: number,
  isPhone: boolean,
  isCompact: boolean,
  { hasSites, simplified }: Contents,
): Pick<ServiceLayout, "words" | "radius" | "server" | "centre"> {
  const vote = simplified?.hasVotes ? VOTE : { width: 0, height: 0 };
  const isBelow = isPhone ? inside >= 50 + vote.height : isCompact && inside >= 58 + vote.height;
  if (isBelow) {
    const wordsHeight = 24 + vote.height;
    const radius = clamp(Math.floor((inside - wordsHeight) / 2) - 4, 10, isPhone ? 17 : 20);
    const server = Math.max(vote.width, hasSites ? 104 : isPhone ? 56 : 70);
    return { words: "below", radius, server, centre: { x: server / 2, y: (inside + 2 - wordsHeight) / 2 } };
  }

  const radius = clamp(Math.floor(inside / 2) - (inside < 44 ? 4 : 7), 10, isPhone ? 11 : 23);
  const circle = 2 * radius + 12;
  const words = Math.max(vote.width, hasSites ? 104 : isPhone ? 46 : 66);
  return { words: "beside", radius, server: circle + words, centre: { x: circle / 2 + 1, y: inside / 2 + 1 } };
}

/** Returns the width for the links. If the entries are short of room, a phone gives them a part of it. */
function gutterOf(isPhone: boolean, isShort: boolean, { hasClients, simplified }: Contents): number {
  if (isPhone) return hasClients ? 38 : isShort ? 16 : 24;
  if (simplified?.namesMessages) return hasClients ? 112 : 100;
  return hasClients ? 64 : 44;
}
