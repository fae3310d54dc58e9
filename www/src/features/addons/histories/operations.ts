// The operations of a history: the chart, the details of the selected one, the notes of a test, and the same as a
// table.

import { cut, seconds, span, trim } from "@splitbrain/shared/format.js";
import type { CheckedKey, HistoryOperation, TestNote } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, query, state } from "lit/decorators.js";
import { fitsBars, type OperationStates, operationStatesOf } from "../../../model/history.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import type { Theme } from "../../../ui/style/palette.js";
import "./chart.js";
import type { HistoryChart } from "./chart.js";
import type { Histories } from "./histories.js";
import { noteOf } from "./record.js";
import { detailsOf, tableOf } from "./text.js";

/** The notes of a history that is not the record of a test. */
const NO_NOTES: readonly TestNote[] = [];

/** Sends `chosen` with the selected operation, or null. Its children are shown below the details of that operation. */
@customElement("sb-history-operations")
export class HistoryOperations extends Styled {
  static override styles = css`
    .check-text,
    .chosen h3,
    td.mono {
      overflow-wrap: anywhere;
    }
    .over-chart {
      justify-content: space-between;
      margin-bottom: 8px;
    }
    tr[aria-current] > :first-child {
      box-shadow:
        -6px 0 0 var(--card),
        -8px 0 0 var(--accent);
    }
    .legend i {
      border: 1.2px solid var(--soft);
      border-radius: 3px;
    }
    .legend .writes {
      background: var(--line);
    }
    .legend .endless {
      border-style: dashed;
      border-right: 0;
    }
    .legend .bad {
      background: var(--broken);
      border-color: var(--broken);
    }
    .legend .effect {
      border: 0;
      border-radius: 0;
      height: 2px;
      background: var(--accent);
      vertical-align: 3px;
    }
  `;

  @property({ attribute: false }) histories!: Histories;
  @property() theme: Theme = "light";
  /** The time that the run shows; null if the history does not belong to the run in view. */
  @property({ attribute: false }) now: number | null = null;
  /** Goes to a step of the run that the history comes from; null if there is no such run. */
  @property({ attribute: false }) go: ((at: number, step: number) => void) | null = null;
  @property({ type: Boolean }) opensTable = false;
  @state() private chosen: number | null = null;
  /** The key whose order is drawn; null for all. */
  @state() private keyIndex: number | null = null;
  @state() private page = 0;
  @query("sb-history-chart") private chart!: HistoryChart | null;

  /** The history and the verdict that the chart shows, and the standings made from them. */
  #drawn: { operations: readonly HistoryOperation[]; judged: unknown; states: OperationStates } | null = null;

