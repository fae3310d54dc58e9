// The first records of a source, to read at a glance, below a heading with their number.

import { count } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { RecordPage, RecordSource, Row } from "../../../model/job.js";
import { Panel } from "../../../ui/panel.js";
import { printable } from "../flow/cells.js";
import { Answer } from "./answer.js";
import { recordNoun } from "./words.js";

@customElement("sb-first-records")
export class FirstRecords extends Panel {
  static override styles = css`
    :host {
      min-width: 0;
      font-size: 12px;
      line-height: 18px;
    }
    p,
    ul {
      margin: 0;
      padding: 0;
    }
    .heading {
      display: flex;
      flex-wrap: wrap;
      gap: 0 8px;
    }
    li {
      display: flex;
      gap: 1ch;
      font-family: var(--mono);
      white-space: pre;
    }
    bdi {
      overflow: hidden;
      text-overflow: ellipsis;
    }
    /* A long value is cut before its key. */
    bdi:has(+ bdi) {
      flex: none;
      max-width: 70%;
    }
    bdi + bdi {
      font-weight: 700;
    }
  `;

  @property({ attribute: false }) source!: RecordSource;
  @property({ attribute: false }) limit = 6;
  @property() heading = "";
  /** What to say if there are no records. */
  @property() empty = "Nothing yet.";
  readonly #page = new Answer<RecordPage>(this);

  protected override willUpdate() {
    const { source, limit } = this;
    this.#page.update(source, limit, () => this.connection.jobs.records({ source, sort: "file", limit }));
  }

  override render() {
    const page = this.#page.value;
    if (!page) return html`<p class="soft">${this.#page.hasFailed ? "The records could not be read." : "Reading…"}</p>`;
    const { rows, total } = page;
    if (total === 0) return html`<div class="heading"><b>${this.heading}</b></div><p class="soft">${this.empty}</p>`;

    const all = count(total, recordNoun(this.source));
    const tally = rows.length < total ? `${rows.length} of ${all}` : all;
    return html`<div class="heading"><b>${this.heading}</b><span class="soft">${tally}</span><slot></slot></div>
      <ul aria-label=${this.heading}>${rows.map((row) => this.#drawRow(row))}</ul>`;
  }

  #drawRow({ key, value, quoted = value, values }: Row) {
    const drawText = (text: string) => html`<bdi title=${text}>${printable(text)}</bdi>`;
    if (this.source.kind === "split") return html`<li>${drawText(value)}</li>`;
    const shown = values ? `[${quoted}]` : quoted;
    return html`<li>${drawText(key)} ${shown ? drawText(shown) : nothing}</li>`;
  }
}
