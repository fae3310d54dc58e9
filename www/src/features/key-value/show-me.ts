// The buttons that stage demonstrations, and the card with the steps and the conclusion of the one that is playing.

import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import { send } from "../../ui/dom/dom.js";
import { Panel } from "../../ui/panel.js";
import { deposedLeader } from "./demonstrations/deposed-leader.js";
import { type Leftovers, remaining } from "./demonstrations/leftovers.js";
import { lostReply } from "./demonstrations/lost-reply.js";
import type { Runner } from "./demonstrations/runner.js";
import { shardMove } from "./demonstrations/shard-move.js";
import { snapshot } from "./demonstrations/snapshot.js";
import type { Demonstration, Staging } from "./demonstrations/staging.js";
import { heading, PHONE, warning } from "./style.js";
import { drawWarning, rulesOf } from "./what-if.js";

@customElement("sb-show-me")
export class ShowMe extends Panel {
  static override styles = [
    heading,
    warning,
    css`
      .choices {
        display: grid;
        gap: 4px;
      }
      .choices button {
        justify-content: start;
        text-align: left;
        white-space: normal;
      }
      .choices button::before {
        content: "";
        flex: none;
        width: 7px;
        height: 9px;
        background: var(--accent);
        clip-path: polygon(0 0, 100% 50%, 0 100%);
      }
      .card {
        border: 1px solid var(--accent);
        border-radius: 10px;
        padding: 8px 10px 10px;
        font-size: 13px;
      }
      header {
        display: flex;
        align-items: center;
        justify-content: space-between;
        gap: 8px;
        margin-bottom: 4px;
      }
      header button {
        flex: none;
      }
      .without button {
        width: 100%;
        margin-top: 6px;
        white-space: normal;
      }
      h3 {
        margin: 0;
      }
      li {
        display: flex;
        gap: 7px;
        color: var(--soft);
        font-size: 12.5px;
        line-height: 19px;
      }
      li i {
        flex: none;
        width: 12px;
        font-style: normal;
        text-align: center;
      }
      li.done i {
        color: var(--ink);
      }
      li[aria-current] {
        color: var(--ink);
        font-weight: 600;
      }
      .conclusion {
        margin: 6px 0 0;
        padding: 6px 8px;
        border-radius: 6px;
        background: var(--lit);
        line-height: 1.35;
      }
      .conclusion:empty {
        margin: 0;
        padding: 0;
      }
      .ended {
        margin-bottom: 8px;
        border-color: var(--hold);
      }
      .ended p {
        margin: 0;
        line-height: 1.35;
      }
      .failure {
        margin: 6px 0 0;
        font-size: 12.5px;
      }
      @container ${PHONE} {
        h2 {
          display: none;
        }
        .card {
          padding: 4px 4px 8px 10px;
        }
        header {
          margin: 0;
        }
        .choices {
          grid-auto-flow: column;
          grid-auto-columns: auto;
          gap: 5px;
        }
        .choices button {
          gap: 5px;
          padding: 3px 3px 3px 7px;
          font-size: 12px;
          line-height: 1.2;
        }
      }
    `,
  ];

  @property({ attribute: false }) runner!: Runner;
  /** The runner's state. These are properties so that a change redraws this element. */
  @property({ attribute: false }) staging: Staging | null = null;
  @property({ attribute: false }) conclusion: string | null = null;
  @property({ attribute: false }) failure = "";
  @property({ attribute: false }) leftovers: Leftovers | null = null;
  /** The demonstration whose button gets the focus back. */
  #last: Demonstration | null = null;
  #hadFocus = false;
  /** Whether the page follows an operation because a conclusion cites it. */
  #isCiting = false;

  protected override willUpdate() {
    this.#hadFocus = this.matches(":focus-within");
  }