  /** For a new history or verdict, chooses the key whose order is drawn: the first that failed, or the only one. */
  protected override willUpdate(changed: PropertyValues) {
    if (changed.has("histories")) this.histories.redraws(this);
    const { operations, judged } = this.histories;
    if (this.#drawn?.operations === operations && this.#drawn.judged === judged) return;
    if (this.#drawn?.operations !== operations) {
      // A check of a later moment of the run may end just after the user has selected an operation.
      const origin = this.#drawn?.operations[this.chosen ?? -1]?.origin;
      const same = origin
        ? operations.findIndex(
            (one) => one.origin?.calledStep === origin.calledStep && one.origin.client === origin.client,
          )
        : -1;
      this.chosen = same < 0 ? null : same;
      this.page = 0;
    }
    this.#drawn = { operations, judged, states: operationStatesOf(operations, judged) };
    const keys = judged?.keys ?? [];
    const failed = keys.findIndex((one) => one.verdict === "no");
    this.keyIndex = failed >= 0 ? failed : keys.length === 1 ? 0 : null;
  }

  protected override updated(changed: PropertyValues) {
    if (!changed.has("chosen")) return;
    const detail: HistoryOperation | null = this.histories.operations[this.chosen ?? -1] ?? null;
    this.dispatchEvent(new CustomEvent("chosen", { detail }));
  }

  readonly #tickLabel = (at: number) => (this.histories.isTimed ? `${trim(at / 1e6, 4)} s` : String(at));

  override render() {
    const { operations, judged, record, isTimed, processName } = this.histories;
    const { chosen } = this;
    const notes = record?.notes ?? NO_NOTES;
    // The places of the notes follow those of the operations.
    const note = notes[(chosen ?? -1) - operations.length];
    const when = isTimed ? seconds : String;
    const states = this.#drawn?.states ?? { numbers: [], states: [] };
    const shown = { operations, states, name: processName, when };
    const goToPage = (page: number) => {
      this.page = page;
    };
    return html`${this.#drawChart(notes, states)}
      ${
        chosen === null
          ? nothing
          : html`<section class="chosen" role="region" aria-label=${note ? "Note" : "Operation"} aria-live="polite">${
              note
                ? noteOf(note, when)
                : detailsOf({ ...shown, place: chosen, judged, length: isTimed ? span : null, go: this.go })
            }<slot></slot></section>`
      }
      ${
        notes.length > 0
          ? html`<section><sb-history-notes .notes=${notes} .times=${record?.times} .when=${when}
            .chosen=${chosen === null ? null : chosen - operations.length}
            @choose=${(event: CustomEvent<number>) => this.#show(event.detail + operations.length)}></sb-history-notes></section>`
          : nothing
      }
      ${
        operations.length === 0
          ? nothing
          : html`<section><details ?open=${this.opensTable}><summary>As a table</summary>
            ${tableOf({ ...shown, page: this.page, chosen, goToPage, choose: (place) => this.#show(place) })}</details></section>`
      }`;
  }

  #drawChart(notes: readonly TestNote[], states: OperationStates) {
    const { operations, judged, processName } = this.histories;
    const keys = judged?.keys ?? [];
    const failed = keys.find((one) => one.verdict === "no");
    // A key's `orders[0]` is its linearization, or the longest partial order if it has none.
    const found = this.keyIndex === null ? [] : (keys[this.keyIndex]?.orders[0] ?? []);
    // The bars follow the file's lines. An order that swaps events with equal times has no points within them.
    const order = fitsBars(found, operations) ? found : [];
    return html`<section>
      <div class="row over-chart" ?hidden=${keys.length < 2 && !failed}>
        ${keys.length > 1 ? this.#drawKeyChoice(keys) : nothing}
        ${
          failed
            ? html`<button class="primary" title="Go to the operation that no order explains"
              @click=${() => this.#showFirstError(failed)}>Jump to the first error</button>`
            : nothing
        }</div>
      <sb-history-chart .operations=${operations} .notes=${notes} .states=${states} .order=${order} .chosen=${this.chosen} .now=${this.now}
        .name=${processName} .tick=${this.#tickLabel} .theme=${this.theme}
        @choose=${(event: CustomEvent<number>) => {
          this.chosen = event.detail;
        }}></sb-history-chart>
      <ul class="legend">
        ${operations.length > 0 ? html`<li><i></i>reads</li><li><i class="writes"></i>writes</li>` : nothing}
        ${operations.some((one) => one.returned === null) ? html`<li><i class="endless"></i>no answer</li>` : nothing}
        ${order.length > 0 ? html`<li><i class="effect"></i>${failed ? "the longest partial order" : "the order found"}</li>` : nothing}
        ${failed ? html`<li><i class="bad"></i>✕ cannot be placed</li>` : nothing}
      </ul></section>`;
  }

  #drawKeyChoice(keys: readonly CheckedKey[]) {
    const choose = (event: Event) => {
      const at = Number(textOf(event));
      this.keyIndex = at < 0 ? null : at;
    };
    return html`<label class="row">order of <select aria-label="Key" title="The key whose order is drawn as a line" @change=${choose}>
      <option value="-1" ?selected=${this.keyIndex === null}>no key</option>${keys.map(
        (one, i) =>
          html`<option value=${i} ?selected=${i === this.keyIndex}>${cut(one.key ?? "nil", 20)} (${one.operations})</option>`,
      )}</select></label>`;
  }

  /** Selects a key that is not linearizable, and shows its operation that no order explains. */
  #showFirstError(failed: CheckedKey) {
    if (failed.blamed === null) return;
    this.keyIndex = this.histories.judged?.keys.indexOf(failed) ?? null;
    this.#show(failed.blamed);
  }

  /** Selects the operation or note with the index `place`, and brings it into view in the chart. */
  #show(place: number) {
    this.chosen = place;
    this.chart?.show(place);
  }
}
