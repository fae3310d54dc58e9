// The command palette: a combobox in a modal dialog. It finds what `entries.ts` lists, and does what the chosen entry
// says.

import { count, cut, errorText } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { textOf } from "../../ui/dom/dom.js";
import { consume } from "../../ui/dom/focus.js";
import { Styled } from "../../ui/panel.js";
import { SEARCH_ICON } from "../navigation/search-button.js";
import type { Page } from "../page.js";
import { type Entry, localEntries, type Source, sourcesFor } from "./entries.js";
import type { Group } from "./groups.js";
import { resultsFor } from "./results.js";
import { paletteStyle } from "./style.js";

const EXAMPLE_QUERIES = ["lab 1", "leader", "snapshot", "partition", "museum"];
/** How far each key moves the selection. */
const MOVES: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: 8, PageUp: -8 };

@customElement("sb-palette")
export class Palette extends Styled {
  static override styles = paletteStyle;

  @property({ attribute: false }) page!: Page;
  @state() private isOpen = false;
  @state() private text = "";
  @state() private entries: readonly Entry[] = [];
  /** The downloads that are under way. */
  @state() private pending: readonly Promise<void>[] = [];
  @state() private problem = "";
  /** The entry that the user has moved to. With null, Enter takes the first. */
  @state() private marked: Entry | null = null;
  @query("dialog") private dialog!: HTMLDialogElement;

  #groups: [Group, Entry[]][] = [];
  #shown: Entry[] = [];
  #isPartial = false;
  /** The sources that were asked since the palette opened. Each opening has a new set. */
  #asked = new Set<Source>();

  /** Opens the palette with `text` in its field, or closes it if it is open. */
  async toggle(text = ""): Promise<void> {
    if (this.isOpen) return this.#close();
    const entries = localEntries(this.page);
    Object.assign(this, { isOpen: true, pending: [], text, problem: "", marked: null, entries });
    this.#asked = new Set();
    this.#download();
    await this.updateComplete;
    if (!this.isConnected) return this.#close();
    this.dialog.showModal();
    this.renderRoot.querySelector("input")?.setSelectionRange(text.length, text.length);
  }

