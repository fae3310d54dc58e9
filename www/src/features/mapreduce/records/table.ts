// The records of a split or a file as a table. The engine searches, sorts and pages them, so a file of any size costs
// the page the same.

import { bytes, count } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { RecordPage, RecordSource, Row } from "../../../model/job.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { LineageController } from "../follow/lineage.js";
import { JobStateController } from "../state.js";
import { Answer } from "./answer.js";
import { isMapOnly } from "./parts.js";
import { drawKey, drawPages, drawSwatch, piecesStyle, stackStyle } from "./pieces.js";
import { recordNoun } from "./words.js";

const PAGE_ROWS = 50;

interface Order {
  readonly sort: "file" | "key" | "value";
  readonly descending: boolean;
}

const AS_WRITTEN: Order = { sort: "file", descending: false };

@customElement("sb-job-records")
export class JobRecords extends Panel {
  static override styles = [
    piecesStyle,
    stackStyle,
    css`
      .scroll {
        flex: 1 1 auto;
        min-height: 48px;
        outline-offset: -2px;
      }
      thead th {
        position: sticky;
        top: 0;
        background: var(--card);
        white-space: nowrap;
      }
      thead button.link {
        color: inherit;
        text-decoration: none;
      }
      th[aria-sort] button.link {
        color: var(--ink);
        font-weight: 600;
      }
      td.mono {
        white-space: pre-wrap;
        overflow-wrap: anywhere;
      }
      td:has(.key) {
        width: 45%;
      }
      .least {
        width: 1%;
      }
      .empty {
        padding: 12px;
        font-size: 13px;
      }
      /* The buttons stay beside the field, because a second line of them would displace a row of the table. */
      @media (max-width: 820px) {
        .row > input[type="search"] {
          flex-basis: 64px;
        }
      }
    `,
  ];

  @property({ attribute: false }) source!: RecordSource;
  /** The name of the table, and that of its search field. */
  @property() label = "Records";
  @property() searchLabel = "Search the records";
  /** What to say if the file is not there, and if it has no records. */
  @property() missing = "This file does not exist at this moment.";
  @property() empty = "The file is empty.";
  @state() private search = "";
  @state() private order = AS_WRITTEN;
  @state() private offset = 0;

  readonly #job = new JobStateController(this);
  readonly #lineage = new LineageController(this);
  readonly #page = new Answer<RecordPage & { readonly offset: number; readonly search: string }>(this);
  #shown: RecordSource | null = null;

