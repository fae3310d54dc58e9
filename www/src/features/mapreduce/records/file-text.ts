// A file of a job as it is stored, one page at a time.

import { bytes } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { FileText, RecordSource } from "../../../model/job.js";
import { Panel } from "../../../ui/panel.js";
import { Answer } from "./answer.js";
import { drawStep, piecesStyle, stackStyle } from "./pieces.js";

const PAGE_BYTES = 8_192;

@customElement("sb-job-file-text")
export class JobFileText extends Panel {
  static override styles = [
    piecesStyle,
    stackStyle,
    css`
      pre {
        flex: 1 1 auto;
        min-height: 48px;
        max-height: none;
        white-space: pre-wrap;
        overflow-wrap: anywhere;
      }
    `,
  ];

  @property({ attribute: false }) source!: RecordSource;
  /** What to say if the file is not there, and if it has no bytes. */
  @property() missing = "";
  @property() empty = "";
  /** The offsets of the pages after the first, up to the one shown. Pages end with a line, so their sizes differ. */
  @state() private offsets: readonly number[] = [];

  readonly #page = new Answer<{ readonly file: FileText | null }>(this);
  #shown = "";

  protected override willUpdate() {
    const { source } = this;
    if (JSON.stringify(source) !== this.#shown) this.offsets = [];
    this.#shown = JSON.stringify(source);
    const offset = this.offsets.at(-1) ?? 0;
    this.#page.update(source, offset, async () => ({
      file: await this.connection.jobs.fileText(source, offset, PAGE_BYTES),
    }));
  }

  override render() {
    if (!this.#page.value)
      return html`<p class="soft">${this.#page.hasFailed ? "The file could not be read." : "Reading…"}</p>`;
    const { file } = this.#page.value;
    if (!file?.bytes) return html`<p class="empty">${file ? this.empty : this.missing}</p>`;
    return html`<pre tabindex="0" role="group" aria-label="Text of ${file.name}">${file.text}</pre>
      <div class="row"><span class="fine">${bytes(file.bytes)}</span>${this.#drawPages(file)}</div>`;
  }

  #drawPages({ next }: FileText) {
    const { offsets } = this;
    if (offsets.length === 0 && next === null) return nothing;
    // Until the next page has arrived, a second click would count it twice.
    const canGoOn = next !== null && next !== offsets.at(-1);
    return html`<span class="pages small"><span class="fine">page ${offsets.length + 1}</span>
      ${drawStep("‹", "Previous page", offsets.length > 0 ? () => this.#turnTo(offsets.slice(0, -1)) : null)}
      ${drawStep("›", "Next page", canGoOn ? () => this.#turnTo([...offsets, next]) : null)}</span>`;
  }

  #turnTo(offsets: readonly number[]) {
    this.offsets = offsets;
    this.renderRoot.querySelector("pre")?.scrollTo(0, 0);
  }
}