  /** Starts the downloads that the typed text needs, each once. */
  #download(): void {
    const sources = sourcesFor(this.page, this.text).filter((source) => !this.#asked.has(source));
    for (const source of sources) {
      const download = this.#add(source).then(() => {
        this.pending = this.pending.filter((other) => other !== download);
      });
      this.pending = [...this.pending, download];
    }
  }

  /** Adds the entries of a source when they arrive, unless the palette has been opened again meanwhile. */
  async #add(source: Source): Promise<void> {
    const asked = this.#asked.add(source);
    try {
      const more = await source(this.page);
      if (asked === this.#asked) this.entries = [...this.entries, ...more];
    } catch (error) {
      if (asked === this.#asked) this.problem = errorText(error);
    }
  }

  #close(): void {
    this.isOpen = false;
    this.dialog.close();
  }

  protected override willUpdate(changed: Map<string, unknown>) {
    if (!changed.has("text") && !changed.has("entries")) return;
    const { groups, isPartial } = resultsFor(this.page, this.entries, this.text);
    this.#groups = groups;
    this.#isPartial = isPartial;
    this.#shown = this.#groups.flatMap(([, entries]) => entries);
  }

  get #activeIndex(): number {
    return Math.max(0, this.marked ? this.#shown.indexOf(this.marked) : 0);
  }

  override render() {
    return html`<dialog aria-label="Search or run a command" @keydown=${this.#onKeyDown}
      @close=${() => {
        this.isOpen = this.dialog.open;
      }}
      @click=${(event: Event) => event.target === this.dialog && this.#close()}>${this.isOpen ? this.#drawContent() : nothing}</dialog>`;
  }

  #drawContent() {
    const hasResults = this.#shown.length > 0;
    const isLoading = this.pending.length > 0;
    const found = count(this.#shown.length, this.#isPartial ? "partial result" : "result");
    const status = isLoading ? "Loading more…" : this.text ? found : "";
    return html`<div class="query">${SEARCH_ICON}
        <input role="combobox" aria-label="Search or run a command" placeholder="Search, or type “crash s3” or “put x 1”" autofocus
          autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go" maxlength="200"
          aria-autocomplete="list" aria-controls="results" aria-expanded=${hasResults}
          aria-activedescendant=${hasResults ? `entry-${this.#activeIndex}` : nothing}
          .value=${live(this.text)} @input=${(event: Event) => this.#search(textOf(event))} />
        <button aria-label="Close" title="Close (Escape)" @click=${() => this.#close()}>✕</button></div>
      ${this.#isPartial ? html`<p class="partial fine">No exact match. These are the closest results.</p>` : nothing}
      <div id="results" role="listbox" aria-label="Results" tabindex="-1" ?hidden=${!hasResults}
        @mousedown=${(event: Event) => event.preventDefault()}>${this.#groups.map(
          ([group, entries]) => html`<div role="group" aria-label=${group}>
            <div class="group" aria-hidden="true">${group}</div>${entries.map((entry) => this.#drawEntry(entry))}</div>`,
        )}</div>
      ${hasResults || isLoading ? nothing : this.#drawNothingFound()}
      <p class="foot fine"><span class="keys">↑ ↓ to move · Enter to choose · Esc to close</span>
        <span role="status" class=${this.problem ? "warn" : ""}>${this.problem || status}</span></p>`;
  }

  #drawEntry(entry: Entry) {
    const index = this.#shown.indexOf(entry);
    const { title, about, note, isWarning } = entry;
    return html`<div role="option" id="entry-${index}" aria-selected=${index === this.#activeIndex} @click=${() => this.#choose(entry)}
      @pointermove=${() => {
        this.marked = entry;
      }}><span class="text"><b>${title}</b> ${about}</span> ${note ? html`<span class="note ${isWarning ? "warn" : "soft"}">${note}</span>` : nothing}</div>`;
  }

  #drawNothingFound() {
    return html`<div class="nothing"><p><b>Nothing matches “${cut(this.text.trim(), 60)}”.</b></p>
      <p class="soft">Try other words, or one of these:</p>
      <div class="row">${EXAMPLE_QUERIES.map(
        (word) => html`<button title="Search for this word" @click=${() => this.#search(word)}>${word}</button>`,
      )}</div></div>`;
  }

  #search(text: string): void {
    this.text = text;
    this.marked = null;
    this.#download();
    this.renderRoot.querySelector("input")?.focus();
    this.renderRoot.querySelector("#results")?.scrollTo(0, 0);
  }

  /** A fast typist may press Enter before the list with the wanted entry has arrived. */
  async #chooseActive(): Promise<void> {
    const isUncertain = this.#shown.length === 0 || (this.#isPartial && !this.marked);
    if (isUncertain) await Promise.all(this.pending);
    await this.updateComplete;
    if (this.isOpen) this.#choose(this.#shown[this.#activeIndex]);
  }

  #choose(entry: Entry | undefined): void {
    if (!entry) return;
    this.#close();
    // A connection shows its errors as notices.
    Promise.resolve(entry.run()).catch(() => {});
  }

  /** Keeps every key from the page's shortcuts, except the one that closes the palette again. */
  readonly #onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey) return;
    event.stopPropagation();
    if (event.isComposing || !(event.target instanceof HTMLInputElement)) return;
    if (event.key === "Enter") consume(event, () => void this.#chooseActive());
    const by = MOVES[event.key];
    if (by) consume(event, () => this.#move(by));
  };

  /** An arrow wraps around at the ends of the list, and a page stops there. */
  #move(by: number): void {
    const { length } = this.#shown;
    const to = this.#activeIndex + by;
    const index = Math.abs(by) === 1 ? (to + length) % length : Math.max(0, Math.min(length - 1, to));
    this.marked = this.#shown[index] ?? null;
    this.renderRoot.querySelector(`#entry-${index}`)?.scrollIntoView({ block: "nearest" });
  }
}