  get #hasPartitions(): boolean {
    const { flow } = this.view;
    return this.source.kind === "emitted" && flow !== null && !isMapOnly(flow);
  }

  protected override willUpdate() {
    const { source } = this;
    // The search stays from one file to its neighbour, so that a key can be looked for in each.
    if (source.kind !== this.#shown?.kind) {
      this.search = "";
      this.order = AS_WRITTEN;
    }
    if (JSON.stringify(source) !== JSON.stringify(this.#shown)) this.offset = 0;
    this.#shown = source;
    // After a rewind the file can be shorter than the page that was shown.
    const last = this.#page.value;
    if (last?.offset === this.offset && last.matching <= this.offset) this.offset = 0;
    const options = { search: this.search.trim(), ...this.order, offset: this.offset, limit: PAGE_ROWS };
    this.#page.update(source, options, async () => {
      const page = await this.connection.jobs.records({ source, ...options });
      return page && { ...page, offset: options.offset, search: options.search };
    });
  }

  override render() {
    const page = this.#page.value;
    const isBare = page !== null && (!page.exists || page.total === 0);
    return html`<div class="row small"><input type="search" aria-label=${this.searchLabel} title="Search keys and values" placeholder="Search"
        ?hidden=${isBare} .value=${this.search} @input=${(event: Event) => this.#show({ search: textOf(event) })} /><slot></slot></div>
      ${
        page === null
          ? html`<p class="soft">${this.#page.hasFailed ? "The records could not be read." : "Reading…"}</p>`
          : isBare
            ? html`<p class="empty">${!page.exists ? this.missing : page.torn ? "The file has only a part of its first record." : this.empty}</p>`
            : this.#drawPage(page)
      }`;
  }

  #drawPage(page: RecordPage & { offset: number; search: string }) {
    const { kind } = this.source;
    const noun = recordNoun(this.source);
    const size = kind === "groups" || kind === "emitted" ? "" : ` · ${bytes(page.bytes)}`;
    const all = count(page.total, noun);
    const tally = page.search ? `${page.matching.toLocaleString("en")} of ${all}` : all + size;
    return html`<div class="scroll" tabindex="0" role="group" aria-label="Rows of the table">${
      page.matching === 0
        ? html`<p class="empty">No ${noun} contains “${page.search}”.</p>`
        : html`<table aria-label=${this.label}><thead><tr>${this.#drawHead()}</tr></thead><tbody>${this.#drawRows(page.rows)}</tbody></table>`
    }</div>
      ${page.torn ? html`<span class="warn">The file ends in the middle of a record.</span>` : nothing}
      <div class="row"><span class="fine" role=${page.search ? "status" : nothing}>${tally}</span>
        ${drawPages("page", page.matching, page.offset, PAGE_ROWS, (offset) => this.#show({ offset }))}</div>`;
  }

  #drawHead() {
    const { kind } = this.source;
    if (kind === "split") return html`<th scope="col" class="number least">Line</th><th scope="col">Text</th>`;
    return html`${this.#drawSorter("key", "Key")}
      ${kind === "groups" ? html`${this.#drawSorter("value", "Count")}<th scope="col">Values</th>` : this.#drawSorter("value", "Value")}
      ${this.#hasPartitions ? html`<th scope="col" class="number least">Partition</th>` : nothing}`;
  }

  /** Draws a heading that sorts. The first click on the values puts the largest first, and the third ends the sorting. */
  #drawSorter(sort: Order["sort"], name: string) {
    const isSorted = this.order.sort === sort;
    const { descending } = this.order;
    const beginsDescending = sort === "value";
    const isReversed = isSorted && descending !== beginsDescending;
    const order = isReversed ? AS_WRITTEN : { sort, descending: isSorted ? !descending : beginsDescending };
    const direction = descending ? "descending" : "ascending";
    const arrow = descending ? "↓" : "↑";
    return html`<th scope="col" aria-sort=${isSorted ? direction : nothing}><button class="link"
      title=${isReversed ? "Show the records as they were written" : `Sort by ${name.toLowerCase()}`}
      @click=${() => this.#show({ order })}>${name}<span aria-hidden="true">&nbsp;${isSorted ? arrow : "↕"}</span></button></th>`;
  }

  #drawRows(rows: readonly Row[]) {
    const { source } = this;
    const { state } = this.#job;
    if (source.kind === "split") {
      const highlighted = this.#lineage.value?.maps.find(({ map }) => map === source.map)?.lines ?? [];
      return rows.map(
        ({ line, value }) => html`<tr class=${highlighted.some((one) => one.line === line) ? "highlight" : ""}>
          <td class="number fine">${line}</td><td class="mono">${value}</td></tr>`,
      );
    }
    // A line without a tab is all key.
    const isAllKey = (value: string) => source.kind === "output" && value === "";
    return rows.map(
      ({
        key,
        value,
        count,
        quoted = value,
        values,
        quotedValues = values,
        partition,
        group = key,
      }) => html`<tr class=${group === state.followedKey ? "highlight" : ""}><td colspan=${isAllKey(value) ? 2 : nothing}>${drawKey(group, state, key)}</td>
        ${count === null ? nothing : html`<td>${count.toLocaleString("en")}</td>`}
        <td class="mono" ?hidden=${isAllKey(value)}>${quotedValues ? firstValues(quotedValues, count ?? 0) : quoted}</td>
        ${this.#hasPartitions && partition !== null ? html`<td class="number">${drawSwatch(partition)}${partition}</td>` : nothing}</tr>`,
    );
  }

  /** Shows other rows, from their top. Another search or order begins at the first page. */
  #show({ search = this.search, order = this.order, offset = 0 }: { search?: string; order?: Order; offset?: number }) {
    this.search = search;
    this.order = order;
    this.offset = offset;
    this.renderRoot.querySelector(".scroll")?.scrollTo(0, 0);
  }
}

const SHOWN_VALUES = 8;

const firstValues = (values: readonly string[], all: number): string =>
  `${values.slice(0, SHOWN_VALUES).join(", ")}${all > SHOWN_VALUES ? ", …" : ""}`;
