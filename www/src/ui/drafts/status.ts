// What an editor says about its draft: that it is not saved, that another tab has changed it, and which versions were
// set aside. It draws nothing while all is well. The event `restore` asks the editor to take the text in its detail.

import { count } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { markInvisible } from "../code-editor/load.js";
import { download } from "../dom/dom.js";
import { Styled } from "../panel.js";
import type { Draft } from "./draft.js";
import type { Aside } from "./storage.js";

/** “Show” draws at most this many characters. */
const MAX_SHOWN = 100_000;

/** A version of a draft, as the user reads and downloads it. */
export interface Description {
  readonly text: string;
  readonly file: string;
  /** A few words that tell it from other versions. */
  readonly kind?: string;
  /** What “Show” adds below the text. */
  readonly appendix?: string;
}

@customElement("sb-draft-status")
export class DraftStatus extends Styled {
  static override styles = css`
    /* An empty element takes no room in its editor's layout, but stays a live region. */
    :host(:not([shown])) {
      position: absolute;
    }
    /* On a phone the controls of time cover the bottom of the window. */
    :host {
      scroll-margin-bottom: 64px;
    }
    .notes {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 6px;
      outline: none;
    }
    .note {
      gap: 6px 12px;
      padding: 8px 8px;
      border: 1px solid var(--line);
      border-radius: 8px;
      background: var(--ground);
      color: var(--ink);
      font-size: 12px;
      line-height: 1.4;
      text-align: left;
    }
    .note.warning {
      border-color: color-mix(in oklab, var(--warn), transparent 45%);
      background: color-mix(in oklab, var(--warn), var(--card) 92%);
    }
    .warning b {
      color: var(--warn);
    }
    .note > p {
      flex: 1 1 230px;
    }
    .note > .row {
      gap: 6px;
    }
    details .note {
      margin-top: 6px;
    }
    pre {
      flex: 1 1 100%;
      min-width: 0;
      max-height: 150px;
    }
  `;

  @property({ attribute: false }) draft!: Draft;
  /** The name of the file that “Download” writes. */
  @property() file = "text.txt";
  /** Describes a version. A draft whose text encodes several fields needs a function of its own. */
  @property({ attribute: false }) describe = (text: string): Description => ({ text, file: this.file });
  /** Whether a missing entry means that the text was deleted. Otherwise it means that the original is back. */
  @property({ type: Boolean }) deletable = false;
  /** Whether replaced texts are folded into one line. That suits an editor into which one text after another is pasted. */
  @property({ type: Boolean }) folded = false;
  /** The id of the aside whose text is shown. */
  @state() private shownId: string | null = null;
  /** The id of the aside whose button “Discard” was pressed once. */
  @state() private discardingId: string | null = null;
  #notes: readonly Element[] = [];

  readonly #redraw = (): void => this.requestUpdate();

