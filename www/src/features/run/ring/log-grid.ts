// The logs of all servers as rows that are aligned by index. The grid fits every row into the box that its parent gives
// it.

import type { Entry, LogRow } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type PropertyValues, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { n } from "../../../model/geometry/geometry.js";
import { columnsOf, divergent, WINDOW } from "../../../model/log-window.js";
import { describeLosses, lostBy, overwrittenAtEnd } from "../../../model/lost-entries.js";
import { marks } from "../../../model/marks.js";
import type { Highlight } from "../../../model/operation-trace.js";
import { type Spotlight, showsEntry } from "../../../model/spotlight.js";
import { nameIn, type View } from "../../../model/view.js";
import { send } from "../../../ui/dom/dom.js";
import { consume } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { type LogCell, logCell, logCellStyle } from "../../../ui/log-cell.js";
import { Panel } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import {
  columnX,
  drawIndexes,
  drawRow,
  entryInWords,
  type Grid,
  HEIGHT_FOR_MARKS,
  rowInWords,
  wantedColumn,
} from "./log-rows.js";
import { logStyle } from "./log-style.js";

// Sizes in pixels.
const INDEXES_HEIGHT = 16;
const TITLE_HEIGHT = 30;
const FOOT_HEIGHT = 44;
const MAX_ROW_HEIGHT = 54;
/**
 * The least width of a column with operations, with the long commands of a user's service, with terms alone, in a
 * figure, and with an entry beside the one that it has overwritten.
 */
const COLUMN = { usual: 50, long: 100, terms: 26, figure: 23, overwritten: 104 };

