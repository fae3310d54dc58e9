// The tools of the Raft place: things to try with one click, switches for the best-known rules, and what just happened.

import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { Action } from "splitbrain";
import { loaded, mixOf } from "../../model/load.js";
import { isChecked, send } from "../../ui/dom/dom.js";
import { Panel } from "../../ui/panel.js";
import { drawRecent } from "../steps/recent.js";
import { stepStyle } from "../steps/step-row.js";
import { TRIES, type Try } from "./tries.js";

/** The rules that have a switch here, by their names, with a label and what to try without them. */
const WHAT_IF: Readonly<Record<string, readonly [label: string, advice: string]>> = {
  "random-election-timeout": ["Random election time-outs", "Now split the vote: the candidates time out together."],
  "one-vote-a-term": ["One vote per term", "Now split the vote: a server may vote for two candidates."],
  "majority-to-commit": ["Commit only with a majority", "Now make two leaders: both may commit."],
  "election-restriction": ["Vote only for an up-to-date log", "A server that lacks committed entries may now lead."],
};

@customElement("sb-raft-tools")
export class RaftTools extends Panel {
  static override styles = [
    stepStyle,
    css`
      section {
        padding-block: 12px;
      }
      h2 {
        margin-bottom: 6px;
      }
      .tries {
        display: grid;
        grid-template-columns: 1fr 1fr;
        gap: 6px;
      }
      .tries button {
        min-height: max(36px, var(--touch));
        padding: 2px 4px;
        font-size: 12.5px;
        line-height: 1.15;
        white-space: normal;
      }
      .tries .first {
        grid-column: 1 / -1;
        font-size: 13.5px;
      }
      label .fine {
        margin-left: auto;
        white-space: nowrap;
      }
      .traffic {
        margin: 6px 0 -4px;
      }
      .advice {
        margin: 0 0 4px 40px;
        font-size: 12px;
      }
      .row {
        margin-bottom: 4px;
        font-size: 12px;
      }
      /* Three steps of two lines each, so that what follows in the column stays in its place. */
      .steps,
      h2 + p {
        min-height: 132px;
        margin: 0;
      }
      .steps li {
        padding: 3px 0;
        font-size: 12.5px;
        line-height: 19px;
      }
      .steps .said {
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

  override render() {
    const { connection, view } = this;
    const clients = view.frame.nodes.filter(({ client }) => client);
    const setTraffic = (event: Event) =>
      this.#start(loaded(clients, isChecked(event) ? clients.length : 0, mixOf(clients)));
    return html`<section>
        <h2>Try it</h2>
        <div class="tries">${TRIES.map((one, i) => this.#drawTry(one, i === 0))}
          <button title="Add, remove or replace servers (m)" ?disabled=${!!view.config.program} @click=${() => send(this, "sb-members", null)}>Change members…</button></div>
        ${
          clients.length === 0
            ? nothing
            : html`<label class="switch traffic"><input type="checkbox" role="switch" .checked=${live(clients.some(({ client }) => client?.load))}
                @change=${setTraffic} />Steady traffic</label>`
        }
      </section>
      ${view.config.program ? nothing : this.#drawRules()} ${drawRecent(connection, view, 3)}`;
  }

  #drawTry({ label, hint, actions }: Try, isFirst: boolean) {
    const found = actions(this.view);
    // The view of this element may be a little older than the run.
    const start = () => {
      const now = actions(this.connection.view ?? this.view);
      if (typeof now === "string") this.connection.say(now);
      else void this.#start(now);
    };
    return html`<button class=${isFirst ? "first primary" : ""} title=${typeof found === "string" ? found : hint}
      ?disabled=${typeof found === "string"} @click=${start}>${label}</button>`;
  }

  /** Applies actions, and plays so that their effect is seen. A story decides for itself when it plays. */
  async #start(actions: Action[]) {
    const { connection } = this;
    await connection.act(...actions);
    if (!connection.story && !connection.playing) connection.play();
  }

  #drawRules() {
    const drawRule = ([name, [label, advice]]: [string, readonly [string, string]]) => {
      const rule = this.view.rules.find((one) => one.name === name);
      if (!rule) return nothing;
      const toggle = (event: Event) => void this.connection.act({ do: "rule", rule: name, on: isChecked(event) });
      return html`<label class="switch" title=${rule.sentence}><input type="checkbox" role="switch" .checked=${live(rule.on)} aria-label=${label} @change=${toggle} />
          ${label}<span class="fine">${rule.section.replace("Raft ", "")}</span></label>
        ${rule.on ? nothing : html`<p class="advice hold">${advice}</p>`}`;
    };
    return html`<section>
      <div class="row"><h2>What if a rule is off?</h2><button class="link" @click=${() => send(this, "sb-tab", "rules")}>All rules</button></div>
      ${Object.entries(WHAT_IF).map(drawRule)}</section>`;
  }
}
