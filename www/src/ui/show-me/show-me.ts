// The buttons that stage demonstrations, and the card with the lines and the conclusion of the one that is open.

import { inWords } from "@splitbrain/shared/format.js";
import { type CSSResultGroup, html, nothing } from "lit";
import { property, state } from "lit/decorators.js";
import { type Leftovers, remaining } from "../../engine/demonstrations/leftovers.js";
import type { Runner } from "../../engine/demonstrations/runner.js";
import type { Staging } from "../../engine/demonstrations/staging.js";
import { LABS } from "../../model/labs.js";
import { send } from "../dom/dom.js";
import { Panel } from "../panel.js";
import { heading, showMeStyle, warning } from "./style.js";

export abstract class ShowMe<S extends Staging> extends Panel {
  static override styles: CSSResultGroup = [heading, warning, showMeStyle];

  /** The runner changes without becoming another object, so this element is drawn whenever its parent is. */
  @property({ attribute: false, hasChanged: () => true }) runner!: Runner<S>;
  @state() private showsAll = false;
  /** The demonstration whose button gets the focus back. */
  #last: S["demonstration"] | null = null;
  /** The name of the open demonstration, if an address has asked for it. */
  #linked: string | null = null;
  #isStartingLinked = false;
  #hadFocus = false;
  /** The number of stops that were reached at the last update; null if no demonstration was open. */
  #reachedBefore: number | null = null;

  /** The demonstrations, by their names in addresses. */
  protected abstract get offered(): Readonly<Record<string, S["demonstration"]>>;
  /** The number of demonstrations that have a button before “More” is pressed. */
  protected readonly shownFirst: number = 4;

  /** Draws what the system adds at the end of the card. */
  protected drawCardEnd(_demonstration: S["demonstration"]): unknown {
    return nothing;
  }

  /** Selects or opens what the stop with this index is about. It is null before the first stop, and after the end. */
  protected reveal(_stop: number | null): void {}

  protected override willUpdate() {
    this.#hadFocus = this.matches(":focus-within");
  }

  protected override updated() {
    void this.#startLinked();
    const { staging, leftovers } = this.runner;
    const reached = staging ? this.runner.reached : null;
    if (reached === this.#reachedBefore) return;
    const hasOpenedLink = this.#reachedBefore === null && this.#linked !== null;
    this.#reachedBefore = reached;
    send(this, "sb-card", staging ? this : null);
    this.reveal(reached ? reached - 1 : null);

    const hasLostFocus = this.#hadFocus && !this.matches(":focus-within");
    if (hasLostFocus || hasOpenedLink)
      this.renderRoot.querySelector<HTMLElement>(".primary, .last")?.focus({ preventScroll: true });
    if (staging || leftovers) this.scrollIntoView({ block: "nearest" });
  }

  async #startLinked(): Promise<void> {
    const { connection } = this;
    const name = connection.askedDemonstration;
    const demonstration = name === null ? undefined : this.offered[name];
    if (!demonstration || this.#isStartingLinked) return;
    this.#isStartingLinked = true;
    await this.#start(demonstration, name);
    this.#isStartingLinked = false;
    if (connection.askedDemonstration === name) connection.askedDemonstration = null;
  }

  #start(demonstration: S["demonstration"], linked: string | null = null): Promise<void> {
    this.#last = demonstration;
    this.#linked = linked;
    return this.runner.start(demonstration);
  }

  override render() {
    const { staging, leftovers, failure } = this.runner;
    if (staging) return this.#card(staging);
    const all = Object.values(this.offered);
    const shown = all.filter((one, i) => this.showsAll || i < this.shownFirst || one === this.#last);
    const toggle = () => {
      this.showsAll = !this.showsAll;
    };
    const more = html`<button class="link" aria-label="More demonstrations" aria-expanded=${this.showsAll}
      @click=${toggle}>More ${this.showsAll ? "▴" : "▾"}</button>`;
    return html`${leftovers ? this.#endedCard(leftovers) : nothing}
      <div class="offer"><h2 id="title">Show me</h2>${all.length > this.shownFirst ? more : nothing}
        <div class="choices" role="group" aria-labelledby="title">${shown.map(
          (one) =>
            html`<button class=${one === this.#last ? "last" : ""} @click=${() => void this.#start(one)}>${one.title}</button>`,
        )}</div></div>
      ${failure ? html`<p class="failure hold" role="alert">${failure}</p>` : nothing}`;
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

  #card({ demonstration, stops }: S) {
    const { runner, view, connection } = this;
    const { conclusion, reached } = runner;
    const rule = view.rules.find(({ name, on }) => on && name === demonstration.rule?.(view.config));
    // A violation can end it before its last line.
    const lines = demonstration.steps.slice(0, conclusion ? stops.length : undefined);
    const current = connection.playing ? reached : Math.max(0, reached - 1);
    const drawLine = (line: string, i: number) =>
      html`<li class=${i < reached ? "done" : ""} aria-current=${i === current ? "step" : nothing}><i aria-hidden="true">${
        i === current ? "▸" : i < reached ? "✓" : "·"
      }</i>${line}${i < reached ? html`<span class="hidden-text">: done</span>` : nothing}</li>`;
    return html`<div class="card" role="group" aria-label="Demonstration">
      <header class="small">
        <h3>${demonstration.title}</h3>
        <button class="close" aria-label="End the demonstration" title="Repair the cluster and resume" @click=${() => void runner.finish()}>✕</button>
      </header>
      ${this.#drawPace(demonstration)}
      <ol>${lines.map(drawLine)}</ol>
      <p class=${conclusion ? "conclusion" : "hidden-text"} role="status">${conclusion ?? stops[reached - 1]?.sentence}</p>
      ${conclusion ? this.#drawNextItem() : nothing}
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

  /** The buttons stay in their places from stop to stop, and so keep the focus. */
  #drawPace({ ending = "Continue" }: S["demonstration"]) {
    const { runner } = this;
    const hasEnded = runner.conclusion !== null;
    return html`<div class="pace small">
      <button title="Go to the previous stop" aria-disabled=${runner.reached === 0} @click=${() => void runner.back()}>Back</button>
      <button title="Play it again from the beginning" @click=${() => void runner.replay()}>Replay</button>
      <button class="primary" title=${hasEnded ? "Repair the cluster and resume" : "Play to the next stop (Space)"}
        @click=${() => (hasEnded ? void runner.finish() : runner.next())}>${hasEnded ? ending : "Next"}</button>
    </div>`;
  }

  /** Draws the way on for a reader who has opened an item of the labs. */
  #drawNextItem() {
    const items = LABS.flatMap((lab) => lab.items);
    const index = items.findIndex(({ address }) => address.endsWith(`/${this.#linked}`));
    if (index < 0) return nothing;
    const next = items[index + 1];
    return html`<p class="onward"><a href="#learn/labs">Labs 1 to 3</a>
      ${next ? html`<a href=${next.address}>${next.title} →</a>` : nothing}</p>`;
  }
}
