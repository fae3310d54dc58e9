// A user's drawn history: its bars with the controls that change them, and the answer. Everything whose height depends
// on the answer is below the bars, so that they stay under the pointer.

import { count } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { copyOrShow } from "../../../../ui/dom/copy.js";
import { textOf } from "../../../../ui/dom/dom.js";
import { consume } from "../../../../ui/dom/focus.js";
import { withCode } from "../../../../ui/dom/inline-code.js";
import { Styled } from "../../../../ui/panel.js";
import type { Theme } from "../../../../ui/style/palette.js";
import { addressOfText, PRACTICE } from "./addresses.js";
import "./answer.js";
import "./chart.js";
import { usersEditor as editor } from "./editor.js";
import { addedBelow, relabelled, removed } from "./edits.js";
import { newLabel, type Outcome } from "./outcomes.js";
import { PRESETS } from "./presets.js";
import { drawnStyle } from "./style.js";

@customElement("sb-drawn-history")
export class DrawnHistoryView extends Styled {
  static override styles = [
    drawnStyle,
    css`
      [inert], [aria-disabled="true"] { opacity: 0.45; }
      h1 { flex: 1; overflow: hidden; font-size: 16px; white-space: nowrap; text-overflow: ellipsis; }
      .undo { margin-left: auto; }
      input.mono { width: 20ch; min-height: max(28px, var(--touch)); padding: 2px 8px; }
      .lesson { padding-left: 8px; border-left: 3px solid var(--accent); }
    `,
  ];

  @property() theme: Theme = "light";
  /** The outcome that the user chose. Its values stay chosen while an edit leaves them possible. */
  @state() private wanted: Outcome | null = null;
  /** What is typed into the label's field, which may be no valid label yet. It is also the gesture for Undo. */
  @state() private typing: { label: string } | null = null;
  /** The text whose link was copied, and the message about that. */
  @state() private copied: { readonly text: string; readonly message: unknown } | null = null;
  @query("sb-drawn-chart") private chart!: HTMLElement;
  @query("input") private labelField!: HTMLInputElement | null;

  constructor() {
    super();
    editor.redraws(this);
  }

  override connectedCallback() {
    super.connectedCallback();
    // The root also contains the text field, which shares the undo.
    this.getRootNode().addEventListener("keydown", (event) => this.#onUndoKey(event as KeyboardEvent), {
      signal: this.signal,
    });
  }

  override render() {
    const { answers, selected, error, warning, draft } = editor;
    const isWanted = ({ values }: Outcome) =>
      values.every((value, position) => value === this.wanted?.values[position]);
    const outcome = answers.outcomes.find(isWanted) ?? answers.outcomes[0] ?? null;
    const lesson = PRESETS.find(({ text }) => text === draft.text)?.lesson;
    const choose = (event: CustomEvent<Outcome>) => {
      this.wanted = event.detail;
    };
    // While the text has an error, the last bars stay in view, but nothing that could pass for its verdict.
    return html`<div class="row small"><h1>${drawTitle()}</h1><a href=${PRACTICE} title="Generated exercises">Practice</a>
        <button title="Copy an address that holds this history" @click=${this.#copyLink}>Copy link</button></div>
      <div class="card">
        <sb-drawn-chart ?inert=${error !== ""} .answers=${error ? { ...answers, conflict: null } : answers} .outcome=${error ? null : outcome}
          .chosen=${selected} .editor=${editor} .theme=${this.theme} @relabel=${this.#focusLabel}></sb-drawn-chart>
        ${this.#drawControls()}
        ${lesson ? html`<p class="lesson">${lesson}</p>` : nothing}
      </div>
      ${error || warning ? html`<p class="warn" role="alert">${withCode(error || warning)}</p>` : nothing}
      ${editor.hasBars && !error ? html`<sb-drawn-answer .answers=${answers} .outcome=${outcome} @choose=${choose}></sb-drawn-answer>` : nothing}`;
  }

  #drawControls() {
    const { answers, selected, steps, draft } = editor;
    const bar = answers.drawing.bars[selected ?? -1];
    const stopTyping = () => {
      this.typing = null;
    };
    const ofBar = html`<label class="row">Label <input class="mono" type="text" spellcheck="false" autocapitalize="off" title="Such as Wx1, Rx? or put(x,1)"
        .value=${live(this.typing?.label ?? bar?.label ?? "")} @input=${this.#relabel} @blur=${stopTyping} @keydown=${this.#onLabelKey} /></label>
      <button title="Remove the selected bar (Delete)" @click=${this.#remove}>Remove</button>
      <span class="fine">Read as ${answers.operations[selected ?? -1]?.text}</span>`;
    return html`<div class="row small">
      <button title="Add an operation of a new client" ?disabled=${editor.error !== ""} @click=${this.#add}>Add a bar</button>
      ${bar ? ofBar : nothing}
      <span class="row undo"><span class="fine" role="status">${this.copied?.text === draft.text ? this.copied.message : nothing}</span>
        <button title="Undo the last change (Ctrl Z)" aria-disabled=${!steps.canUndo} @click=${() => editor.step("undo")}>Undo</button>
        <button title="Redo it (Ctrl Shift Z)" aria-disabled=${!steps.canRedo} @click=${() => editor.step("redo")}>Redo</button></span></div>`;
  }

  async #add(): Promise<void> {
    await editor.change((before) => addedBelow(before, newLabel(editor.answers)));
    if (!editor.warning) await this.#focusLabel();
  }

  #remove(): void {
    this.chart.focus();
    void editor.change(removed);
  }

  async #focusLabel(): Promise<void> {
    await this.updateComplete;
    this.labelField?.focus();
    this.labelField?.select();
  }

  #relabel(event: Event): void {
    const label = textOf(event);
    this.typing ??= { label };
    this.typing.label = label;
    void editor.change((before) => relabelled(before, label.trim()), this.typing);
  }

  /** Enter keeps the focus on a label that was refused, so that it can be corrected. */
  async #onLabelKey({ key }: KeyboardEvent): Promise<void> {
    if (key !== "Enter" && key !== "Escape") return;
    await editor.read();
    if (key === "Escape" || !editor.warning) this.chart.focus();
  }

  #onUndoKey(event: KeyboardEvent): void {
    const key = event.key.toLowerCase();
    if (!(event.ctrlKey || event.metaKey) || event.altKey || (key !== "z" && key !== "y")) return;
    // Undo deselects the bar, and so removes controls that may have the focus.
    if (this.matches(":focus-within")) this.chart.focus();
    consume(event, () => void editor.step(key === "y" || event.shiftKey ? "redo" : "undo"));
  }

  async #copyLink(): Promise<void> {
    const { text } = editor.draft;
    const { href } = new URL(addressOfText(text), location.href);
    this.copied = { text, message: await copyOrShow(href, "Link to copy") };
  }
}

/** Draws the answer in one line. On a phone or with many clients, the whole answer is out of sight below the bars. */
function drawTitle() {
  const { unknown, outcomes } = editor.answers;
  if (editor.error) return html`<span class="warn">Not checked</span>`;
  if (!editor.hasBars) return "Draw a history";
  if (outcomes.length === 0) return html`<span class="broken">No valid order</span>`;
  if (unknown.length === 0) return "A valid order";
  return count(outcomes.length, unknown.length === 1 ? "possible value" : "combination");
}
