// The logs panel: the log of each server as a row, aligned by index. Each entry shows its term and its operation. Committed entries are
// solid, others dashed, conflicting ones hatched. What a log has lost is crossed out.

import { cut } from "@splitbrain/shared/format.js";
import { css, html, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Entry, LogRow } from "splitbrain";
import { divergent, latest, shorthand, WINDOW } from "../../model/log-window.js";
import { describeLosses, lostBy } from "../../model/lost.js";
import type { Highlight, OperationRef } from "../../model/operation-trace.js";
import { nameIn, nodeOf } from "../../model/view.js";
import { send } from "../../ui/dom/dom.js";
import { Resized } from "../../ui/dom/resized.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { Panel } from "../../ui/panel.js";
import { controls, hues } from "../../ui/style/controls.js";
import { hue } from "../../ui/style/palette.js";
import { stepRow, stepStyle } from "../steps/step-row.js";

// Sizes in pixels. Five rows, their heads and a sentence fit into the 230 pixels that a story's card leaves.
const LABEL_WIDTH = 50;
const ROW_HEIGHT = 30;
const ENTRY_HEIGHT = 21;
const HEAD_HEIGHT = 16;
/** The least width of an entry. It has room for a term and an operation such as `x=1`. */
const MIN_ENTRY_WIDTH = 46;
/** The width of an entry that was lost. */
const LOST_WIDTH = 13;

/** Returns the width in pixels of the part of an entry's box that shows its term. */
const termWidth = ({ term }: Entry) => 6 + 7 * String(term).length;

/** What all rows of the grid share. */
interface Grid {
  readonly first: number;
  readonly columns: number;
  /** The width of a column in pixels. */
  readonly pitch: number;
  /** The entries that conflict with another log, as `server:index`. */
  readonly differing: Set<string>;
  readonly commit: number;
}

interface Cursor {
  readonly row: number;
  readonly index: number;
}

@customElement("sb-logs")
export class Logs extends Panel {
  static override styles = [
    controls,
    hues,
    stepStyle,
    css`
      section:first-child {
        padding-top: 8px;
      }
      .top {
        margin-bottom: 2px;
      }
      .top h2 span {
        font-weight: 400;
        margin-left: 8px;
      }
      .gone {
        font-size: 12.5px;
        line-height: 1.25;
      }
      svg {
        display: block;
        width: 100%;
      }
      .keys {
        border-radius: 6px;
      }
      text {
        font-family: inherit;
        fill: var(--ink);
      }
      .head {
        font-size: 11px;
        fill: var(--soft);
        text-anchor: middle;
      }
      .server {
        font-size: 13px;
        font-weight: 600;
      }
      .saved {
        font: 9.5px var(--mono);
        fill: var(--soft);
      }
      .behind {
        fill: var(--hold);
      }
      .writing {
        stroke: var(--hold);
        stroke-width: 2;
        stroke-linecap: round;
      }
      .track {
        stroke: var(--line);
        stroke-width: 2;
        stroke-linecap: round;
      }
      .base rect {
        fill: var(--sunk);
        stroke: var(--faint);
        stroke-width: 1.2;
      }
      .base text {
        font-size: 10.5px;
        text-anchor: middle;
        fill: var(--soft);
      }
      .entry rect {
        fill: var(--fill);
        stroke: var(--edge);
        stroke-width: 1.5;
      }
      .entry text {
        font: 11px var(--mono);
        text-anchor: middle;
        fill: var(--on);
      }
      .entry .term {
        font: 700 12px var(--mono);
      }
      .entry .rule {
        stroke: var(--on);
        stroke-opacity: 0.45;
      }
      .entry.open rect {
        fill-opacity: 0.14;
        stroke-dasharray: 4 3;
      }
      .entry.open text {
        fill: var(--ink);
      }
      .entry.open .rule {
        stroke: var(--edge);
      }
      .lost rect {
        fill: var(--card);
        stroke: var(--edge);
      }
      .lost text {
        font: 10px var(--mono);
        text-anchor: middle;
      }
      .lost line {
        stroke: var(--ink);
        stroke-width: 1;
      }
      .entry.asked {
        cursor: pointer;
      }
      .entry .ring {
        fill: none;
        fill-opacity: 1;
        stroke: var(--accent);
        stroke-width: 2.5;
        stroke-dasharray: none;
      }
      .differs {
        fill: url(#hatch);
        pointer-events: none;
      }
      .hatch {
        stroke: var(--ink);
        stroke-width: 1.6;
        stroke-opacity: 0.55;
      }
      .applied {
        stroke: var(--ink);
        stroke-width: 2;
        stroke-linecap: round;
      }
      .match {
        fill: var(--soft);
      }
      .next {
        fill: var(--card);
        stroke: var(--soft);
        stroke-width: 1.3;
      }
      .missing {
        fill: none;
        stroke: var(--faint);
        stroke-dasharray: 2 4;
      }
      .commit {
        stroke: var(--ink);
        stroke-width: 1.6;
      }
      .note {
        font-size: 10.5px;
        fill: var(--soft);
      }
      .unsaved {
        fill: var(--card);
        stroke: var(--ink);
        stroke-width: 1.2;
      }
      .down {
        opacity: 0.55;
      }
      .legend .entry {
        --fill: var(--soft);
        --edge: var(--soft);
      }
    `,
  ];

