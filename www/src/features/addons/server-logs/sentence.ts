// The form that turns one kind of line into a pattern: the user chooses its meaning, and a field for each number or id
// (each slot) in it.

import { count, cut } from "@splitbrain/shared/format.js";
import type { LogMeaning, LogSentence } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import { lineLink } from "./element.js";

/** What the user has said of a sentence. `fields` has the field of each slot. */
export interface PatternChoice {
  readonly meaning: string;
  readonly fields: readonly (string | null)[];
}

/** The most characters between two slots that are shown. */
const MAX_PIECE_LENGTH = 160;

@customElement("sb-log-sentence")
export class Sentence extends Styled {
  static override styles = css`
    :host {
      padding: 12px 16px;
      border-top: 1px solid var(--line);
    }
    .line {
      font: 13px / 1.6 var(--mono);
      white-space: pre-wrap;
      overflow-wrap: anywhere;
      margin-bottom: 8px;
    }
    .slot {
      display: inline-grid;
      gap: 0;
      margin: 2px 1px;
      padding: 1px 6px;
      min-height: max(24px, var(--touch));
      border-color: var(--faint);
      line-height: 1.3;
      white-space: normal;
    }
    .slot small {
      font: 600 10px / 1.3 system-ui, sans-serif;
      color: var(--accent);
    }
    .slot:has(small) {
      border-color: var(--accent);
    }
    .slot[aria-expanded="true"] {
      background: var(--recessed);
      box-shadow: 0 0 0 1px var(--accent);
    }
    .row {
      margin-top: 6px;
    }
    .choices {
      padding: 6px 8px;
      margin-bottom: 8px;
      border-radius: 8px;
      background: var(--recessed);
    }
    label {
      flex: 1 1 250px;
      display: flex;
      align-items: center;
      gap: 8px;
      white-space: nowrap;
      min-width: 0;
    }
    select {
      flex: 1;
      min-width: 0;
    }
    .fine {
      margin: 0 0 2px;
    }
    .warn {
      margin: 6px 0 0;
      font-size: 13px;
    }
  `;

  @property({ attribute: false }) sentence!: LogSentence;
  @property({ attribute: false }) meanings: readonly LogMeaning[] = [];
  @state() private meaning: LogMeaning | null = null;
  @state() private fields: readonly (string | null)[] = [];
  /** The slot whose choices are shown. */
  @state() private open: number | null = null;

  protected override willUpdate(changed: PropertyValues) {
    const { doubt, meaning } = this.sentence.guess;
    if (!this.hasUpdated && changed.has("sentence")) this.#setMeaning(doubt ? null : meaning);
  }

  override focus(): void {
    this.renderRoot.querySelector("select")?.focus({ preventScroll: true });
  }

  get #slots(): string[] {
    return this.sentence.pieces.filter(({ slot }) => slot).map(({ text }) => text);
  }

  /**
   * Chooses a meaning, and fills in the guess. A slot that was guessed to be another server goes to this meaning's one
   * field that is still missing.
   */
  #setMeaning(name: string | null) {
    const meaning = this.meanings.find((one) => one.name === name) ?? null;
    const guessed = this.sentence.guess.fields;
    const has = (field: string | null) => meaning?.fields.some(({ name }) => name === field);
    const isOther = (field: string | null) => field === "for" || field === "from" || field === "to";
    const other = meaning?.fields.find(({ name }) => isOther(name) && !guessed.includes(name))?.name ?? null;
    this.meaning = meaning;
    this.fields = this.#slots.map((_, slot) => {
      const field = guessed[slot] ?? null;
      return has(field) ? field : slot === guessed.findIndex(isOther) ? other : null;
    });
    this.open = null;
  }

  /** The first field that the meaning needs and no slot is. */
  get #missing() {
    return this.meaning?.fields.find(({ name, required }) => required && !this.fields.includes(name));
  }

  /** A free slot becomes the missing field, if there is one. Otherwise a click shows or hides what the slot can be. */
  #click(slot: number) {
    this.open = this.open === slot ? null : slot;
    if (this.open !== null && this.#missing && this.fields[slot] === null) this.#setField(this.#missing.name);
  }

  /** Says what the open slot is. No other slot is that field then. */
  #setField(field: string | null) {
    const { open } = this;
    this.fields = this.fields.map((old, slot) => (slot === open ? field : old === field ? null : old));
    this.open = null;
    this.renderRoot.querySelectorAll<HTMLElement>(".slot")[open ?? 0]?.focus();
  }

  override render() {
    const { sentence, meaning, fields, open } = this;
    const missing = this.#missing;
    const add = () =>
      meaning &&
      this.dispatchEvent(new CustomEvent<PatternChoice>("pattern", { detail: { meaning: meaning.name, fields } }));
    return html`<p class="fine">${count(sentence.count, "line")} like ${lineLink(sentence.place)}</p>
      <div class="line">${this.#drawLine()}</div>
      ${open === null ? nothing : this.#drawChoices(open)}
      <div class="row">
        <label>This says <select title="What this kind of line means" @change=${(event: Event) => this.#setMeaning(textOf(event))}>
          <option value="">choose a meaning…</option>
          ${this.meanings.map(({ name, title }) => html`<option value=${name} .selected=${name === meaning?.name}>${title}</option>`)}
        </select></label>
        ${
          meaning
            ? html`<button class="primary" title="Adds a pattern for this kind of line" ?disabled=${missing} @click=${add}>Add pattern</button>`
            : nothing
        }
      </div>
      ${this.#drawHint()}`;
  }

  /** Says which field is missing. The writer and the term are not required, but without them little can be checked. */
  #drawHint() {
    const { meaning, fields } = this;
    const { guess } = this.sentence;
    const guessed = this.meanings.find(({ name }) => name === guess.meaning);
    if (!meaning && guessed && guess.doubt) return html`<p class="fine">Perhaps “${guessed.title}”. ${guess.doubt}</p>`;
    if (this.#missing)
      return html`<p class="warn" role="status">Click the number that is “${this.#missing.title}”.</p>`;
    const useful = meaning?.fields.find(({ name }) => (name === "who" || name === "term") && !fields.includes(name));
    return useful && fields.includes(null)
      ? html`<p class="warn" role="status">If one of the numbers is “${useful.title}”, click it.</p>`
      : nothing;
  }

  /** Draws the line. Once it has a meaning, its slots are buttons with their fields below them. */
  #drawLine() {
    let slots = 0;
    return this.sentence.pieces.map(({ text, slot: isSlot }) => {
      if (!isSlot || !this.meaning?.fields.length) return cut(text, MAX_PIECE_LENGTH);
      const slot = slots++;
      const field = this.meaning.fields.find(({ name }) => name === this.fields[slot]);

      return html`<button class="slot" title="Say what this is" aria-label="${text}: ${field?.title ?? "not needed"}" aria-expanded=${this.open === slot}
        @click=${() => this.#click(slot)}>${text}${field ? html`<small>${field.title}</small>` : nothing}</button>`;
    });
  }

  #drawChoices(slot: number) {
    const choice = (name: string | null, title: string) =>
      html`<button title="Say that it is this" aria-pressed=${this.fields[slot] === name} @click=${() => this.#setField(name)}>${title}</button>`;
    const question = `“${this.#slots[slot]}” is`;
    return html`<div class="row small choices" role="group" aria-label=${question}>${question}
      ${this.meaning?.fields.map(({ name, title }) => choice(name, title))} ${choice(null, "not needed")}</div>`;
  }
}
