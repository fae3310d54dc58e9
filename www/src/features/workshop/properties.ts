// The card below the stage: what the protocol claims and whether it holds, and what the search for a breaking run has found.
// A claim is a property that the protocol's code says must hold. `bench.workshop` holds that code and the search. An act is a fault or a
// request in the run that was found.

import { count, errorText, span } from "@splitbrain/shared/format.js";
import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { savedMoment } from "@splitbrain/shared/saved-run.js";
import { css, html, LitElement, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Check } from "splitbrain";
import type { View } from "../../model/view.js";
import { copyOrShow } from "../../ui/dom/copy.js";
import { send } from "../../ui/dom/dom.js";
import { statusOf } from "../../ui/search-panel.js";
import { controls } from "../../ui/style/controls.js";
import { beatsStyle, drawBeats } from "../../ui/counterexample.js";
import type { Outcome } from "./counterexample-search.js";
import { difference } from "./edits.js";
import type { Bench } from "./layout.js";
import { originalOf } from "./sources.js";

/** The claim that every protocol has. It is listed once it is broken, or if there is no other. */
const NO_FAILURE = "no node fails";
/** A longer difference from the example is not quoted. */
const LONGEST_QUOTE = 70;

@customElement("sb-claims")
export class Claims extends LitElement {
  static override styles = [
    controls,
    beatsStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 8px;
        padding: 12px 16px;
        border: 1px solid var(--line);
        border-radius: 12px;
        background: var(--card);
        overflow-wrap: anywhere;
      }
      .scroll {
        min-height: 0;
        position: relative;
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
      @container (min-width: 1001px) {
        .in-desk .beats {
          display: none;
        }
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

  @property({ attribute: false }) bench!: Bench;
  @property({ attribute: false }) view: View | null = null;
  /** The result of the last attempt to copy a link or a test. */
  @state() private copyStatus: string | TemplateResult = "";

  /** Registers this card, once, to be redrawn whenever the workshop or its search changes. */
  protected override firstUpdated() {
    this.bench.workshop.redraws(this);
  }

  /** Draws the claims, the search's progress or result, and the buttons that replay or share the run. */
  override render() {
    const { bench } = this;
    // `isVisiting`: the run shown is that of a search or a challenge. `plan` plays the program's own requests from the start.
    // `bench.isLaboratory` is false when embedded in another page. `bench.rivals` offers other examples that take the same requests.
    const { search, outcome, isVisiting, plan, replay } = bench.workshop;
    const all = this.view?.checks ?? [];
    const checks = all.filter(({ name, holds }) => name !== NO_FAILURE || !holds || all.length === 1);
    const hasFaults = this.view?.marks.some(({ kind }) => kind === "fault");
    // A lesson has its own controls, so this card's buttons are hidden during one.
    const isInLesson = bench.isLaboratory && bench.workshop.connection.story !== null;
    const cancel = "Stop the search. If a run is found already, the smallest one so far is shown";
    if (!outcome) this.copyStatus = "";
    return html`<div class="scroll" tabindex="0" role="group" aria-label="Claims">
        <ul>${checks.map((check) => this.#claim(check))}</ul>
        <div role="status">${outcome ? this.#outcome(outcome, all.length === 1) : this.#drawSearchAgainReminder()}</div>
      </div>
      <div class="small" ?hidden=${!search.progress && !search.problem}>${statusOf(search, { label: "Search", cancel, isStopping: search.isStopping })}</div>
      <div class="row small" ?hidden=${search.isRunning || isInLesson}>
        ${bench.isLaboratory ? nothing : bench.findButton()}
        <button title=${bench.withKey("Play this run again, with the same faults", "r")} @click=${replay}>From the start</button>
        ${outcome?.found ? this.#drawFoundRunButtons(outcome.found) : nothing}
        ${
          isVisiting || hasFaults
            ? html`<button title=${bench.withKey("Play the requests that the program plans, from the start", "z")} @click=${plan}
                >${isVisiting ? "Back to the planned requests" : "Without my faults"}</button>`
            : nothing
        }
        ${bench.isLaboratory ? bench.rivals() : bench.requestButton()}
        <span class="fine" role="status">${this.copyStatus}</span>
      </div>`;
  }

  /** Draws one claim: broken, with the reason and links to that step, or else holding or not true yet. */
  #claim({ name, holds, violation, claim }: Check) {
    const { connection } = this.bench.workshop;
    if (violation)
      return html`<li><i class="broken" role="img" aria-label="broken">✗</i>
        <div><strong>${name}</strong>
          <p class="why soft">At ${span(violation.at)}: ${violation.why.replace(/[^.!?]$/, "$&.")}
            <button class="link" title="Walk up the causes of that step" @click=${() => send(this, "sb-why", violation.step)}>Why?</button></p></div>
        <button title="Go to the step that broke it" @click=${() => connection.goTo(violation.at, violation.step)}>Go there</button></li>`;
    // Only a claim made with `eventually(…)` has `soNow`.
    const isTrueNow = claim?.soNow ?? null;
    const mark =
      holds && isTrueNow !== false
        ? html`<i class="good" role="img" aria-label="holds">✓</i>`
        : html`<i class="soft" role="img" aria-label="open">○</i>`;
    const when = "It is judged ten seconds after the last fault and the last request";
    return html`<li>${mark}<p>${name}
      ${isTrueNow === null ? nothing : html`<span class="fine" title=${when}>· eventually, ${isTrueNow ? "true now" : "not true yet"}</span>`}</p></li>`;
  }

  /** Draws the result of a search: the small run that breaks a claim, or how many runs broke nothing and how much that says. */
  #outcome({ tried, givenUp, seconds, found }: Outcome, hasNoClaims: boolean) {
    const time = `${Math.max(1, Math.round(seconds))} s`;
    const meaning = hasNoClaims
      ? "But this program claims nothing yet: say with always(…) or eventually(…) what must hold."
      : givenUp > 0
        ? `But ${count(givenUp, "run")} had too many steps to be judged to the end: send fewer messages, and search again.`
        : "That is a good sign, and no proof: only the planned requests were made.";
    if (!found)
      return html`<p class="outcome">Nothing broke in ${count(tried, "run")} with crashes, partitions and lost messages, in ${time}. ${meaning}</p>`;
    return html`<div class="outcome ${this.bench.isLaboratory ? "in-desk" : ""}">
      <p class="soft">Found in ${time}, among ${count(tried, "run")}. Made small: ${count(found.acts, "act")}. ${this.#describeEdit()}</p>
      ${drawBeats(found.beats)}</div>`;
  }

