// Draws one server's log as a row of the grid. Committed entries are solid, others dashed, and conflicting ones
// hatched. What the log has just lost is crossed out, and its snapshot is one block.

import type { Entry, Frame, LogRow, NodeId } from "@splitbrain/shared/internal/engine.js";
import { nothing, svg } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { shorthandIn } from "../../../model/command-words.js";
import type { EntryContent } from "../../../model/entry-label.js";
import { n } from "../../../model/geometry/geometry.js";
import type { Columns } from "../../../model/log-window.js";
import type { LossOf } from "../../../model/lost-entries.js";
import { marks } from "../../../model/marks.js";
import { nameIn, nodeOf, type View } from "../../../model/view.js";
import { logCell, widthOfCell } from "../../../ui/log-cell.js";

/** What all rows share. Sizes are in pixels. */
export interface Grid extends Columns {
  readonly view: View;
  /** The left edge of the first column. With 0 the row has no room for the server's name. */
  readonly left: number;
  readonly columnWidth: number;
  readonly rowHeight: number;
  readonly entryHeight: number;
  /** The entries that conflict with another log, as `server:index`. */
  readonly differing: ReadonlySet<string>;
  readonly commit: number;
  readonly lossOf: LossOf;
  isHighlighted(row: LogRow, entry: Entry): boolean;
  follow(row: LogRow, entry: Entry): void;
}

const GAP = 3;
/** The tag of a lost entry: its least width, its largest share of a column, and the letters of its command. */
const LOST = { width: 17, share: 0.7, letters: 5, letterWidth: 6.6 };
/** The least width and height of an entry that shares its column with the one that it has replaced. */
const MIN_SHARED = { width: 16, height: 12 };
const TYPE = { command: 11, term: 11 } as const;
/** Lower rows have no room for text, and those below `HEIGHT_FOR_MARKS` none for the marks under their entries. */
const HEIGHT_FOR_TEXT = 12;
export const HEIGHT_FOR_MARKS = 28;

/**
 * Returns the left edge of the column of a log index. The index before `first` has the column that stands for all
 * earlier entries.
 */
export const columnX = ({ left, first, columnWidth }: Grid, index: number): number =>
  left + (index - first + (first > 1 ? 1 : 0)) * columnWidth;

/** Returns the width of a column that leaves out nothing of the entries in view. */
export function wantedColumn({ frame, logs }: View, entryHeight: number): number {
  const entries = logs.rows.flatMap((row) => row.entries.map((entry) => contentOf(frame, row, entry)));
  return Math.max(0, ...entries.map((entry) => widthOfCell(entry, { height: entryHeight, type: TYPE }))) + GAP;
}

/** Returns what an entry's cell says. It has its request only if the log has that request twice. */
function contentOf(
  frame: Frame,
  row: LogRow,
  { index, term, command, client, incarnation, number }: Entry,
): EntryContent {
  const isRepeated = row.entries.some(
    (other) =>
      other.index !== index && other.client === client && other.incarnation === incarnation && other.number === number,
  );
  const hasRequest = isRepeated && number !== null && isClient(frame, client);
  return { term, command, request: hasRequest ? { client: nameIn(frame, client), number } : null };
}

const isShown = ({ first, count }: Grid, index: number) => index >= first && index < first + count;

/** A command that a leader was given directly names that server as its client. */
function isClient(frame: Frame, id: NodeId | null): boolean {
  // The session of a tester's command names no node at all.
  const node = nodeOf(frame, id);
  return node !== undefined && node.kind !== "server";
}

/** Draws the indexes above the columns. Long numbers would run into each other, so some are left out. */
export function drawIndexes(grid: Grid) {
  const { first, count, columnWidth } = grid;
  const digitsWidth = String(first + count).length * 7 + 2;
  const every = Math.ceil(digitsWidth / columnWidth);
  const word = columnWidth >= digitsWidth + 36 ? "entry " : "";
  const indexes = Array.from({ length: count }, (_, i) => first + i).filter((index) => index % every === 0);
  return indexes.map(
    (index) =>
      svg`<text class="head" x=${n(columnX(grid, index) + (columnWidth - GAP) / 2)} y="7">${word}${index}</text>`,
  );
}

