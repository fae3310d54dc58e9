// The card below the stage: the protocol's properties and assumptions, whether they hold, and the result of the search
// for a counterexample.

import { count, sentence, span } from "@splitbrain/shared/format.js";
import type { Check } from "@splitbrain/shared/internal/engine.js";
import { savedMoment } from "@splitbrain/shared/saved-run.js";
import { runsLeftOut, verdictWithoutFailure } from "@splitbrain/shared/search-verdict.js";
import { css, html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Shrunk } from "../../../engine/run-search.js";
import type { View } from "../../../model/view.js";
import { type CopyStatus, drawCopyButtons, drawEvents, eventsStyle } from "../../../ui/counterexample.js";
import { coverageStyle, drawCoverage } from "../../../ui/coverage.js";
import { isNarrow, send } from "../../../ui/dom/dom.js";
import { statusOf } from "../../../ui/search-panel.js";
import { controls } from "../../../ui/style/controls.js";
import { assumptionsStyle, drawAssumptions } from "./assumptions/assumptions.js";
import { difference } from "./edits.js";
import type { WorkshopLayout } from "./layout.js";
import type { SearchResult } from "./search/counterexample-search.js";
import { originalOf } from "./sources.js";

/** The property that every protocol has. It is listed once it is violated, or if there is no other. */
const NO_FAILURE = "no node fails";
/** A longer difference from the example is not quoted. */
const MAX_QUOTE_LENGTH = 70;

