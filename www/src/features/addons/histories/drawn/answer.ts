// The answer about a drawing, in words: a valid order, the conflict, or the possible values with their orders.

import { count, list } from "@splitbrain/shared/format.js";
import type { DrawnHistoryAnswers } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { withCode } from "../../../../ui/dom/inline-code.js";
import { drawPager, ROWS } from "../../../../ui/pager.js";
import { Styled } from "../../../../ui/panel.js";
import { NO_BARS, type Outcome, possibleValues } from "./outcomes.js";

/** The headline counts the values of a read that has more than this. */
const MAX_IN_HEADLINE = 8;

/** Sends `choose` with the outcome that the user wants to see. */
@customElement("sb-drawn-answer")
export class DrawnAnswer extends Styled {
  static override styles = css`
    section { padding: 0; overflow-wrap: anywhere; }
    .verdict { margin: 0 0 4px; font-size: 20px; font-weight: 600; }
    p { max-width: 90ch; margin-bottom: 4px; }
    .notes { margin-bottom: 8px; padding: 4px 8px; border-left: 3px solid var(--warn); background: color-mix(in oklab, var(--warn), var(--card) 90%); }
    .notes p { max-width: none; margin: 0; font-size: 13px; }
    ol { display: flex; flex-wrap: wrap; gap: 4px 12px; font: 13px/20px var(--mono); }
    li { counter-increment: point; }
    li::before {
      content: counter(point);
      display: inline-block;
      width: 18px;
      margin-right: 4px;
      border-radius: 9px;
      font: 700 11px/18px system-ui, sans-serif;
      text-align: center;
      background: var(--accent);
      color: var(--on-accent);
    }
    tr:not(:has(:checked)) li::before { background: var(--line); color: var(--ink); }
    tbody tr { border-top: 1px solid var(--line); cursor: pointer; }
    tbody tr:is(:hover, :has(:checked)) { background: var(--card); }
    td, th { padding: 2px 8px; vertical-align: middle; white-space: nowrap; }
    td:last-child { width: 100%; }
    td.value { font: 600 14px var(--mono); }
    /* The bars stay in sight while a value of a long list is chosen. */
    .scroll { max-height: max(200px, 100dvh - 600px); }
    @container (max-width: 820px) {
      .verdict { font-size: 16px; }
      th { white-space: normal; overflow-wrap: normal; }
    }
  `;

  @property({ attribute: false }) answers: DrawnHistoryAnswers = NO_BARS;
  /** The outcome that the chart shows. */
  @property({ attribute: false }) outcome: Outcome | null = null;
  @state() private page = 0;

  protected override willUpdate(changed: PropertyValues<this>) {
    if (!changed.has("answers")) return;
    this.page = this.outcome ? Math.floor(this.answers.outcomes.indexOf(this.outcome) / ROWS) : 0;
  }

  override render() {
    const { unknown, outcomes, notes } = this.answers;
    // The notes come first, because they can change the answer.
    return html`<section aria-label="Verdict">
      ${notes.length > 0 ? html`<div class="notes">${notes.map((note) => html`<p role="note">${withCode(note)}</p>`)}</div>` : nothing}
      <div role="status">${this.#drawVerdict()}</div>
      ${unknown.length > 0 && outcomes.length > 0 ? this.#drawOutcomes() : nothing}</section>`;
  }

  #drawVerdict() {
    const { answers, outcome } = this;
    const { names, unknown, outcomes, conflict } = answers;
    if (!outcome)
      return html`<p class="verdict broken">✕ Not linearizable${unknown.length > 0 ? ", whatever “?” stands for" : ""}.</p>
        <p>${withCode(conflict?.text ?? "")}</p>`;
    if (unknown.length === 0)
      return html`<p class="verdict"><span class="good" aria-hidden="true">✓</span> Linearizable.</p>
        <p>If each operation takes effect at its numbered point, they give exactly these answers.
          The history is therefore sequentially consistent too.</p>${this.#drawOrder(outcome)}`;

    const headlines = unknown.map((index, position) => {
      const values = possibleValues(answers, position);
      const areMany = values.length > MAX_IN_HEADLINE;
      const named = areMany ? count(values.length, "value") : list(values, "or");
      return html`<p class="verdict">${names[index]} ${values.length === 1 ? "must" : "can"} return ${named}.</p>
        ${areMany ? html`<p class="mono scroll" tabindex="0">${values.join(", ")}</p>` : nothing}`;
    });
    if (outcomes.length === 1) return headlines;
    const combinations = unknown.length > 1 ? `${count(outcomes.length, "combination")} are possible. ` : "";
    return html`${headlines}<p>${combinations}Choose one to see its order on the bars.</p>`;
  }

  #drawOutcomes() {
    const { names, unknown, outcomes } = this.answers;
    const goToPage = (page: number) => {
      this.page = page;
    };
    // A browser also sends a click when an arrow key selects a radio button.
    const drawRow = (
      outcome: Outcome,
    ) => html`<tr @click=${() => this.dispatchEvent(new CustomEvent("choose", { detail: outcome }))}>
      <td><label class="switch"><input type="radio" name="outcome" aria-label=${list(outcome.values)} .checked=${live(outcome === this.outcome)} /></label></td>
      ${outcome.values.map((value) => html`<td class="value">${value}</td>`)}<td>${this.#drawOrder(outcome)}</td></tr>`;
    return html`<div class="scroll"><table aria-label="Possible values">
      <thead><tr><td></td>${unknown.map((index) => html`<th scope="col">${names[index]}</th>`)}<th scope="col">a valid order</th></tr></thead>
      <tbody>${outcomes.slice(this.page * ROWS, (this.page + 1) * ROWS).map(drawRow)}</tbody></table></div>
      ${drawPager("values", outcomes.length, this.page, goToPage)}`;
  }

  #drawOrder({ order }: Outcome) {
    const { names } = this.answers;
    // An order may leave out a call that never returned.
    const leftOut = names.filter((_, index) => !order.includes(index));
    return html`<ol aria-label="Order">${order.map((index) => html`<li>${names[index]}</li>`)}</ol>
      ${leftOut.length > 0 ? html`<span class="fine">Without effect: ${list(leftOut)}</span>` : nothing}`;
  }
}