export function drawRow(grid: Grid, row: LogRow, y: number) {
  const { frame } = grid.view;
  const lost = grid.lossOf(row)?.entries.filter(({ index }) => isShown(grid, index)) ?? [];
  const isDown = nodeOf(frame, row.server)?.status === "down";
  const size = Math.min(13, grid.entryHeight - 2);
  const name = svg`<text class="server ${row.server === frame.leader ? "leads" : ""}"
    x="0" y=${middle(grid, y)} font-size=${size}>${nameIn(frame, row.server)}</text>`;
  // An entry keeps its elements while the logs scroll, so only new ones need styles and layout.
  const shown = row.entries.filter(({ index }) => isShown(grid, index));
  const draw = (entry: Entry) =>
    drawEntry(
      grid,
      row,
      entry,
      y,
      lost.find(({ index }) => index === entry.index),
    );
  return svg`<g class="log ${isDown ? "down" : ""}" data-server=${row.server}>
    ${size < 7 || grid.left === 0 ? nothing : name}
    <rect class="slots" x=${grid.left} y=${n(y)} width=${n(columnX(grid, grid.first + grid.count) - grid.left - GAP)} height=${n(grid.entryHeight)} rx="5" />
    ${drawEarlier(grid, row, y)} ${drawMissing(grid, row, y, lost.length > 0)}
    ${repeat(shown, ({ index }) => index, draw)}
    ${lost.map((entry) => drawLost(grid, row, entry, y))}
    ${grid.rowHeight >= HEIGHT_FOR_MARKS ? drawMarks(grid, row, y + grid.entryHeight) : nothing}
  </g>`;
}

const middle = ({ entryHeight }: Grid, y: number) => n(y + entryHeight / 2);

/** Draws a block over the columns `from` to `to`, with the first of `texts` that fits. */
function drawBlock(
  grid: Grid,
  classes: string,
  [from, to]: [number, number],
  y: number,
  title: string,
  texts: string[],
) {
  const x = columnX(grid, from);
  const width = columnX(grid, to + 1) - x - GAP;
  const text = grid.entryHeight < HEIGHT_FOR_TEXT ? undefined : texts.find((one) => one.length * 6 <= width + 2);
  return svg`<g class="block ${classes}" data-mark=${marks(classes === "missing" && "missing", text?.includes("≤") && "snapshot-tag")}><title>${title}</title>
    <rect x=${n(x)} y=${n(y)} width=${n(width)} height=${n(grid.entryHeight)} rx="5" />
    <text x=${n(x + width / 2)} y=${middle(grid, y)}>${text}</text></g>`;
}

/** Draws what precedes the entries in view: the snapshot, or the entries that are scrolled out. */
function drawEarlier(grid: Grid, row: LogRow, y: number) {
  const { first, count } = grid;
  const base = row.first - 1;
  const start = Math.max(1, first - 1);
  if (base > 0) {
    const end = Math.max(start, Math.min(base, first + count - 1));
    const texts = [`snapshot up to ${base}`, `snapshot ≤ ${base}`, `≤ ${base}`, `≤${base}`, "≤"];
    return drawBlock(grid, "base", [start, end], y, `A snapshot has replaced entries 1 to ${base} (§7)`, texts);
  }
  const last = Math.min(row.lastIndex, first - 1);
  if (last === 0) return nothing;
  return drawBlock(grid, "earlier", [start, start], y, `Entries 1 to ${last}`, [`1–${last}`, `…${last}`, "…"]);
}

/** Draws the committed entries that a log lacks, and says if a snapshot is on its way to replace them. */
function drawMissing(grid: Grid, row: LogRow, y: number, showsLost: boolean) {
  const { frame } = grid.view;
  const from = Math.max(grid.first, row.lastIndex + 1);
  const to = Math.min(grid.commit, grid.first + grid.count - 1);
  if (to < from) return nothing;
  const isReceiving =
    (nodeOf(frame, row.server)?.server?.receiving ?? null) !== null ||
    frame.flights.some((flight) => flight.to === row.server && flight.kind === "snapshot" && !flight.lost);
  const hasRoom = to > from && !showsLost;
  const texts = isReceiving ? ["a snapshot is on its way", "snapshot…"] : hasRoom ? ["missing"] : [];
  return drawBlock(grid, "missing", [from, to], y, `Entries ${row.lastIndex + 1} to ${grid.commit} are missing`, texts);
}

/** Returns the most that the tag of a lost entry has room to say: its text that is struck out, and what follows it. */
function tagOf({ columnWidth }: Grid, { command, term }: Entry) {
  const tags = [command && `${shorthandIn(command, LOST.letters)} t${term}`, `t${term}`].flatMap((struck) =>
    struck ? { struck, remark: " lost", width: (struck.length + " lost".length) * LOST.letterWidth + 6 } : [],
  );
  const fitting = tags.find(({ width }) => width <= columnWidth * LOST.share);
  return fitting ?? { struck: `t${term}`, remark: "", width: LOST.width };
}

/**
 * Returns the size of an entry that has replaced `lost`, and where that one is drawn: beside it or below it. It is
 * left out if it would cover the new entry's term.
 */
function shareColumn(grid: Grid, lost: Entry) {
  const { columnWidth, entryHeight: height } = grid;
  const width = columnWidth - GAP;
  const besideTag = width - tagOf(grid, lost).width - 2;
  if (besideTag >= MIN_SHARED.width) return { width: besideTag, height, lost: "beside" } as const;
  if (height >= 2 * MIN_SHARED.height) return { width, height: height - MIN_SHARED.height, lost: "below" } as const;
  return { width, height, lost: "nowhere" } as const;
}

