// The list of the user's files, with what is wrong or was assumed beside each.

import { bytes, count } from "@splitbrain/shared/format.js";
import type { Language } from "@splitbrain/shared/jobs/language.js";
import { type BadFile, notesOf } from "@splitbrain/shared/jobs/read.js";
import { type InputFile, totalBytes } from "@splitbrain/shared/jobs/splits.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Styled } from "../../../ui/panel.js";
import type { InputLoader } from "./input-loader.js";

/** Each row has a button, and the Tab key must get past the list. */
const FIRST_ROWS = 20;

@customElement("sb-input-files")
export class InputFiles extends Styled {
  static override styles = css`
    ul {
      max-height: 176px;
      overflow-y: auto;
      scrollbar-width: thin;
      border-block: 1px solid var(--line);
      outline-offset: -2px;
    }
    li {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto auto;
      align-items: center;
      gap: 0 6px;
      font-size: 12px;
    }
    li + li {
      border-top: 1px solid color-mix(in oklab, var(--line), transparent 50%);
    }
    /* The end of a path tells files apart, so its start is cut off. */
    .name {
      overflow: hidden;
      direction: rtl;
      text-align: left;
      text-overflow: ellipsis;
      white-space: nowrap;
    }
    li > p {
      grid-column: 1 / -1;
      margin: -2px 0 6px;
      line-height: 1.35;
      overflow-wrap: anywhere;
    }
    .remove {
      min-height: max(26px, var(--touch));
      min-width: max(26px, var(--touch));
      padding: 0;
      border: 0;
      background: none;
      color: var(--soft);
      outline-offset: -2px;
    }
    .row {
      margin-top: 2px;
      font-size: 12px;
    }
    .row button.link {
      line-height: max(24px, var(--touch));
    }
  `;

  @property({ attribute: false }) inputLoader!: InputLoader;
  @property({ attribute: false }) files: readonly InputFile[] = [];
  /** The bad files, and those that are not text and that the program does not open. */
  @property({ attribute: false }) unread: readonly (InputFile | BadFile)[] = [];
  @property() language: Language = "javascript";
  @state() private showsAll = false;

  override render() {
    const { files, unread, language } = this;
    const hasNotes = (file: InputFile) => notesOf(file, language).length > 0;
    const rows = [...unread, ...files.filter(hasNotes), ...files.filter((file) => !hasNotes(file))];
    const shown = this.showsAll ? rows : rows.slice(0, FIRST_ROWS);
    const showAll = () => {
      this.showsAll = true;
      this.#list?.focus();
    };
    const unreadCount =
      unread.length > 0 ? html`<span class="warn"> · ${unread.length.toLocaleString("en")} not read</span>` : nothing;
    return html`<ul aria-label="Your files" tabindex="-1">${shown.map((file) => this.#drawRow(file))}</ul>
      <div class="row">
        <p role="status">${count(files.length, "file")}, ${bytes(totalBytes(files))}${unreadCount}</p>
        ${shown.length < rows.length ? html`<button class="link" @click=${showAll}>Show all</button>` : nothing}
        ${rows.length > 1 ? html`<button class="link" @click=${() => this.inputLoader.removeAll()}>Remove all</button>` : nothing}
      </div>`;
  }

  get #list() {
    return this.renderRoot.querySelector("ul");
  }

  #drawRow(file: InputFile | BadFile) {
    const isBad = "problem" in file || this.unread.includes(file);
    const problem = "problem" in file ? file.problem : file.notText;
    const remove = () => {
      this.#list?.focus({ preventScroll: true });
      this.inputLoader.remove(file);
    };
    return html`<li>
      <span class="name mono" title=${file.name}><bdi>${file.name}</bdi></span>
      ${isBad ? html`<span class="warn"><span aria-hidden="true">⚠</span> not read</span>` : html`<span class="soft number">${bytes(file.bytes)}</span>`}
      <button class="remove" aria-label="Remove ${file.name}" title="Remove this file" @click=${remove}>✕</button>
      ${isBad ? html`<p class="warn">${problem}</p>` : notesOf(file, this.language).map((note) => html`<p class="soft" role="note">${note}</p>`)}
    </li>`;
  }
}