  @property({ attribute: false }) highlight: Highlight | null = null;
  /** The entry that the arrow keys have reached. */
  @state() private cursor: Cursor | null = null;
  @state() private width = 480;

  constructor() {
    super();
    new Resized(this, (width) => {
      this.width = Math.max(200, width - 36);
    });
  }

  /**
   * Draws the logs with the buttons that scroll them and a sentence on lost entries, and below them the last steps that are not routine.
   */
  override render() {
    // Nodes that run a user's own protocol have no Raft logs.
    if (this.view.frame.protocol) return onlyRaft("the logs of Raft's servers");
    const { frame, logs, now, steps } = this.view;
    const commit = this.#commitIndex;
    const lossSentences = describeLosses(logs.rows, now, (node) => nameIn(frame, node));
    // A step of the kind `quiet` is routine, such as a heartbeat.
    const notableSteps = steps
      .filter((step) => step.kind !== "quiet")
      .slice(-8)
      .reverse();
    return html`
      <section>
        <div class="top row small">
          <h2 class=${lossSentences.length > 0 ? "hidden-text" : ""}>Logs${commit > 0 ? html`<span>committed up to ${commit}</span>` : nothing}</h2>
          ${lossSentences.length > 0 ? html`<p class="gone">${lossSentences.join(" ")}</p>` : nothing}
          <button aria-label="Earlier entries" title="Earlier entries" ?disabled=${logs.from <= 1} @click=${() => this.#scroll(-6)}>◂</button>
          <button aria-label="Later entries" title="Later entries" ?disabled=${this.connection.logsFrom === "latest"} @click=${() => this.#scroll(6)}>▸</button>
          <button
            title="Follow the end of the logs"
            aria-pressed=${this.connection.logsFrom === "latest"}
            @click=${() => this.connection.showLogs("latest")}
          >Latest</button>
        </div>
        ${logs.longest === 0 ? this.#empty() : this.#table()}
      </section>
      <section>
        <h2>What just happened</h2>
        ${
          notableSteps.length === 0
            ? html`<p class="soft">Nothing new but heartbeats. Press Play, or Step for one step at a time.</p>`
            : html`<ol class="steps" aria-label="What just happened">${notableSteps.map((step) =>
                stepRow(step, { go: (one) => this.connection.goTo(one.at, one.number) }),
              )}</ol>`
        }
      </section>`;
  }

