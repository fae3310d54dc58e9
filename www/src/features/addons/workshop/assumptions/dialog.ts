// The dialog “Which assumptions does it need?”: a table with a verdict for each assumption, and the evidence for the
// chosen row.

import { count, sentence } from "@splitbrain/shared/format.js";
import { ALL_ASSUMPTIONS, ASSUMPTIONS_QUESTION, runsLeftOut } from "@splitbrain/shared/search-verdict.js";
import { type CSSResultGroup, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import type { Shrunk } from "../../../../engine/run-search.js";
import { type CopyStatus, drawCopyButtons, drawEvents, eventsStyle } from "../../../../ui/counterexample.js";
import { coverageStyle, drawCoverage } from "../../../../ui/coverage.js";
import { Dialog } from "../../../../ui/dialog.js";
import { isNarrow, send } from "../../../../ui/dom/dom.js";
import { statusOf } from "../../../../ui/search-panel.js";
import type { WorkshopLayout } from "../layout.js";
import { type AssumptionRow, type AssumptionsResult, brokenRow } from "./search.js";
import { assumptionsStyle } from "./style.js";

const SIGNS = { holds: "✓", needed: "✗", broken: "✗", unknown: "?", waiting: "", active: "" };
const SUGGESTED = `assume({ links: "fifo", loss: false, duplicates: false });
assume({ crashes: 0, pauses: false, partitions: false });
`;

@customElement("sb-protocol-assumptions")
export class AssumptionsDialog extends Dialog {
  static override styles: CSSResultGroup = [Dialog.styles, eventsStyle, coverageStyle, assumptionsStyle];

  protected readonly heading = ASSUMPTIONS_QUESTION;
  @property({ attribute: false }) layout!: WorkshopLayout;
  @state() private chosen: AssumptionRow | null = null;
  @state() private copyStatus: CopyStatus = "";

  override connectedCallback() {
    super.connectedCallback();
    addEventListener("resize", () => this.requestUpdate(), { signal: this.signal });
  }

  protected override firstUpdated() {
    this.layout.workshop.redraws(this);
  }

  /** The primary button changes while the search runs, so Enter does not press it. */
  protected override enter() {}

  protected body() {
    const { needs: search, currentNeeds } = this.layout.workshop;
    const needs = search.result;
    if (!needs || needs.assumptions.length === 0) return this.#drawIntroduction();
    if (needs.properties.length === 0)
      return html`<p>This protocol has no property yet, so no run can break it. Declare one with <code>always(…)</code> or <code>eventually(…)</code>.</p>`;
    const { rows } = needs;
    // On a phone the evidence unfolds inside the table, where it would push the other verdicts out of sight.
    const usual = isNarrow() ? undefined : (brokenRow(needs) ?? rows.find(({ shrunk }) => shrunk) ?? rows[0]);
    const shown = rows.find((row) => row === this.chosen) ?? usual;
    return html`<div class="summary ${currentNeeds ? "" : "stale"}">${this.#drawSummary(needs)}</div>
      <div class="split ${currentNeeds ? "" : "stale"}">
        <div class="verdicts"><table aria-label="Assumptions and verdicts">
          <thead><tr><th scope="col">Assumption</th><th scope="col">Result</th></tr></thead>
          <tbody>${rows.map((row) => this.#drawRow(row, row === shown))}</tbody></table>
          <p class="fine">Each row drops one assumption and keeps the others. “No failure” is evidence, not proof, and two
            assumptions may cover for each other.</p></div>
        ${shown && !isNarrow() ? keyed(shown, this.#drawEvidence(shown)) : nothing}
      </div>`;
  }

  #drawIntroduction() {
    const { workshop } = this.layout;
    const add = () => {
      workshop.set({ text: `${workshop.text.trimEnd()}\n\n${SUGGESTED}` });
      this.layout.askNeeds();
    };
    return html`<p>This protocol states no assumptions, so it must survive every fault. State some with <code>assume(…)</code>.
        The search then drops each in turn, and shows what breaks without it.</p>
      <pre>${SUGGESTED}</pre>
      ${this.drawButtons("Add these lines and search", "Append them to the program", null, add)}`;
  }

  #drawSummary(needs: AssumptionsResult) {
    const { needs: search, currentNeeds } = this.layout.workshop;
    if (!currentNeeds)
      return html`<p role="status"><b>Out of date.</b> The protocol has changed since this search.</p>
        <button class="primary" title="Search the text in the editor" @click=${this.layout.askNeeds}>Search again</button>`;
    return html`<p role="status">${conclusionOf(needs, search.isRunning)}</p>
      ${statusOf(search, { label: "Search of the assumptions", isStopping: search.isStopping })}
      <button ?hidden=${search.isRunning || !!brokenRow(needs)} title="Try more runs in each row that has no failure yet"
        @click=${() => void search.resume()}>${needs.isComplete ? "Search longer" : "Continue"}</button>`;
  }

  #drawRow(row: AssumptionRow, isShown: boolean) {
    const { kind, text } = this.#stateOf(row);
    const cause = row.violation?.outside?.why;
    const choose = () => {
      this.chosen = isShown && isNarrow() ? null : row;
      this.copyStatus = "";
    };
    return html`<tr class="choice ${kind} ${row.dropped ? "" : "all"} ${isShown ? "shown" : ""}" @click=${choose}>
        <th scope="row"><button aria-expanded=${isShown} title="Show the evidence">${row.dropped?.title ?? ALL_ASSUMPTIONS}
          ${cause ? html`<span class="fine">${cause}</span>` : nothing}</button></th>
        <td><span class="verdict"><i aria-hidden="true">${SIGNS[kind]}</i><span>${text}</span></span></td></tr>
      ${isShown && isNarrow() ? html`<tr><td class="unfolded" colspan="2">${this.#drawEvidence(row)}</td></tr>` : nothing}`;
  }

  #stateOf(row: AssumptionRow): { kind: keyof typeof SIGNS; text: string } {
    const { activeRow, isRunning, result } = this.layout.workshop.needs;
    const { verdict, seeds } = row;
    const soFar = `${count(seeds.totals.runs, "run")} so far`;
    if (row === activeRow && !row.shrunk) return { kind: "active", text: seeds.found ? "shrinking a failure" : soFar };
    if (!verdict) return { kind: "waiting", text: isRunning ? "waiting" : "not searched" };
    if (isRunning && result && seeds.used(result.budget) < 1) return { kind: "waiting", text: soFar };
    // The reason is too long for a cell, and the evidence has it.
    return verdict.kind === "unknown" ? { ...verdict, text: "cannot tell" } : verdict;
  }

  #drawEvidence(row: AssumptionRow) {
    const { shrunk, verdict, seeds, violation } = row;
    const { totals, found } = seeds;
    const outside =
      totals.outside && verdict?.kind === "holds"
        ? `${count(totals.outside, "run")} really went outside this assumption.`
        : "";
    return html`<div class="evidence" role="group" aria-label="Evidence">
      <div class="scroll" tabindex="0" role="group" aria-label=${row.heading}><h3>${row.heading}</h3>
        ${
          shrunk
            ? html`${violation?.outside ? html`<p class="gist"><b class="warn">The assumption is breached.</b> ${violation.outside.why}</p>` : nothing}
              <p class="gist effect"><b class="broken">“${found?.property}” is violated.</b> ${violation?.why}</p>
              <p class="fine">Found in run ${found?.seed.toLocaleString("en")}, and shrunk to ${count(shrunk.acts, "action")}. Step by step:</p>
              ${drawEvents(shrunk.beats)}`
            : html`<p>${sentence(verdict?.text ?? "not searched yet")} <span class="soft">${outside}</span></p>`
        }
        ${drawCoverage(totals.faults, runsLeftOut(totals))}</div>
      ${shrunk && this.layout.workshop.currentNeeds ? this.#drawActions(row, shrunk) : nothing}</div>`;
  }

  #drawActions(row: AssumptionRow, shrunk: Shrunk) {
    const { workshop, isLaboratory } = this.layout;
    const open = (picture: "ring" | "diagram") => {
      this.close();
      workshop.visitRow(row, () => isLaboratory && send(this, "sb-picture", picture));
    };
    const show = (status: CopyStatus) => {
      this.copyStatus = status;
    };
    return html`<div class="row small actions">
      <button class="primary" title="Show this run at its violation" @click=${() => open("ring")}>Open the run</button>
      <button ?hidden=${!isLaboratory} title="Show this run in the space-time diagram" @click=${() => open("diagram")}>Show in the diagram</button>
      ${drawCopyButtons(shrunk, show, { hasLink: isLaboratory, file: workshop.fileName })}
      <span class="fine" role="status">${this.copyStatus}</span></div>`;
  }
}

function conclusionOf(needs: AssumptionsResult, isRunning: boolean) {
  const countOf = (kind: string) => needs.rows.filter(({ verdict }) => verdict?.kind === kind).length;
  const needed = countOf("needed");
  const unknown = countOf("unknown");
  const all = needs.assumptions.length;
  if (brokenRow(needs)) return html`<b>It breaks even with all its assumptions.</b> Fix the protocol, or assume more.`;
  if (!needs.isComplete)
    return html`<b>${isRunning ? "Dropping each assumption in turn." : "Stopped early."}</b> ${needed} of ${all} needed so far.`;
  const share =
    all === 1
      ? "its assumption"
      : needed === all
        ? "all its assumptions"
        : `at least ${needed} of its ${all} assumptions`;
  return html`<b>${needed > 0 ? `It needs ${share}.` : "No run broke it."}</b>
    ${unknown > 0 ? `For ${count(unknown, "row")} the search cannot tell.` : "Choose a row to see the evidence."}`;
}
