// The lines of the logs: those of one file, or those of all files that contain a fact, in corrected order. Only the
// rows in view are fetched and drawn.

import { count, cut } from "@splitbrain/shared/format.js";
import type { LogPlace } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { textOf } from "../../../ui/dom/dom.js";
import { consume } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { hues } from "../../../ui/style/controls.js";
import { hue } from "../../../ui/style/palette.js";
import type { Drawn } from "./drawn.js";
import { ReadingElement } from "./element.js";
import { type Chosen, reading } from "./reading.js";

/** The height of a row in pixels. */
const ROW = 20;
/**
 * Browsers limit the height of an element. The list of a longer file scrolls by more than a row for each `ROW` pixels.
 */
const MAX_LIST_HEIGHT = 8_000_000;
const MAX_LINE_LENGTH = 4_000;
/** In place of a file's index: the lines of all files that contain a fact. */
const MERGED = -1;

const keyOf = ({ file, line }: LogPlace) => `line-${file}-${line}`;
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminals colour a log with these sequences
const COLOURS = /\u001b\[[\d;]*m/g;

@customElement("sb-log-lines")
export class LogLines extends ReadingElement {
  static override styles = [
    hues,
    css`
      :host {
        display: flex;
        flex-direction: column;
        background: var(--card);
        border-top: 1px solid var(--line);
      }
      .row {
        padding: 4px 24px;
        flex-wrap: nowrap;
      }
      .row .fine {
        white-space: nowrap;
      }
      select {
        min-width: 0;
      }
      .list {
        flex: 1;
        min-height: 0;
        overflow: auto;
        outline-offset: -2px;
        font: 12px / 20px var(--mono);
        overflow-anchor: none;
      }
      .all {
        min-width: 100%;
        width: max-content;
      }
      .rows {
        position: sticky;
        top: 0;
      }
      [role="option"] {
        display: flex;
        height: 20px;
        white-space: pre;
        cursor: pointer;
        color: var(--soft);
        background: var(--card);
      }
      [role="option"].tells {
        color: var(--ink);
      }
      [role="option"]:hover {
        background: var(--recessed);
      }
      [role="option"][aria-selected="true"] {
        color: var(--ink);
        background: color-mix(in oklab, var(--accent) 16%, var(--card));
      }
      .place {
        position: sticky;
        left: 0;
        flex: none;
        box-sizing: content-box;
        width: var(--place);
        padding: 0 8px 0 8px;
        margin-right: 8px;
        text-align: right;
        background: inherit;
        border-right: 4px solid transparent;
      }
      .tells .place {
        border-color: var(--edge);
      }
      .place b {
        float: left;
        color: var(--broken);
      }
      [aria-selected="true"] .place b {
        color: inherit;
      }
      @container (max-width: 820px) {
        .row {
          padding-inline: 12px;
        }
      }
    `,
  ];

  @property({ attribute: false }) drawn!: Drawn;
  /** The file that is listed, or `MERGED`. */
  @state() private file = 0;
  /** The first row in view, from 0. */
  @state() private top = 0;
  /** The number of whole rows that have room. */
  @state() private room = 10;
  @state() private texts: ReadonlyMap<string, string> = new Map();
  @query(".list") private list!: HTMLElement;

  /**
   * The reading and the choice that were last followed, the rows that were last asked for, and the last position that
   * this element scrolled to.
   */
  #seen = { drawn: null as Drawn | null, chosen: null as Chosen | null, asked: "", scrollTop: 0 };
  /** The lines of all findings that break a property. */
  #breaking = new Set<string>();
  /** Whether the list is still to be scrolled sideways to the message of the chosen line. */
  #seeksMessage = false;

  constructor() {
    super();
    new Resized(this, () => {
      // A row is kept free for a scroll bar.
      this.room = Math.max(1, Math.floor(this.list.offsetHeight / ROW - 0.5));
      this.#seen.chosen = null;
      this.requestUpdate();
    });
  }

  get #length(): number {
    return this.file === MERGED ? this.drawn.length : (this.drawn.report.files[this.file]?.lines ?? 0);
  }

  get #lastTop(): number {
    return Math.max(0, this.#length - this.room);
  }

  #placeAt(row: number): LogPlace {
    return this.file === MERGED ? this.drawn.placeOf(row) : { file: this.file, line: row + 1 };
  }

  /** The row of the chosen line; null if this list does not have it. */
  get #chosenRow(): number | null {
    const { chosen } = reading;
    if (this.file === MERGED) return chosen?.fact ?? null;
    return chosen?.place.file === this.file ? chosen.place.line - 1 : null;
  }

  get #rows(): number[] {
    return Array.from(
      { length: Math.max(0, Math.min(this.room + 1, this.#length - this.top)) },
      (_, i) => this.top + i,
    );
  }

  /** Begins a new reading at its first fact, and brings a newly chosen line into view with its neighbours. */
  protected override willUpdate() {
    const seen = this.#seen;
    const { drawn } = this;
    const { chosen } = reading;
    if (seen.drawn !== drawn) {
      const findings = drawn.report.verdicts.flatMap(({ outcome, findings }) => (outcome === "broken" ? findings : []));
      this.#breaking = new Set(findings.flatMap(({ places }) => places.map(keyOf)));
      const first = drawn.placeOf(0);
      this.file = drawn.report.files.length > 1 && drawn.length > 0 && !chosen ? MERGED : first.file;
      this.top = this.file === MERGED ? 0 : first.line - 1;
      seen.asked = "";
      this.#seeksMessage = true;
      this.texts = new Map();
    }
    if (seen.chosen !== chosen && chosen) {
      // A line that was chosen elsewhere is shown among its neighbours in its file.
      if (!this.list?.matches(":focus")) {
        this.file = chosen.place.file;
        this.#seeksMessage = true;
      }
      this.#reveal();
    }
    seen.drawn = drawn;
    seen.chosen = chosen;
    this.top = Math.max(0, Math.min(this.top, this.#lastTop));
  }

  /**
   * Scrolls to the chosen line: as little as possible while the list has the focus, and else so that it is in the
   * middle.
   */
  #reveal() {
    const row = this.#chosenRow;
    if (row === null) return;
    if (this.list?.matches(":focus")) this.top = Math.min(row, Math.max(this.top, row - this.room + 1));
    else this.top = row - (this.room >> 1);
  }

  protected override updated() {
    const { list } = this;
    const widest = Math.max(...this.#rows.map((row) => this.#label(this.#placeAt(row)).length), 3);
    list.style.setProperty("--place", `${widest + 2}ch`);
    (list.firstElementChild as HTMLElement).style.height = `${Math.min(MAX_LIST_HEIGHT, (this.#length + 1) * ROW)}px`;
    if (this.#topAt(list.scrollTop) !== this.top)
      list.scrollTop = (this.top / this.#lastTop) * (list.scrollHeight - list.clientHeight);
    this.#seen.scrollTop = list.scrollTop;
    if (this.#seeksMessage) this.#scrollToMessage();
    void this.#fetch();
  }

  #topAt(scrollTop: number): number {
    return Math.round((scrollTop / Math.max(1, this.list.scrollHeight - this.list.clientHeight)) * this.#lastTop);
  }

  readonly #onScroll = () => {
    if (this.list.scrollTop !== this.#seen.scrollTop) this.top = this.#topAt(this.list.scrollTop);
  };

  /**
   * Scrolls sideways to the field `msg` of the chosen or the first line, which in JSON and logfmt would else begin
   * beyond the edge.
   */
  #scrollToMessage() {
    const row = this.list.querySelector("[aria-selected=true] .text") ?? this.list.querySelector(".text");
    const text = row?.textContent;
    if (!text) return;
    this.#seeksMessage = false;
    const start = Math.max(0, text.search(/"?\b(msg|message)"?[=:]/));
    this.list.scrollLeft = start < 30 ? 0 : (row.getBoundingClientRect().width * start) / text.length;
  }

  /** Fetches the lines in view and a page to each side, unless they are there. */
  async #fetch() {
    const { drawn, file, top, room, texts } = this;
    const asked = `${file} ${top} ${room}`;
    if (asked === this.#seen.asked || this.#rows.every((row) => texts.has(keyOf(this.#placeAt(row))))) return;
    this.#seen.asked = asked;
    const from = Math.max(0, top - room);
    const places = Array.from({ length: Math.min(3 * room + 1, this.#length - from) }, (_, i) =>
      this.#placeAt(from + i),
    );
    const lines =
      file === MERGED
        ? (await Promise.all(places.map((place) => reading.lines(place, 1)))).flat()
        : await reading.lines(this.#placeAt(from), places.length);
    if (asked !== this.#seen.asked || drawn !== this.drawn) return;
    this.texts = new Map(
      lines.map((line, i) => [keyOf(places[i] as LogPlace), cut(line.replaceAll(COLOURS, ""), MAX_LINE_LENGTH)]),
    );
  }

  #label(place: LogPlace): string {
    return this.file === MERGED
      ? `${cut(this.drawn.report.files[place.file]?.name ?? "", 16)}:${place.line}`
      : String(place.line);
  }

  override render() {
    const { files } = this.drawn.report;
    const rows = this.#rows;
    const chosenRow = this.#chosenRow;
    return html`<div class="row small">
        <select aria-label="File" title="The lines that are listed" @change=${this.#switchFile}>
          ${files.map(({ name }, file) => html`<option value=${file} .selected=${file === this.file}>${name}</option>`)}
          ${this.drawn.length > 0 ? html`<option value=${MERGED} .selected=${this.file === MERGED}>All lines that are understood, in order</option>` : nothing}
        </select>
        <span class="fine">${count(this.#length, "line")}</span>
      </div>
      <div class="list" role="listbox" tabindex="0" aria-label="Lines" title="Arrow keys, Page Up, Page Down, Home and End choose a line"
        aria-activedescendant=${chosenRow !== null && rows.includes(chosenRow) ? `row-${chosenRow}` : nothing} @scroll=${this.#onScroll}
          @keydown=${this.#onKeyDown}
      ><div class="all"><div class="rows">${repeat(
        rows,
        (row) => row,
        (row) => this.#drawRow(row, row === chosenRow),
      )}</div></div></div>`;
  }

  /** Draws a row. A line with a fact has the colour of its term, and one that breaks a property has a cross. */
  #drawRow(row: number, isChosen: boolean) {
    const place = this.#placeAt(row);
    const fact = this.drawn.factAt(place);
    const cross = this.#breaking.has(keyOf(place))
      ? html`<b role="img" aria-label="violates a property:">✕</b>`
      : nothing;
    return html`<div role="option" id="row-${row}" aria-selected=${isChosen} aria-posinset=${row + 1} aria-setsize=${this.#length}
      class=${fact === null ? "" : `tells h${hue(this.drawn.facts.term[fact] ?? null)}`} @click=${() => this.#choose(row)}
    ><span class="place">${cross}${this.#label(place)} </span><span class="text">${this.texts.get(keyOf(place))}</span></div>`;
  }

  #choose(row: number) {
    this.list.focus({ preventScroll: true });
    if (this.file === MERGED) reading.chooseFact(row);
    else void reading.chooseLine(this.#placeAt(row));
  }

  readonly #switchFile = (event: Event) => {
    this.file = Number(textOf(event));
    this.top = 0;
    this.#seeksMessage = true;
    this.#reveal();
  };

  readonly #onKeyDown = (event: KeyboardEvent) => {
    const { room } = this;
    const by = { ArrowDown: 1, ArrowUp: -1, PageDown: room, PageUp: -room, End: this.#length, Home: -this.#length }[
      event.key
    ];
    if (by === undefined || this.#length === 0) return;
    const from = this.#chosenRow ?? this.top - Math.sign(by);
    consume(event, () => this.#choose(Math.max(0, Math.min(this.#length - 1, from + by))));
  };
}
