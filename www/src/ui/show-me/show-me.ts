// The buttons that stage demonstrations, and the card with the steps and the conclusion of the one that is playing.

import { inWords } from "@splitbrain/shared/format.js";
import { type CSSResultGroup, html, nothing, type PropertyValues } from "lit";
import { property } from "lit/decorators.js";
import { type Leftovers, remaining } from "../../engine/demonstrations/leftovers.js";
import type { Runner } from "../../engine/demonstrations/runner.js";
import type { Staging } from "../../engine/demonstrations/staging.js";
import { Panel } from "../panel.js";
import { heading, showMeStyle, warning } from "./style.js";

export abstract class ShowMe<S extends Staging> extends Panel {
  static override styles: CSSResultGroup = [heading, warning, showMeStyle];

  @property({ attribute: false }) runner!: Runner<S>;
  /** The runner's state. These are properties so that a change redraws this element. */
  @property({ attribute: false }) staging: S | null = null;
  @property({ attribute: false }) conclusion: string | null = null;
  @property({ attribute: false }) failure = "";
  @property({ attribute: false }) leftovers: Leftovers | null = null;
  /** The demonstration whose button gets the focus back. */
  #last: S["demonstration"] | null = null;
  #hadFocus = false;
  /** The number of steps that were ticked off at the last update. */
  #stepsBefore = 0;

  protected abstract get offered(): readonly S["demonstration"][];

  /** Draws what the system adds at the end of the card. */
  protected abstract drawCardEnd(demonstration: S["demonstration"]): unknown;

  protected override willUpdate() {
    this.#hadFocus = this.matches(":focus-within");
  }

  protected override updated(changed: PropertyValues) {
    // The view follows the runner a little later, and the conclusion is drawn only with it.
    const hasGrown = this.#stepsBefore !== this.#stepsDone && this.conclusion !== null;
    this.#stepsBefore = this.#stepsDone;
    if (!this.#last || !(changed.has("staging") || changed.has("conclusion") || hasGrown)) return;
    // The button that was pressed has disappeared, so another one takes the focus.
    if (this.#hadFocus)
      this.renderRoot.querySelector<HTMLElement>(".card button, .last")?.focus({ preventScroll: true });
    if (this.staging || this.leftovers) this.scrollIntoView({ block: "nearest" });
  }

  get #stepsDone(): number {
    return this.staging?.doneAt.filter((at) => at <= this.view.now).length ?? 0;
  }

  override render() {
    if (this.staging) return this.#card(this.staging);
    return html`${this.leftovers ? this.#endedCard(this.leftovers) : nothing}<h2 id="title">Show me</h2>
      <div class="choices" role="group" aria-labelledby="title">${this.offered.map(
        (one) =>
          html`<button class=${one === this.#last ? "last" : ""} @click=${() => this.start(one)}>${one.title}</button>`,
      )}</div>
      ${this.failure ? html`<p class="failure hold" role="alert">${this.failure}</p>` : nothing}`;
  }

  #endedCard(leftovers: Leftovers) {
    const faults = remaining(leftovers, this.view.frame).map(({ text }) => text);
    return html`<div class="card ended">
      <header class="small">
        <h3>The demonstration has ended</h3>
        <button class="primary" title="Repair the demonstration's faults and resume" @click=${() => void this.runner.healLeftovers()}>Repair</button>
      </header>
      <p role="status">Your action ended “${leftovers.title}”. <span class="hold">${faults.join(" ")}</span></p>
    </div>`;
  }

  #cleanRunNote() {
    const { runner, view } = this;
    if (!runner.cleanRun) return nothing;
    const rules = view.rules.every(({ on }) => on) ? " with all rules on" : "";
    const goBack = html`<button class="link" title="Return to the previous run"
      @click=${() => void runner.goBack()}>Go back</button>`;
    return html`<p class="warning">The last run had a violation, so this is a new one${rules}.
      ${runner.cleanRun.canGoBack ? goBack : nothing}</p>`;
  }

  #card({ demonstration, doneAt }: S) {
    const { conclusion, runner, view } = this;
    const rule = view.rules.find(({ name, on }) => on && name === demonstration.rule?.(view.config));
    const done = this.#stepsDone;
    // A violation can end it before its last step.
    const steps = demonstration.steps.slice(0, conclusion ? doneAt.length : undefined);
    return html`<div class="card" role="group" aria-label="Demonstration">
      <header class="small">
        <h3>${demonstration.title}</h3>
        <button class=${conclusion ? "primary" : ""} title="Repair the cluster and resume" @click=${() => void this.runner.finish()}>${
          conclusion ? (demonstration.ending ?? "Continue") : "Cancel"
        }</button>
      </header>
      <ol>${steps.map(
        (step, i) =>
          html`<li class=${i < done ? "done" : ""} aria-current=${i === done ? "step" : nothing}><i aria-hidden="true">${
            i < done ? "✓" : i === done ? "▸" : "·"
          }</i>${step}${i < done ? html`<span class="hidden-text">: done</span>` : nothing}</li>`,
      )}</ol>
      <p class="conclusion" role="status">${done === steps.length ? conclusion : nothing}</p>
      ${
        conclusion && rule
          ? html`<div class="without small"><button title="Switch this rule off, and play the demonstration again"
              @click=${() => void runner.goOnWith(demonstration, rule.name)}>Try it without “${inWords(rule.name)}”</button></div>`
          : nothing
      }
      ${this.#cleanRunNote()}
      ${this.drawCardEnd(demonstration)}
    </div>`;
  }

  protected start(demonstration: S["demonstration"]) {
    this.#last = demonstration;
    void this.runner.start(demonstration);
  }
}