  override connectedCallback() {
    super.connectedCallback();
    this.requestUpdate();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.draft.listeners.delete(this.#redraw);
  }

  protected override willUpdate(changed: PropertyValues<this>) {
    changed.get("draft")?.listeners.delete(this.#redraw);
    if (this.isConnected) this.draft.listeners.add(this.#redraw);
  }

  /** Scrolls to a new note if the user is working in the editor, which may end below the window. */
  protected override updated() {
    const before = this.#notes;
    this.#notes = [...this.renderRoot.querySelectorAll(".notes > .note")];
    this.toggleAttribute("shown", this.#notes.length > 0 || this.draft.asides.length > 0);
    const hasFocus = (this.getRootNode() as ShadowRoot).activeElement !== null;
    if (hasFocus && this.#notes.some((note) => !before.includes(note))) this.scrollIntoView({ block: "nearest" });
  }

  override render() {
    const { isSaved, newerText, isRemoved, asides } = this.draft;
    const folded = asides.filter(({ cause }) => this.folded && cause === "replaced");
    const visible = asides.filter((aside) => !folded.includes(aside));
    const summary = html`<summary class="soft">${count(folded.length, "earlier text")}</summary>`;
    return html`<div class="notes small" tabindex="-1" aria-live="polite">
      ${isSaved ? nothing : this.#drawFailure()}
      ${this.deletable && isRemoved ? this.#drawDeleted() : newerText === null ? nothing : this.#drawNewer(newerText)}
      ${this.#drawAsides(visible)}
      ${folded.length > 0 ? html`<details>${summary}${this.#drawAsides(folded)}</details>` : nothing}
    </div>`;
  }

  #drawAsides(asides: readonly Aside[]) {
    return repeat(
      asides,
      ({ id }) => id,
      (aside) => this.#drawAside(aside),
    );
  }

  #drawFailure() {
    const { draft } = this;
    const advice = "The browser's storage is full or blocked. Download the text before you reload or leave.";
    return html`<div class="note warning row" role="group" aria-label="Not saved">
      <p role="alert"><b><span aria-hidden="true">⚠</span> This text is not saved.</b> ${advice}</p>
      <div class="row">
        <button title="Save the text in the editor as a file" @click=${() => this.#download(draft.text)}>Download</button>
        <button title="Write the text to the browser's storage again" @click=${() => this.#act(() => draft.retry())}>Try again</button>
      </div>
    </div>`;
  }

  #drawDeleted() {
    return html`<div class="note warning row" role="group" aria-label="Deleted in another tab">
      <p><b>Another tab has deleted this text.</b> It is lost when you leave it, unless you keep it.</p>
      <button title="Save the text in this browser again" @click=${() => this.#restore(this.draft.text)}>Keep it</button>
    </div>`;
  }

  #drawNewer(text: string) {
    return html`<div class="note warning row" role="group" aria-label="Changed in another tab">
      <p><b>Another tab has changed this text.</b> If you type here, its version is set aside.</p>
      <button title="Put the other tab's text into the editor. The text that is here is set aside"
        @click=${() => this.#restore(text)}>Load its version</button>
    </div>`;
  }

  #drawAside(aside: Aside) {
    const { id, text, cause, at } = aside;
    const when = new Date(at).toLocaleString("en", { dateStyle: "medium", timeStyle: "short" });
    const description = this.describe(text);
    const lines = count(description.text.trimEnd().split("\n").length, "line");
    const isShown = id === this.shownId;
    const isDiscarding = id === this.discardingId;
    const toggle = () => {
      this.shownId = isShown ? null : id;
    };
    const discard = () => {
      this.discardingId = isDiscarding ? null : id;
      if (isDiscarding) this.#act(() => this.draft.discard(aside));
    };
    return html`<div class="note row ${cause === "conflict" ? "warning" : ""}" role="group" aria-label="Version set aside on ${when}">
      <p>${
        cause === "conflict"
          ? html`<b>Two tabs changed this text.</b> The other version is set aside.`
          : html`<b>Your earlier text is set aside.</b>`
      }<br /><span class="soft">${[lines, description.kind, when].filter(Boolean).join(" · ")}</span></p>
      <div class="row">
        <button title="Read this version" aria-expanded=${isShown} @click=${toggle}>${isShown ? "Hide" : "Show"}</button>
        <button title="Put this version into the editor. The text that is there is set aside" @click=${() => this.#restore(text)}>Restore</button>
        <button title="Save this version as a file" @click=${() => this.#download(text)}>Download</button>
        <button class=${isDiscarding ? "danger" : ""} title="Delete this version for good"
          @click=${discard}>${isDiscarding ? "Really?" : "Discard"}</button>
      </div>
      ${isShown ? drawText(description) : nothing}
    </div>`;
  }

  #download(version: string): void {
    const { file, text } = this.describe(version);
    download(file, [text]);
  }

  #restore(text: string): void {
    this.#act(() => this.dispatchEvent(new CustomEvent("restore", { detail: text })));
  }

  /** Does something that may remove the pressed button, and keeps the focus beside the editor. */
  #act(act: () => void): void {
    act();
    void this.updateComplete.then(() => {
      if (!this.shadowRoot?.activeElement)
        this.renderRoot.querySelector<HTMLElement>(".notes")?.focus({ preventScroll: true });
    });
  }
}

function drawText({ text, appendix }: Description) {
  const rest = text.length > MAX_SHOWN ? "\n… Download the text to read the rest." : "";
  return html`<pre tabindex="0" role="group" aria-label="Text of this version" aria-live="off">${markInvisible(text.slice(0, MAX_SHOWN))}${rest}</pre>
    ${appendix ? html`<pre tabindex="0" role="group" aria-label="Stored with this version" aria-live="off">${markInvisible(appendix)}</pre>` : nothing}`;
}