/** Draws an entry. It leaves room for the entry that it has `replaced`. */
function drawEntry(grid: Grid, row: LogRow, entry: Entry, y: number, replaced: Entry | undefined) {
  const x = columnX(grid, entry.index);
  const whole = { width: grid.columnWidth - GAP, height: grid.entryHeight };
  const { width, height } = replaced ? shareColumn(grid, replaced) : whole;
  const classNames = {
    committed: entry.index <= row.commitIndex,
    conflicts: grid.differing.has(`${row.server}:${entry.index}`),
    mark: grid.isHighlighted(row, entry) ? ("highlight" as const) : null,
  };
  const cell = logCell({ ...contentOf(grid.view.frame, row, entry), ...classNames }, { width, height, type: TYPE });
  const isAsked = isClient(grid.view.frame, entry.client);
  const isUnsaved = entry.index > row.durableIndex;
  return svg`<g class="entry ${isAsked ? "asked" : ""}" @click=${isAsked ? () => grid.follow(row, entry) : nothing}>
    <title>${entryInWords(grid.view, entry)}</title>
    <foreignObject x=${n(x)} y=${n(y)} width=${n(width)} height=${n(height)}>${cell}</foreignObject>
    ${
      isUnsaved
        ? svg`<circle class="unsaved" data-mark=${marks("unsaved")}
      cx=${n(x + whole.width - 3)} cy=${n(y + 3)} r="3.2"><title>Not on disk yet</title></circle>`
        : nothing
    }
  </g>`;
}

function drawLost(grid: Grid, row: LogRow, entry: Entry, y: number) {
  const isReplaced = row.entries.some(({ index }) => index === entry.index);
  const place = isReplaced ? shareColumn(grid, entry).lost : "beside";
  if (place === "nowhere") return nothing;

  const { struck, remark, width } = tagOf(grid, entry);
  const x = columnX(grid, entry.index + 1) - GAP - width;
  const height = place === "below" ? MIN_SHARED.height - 1 : grid.entryHeight;
  const top = y + grid.entryHeight - height;
  return svg`<g class="lost"><title>Removed: ${entryInWords(grid.view, entry)}</title>
    <rect x=${n(x)} y=${n(top)} width=${n(width)} height=${n(height)} rx="4" />
    <text x=${n(x + width / 2)} y=${n(top + height / 2)}><tspan>${struck}</tspan>${remark}</text></g>`;
}

/**
 * Draws a line under the applied entries, and the leader's matchIndex and nextIndex for this server. `y` is the
 * entries' lower edge.
 */
function drawMarks(grid: Grid, row: LogRow, y: number) {
  const { frame } = grid.view;
  const applied = Math.min(row.lastApplied, grid.first + grid.count - 1);
  const progress = nodeOf(frame, frame.leader)?.server?.progress.find(({ peer }) => peer === row.server);
  const mark = (name: "match" | "next", index: number | undefined) =>
    index !== undefined && grid.view.logs.longest > 0 && isShown(grid, index)
      ? svg`<path class=${name} data-mark=${marks(`${name}-index`)}
          d="M${n(columnX(grid, index) + (grid.columnWidth - GAP) / 2)} ${n(y + 1)}l4 6h-8z"><title>${name}Index ${index}</title></path>`
      : nothing;
  return svg`${
    applied >= grid.first
      ? svg`<line class="applied" data-mark=${marks("applied")}
          x1=${grid.left + 2} x2=${n(columnX(grid, applied + 1) - GAP - 2)} y1=${n(y + 3.5)} y2=${n(y + 3.5)} />`
      : nothing
  }${mark("match", progress?.matchIndex)}${mark("next", progress?.nextIndex)}`;
}

/**
 * Describes an entry for its tooltip and for screen readers: its index, term and command, and the client's operation if
 * it has one.
 */
export function entryInWords({ frame }: View, { index, term, text, client, number }: Entry): string {
  const asked = isClient(frame, client) ? `, operation ${number ?? "?"} of ${nameIn(frame, client)}` : "";
  return `index ${index}, term ${term}${text && `: ${text}`}${asked}`;
}

/** Describes the part of a log that is in view, for screen readers. */
export function rowInWords(grid: Grid, row: LogRow): string {
  const entries = row.entries
    .filter(({ index }) => isShown(grid, index))
    .map(({ index, text, term }) => `${index}: ${text} (term ${term})`);
  const length =
    row.first > 1 ? `a snapshot to ${row.first - 1} and entries to ${row.lastIndex}` : `${row.lastIndex} entries`;
  const progress = `committed ${row.commitIndex}, applied ${row.lastApplied}`;
  return `${nameIn(grid.view.frame, row.server)}, ${length}, ${progress}: ${entries.join(", ") || "none in view"}`;
}