@customElement("sb-properties")
export class PropertiesCard extends LitElement {
  static override styles = [
    controls,
    eventsStyle,
    coverageStyle,
    assumptionsStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 6px;
        padding: 8px 12px 8px;
        border: 1px solid var(--line);
        border-radius: 12px;
        background: var(--card);
        overflow-wrap: anywhere;
        font-size: 13px;
      }
      .scroll {
        min-height: 0;
        position: relative;
        /* A shadow at the lower edge shows that there is more. The first layer covers it at the end. */
        background:
          linear-gradient(var(--card), var(--card)) bottom / 100% 10px no-repeat local,
          radial-gradient(farthest-side at bottom, var(--line), transparent) bottom / 100% 8px no-repeat;
      }
      ul {
        display: flex;
        flex-wrap: wrap;
        column-gap: 16px;
      }
      li.violated {
        order: -1;
        flex-basis: 100%;
      }
      ul > li {
        display: grid;
        grid-template-columns: 18px minmax(0, 1fr) auto;
        gap: 0 6px;
        align-items: start;
        padding: 2px 0;
      }
      ul i {
        font-style: normal;
      }
      p {
        margin: 0;
      }
      .why {
        font-size: 13px;
      }
      .outcome {
        margin-top: 8px;
        padding-top: 8px;
        border-top: 1px solid var(--line);
        font-size: 13px;
      }
      @container (min-width: 821px) {
        .in-editor :is(.event-list, .coverage) {
          display: none;
        }
      }
      .row.small > button {
        padding-inline: 6px;
      }
      .needs {
        border-color: var(--accent);
        color: var(--accent);
      }
      code {
        font: 12px var(--mono);
        color: var(--ink);
      }
      .row {
        flex: none;
        gap: 6px;
      }
    `,
  ];

  @property({ attribute: false }) layout!: WorkshopLayout;
  @property({ attribute: false }) view: View | null = null;
  @state() private copyStatus: CopyStatus = "";

  protected override firstUpdated() {
    this.layout.workshop.redraws(this);
  }

  override render() {
    const { layout } = this;
    const { search, needs, searchResult: result, plan, replay } = layout.workshop;
    const { isVisiting } = layout.workshop.run;
    const all = this.view?.checks ?? [];
    const checks = all.filter(({ name, holds }) => name !== NO_FAILURE || !holds || all.length === 1);
    const assumptions = this.view?.frame.protocol?.assumptions ?? [];
    const hasFaults = this.view?.marks.some(({ kind }) => kind === "fault");
    // A lesson has its own controls, so this card's buttons are hidden during one.
    const isInLesson = layout.isLaboratory && layout.workshop.connection.story !== null;
    const cancel = "Stop the search. If a run is found already, the smallest one so far is shown";
    if (!result) this.copyStatus = "";
    return html`<div class="scroll" tabindex="0" role="group" aria-label="Properties">
        <ul>${checks.map((check) => this.#drawProperty(check))}</ul>
        ${drawAssumptions(assumptions, layout.workshop)}
        <div role="status">${result ? this.#drawResult(result) : this.#drawSearchAgainReminder()}</div>
      </div>
      <div class="small" ?hidden=${!search.progress && !search.problem}>${statusOf(search, { label: "Search", cancel, isStopping: search.isStopping })}</div>
      ${needs.isRunning ? html`<div class="small">${statusOf(needs, { label: "Search in the background", isStopping: needs.isStopping })}</div>` : nothing}
      <div class="row small" ?hidden=${search.isRunning || isInLesson}>
        ${layout.isLaboratory ? nothing : layout.findButton()}
        ${assumptions.length > 0 || (layout.isLaboratory && !result?.found) ? layout.assumptionsButton() : nothing}
        <button title=${layout.withKey("Play this run again, with the same faults", "r")} @click=${replay}>From the start</button>
        ${result?.found ? this.#drawCounterexampleButtons(result.found) : nothing}
        ${
          isVisiting || hasFaults
            ? html`<button title=${layout.withKey("Play the requests that the program plans, from the start", "z")} @click=${plan}
                >${isVisiting ? "Back to the planned requests" : "Without my faults"}</button>`
            : nothing
        }
        ${layout.requestButton()} ${layout.isLaboratory ? layout.comparisonChoice() : nothing}
        <span class="fine" role="status">${this.copyStatus}</span>
      </div>`;
  }

  #drawProperty({ name, holds, violation, claim }: Check) {
    const { connection } = this.layout.workshop;
    if (violation)
      return html`<li class="violated"><i class="broken" role="img" aria-label="violated">✗</i>
        <div><strong>${name}</strong> ${violation.outside ? html`<span class="warn">· outside the assumptions</span>` : nothing}
          <p class="why soft">At ${span(violation.at)}: ${violation.why.replace(/[^.!?]$/, "$&.")}
            <button class="link" title="Walk up the causes of that step" @click=${() => send(this, "sb-why", violation.step)}>Why?</button></p></div>
        <button title="Go to the step that violated it" @click=${() => connection.goTo(violation.at, violation.step)}>Go there</button></li>`;
    if (!holds)
      return html`<li><i class="soft" role="img" aria-label="undecided">?</i><p>${name} <span class="fine">· cannot tell</span></p></li>`;
    // Only a liveness property has `isTrueNow`.
    const isTrueNow = claim?.isTrueNow ?? null;
    const mark =
      isTrueNow !== false
        ? html`<i class="good" role="img" aria-label="holds">✓</i>`
        : html`<i class="soft" role="img" aria-label="open">○</i>`;
    const when = "It is checked ten seconds after the last fault and the last request";
    return html`<li>${mark}<p>${name}
      ${isTrueNow === null ? nothing : html`<span class="fine" title=${when}>· eventually, ${isTrueNow ? "true now" : "not true yet"}</span>`}</p></li>`;
  }

  /** Draws the result of a search: the counterexample, or how many runs had no violation and what that means. */
  #drawResult({ totals, properties, seconds, found }: SearchResult) {
    const time = `${Math.max(1, Math.round(seconds))} s`;
    const { kind, text } = verdictWithoutFailure(totals, properties.length);
    const outcome = found
      ? html`<p class="soft">Found in ${time}, among ${count(totals.runs, "run")}. Shrunk to ${count(found.acts, "action")}. ${this.#describeEdit()}</p>
        ${drawEvents(found.beats)}`
      : html`<p>${sentence(text)} ${kind === "holds" ? "This is evidence, not proof: only the planned requests were made." : nothing}</p>`;
    return html`<div class="outcome ${this.layout.isLaboratory ? "in-editor" : ""}">${outcome} ${drawCoverage(totals.faults, runsLeftOut(totals))}</div>`;
  }

  /** Says what the user has changed in the example, if that is one short stretch. */
  #describeEdit() {
    const { source, working } = this.layout.workshop;
    const change = source && difference(originalOf(source), working.code);
    if (!change || change.is.length + change.was.length > MAX_QUOTE_LENGTH) return nothing;
    const { line, is, was } = change;
    if (is === "") return was === "" ? nothing : html`Line ${line} lacks <code>${was}</code>.`;
    return html`Line ${line} says <code>${is}</code>${was === "" ? "" : html` where <code>${was}</code> stood`}.`;
  }

  #drawSearchAgainReminder() {
    const { run, search } = this.layout.workshop;
    const reminder =
      "Your new code runs under the actions of the old counterexample. " +
      "Other actions may still violate a property, so search again.";
    return run.isFound && !search.isRunning ? html`<p class="outcome soft">${reminder}</p>` : nothing;
  }

  #drawCounterexampleButtons(found: Shrunk) {
    const { workshop, isLaboratory } = this.layout;
    // A counterexample is saved at its violation. The button is needed only while the moment shown has none.
    const violation = this.view?.checks.every((check) => !check.violation) ? savedMoment(found.script) : null;
    const isInEditor = isLaboratory && !isNarrow();
    const show = (status: CopyStatus) => {
      this.copyStatus = status;
    };
    return html`${
      violation
        ? html`<button title="Go to the step that violates the property"
            @click=${() => workshop.connection.goTo(violation.at, violation.step)}>Go there</button>`
        : nothing
    }
      ${isInEditor ? nothing : drawCopyButtons(found, show, { hasLink: isLaboratory, file: workshop.fileName })}`;
  }
}
