// The panel Checks: the properties that are checked after every step with their violations, and the searches.

import { inWords, seconds } from "@splitbrain/shared/format.js";
import type { Check } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { send } from "../../../ui/dom/dom.js";
import "./guided.js";
import "./random.js";
import "./model-checking.js";
import "./long-wait.js";
import "./shrink.js";
import { drawEmpty, Panel } from "../../../ui/panel.js";

/** What was shown last. A reader who comes back to the panel finds it again. */
const shown = { searches: false };

@customElement("sb-checks")
export class Checks extends Panel {
  static override styles = css`
    li {
      display: grid;
      grid-template-columns: 22px minmax(0, 1fr);
      padding: 8px 0;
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
    section.row {
      padding-block: 8px;
    }
    section.row button {
      flex: 1;
    }
    p {
      font-size: 12px;
      margin: 2px 0 0;
      color: var(--soft);
    }
    .bad .where {
      color: var(--ink);
      margin: 6px 0;
    }
  `;

  @state() private showsSearches = shown.searches;

  override render() {
    const { checks } = this.view;
    if (checks.length === 0) return drawEmpty("Checks start with the first step. Press Play.");
    const viewButton = (searches: boolean, name: string, title: string) =>
      html`<button aria-pressed=${this.showsSearches === searches} title=${title} @click=${() => {
        this.showsSearches = searches;
        shown.searches = searches;
      }}>${name}</button>`;
    return html`<section class="row" role="group" aria-label="What is checked">
        ${viewButton(false, "This run", "The properties of the run so far")}
        ${viewButton(true, "Searches", "Search from this moment for a run that violates a property")}
      </section>
      ${this.showsSearches ? this.#searches() : this.view.frame.protocol ? this.#protocolProperties() : this.#properties()}`;
  }

  /** Draws the panel of each search. The search for a long wait knows only Raft's clients. */
  #searches() {
    const { connection, view } = this;
    return html`<sb-guided-search .connection=${connection} .view=${view}></sb-guided-search>
      <sb-random-search .connection=${connection} .view=${view}></sb-random-search>
      <sb-model-checking .connection=${connection} .view=${view}></sb-model-checking>
      ${view.frame.protocol ? nothing : html`<sb-long-wait .connection=${connection} .view=${view}></sb-long-wait>`}`;
  }

  #properties() {
    const rank = ({ name, holds }: Check) => (name === this.view.frame.worst?.name ? 0 : holds ? 2 : 1);
    const checks = [...this.view.checks].sort((a, b) => rank(a) - rank(b));
    return html`<section>
      <h2>Checked after every step, from outside the protocol</h2>
      <ul aria-label="Properties">${checks.map((check) => this.#row(check, inWords(check.name), check.sentence))}</ul>
      <p>To see a check fail, switch off a rule under
        <button
          class="link"
          title="Open the rules"
          @click=${() => send(this, "sb-tab", "rules")}
        >Rules</button>, and click “Find a counterexample” there.</p>
    </section>`;
  }

  /** Draws the properties of a user's protocol. A liveness property says whether it is true now. */
  #protocolProperties() {
    const row = (check: Check) => {
      const { name, holds, citation, sentence, claim } = check;
      if (!claim) return this.#row(check, name, sentence);
      if (!holds && !check.violation) return this.#row(check, name, "Cannot tell: the checker has given up.", true);
      const isNotTrueYet = holds && claim.isTrueNow === false;
      const due = `${isNotTrueYet ? "Not true yet" : "True now"}. It must be true ten seconds after the last fault and request.`;
      const about = html`<code>${citation}</code>, line ${claim.line}. ${holds && claim.isTrueNow !== null ? due : nothing}`;
      return this.#row(check, name, about, isNotTrueYet);
    };
    return html`<section><h2>Properties of the protocol</h2><ul aria-label="Properties">${this.view.checks.map(row)}</ul></section>`;
  }

  /** Draws a property: whether it holds, is violated or is open, what it is `about`, and any violation. */
  #row(check: Check, title: string, about: unknown, isOpen = false) {
    const { holds } = check;
    return html`<li class=${holds || isOpen ? "" : "bad"}>
      <span class=${isOpen ? "soft" : "sign"} aria-hidden="true">${isOpen ? "…" : holds ? "✓" : "✕"}</span>
      <div>
        <h3>${title} <span class="hidden-text">${isOpen ? "is open" : holds ? "holds" : "is violated"}</span></h3>
        <p>${about}</p>
        ${this.#violation(check)}
      </div></li>`;
  }

  #violation({ name, violation }: Check) {
    if (!violation) return nothing;
    const { at, step, where, why, outside } = violation;
    const { worst, protocol } = this.view.frame;
    const what = name === worst?.name ? `: ${worst.text}` : `, ${protocol ? `step ${step}` : where}: ${why}`;
    return html`<p class="where">${seconds(at)}${what}</p>
      ${outside ? html`<p class="where"><b class="warn">Outside the assumptions</b> since ${seconds(outside.at)}: ${outside.why}.</p>` : nothing}
      <button title="Go to step ${step}" @click=${() => this.connection.goTo(at, step)}>Go to the violation</button>
      <sb-shrink .connection=${this.connection} broken=${name}></sb-shrink>`;
  }
}
