// The properties that are checked after every step, and where each was broken.
// A future is one way in which the run could go on from the moment shown. A claim is a property that a user's own protocol declares.

import { inWords, seconds } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { Check } from "splitbrain";
import { send } from "../../ui/dom/dom.js";
import "./guided.js";
import "./random.js";
import "./model-checking.js";
import "./long-wait.js";
import "./shrink.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import { wordsFor } from "./labels.js";

/** What was shown last. A reader who comes back to the panel finds it again. */
const shown = { searches: false };

@customElement("sb-checks")
export class Checks extends Panel {
  static override styles = css`
    li {
      display: grid;
      grid-template-columns: 22px minmax(0, 1fr);
      padding: 9px 0;
    }
    li + li {
      border-top: 1px solid var(--line);
    }
    .sign {
      color: var(--good);
      font-weight: 700;
    }
    .bad .sign,
    .bad h3 {
      color: var(--broken);
    }
    li > div {
      overflow-wrap: anywhere;
    }
    h3 {
      margin: 0;
    }
    p {
      margin: 2px 0 0;
      color: var(--soft);
    }
    .bad .where {
      color: var(--ink);
      margin: 6px 0;
    }
  `;

  /** Whether the search through the futures is shown, and not the properties of the run. */
  @state() private showsSearches = shown.searches;

  /** Draws two buttons and the view that they choose: the checks of this run, or the searches for a future that breaks one. */
  override render() {
    const { checks } = this.view;
    if (checks.length === 0) return drawEmpty("Checks start with the first step. Press Play.");
    // The nouns for the tooltips, which differ between Raft and a user's protocol (`frame.protocol`), whose properties are claims.
    const { property, properties } = wordsFor(this.view);
    /** Draws the button `name`, which switches to the searches if `searches` is true, and else to this run's checks. */
    const viewButton = (searches: boolean, name: string, title: string) =>
      html`<button aria-pressed=${this.showsSearches === searches} title=${title} @click=${() => {
        this.showsSearches = searches;
        shown.searches = searches;
      }}>${name}</button>`;
    return html`<section class="row" role="group" aria-label="What is checked">
        ${viewButton(false, "This run", `The ${properties} of the run so far`)}
        ${viewButton(true, "Its futures", `Search the futures of this moment for one that breaks a ${property}`)}
      </section>
      ${this.showsSearches ? this.#searches() : this.view.frame.protocol ? this.#claims() : this.#properties()}`;
  }

  /** Draws the panel of each search. The search for a long wait knows only Raft's clients. */
  #searches() {
    const { connection, view } = this;
    return html`<sb-hunt .connection=${connection} .view=${view}></sb-hunt>
      <sb-futures .connection=${connection} .view=${view}></sb-futures>
      <sb-orders .connection=${connection} .view=${view}></sb-orders>
      ${view.frame.protocol ? nothing : html`<sb-long-wait .connection=${connection} .view=${view}></sb-long-wait>`}`;
  }

  /** Draws the list of checked properties. A broken one has its reason, and a button that goes to its step. */
  #properties() {
    const { checks } = this.view;
    return html`<section>
      <h2>Checked after every step, from outside the protocol</h2>
      <ul aria-label="Properties">${checks.map((check) => this.#row(check, inWords(check.name), check.sentence))}</ul>
      <p>To see a check fail, switch off a rule under
        <button
          class="link"
          title="Open the rules (7)"
          @click=${() => send(this, "sb-tab", "rules")}
        >Rules</button>, and click “Find a run that breaks it” there.</p>
    </section>`;
  }

  /** Draws the claims of a user's protocol. One that must come true eventually says whether it is true now. */
  #claims() {
    /** Draws one claim, with its line in the code. */
    const row = (check: Check) => {
      const { name, holds, citation, sentence, claim } = check;
      if (!claim) return this.#row(check, name, sentence);
      // `soNow` says whether an `eventually` claim is true at this moment. It is null for other claims.
      const isNotTrueYet = holds && claim.soNow === false;
      const due = `${isNotTrueYet ? "Not true yet" : "True now"}. It must be true ten seconds after the last fault and request.`;
      const about = html`<code>${citation}</code>, line ${claim.line}. ${holds && claim.soNow !== null ? due : nothing}`;
      return this.#row(check, name, about, isNotTrueYet);
    };
    return html`<section><h2>What the protocol claims</h2><ul aria-label="Claims">${this.view.checks.map(row)}</ul></section>`;
  }

  /** Draws a property or a claim: whether it holds, is broken or is not true yet, what it is `about`, and any violation. */
  #row(check: Check, title: string, about: unknown, isNotTrueYet = false) {
    const { holds } = check;
    return html`<li class=${holds ? "" : "bad"}>
      <span class=${isNotTrueYet ? "soft" : "sign"} aria-hidden="true">${isNotTrueYet ? "…" : holds ? "✓" : "✕"}</span>
      <div>
        <h3>${title} <span class="hidden-text">${isNotTrueYet ? "is open" : holds ? "holds" : "is broken"}</span></h3>
        <p>${about}</p>
        ${this.#violation(check)}
      </div></li>`;
  }

  /** Draws where and why a property or a claim broke, with a button that goes to that step and one that shrinks the failing run. */
  #violation({ name, violation }: Check) {
    if (!violation) return nothing;
    const { at, step, where, why } = violation;
    return html`<p class="where">${seconds(at)}, ${this.view.frame.protocol ? `step ${step}` : where}: ${why}</p>
      <button title="Go to step ${step}" @click=${() => this.connection.goTo(at, step)}>Go to where it broke</button>
      <sb-smaller .connection=${this.connection} broken=${name}></sb-smaller>`;
  }
}