  /** The highest index that the leader knows to be committed, or any server if there is no leader. */
  get #commitIndex(): number {
    const { logs, frame } = this.view;
    const leader = nodeOf(frame, frame.leader);
    return leader?.server?.commitIndex ?? Math.max(0, ...logs.rows.map((row) => row.commitIndex));
  }

  #empty() {
    if (this.view.logs.rows.length === 0)
      return html`<div class="empty"><p>No server of this cluster runs Raft, so there are no logs.</p></div>`;
    return html`<div class="empty"><p>Every log is empty: no client has sent an operation yet.</p>
      <p><button class="link" @click=${() => send(this, "sb-tab", "kv")}>Put a key</button>
      and watch its entry reach one log, then a majority, then be committed.</p></div>`;
  }

  /** Scrolls the logs by `by` entries. At their end, the view follows new entries again. */
  #scroll(by: number) {
    const { longest } = this.view.logs;
    const from = Math.max(1, this.view.logs.from + by);
    // `latest(longest)` is the first visible index when the end of the longest log is in view.
    this.connection.showLogs(from >= latest(longest) ? "latest" : from);
  }

  #table() {
    const { logs } = this.view;
    // The commands of a user's service are long.
    const [most, widest] = this.view.config.seating?.service ? [4, 140] : [WINDOW, 60];
    const columns = Math.max(4, Math.min(most, Math.floor((this.width - LABEL_WIDTH) / MIN_ENTRY_WIDTH)));
    // There is one column more than entries, for the mark of nextIndex.
    const first =
      this.connection.logsFrom === "latest" ? Math.max(logs.from, latest(logs.longest + 1, columns)) : logs.from;
    const pitch = Math.min(widest, (this.width - LABEL_WIDTH) / columns);
    const height = HEAD_HEIGHT + logs.rows.length * ROW_HEIGHT;
    const differing = divergent(logs.rows);
    const commit = this.#commitIndex;
    /** Returns the left edge of the column of a log index, in pixels. */
    const x = (index: number) => LABEL_WIDTH + (index - first) * pitch;
    const commitLineX = commit >= first && commit < first + columns ? x(commit + 1) - 1.5 : null;
    return html`
      <div
        class="keys"
        role="application"
        tabindex="0"
        aria-label="Entries: arrow keys go from one to the next, Enter follows its operation"
        @keydown=${this.#onKeyDown}
        @blur=${() => {
          this.cursor = null;
        }}
      >
      <svg viewBox="0 0 ${this.width} ${height}" height=${height} role="img" aria-label=${this.#describeLogs(first, columns)}>
        <defs><pattern
          id="hatch"
          width="6"
          height="6"
          patternTransform="rotate(45)"
          patternUnits="userSpaceOnUse"
        ><line class="hatch" x1="0" x2="0" y1="0" y2="6" /></pattern></defs>
        ${Array.from({ length: columns }, (_, i) => svg`<text class="head" x=${x(first + i) + pitch / 2 - 1.5} y="11">${first + i}</text>`)}
        ${logs.rows.map((row, i) => this.#row(row, HEAD_HEIGHT + i * ROW_HEIGHT, { first, columns, pitch, differing, commit }))}
        ${commitLineX === null ? nothing : svg`<line class="commit" x1=${commitLineX} x2=${commitLineX} y1=${HEAD_HEIGHT - 3} y2=${height - 4} />`}
      </svg><span class="hidden-text" aria-live="polite">${this.#underCursor ?? ""}</span></div>
      <ul class="legend">
        <li><b class="mono">1 x=2</b> term, operation</li>
        <li><svg viewBox="0 0 14 12"><g class="entry"><rect x="1" y="1" width="12" height="10" rx="3" /></g></svg>committed</li>
        <li><svg viewBox="0 0 14 12"><g class="entry open"><rect x="1" y="1" width="12" height="10" rx="3" /></g></svg>not committed</li>
        <li><svg viewBox="0 0 14 12"><line class="applied" x1="2" x2="12" y1="6" y2="6" /></svg>applied</li>
        <li><svg viewBox="0 0 14 12"><path class="match" d="M7 2l4 7H3z" /></svg>matchIndex</li>
        <li><svg viewBox="0 0 14 12"><path class="next" d="M7 2l4 7H3z" /></svg>nextIndex</li>
        <li><svg viewBox="0 0 14 12"><circle class="unsaved" cx="7" cy="6" r="3" /></svg>not on disk yet</li>
        ${
          logs.rows.some((row) => row.first > 1)
            ? html`<li><svg viewBox="0 0 14 12"><g class="base"><rect x="1" y="1" width="12" height="10" rx="3" /></g></svg>in a snapshot</li>`
            : nothing
        }
      </ul>`;
  }

  /**
   * Draws one server's log with its top at pixel `y`: its name, disk, snapshot and entries, the entries that it has just lost, the
   * committed ones that it lacks, a line under the applied ones, and the leader's matchIndex and nextIndex for it.
   */
  #row(row: LogRow, y: number, grid: Grid) {
    const { frame } = this.view;
    const { first, columns, pitch } = grid;
    const width = pitch - 3;
    // The visible entries that this log has lost in the last three seconds of the run.
    const lost =
      lostBy(row, this.view.now)?.entries.filter(({ index }) => index >= first && index < first + columns) ?? [];
    /** Returns the pixels that the entry at `index` leaves free for the crossed-out entry that it has replaced; 0 if there is none. */
    const lostWidthAt = (index: number) => (lost.some((one) => one.index === index) ? LOST_WIDTH + 2 : 0);
    const down = nodeOf(frame, row.server)?.status === "down";
    /** Returns the left edge of the column of a log index, in pixels. */
    const x = (index: number) => LABEL_WIDTH + (index - first) * pitch;
    const last = Math.min(row.lastIndex, first + columns - 1);
    const applied = Math.min(row.lastApplied, last);
    const missingFrom = Math.max(first, row.lastIndex + 1);
    const missingTo = Math.min(grid.commit, first + columns - 1);
    const progress = nodeOf(frame, frame.leader)?.server?.progress.find((one) => one.peer === row.server);
    const shown = (index: number) => index >= first && index < first + columns;
    return svg`<g class=${down ? "down" : ""}>
      <text class="server" x="0" y=${y + 10}>${nameIn(frame, row.server)}</text>
      ${this.#drawDiskState(row, y)}
      ${this.#snapshotBlock(row, y, grid)}
      ${row.entries
        .filter((entry) => shown(entry.index))
        .map((entry) =>
          this.#drawEntry(row, entry, { x: x(entry.index), y, width, lostWidth: lostWidthAt(entry.index) }, grid),
        )}
      ${lost.map((entry) => this.#drawLostEntry(entry, x(entry.index) + width - LOST_WIDTH - 2, y))}
      ${
        missingTo >= missingFrom
          ? svg`<rect class="missing" x=${x(missingFrom)} y=${y - 1} width=${(missingTo - missingFrom + 1) * pitch - 3} height=${ENTRY_HEIGHT + 2} rx="6" />
            ${
              missingTo > missingFrom
                ? svg`<text class="note" text-anchor="middle" x=${(x(missingFrom) + x(missingTo + 1)) / 2} y=${y + 14.5}>missing</text>`
                : nothing
            }`
          : nothing
      }
      ${
        applied >= first
          ? svg`<line class="applied" x1=${x(first) + 1} x2=${x(applied) + width - 1}
        y1=${y + ENTRY_HEIGHT + 3} y2=${y + ENTRY_HEIGHT + 3} />`
          : nothing
      }
      ${
        progress && shown(progress.matchIndex)
          ? svg`<path
              class="match"
              d=${`M${x(progress.matchIndex) + width / 2} ${y + ENTRY_HEIGHT + 1}l4 6h-8z`}
            ><title>matchIndex ${progress.matchIndex}</title></path>`
          : nothing
      }
      ${
        progress && shown(progress.nextIndex)
          ? svg`<path class="next"
              d=${`M${x(progress.nextIndex) + width / 2} ${y + ENTRY_HEIGHT + 1}l4 6h-8z`}><title>nextIndex ${progress.nextIndex}</title></path>`
          : nothing
      }
    </g>`;
  }

  /**
   * Draws an entry of the log `row` as a box with its term and its operation. `lostWidth` pixels at its right stay free for the entry that
   * it has replaced. A click on a client's entry opens that operation.
   */
  #drawEntry(
    row: LogRow,
    entry: Entry,
    { x, y, width, lostWidth }: Record<"x" | "y" | "width" | "lostWidth", number>,
    grid: Grid,
  ) {
    const highlight = this.highlight?.entries.some(
      (one) => one.node === row.server && one.index === entry.index && one.term === entry.term,
    );
    const follow = entry.client === null ? nothing : () => this.#follow({ node: row.server, ...entry });
    // `h0` to `h6` choose the term's colour. `open` draws an uncommitted entry dashed, and `asked` makes a client's entry clickable.
    const classes = `entry h${hue(entry.term)} ${entry.index <= row.commitIndex ? "" : "open"} ${entry.client === null ? "" : "asked"}`;
    // A letter is about 6.6 pixels wide. `shorthand` below writes `put x 1` as `x=1`.
    const letters = Math.max(1, Math.floor((width - termWidth(entry) - lostWidth - 2) / 6.6));
    return svg`<g class=${classes} @click=${follow}>
      <title>${this.#entryText(entry)}</title>
      <rect x=${x} y=${y} width=${width} height=${ENTRY_HEIGHT} rx="5" />
      ${
        grid.differing.has(`${row.server}:${entry.index}`)
          ? svg`<rect class="differs" x=${x} y=${y} width=${width} height=${ENTRY_HEIGHT} rx="5" />`
          : nothing
      }
      <text class="term" x=${x + termWidth(entry) / 2} y=${y + 15}>${entry.term}</text>
      <line class="rule" x1=${x + termWidth(entry)} x2=${x + termWidth(entry)} y1=${y + 1} y2=${y + ENTRY_HEIGHT - 1} />
      <text x=${x + (termWidth(entry) + width - lostWidth) / 2} y=${y + 14.5}>${cut(shorthand(entry.text), letters)}</text>
      ${
        highlight || (this.cursor?.index === entry.index && this.view.logs.rows[this.cursor.row] === row)
          ? svg`<rect class="ring" x=${x - 1} y=${y - 1} width=${width + 2} height=${ENTRY_HEIGHT + 2} rx="6" />`
          : nothing
      }
      ${entry.index > row.durableIndex ? svg`<circle class="unsaved" cx=${x + width - 3} cy=${y + 3} r="3.2" />` : nothing}
    </g>`;
  }

  /** Draws an entry that the log has lost: small, crossed out, and with its term. */
  #drawLostEntry(entry: Entry, x: number, y: number) {
    return svg`<g class=${`lost h${hue(entry.term)}`}><title>No longer here: ${this.#entryText(entry)}</title>
      <rect x=${x} y=${y + 3} width=${LOST_WIDTH} height=${ENTRY_HEIGHT - 6} rx="3" />
      <text x=${x + LOST_WIDTH / 2} y=${y + 14}>${entry.term}</text>
      <line x1=${x + 2} x2=${x + LOST_WIDTH - 2} y1=${y + ENTRY_HEIGHT - 5} y2=${y + 5} /></g>`;
  }

  // ── Entries: their text, and the arrow keys ────────────────────────────────────────────────────────────────────────

  /** Describes an entry for its tooltip and for screen readers: its index, term and command, and the client's operation if it has one. */
  #entryText(entry: Entry): string {
    const { client, number } = entry;
    const asked = client === null ? "" : `, operation ${number ?? "?"} of ${nameIn(this.view.frame, client)}`;
    return `index ${entry.index}, term ${entry.term}: ${entry.text}${asked}`;
  }

  #follow(operation: OperationRef) {
    send(this, "sb-follow", operation);
  }

  /** Returns the entry with this log index in table row `row`; undefined if it is not among the loaded entries. */
  #entry(row: number, index: number): Entry | undefined {
    return this.view.logs.rows[row]?.entries.find((one) => one.index === index);
  }

  get #underCursor(): string | undefined {
    const row = this.cursor && this.view.logs.rows[this.cursor.row];
    const entry = this.cursor && this.#entry(this.cursor.row, this.cursor.index);
    return row && entry ? `${nameIn(this.view.frame, row.server)}, ${this.#entryText(entry)}` : undefined;
  }

  /** Handles keys in the grid: the arrows move the cursor, and Enter opens the entry's operation. */
  readonly #onKeyDown = (event: KeyboardEvent) => {
    const { rows } = this.view.logs;
    const moves: Record<string, [row: number, index: number]> = {
      ArrowUp: [-1, 0],
      ArrowDown: [1, 0],
      ArrowLeft: [0, -1],
      ArrowRight: [0, 1],
    };
    const move = Object.hasOwn(moves, event.key) ? moves[event.key] : undefined;
    const { cursor } = this;
    if (event.key === "Enter" && cursor) {
      const [server, entry] = [rows[cursor.row]?.server, this.#entry(cursor.row, cursor.index)];
      if (server !== undefined && entry) this.#follow({ node: server, ...entry });
    } else if (move) this.cursor = cursor ? this.#movedCursor(cursor, move) : this.#cursorOnNewest();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  /** Returns a cursor on the loaded entry with the highest index; null if there are no entries. */
  #cursorOnNewest(): Cursor | null {
    const last = Math.max(...this.view.logs.rows.map((row) => row.entries.at(-1)?.index ?? 0));
    const row = this.view.logs.rows.findIndex((one) => one.entries.at(-1)?.index === last);
    return row < 0 ? null : { row, index: last };
  }

  /**
   * Returns the cursor moved by `down` rows and `right` entries, within the loaded entries. Empty logs are skipped. At an edge it stays.
   */
  #movedCursor(cursor: Cursor, [down, right]: readonly [number, number]): Cursor {
    const { rows } = this.view.logs;
    let row = cursor.row + down;
    while (down !== 0 && rows[row]?.entries.length === 0) row += down;
    const entries = rows[row]?.entries;
    const [first, last] = [entries?.[0], entries?.at(-1)];
    if (!first || !last) return cursor;
    return { row, index: Math.max(first.index, Math.min(last.index, cursor.index + right)) };
  }

  #drawDiskState(row: LogRow, y: number) {
    const write = nodeOf(this.view.frame, row.server)?.writes[0];
    const barWidth = LABEL_WIDTH - 10;
    // A write on a stalled disk has no `doneAt`. It is drawn as a full, dashed bar.
    const fractionWritten = !write
      ? 0
      : write.doneAt === null
        ? 1
        : Math.min(1, Math.max(0, (this.view.now - write.startedAt) / Math.max(1, write.doneAt - write.startedAt)));
    // The page cannot read what a user's own Raft (`config.program`) has saved.
    const diskLabel = this.view.config.program ? "" : `disk ${row.durableIndex}`;
    return svg`<text class=${row.durableIndex < row.lastIndex ? "saved behind" : "saved"} x="0" y=${y + 20}>${diskLabel}</text>
      ${
        write
          ? svg`<g><title>Writing ${write.what}${write.doneAt === null ? ": the disk is stalled" : ""}</title>
            <line class="track" x1="1" x2=${barWidth} y1=${y + 24} y2=${y + 24} />
            <line
              class="writing"
              x1="1"
              x2=${1 + (barWidth - 1) * fractionWritten}
              y1=${y + 24}
              y2=${y + 24}
              stroke-dasharray=${write.doneAt === null ? "2 4" : nothing}
            /></g>`
          : nothing
      }`;
  }

  #snapshotBlock(row: LogRow, y: number, { first, columns, pitch }: Grid) {
    // `row.first` is the first index that the log still has, so `base` is the last index in the snapshot.
    const base = row.first - 1;
    const last = Math.min(base, first + columns - 1);
    if (last < first) return nothing;
    const x = LABEL_WIDTH;
    const width = (last - first + 1) * pitch - 3;
    const words = width > 96 ? `snapshot to ${base}` : width > 52 ? `to ${base}` : `≤${base}`;
    return svg`<g class="base"><title>A snapshot has replaced the entries 1 to ${base} (§7)</title>
      <rect x=${x} y=${y} width=${width} height=${ENTRY_HEIGHT} rx="5" />
      <text x=${x + width / 2} y=${y + 14.5}>${words}</text></g>`;
  }

  #describeLogs(first: number, columns: number): string {
    const rows = this.view.logs.rows.map((row) => {
      const entries = row.entries
        .filter((entry) => entry.index >= first && entry.index < first + columns)
        .map((entry) => `${entry.index}: ${entry.text} (term ${entry.term})`);
      const length =
        row.first > 1 ? `a snapshot to ${row.first - 1} and entries to ${row.lastIndex}` : `${row.lastIndex} entries`;
      const progress = `committed ${row.commitIndex}, applied ${row.lastApplied}`;
      return `${nameIn(this.view.frame, row.server)}, ${length}, ${progress}: ${entries.join(", ") || "none in view"}`;
    });
    return rows.join(". ");
  }
}
