// The tools of the Raft place: a command and a crash, the demonstrations, the members, switches for the best-known rules, and what
// just happened.

import { inWords } from "@splitbrain/shared/format.js";
import type { Action } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import { faultsOf } from "../../model/fault-table.js";
import { loaded, mixOf } from "../../model/load.js";
import { isChecked, send } from "../../ui/dom/dom.js";
import { drawFold } from "../../ui/fold.js";
import { Panel } from "../../ui/panel.js";
import { drawWarning, warning } from "../../ui/rules-off.js";
import "../../ui/show-me.js";
import { drawOffer, offerStyle } from "../run/faults/offer-button.js";
import { drawRecent } from "../run/steps/recent.js";
import { stepStyle } from "../run/steps/step-row.js";
import { ADVICE } from "./advice.js";
import { commandButton } from "./command.js";

@customElement("sb-raft-tools")
export class RaftTools extends Panel {
  static override styles = [
    offerStyle,
    stepStyle,
    warning,
    css`
      section {
        padding-block: 8px;
      }
      .tools {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
      }
      h2 {
        margin-bottom: 4px;
      }
      .first {
        display: grid;
        grid-template-columns: 1fr 1fr;
        gap: 4px;
      }
      .first button {
        padding-inline: 4px;
      }
      /* Two lines fit into the usual height, so that no button moves when a leader is cut off. */
      .first .primary {
        flex-direction: column;
        gap: 0;
        padding-block: 0;
        line-height: 15px;
      }
      .first small {
        font-size: 11px;
        line-height: 12px;
      }
      .ask {
        flex: auto;
        display: flex;
        align-items: center;
        justify-content: center;
        min-height: max(24px, var(--touch));
        color: var(--accent);
        font-size: 12px;
      }
      details > .row {
        margin-top: 4px;
      }
      .row button {
        flex: auto;
      }
      label .fine {
        margin-left: auto;
        white-space: nowrap;
      }
      .advice {
        margin: 0 0 4px 40px;
        font-size: 12px;
      }
      /* Two steps of two lines each, so that what follows in the column stays in its place. */
      .steps,
      h2 + p {
        min-height: 84px;
        margin: 0;
      }
      .steps li {
        padding: 2px 0;
        line-height: 19px;
      }
      .steps .step-text {
        display: -webkit-box;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: 2;
        overflow: hidden;
        text-overflow: ellipsis;
      }
      .steps .extra {
        display: none;
      }
    `,
  ];

  /** Whether “Crash the leader” is here, and not in the fault bar. */
  @property({ type: Boolean }) crashesLeader = false;

  override render() {
    const { connection, view } = this;
    // A story stages its own events, and a user's own program has none of our rules.
    const isFreePlay =
      (!connection.story || connection.story.isQuiz) && !view.config.program && view.config.host !== "tester";
    return html`<section class="tools">
        ${view.frame.byHand ? nothing : this.#drawFirstActions()}
        ${isFreePlay && !view.frame.byHand ? html`<sb-show-me place="raft"></sb-show-me>` : nothing}
        ${this.#drawTraffic()}
        ${view.config.program ? nothing : [this.#drawRules(), this.#drawExtensions(isFreePlay)]}
        ${isFreePlay ? drawWarning(connection, view) : nothing}
      </section>
      ${view.frame.byHand ? nothing : drawRecent(connection, view, 2)}`;
  }

  #drawFirstActions() {
    const { connection, view } = this;
    const crash = this.crashesLeader && faultsOf(view, "raft").find(({ label }) => label === "Crash the leader");
    const command = commandButton(connection, view.frame);
    return html`<div class="first"><button class="primary" title=${command.title} @click=${() => void command.send()}
      >Send a command ${command.receivers ? html`<small>${command.receivers}</small>` : nothing}</button>
      ${crash ? drawOffer(crash, connection) : nothing}</div>`;
  }

  #drawTraffic() {
    const { view } = this;
    const clients = view.frame.nodes.filter(({ client }) => client);
    const setTraffic = (event: Event) =>
      this.#start(loaded(clients, isChecked(event) ? clients.length : 0, mixOf(clients)));
    if (clients.length === 0) return nothing;
    return html`<label class="switch"><input type="checkbox" role="switch" .checked=${live(clients.some(({ client }) => client?.load))}
      @change=${setTraffic} />Steady traffic</label>`;
  }

  /** A story may ask for a change of members, so it has that button unfolded. */
  #drawExtensions(isFreePlay: boolean) {
    const members = html`<button title="Add, remove or replace servers (m)" @click=${() => send(this, "sb-members", null)}>Change members…</button>`;
    if (!isFreePlay) return html`<div class="row small">${members}</div>`;
    const ask = html`<a class="ask" href="#raft/logs" title="Who can win? Which entries are safe? Can this state arise?">Ask about logs…</a>`;
    return drawFold("beyond-the-labs", "Beyond the labs", html`<div class="row small">${members}${ask}</div>`);
  }

  /** Applies actions, and plays so that their effect is seen. A story decides for itself when it plays. */
  async #start(actions: Action[]) {
    const { connection } = this;
    await (connection.story ? connection.act(...actions) : connection.actAndPlay(...actions));
  }

  #drawRules() {
    const drawRule = ([name, advice]: [string, string]) => {
      const label = inWords(name);
      const rule = this.view.rules.find((one) => one.name === name);
      if (!rule) return nothing;
      const toggle = (event: Event) => void this.connection.act({ do: "rule", rule: name, on: isChecked(event) });
      return html`<label class="switch" title=${rule.sentence}><input type="checkbox" role="switch"
          .checked=${live(rule.on)} aria-label=${label} @change=${toggle} />
          ${label}<span class="fine">${rule.section.replace("Raft ", "")}</span></label>
        ${rule.on ? nothing : html`<p class="advice warn">${advice}</p>`}`;
    };
    return drawFold("rules", "What if a rule is off?", Object.entries(ADVICE).map(drawRule));
  }
}