  /** Says what the visitor has changed in the example, if that is one short stretch. */
  #describeEdit() {
    // `working` is the version of the code that is running.
    const { source, working } = this.bench.workshop;
    const change = source && difference(originalOf(source), working.code);
    if (!change || change.is.length + change.was.length > LONGEST_QUOTE) return nothing;
    const { line, is, was } = change;
    if (is === "") return was === "" ? nothing : html`Line ${line} lacks <code>${was}</code>.`;
    return html`Line ${line} says <code>${is}</code>${was === "" ? "" : html` where <code>${was}</code> stood`}.`;
  }

  /** If edited code still runs under the acts that a search found, draws a reminder to search again. */
  #drawSearchAgainReminder() {
    const { isFound, search } = this.bench.workshop;
    return isFound && !search.isRunning
      ? html`<p class="outcome soft">Your new code runs under the acts that broke the old one. Other acts may still break it: search again.</p>`
      : nothing;
  }

  /** Draws the buttons for the run that was found: go to its breaking step, copy its link, and copy it as a test. */
  #drawFoundRunButtons({ script, test }: NonNullable<Outcome["found"]>) {
    const { connection } = this.bench.workshop;
    // A found run is saved at the step that breaks the claim. The button is needed only while the moment shown has no broken claim.
    const breakingMoment = this.view?.checks.every(({ holds }) => holds) ? savedMoment(script) : null;
    /** Copies a link to the found run, or shows it if copying fails. The result or the error appears beside the buttons. */
    const copyLink = async () => {
      try {
        this.copyStatus = await copyOrShow(
          `${location.origin}${location.pathname}${PREFIX}${await encode(script)}`,
          "Link to copy",
        );
      } catch (error) {
        this.copyStatus = errorText(error);
      }
    };
    /** Copies the found run as a test scenario, or shows it if copying fails. */
    const copyTest = async () => {
      this.copyStatus = await copyOrShow(test, "Test to copy");
    };
    return html`${
      breakingMoment
        ? html`<button title="Go to the step that breaks the claim" @click=${() => connection.goTo(breakingMoment.at, breakingMoment.step)}>Go there</button>`
        : nothing
    }
      ${this.bench.isLaboratory ? html`<button title="The link holds the code and the small run" @click=${copyLink}>Copy the link</button>` : nothing}
      <button title="A scenario that fails when the claim holds" @click=${copyTest}>Copy as a test</button>`;
  }
}