  protected override updated(changed: PropertyValues) {
    const cited = this.conclusion ? (this.staging?.cited ?? null) : null;
    if (this.#isCiting !== (cited !== null)) {
      this.#isCiting = cited !== null;
      // The picture keeps the entries of the followed operation in view.
      send(this, "sb-follow", cited);
    }
    if (!this.#last || !(changed.has("staging") || changed.has("conclusion"))) return;
    // The button that was pressed has disappeared, so another one takes the focus.
    if (this.#hadFocus)
      this.renderRoot.querySelector<HTMLElement>(".card button, .last")?.focus({ preventScroll: true });
    if (this.staging || this.leftovers) this.scrollIntoView({ block: "nearest" });
  }

  override render() {
    const offered = this.view.frame.shards ? [shardMove] : [lostReply, deposedLeader, snapshot];
    if (this.staging) return this.#card(this.staging);
    return html`${this.leftovers ? this.#endedCard(this.leftovers) : nothing}<h2 id="title">Show me</h2>
      <div class="choices" role="group" aria-labelledby="title">${offered.map(
        (one) =>
          html`<button class=${one === this.#last ? "last" : ""} @click=${() => this.#start(one)}>${one.title}</button>`,
      )}</div>
      ${this.failure ? html`<p class="failure hold" role="alert">${this.failure}</p>` : nothing}`;
  }

  #endedCard(leftovers: Leftovers) {
    const faults = remaining(leftovers, this.view.frame).map(({ text }) => text);
    return html`<div class="card ended">
      <header class="small">
        <h3>The demonstration has ended</h3>
        <button class="primary" title="End the faults of the demonstration, and play on" @click=${() => void this.runner.healLeftovers()}>Repair</button>
      </header>
      <p role="status">Your action ended “${leftovers.title}”. <span class="hold">${faults.join(" ")}</span></p>
    </div>`;
  }

  #cleanRunNote() {
    const { runner, view } = this;
    if (!runner.cleanRun) return nothing;
    return html`<p class="warning">The last run had a violation, so this is a new one${view.rules.every(({ on }) => on) ? " with all rules on" : ""}.
      ${runner.cleanRun.canGoBack ? html`<button class="link" title="Go on with the last run" @click=${() => void runner.goBack()}>Go back</button>` : nothing}</p>`;
  }

  #card({ demonstration, doneAt }: Staging) {
    const { conclusion, runner, view } = this;
    const rule = view.rules.find(({ name, on }) => on && name === demonstration.rule?.(view.config));
    const done = doneAt.filter((at) => at <= this.view.now).length;
    return html`<div class="card" role="group" aria-label="Demonstration">
      <header class="small">
        <h3>${demonstration.title}</h3>
        <button class=${conclusion ? "primary" : ""} title="Repair the cluster and play on" @click=${() => void this.runner.finish()}>${
          conclusion ? "Continue" : "Cancel"
        }</button>
      </header>
      <ol>${demonstration.steps.map(
        (step, i) =>
          html`<li class=${i < done ? "done" : ""} aria-current=${i === done ? "step" : nothing}><i aria-hidden="true">${
            i < done ? "✓" : i === done ? "▸" : "·"
          }</i>${step}${i < done ? html`<span class="hidden-text">: done</span>` : nothing}</li>`,
      )}</ol>
      <p class="conclusion" role="status">${done === demonstration.steps.length ? conclusion : nothing}</p>
      ${
        conclusion && rule
          ? html`<div class="without small"><button title="Switch this rule off, and play the demonstration again"
              @click=${() => void runner.repeatWithout(rule.name)}>Try it without “${rulesOf(view.config)[rule.name]}”</button></div>`
          : nothing
      }
      ${this.#cleanRunNote()}
      ${drawWarning(view, false, "Repeat in a clean run", () => void runner.startClean())}
    </div>`;
  }

  #start(demonstration: Demonstration) {
    this.#last = demonstration;
    // With no operation chosen, the page follows the newest one, and that is the demonstration's.
    send(this, "sb-follow", null);
    void this.runner.start(demonstration);
  }
}
