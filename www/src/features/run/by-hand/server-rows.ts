// A row for each server, with its state, its log, its moves, and what the last move has changed. Below a picture that
// needs the whole width, the rows have no logs and stand side by side.

import type { LogRow, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { changedFields, isNewEntry } from "../../../model/last-move.js";
import { columnsOf, divergent, WINDOW } from "../../../model/log-window.js";
import { lostBy } from "../../../model/lost-entries.js";
import { membershipOf } from "../../../model/members.js";
import { nodeOf } from "../../../model/view.js";
import { violators } from "../../../model/violators.js";
import { send } from "../../../ui/dom/dom.js";
import { Resized } from "../../../ui/dom/resized.js";
import { logCellStyle } from "../../../ui/log-cell.js";
import { Panel } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { hue } from "../../../ui/style/palette.js";
import { drawIndexes, drawRow, type Grid, rowInWords, wantedColumn } from "../ring/log-rows.js";
import { logStyle } from "../ring/log-style.js";
import { roleOf, stateOf } from "../ring/server.js";
import { changesStyle, drawChanges } from "./changes.js";
import { moveStyle } from "./move-button.js";
import "./server-moves.js";
import { COMPACT, LARGE_ROW, rowsStyle } from "./server-rows-style.js";

/** Narrower rows are compact, in pixels. */
const LARGE_ROW_WIDTH = 520;
/** More rows are compact too, so that a laptop shows them all. */
const MAX_LARGE_ROWS = 5;
/** The least width of an entry that shows only its term. */
const MIN_COLUMN = 18;

@customElement("sb-server-rows")
export class ServerRows extends Panel {
  static override styles = [logCellStyle, logStyle, moveStyle, changesStyle, rowsStyle];

  @property({ type: Boolean }) logs = false;
  /** Whether a leader takes commands directly, and not only from clients. */
  @property({ type: Boolean }) commands = false;
  @state() private width = 0;

  readonly #need = new ShownNeed(this);

  constructor() {
    super();
    new Resized(this, (width) => {
      this.width = Math.floor(width);
    });
  }

  get #isCompact(): boolean {
    return this.width < LARGE_ROW_WIDTH || this.view.logs.rows.length > MAX_LARGE_ROWS;
  }

  override render() {
    if (this.width === 0) return nothing;
    const grid = this.logs ? this.#grid() : null;
    return html`<div class="${grid ? "rows" : "strip"} ${this.#isCompact ? "compact" : ""}" role="group" aria-label="Moves of the servers">
      ${grid ? this.#drawIndexes(grid) : nothing}
      ${this.view.logs.rows.map((row) => this.#drawServer(row, grid))}</div>`;
  }

  #grid(): Grid {
    const { view } = this;
    const { logs, frame } = view;
    const sizes = this.#isCompact ? COMPACT : LARGE_ROW;
    const width = Math.max(sizes.column, this.width - sizes.name - sizes.moves - 2 * sizes.inset);
    const most = Math.min(WINDOW, Math.floor(width / sizes.column));
    // Empty columns give their room to the commands.
    const withWholeCommands = Math.max(logs.longest + 1, Math.floor(width / wantedColumn(view, sizes.entry)));
    const usual = Math.max(3, Math.min(most, withWholeCommands));
    // Whole logs that show only their terms say more than a part of them with commands.
    const fitsWhole = logs.longest <= WINDOW && (logs.longest + 1) * MIN_COLUMN <= width;
    const room = fitsWhole ? Math.max(usual, logs.longest + 1) : usual;
    return {
      ...columnsOf(logs, room, logs.followsEnd),
      view,
      left: 0,
      columnWidth: width / room,
      rowHeight: sizes.log,
      entryHeight: sizes.entry,
      differing: divergent(logs.rows, frame),
      lossOf: (row) => lostBy(row, view.now),
      commit: Math.max(0, ...logs.rows.map(({ commitIndex }) => commitIndex)),
      isHighlighted: ({ server }, { index }) => isNewEntry(frame, server, index),
      follow: ({ server }, entry) => send(this, "sb-follow", { node: server, ...entry }),
    };
  }

  #drawIndexes(grid: Grid): TemplateResult {
    return html`<div class="indexes"><span aria-hidden="true">log index</span>
      <svg height="14" aria-hidden="true">${drawIndexes(grid)}</svg>${this.#drawPager(grid)}</div>`;
  }

  /** Draws the buttons that scroll the logs, once these are longer than a row. Until then a legend has their room. */
  #drawPager({ first, count }: Grid): TemplateResult {
    const { view } = this;
    const { followsEnd } = view.logs;
    if (followsEnd && first === 1)
      return html`<span class="moves" aria-hidden="true">▲ matchIndex · △ nextIndex</span>`;

    const earlier = Math.max(1, first - count);
    const later = first + 2 * count > view.logs.longest + 1 ? "latest" : first + count;
    const showFrom = (logsFrom: number | "latest") => () => this.#need.declare({ logsFrom });
    return html`<div class="moves small">
      <button aria-label="Earlier entries" title="Earlier entries" aria-disabled=${first === 1} @click=${showFrom(earlier)}>◂</button>
      <button aria-label="Later entries" title="Later entries" aria-disabled=${followsEnd} @click=${showFrom(later)}>▸</button></div>`;
  }

  #drawServer(row: LogRow, grid: Grid | null): TemplateResult {
    const { connection, view } = this;
    const { frame } = view;
    const node = nodeOf(frame, row.server) as Node;
    const server = stateOf(node);
    const classNames = [
      `h${hue(server.term)}`,
      node.status !== "up" && "away",
      node.status === "up" && server.role === "leader" && "leads",
      changedFields(frame, node.id).length > 0 && "moved",
      violators(view).includes(node.name) && "violates",
    ];
    return html`<div class="card ${classNames.filter(Boolean).join(" ")}" role="group" aria-label="Server ${node.name}">
      <div class="name"><b>${node.name}</b> <span>${roleOf(node, server, membershipOf(frame, node.id))}</span> <span>term ${server.term}</span></div>
      ${grid ? html`<svg height=${grid.rowHeight} role="img" aria-label=${rowInWords(grid, row)}>${drawRow(grid, row, 0)}</svg>` : nothing}
      <sb-server-moves .connection=${connection} .view=${view} .node=${node} ?commands=${this.commands} ?compact=${this.#isCompact}></sb-server-moves>
      ${drawChanges(frame, node.id)}</div>`;
  }
}