const MOVES: Readonly<Record<string, readonly [row: number, index: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

interface Cursor {
  readonly row: number;
  readonly index: number;
}

/** The height that shows the title, the legend, and rows with all their marks. */
export const preferredHeight = (rows: number): number =>
  TITLE_HEIGHT + INDEXES_HEIGHT + FOOT_HEIGHT + Math.min(9, rows) * (HEIGHT_FOR_MARKS + 2);

@customElement("sb-log-grid")
export class LogGrid extends Panel {
  static override styles = [logCellStyle, logStyle];

  @property({ attribute: false }) highlight: Highlight | null = null;
  @property({ attribute: false }) spotlight: Spotlight | null = null;
  /** In a figure nothing scrolls, so the entries share the width. */
  @property({ type: Boolean }) figure = false;
  /** The entry that the arrow keys have reached. */
  @state() private cursor: Cursor | null = null;
  @state() private width = 0;
  @state() private height = 0;
  readonly #need = new ShownNeed(this);
  #drawn: Grid | null = null;
  #pressedAt = 0;
  /** The longest log so far. A figure draws its end first, so its columns stay the same during playback. */
  #longest = { run: 0, length: 0 };

  constructor() {
    super();
    new Resized(this, (width, height) => {
      this.width = Math.floor(width);
      this.height = Math.floor(height);
    });
  }

  get wantedHeight(): number {
    const { length } = this.view.logs.rows;
    return preferredHeight(Math.max(4, length)) + Math.max(0, length - 9) * 21;
  }

  /** The stage passes a view in every animation frame, but the logs change less often. */
  protected override shouldUpdate(changed: PropertyValues): boolean {
    const old = changed.get("view") as View | undefined;
    return changed.size > 1 || old?.logs !== this.view.logs;
  }

  protected override updated() {
    send(this, "sb-drawn", null);
  }

  override render() {
    const { view, width, height } = this;
    const { rows } = view.logs;
    if (width === 0 || rows.length === 0) return nothing;
    // The rows come first: the title and the foot are left out if the rows would get too low.
    const spare = height - INDEXES_HEIGHT - Math.min(9, rows.length) * 21;
    const hasTitle = spare >= TITLE_HEIGHT && width >= 200;
    const hasFoot = hasTitle && spare >= TITLE_HEIGHT + FOOT_HEIGHT;
    const rowsHeight = height - INDEXES_HEIGHT - (hasTitle ? TITLE_HEIGHT : 0) - (hasFoot ? FOOT_HEIGHT : 0);
    const grid = this.#grid(Math.min(MAX_ROW_HEIGHT, rowsHeight / rows.length));
    this.#drawn = grid;
    const bottom = INDEXES_HEIGHT + rows.length * grid.rowHeight;
    const losses = describeLosses(rows, grid.lossOf, (node) => nameIn(view.frame, node)).join(" ");
    const commitX =
      grid.commit >= grid.first && grid.commit < grid.first + grid.count
        ? n(columnX(grid, grid.commit + 1) - 1.5)
        : null;
    const middleRow = INDEXES_HEIGHT + Math.floor(rows.length / 2) * grid.rowHeight + grid.entryHeight / 2;
    const noEntries = svg`<text class="head" x=${n((width + grid.left) / 2)} y=${n(middleRow)}>No entries yet</text>`;
    const foot = hasFoot
      ? html`<div class="foot">${losses && !this.figure ? html`<p>${losses}</p>` : this.#drawLegend(grid)}</div>`
      : html`<p class="hidden-text">${losses}</p>`;
    return html`<div class="logs" role="group" aria-label="Logs">
      ${hasTitle ? this.#drawTitle(grid) : nothing}
      <div class="keys" role="application" tabindex="0" aria-label="Entries: arrow keys go from one to the next, Enter follows its operation"
        @keydown=${this.#onKeyDown} @blur=${this.#dropCursor} @pointerdown=${this.#onPress} @pointerup=${this.#onRelease}>
        <svg viewBox="0 0 ${width} ${n(bottom)}" height=${n(bottom)} role="img" aria-label=${rows.map((row) => rowInWords(grid, row)).join(". ")}>
          ${drawIndexes(grid)}
          ${rows.map((row, i) => drawRow(grid, row, INDEXES_HEIGHT + i * grid.rowHeight))}
          ${view.logs.longest === 0 && !hasFoot ? noEntries : nothing}
          ${
            commitX === null
              ? nothing
              : svg`<line class="commit" data-mark=${marks("commit-line")}
            x1=${commitX} x2=${commitX} y1=${INDEXES_HEIGHT - 4} y2=${n(bottom - 1)} />`
          }
        </svg><span class="hidden-text" aria-live="polite">${this.#underCursor}</span></div>
      ${foot}
    </div>`;
  }

  #grid(rowHeight: number): Grid {
    const { view, width, highlight, cursor } = this;
    const { logs, frame, config } = view;
    const left = logs.rows.length > 9 ? 34 : width < 380 ? 24 : 30;
    // In free play an overwritten entry stays in sight, and gets room. A story decides for itself what is looked at.
    const lastingLossOf = (row: LogRow) => (this.figure || this.connection.story ? null : overwrittenAtEnd(row));
    const plain = width < 200 || rowHeight < 19 ? COLUMN.terms : config.seating?.service ? COLUMN.long : COLUMN.usual;
    const least = logs.rows.some(lastingLossOf) ? COLUMN.overwritten : plain;
    if (view.opened !== this.#longest.run || logs.longest > this.#longest.length)
      this.#longest = { run: view.opened, length: logs.longest };
    const entries = Math.min(WINDOW, this.#longest.length);
    const usual = this.figure ? Math.max(5, entries + 1) : entries < WINDOW / 2 ? WINDOW / 2 : WINDOW;
    // A figure knows its end, so it can do without a free column for the next entry.
    const used = this.figure ? entries : entries + 1;
    const fitting = Math.floor((width - left) / (this.figure ? COLUMN.figure : least));
    const entryHeight = rowHeight >= HEIGHT_FOR_MARKS ? rowHeight - (rowHeight > 44 ? 14 : 9) : rowHeight * 0.86;
    // Empty columns give their room to long commands.
    const withWholeCommands = Math.max(used, Math.floor((width - left) / wantedColumn(view, entryHeight)));
    const room = Math.max(this.figure ? 2 : 3, Math.min(usual, fitting, withWholeCommands));
    const isWhole = this.figure && logs.longest <= room && logs.from <= 1;
    const isHighlighted = (row: LogRow, { index, term }: Entry) =>
      !!highlight?.entries.some((one) => one.node === row.server && one.index === index && one.term === term);
    return {
      ...columnsOf(logs, room, logs.followsEnd && !isWhole),
      view,
      left,
      columnWidth: (width - left) / room,
      rowHeight,
      entryHeight,
      differing: divergent(logs.rows, frame),
      lossOf: (row) => lastingLossOf(row) ?? lostBy(row, view.now),
      commit: this.spotlight?.isAsking ? 0 : frame.committed,
      isHighlighted: (row, entry) =>
        isHighlighted(row, entry) ||
        showsEntry(this.spotlight, row.server, entry.index) ||
        (cursor?.index === entry.index && logs.rows[cursor.row] === row),
      follow: (row, entry) => send(this, "sb-follow", { node: row.server, ...entry }),
    };
  }

  /** Draws the title and, once the logs are longer than the grid, the buttons that scroll them. */
  #drawTitle({ first, count, commit }: Grid) {
    const { followsEnd } = this.view.logs;
    const by = Math.max(1, count - 2);
    return html`<div class="title small">
      <h2>Logs${commit > 0 && this.width > 330 ? html`<span>committed up to ${commit}</span>` : nothing}</h2>
      ${
        this.figure || (followsEnd && first === 1)
          ? nothing
          : html`<button aria-label="Earlier entries" title="Earlier entries" ?disabled=${first <= 1} @click=${() => this.#scroll(-by)}>◂</button>
            <button aria-label="Later entries" title="Later entries" ?disabled=${followsEnd} @click=${() => this.#scroll(by)}>▸</button>
            <button title="Follow the end of the logs" ?disabled=${followsEnd} @click=${() => this.#need.declare({ logsFrom: "latest" })}>Latest</button>`
      }</div>`;
  }

  #drawLegend({ rowHeight, differing }: Grid) {
    if (this.view.logs.longest === 0)
      return html`<p class="soft">Every log is empty. A command goes to the leader's log first, and then to the others.</p>`;
    // The legend has two lines.
    const isWide = this.width >= (differing.size > 0 ? 440 : 380);
    const item = (mark: unknown, name: string) => html`<li><svg viewBox="0 0 14 12">${mark}</svg>${name}</li>`;
    const cell = (options: Partial<LogCell>, name: string) =>
      html`<li><i>${logCell({ term: 0, ...options })}</i>${name}</li>`;
    const hasSnapshot = this.view.logs.rows.some(({ first }) => first > 1);
    return html`<ul class="legend">
      ${cell({ committed: true }, "committed")} ${cell({}, "not committed")}
      ${differing.size > 0 ? cell({ conflicts: true }, "conflicting") : nothing}
      ${hasSnapshot ? item(svg`<g class="base"><rect x="1" y="1" width="12" height="10" rx="3" /></g>`, "snapshot") : nothing}
      ${isWide ? item(svg`<circle class="unsaved" cx="7" cy="6" r="3" />`, "not on disk") : nothing}
      ${
        rowHeight < HEIGHT_FOR_MARKS || (!isWide && differing.size > 0)
          ? nothing
          : [
              isWide ? item(svg`<line class="applied" x1="2" x2="12" y1="6" y2="6" />`, "applied") : nothing,
              item(svg`<path class="match" d="M7 2l4 7H3z" />`, "matchIndex"),
              item(svg`<path class="next" d="M7 2l4 7H3z" />`, "nextIndex"),
            ]
      }</ul>`;
  }

  /** Scrolls by `by` entries. At the end of the logs, the grid follows new entries again. */
  #scroll(by: number) {
    if (!this.#drawn) return;
    const first = Math.max(1, this.#drawn.first + by);
    this.#need.declare({ logsFrom: first + this.#drawn.count > this.view.logs.longest + 1 ? "latest" : first });
  }

  #onPress({ clientX }: PointerEvent) {
    this.#pressedAt = clientX;
  }

  /** A swipe scrolls, because a small grid has no room for the buttons. */
  #onRelease({ clientX }: PointerEvent) {
    const by = Math.trunc((this.#pressedAt - clientX) / (this.#drawn?.columnWidth ?? COLUMN.usual));
    if (by !== 0) this.#scroll(by);
  }

  // ── The arrow keys ─────────────────────────────────────────────────────────────────────────────────────────────────

  get #atCursor(): { row: LogRow; entry: Entry } | null {
    const row = this.cursor && this.view.logs.rows[this.cursor.row];
    const entry = row?.entries.find(({ index }) => index === this.cursor?.index);
    return row && entry ? { row, entry } : null;
  }

  get #underCursor(): string {
    const found = this.#atCursor;
    return found ? `${nameIn(this.view.frame, found.row.server)}, ${entryInWords(this.view, found.entry)}` : "";
  }

  #dropCursor() {
    this.cursor = null;
  }

  #onKeyDown(event: KeyboardEvent) {
    const move = Object.hasOwn(MOVES, event.key) ? MOVES[event.key] : undefined;
    const found = this.#atCursor;
    if (event.key === "Enter" && found) send(this, "sb-follow", { node: found.row.server, ...found.entry });
    else if (event.key === "PageUp" || event.key === "PageDown") this.#scroll(event.key === "PageUp" ? -4 : 4);
    else if (move) this.cursor = this.cursor ? this.#moved(this.cursor, move) : this.#cursorOnNewest();
    else return;
    consume(event);
  }

  #cursorOnNewest(): Cursor | null {
    const { rows } = this.view.logs;
    const last = Math.max(...rows.map((row) => row.entries.at(-1)?.index ?? 0));
    const row = rows.findIndex((one) => one.entries.at(-1)?.index === last);
    return row < 0 ? null : { row, index: last };
  }

  /** Returns the cursor moved by `down` rows and `right` entries, within the loaded entries. Empty logs are skipped. */
  #moved(cursor: Cursor, [down, right]: readonly [number, number]): Cursor {
    const { rows } = this.view.logs;
    let row = cursor.row + down;
    while (down !== 0 && rows[row]?.entries.length === 0) row += down;
    const entries = rows[row]?.entries;
    const [first, last] = [entries?.[0], entries?.at(-1)];
    if (!first || !last) return cursor;
    return { row, index: Math.max(first.index, Math.min(last.index, cursor.index + right)) };
  }
}
