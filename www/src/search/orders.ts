// “Every order” in the panel Checks: tries everything that can happen next, and says whether anything of that breaks a property.

import { css, html, LitElement, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { OrderLimits, OrdersProgress } from "splitbrain/extras";
import { isChecked, textOf } from "../dom/dom.js";
import type { Connection } from "../engine/connection.js";
import { orders } from "../engine/orders.js";
import { count, inWords, seconds } from "../model/format.js";
import { controls } from "../style/controls.js";

/** A million states take about 100 MB. */
const MOST_STATES = 4_000_000;
const DEEPEST = 60;

/** What may happen besides messages that arrive, each with its most per order of events. */
const KINDS = [
  {
    key: "alarms",
    label: "Time-outs",
    title: "How many timers may run out: elections, heartbeats and clients' retries",
  },
  { key: "losses", label: "Lost messages", title: "How many messages may be lost" },
  { key: "crashes", label: "Crashes", title: "How many servers may crash. A crashed server may restart at any time" },
] as const;

@customElement("sb-orders")
export class OrdersView extends LitElement {
  static override styles = [
    controls,
    css`
      .row {
        margin-top: 12px;
      }
      .finding {
        border-left: 3px solid var(--broken);
        padding: 2px 0 2px 10px;
        margin: 12px 0 0;
        text-wrap: pretty;
      }
      .answer {
        margin: 12px 0 0;
        text-wrap: pretty;
      }
      .answer strong {
        color: var(--good);
      }
    `,
  ];

  @property({ attribute: false }) connection!: Connection;
  @state() private quiet = true;
  @state() private limits: OrderLimits = { depth: 12, states: MOST_STATES, alarms: 2, losses: 0, crashes: 0 };

  /** The answer is below the controls, so it is scrolled into view when the search ends. */
  #wasRunning = false;

  override connectedCallback() {
    super.connectedCallback();
    orders.changed = () => this.requestUpdate();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    orders.changed = () => {};
  }

  protected override updated() {
    if (this.#wasRunning && !orders.isRunning)
      this.renderRoot.querySelector(".answer, .finding")?.scrollIntoView({ block: "nearest" });
    this.#wasRunning = orders.isRunning;
  }

  override render() {
    const { isRunning, state, problem } = orders;
    return html`<section aria-label="Every order">
      <h2>Every order</h2>
      <p>Tries everything that can happen from the moment shown, in every order, and checks each state.</p>
      <div class="fields">
        <label title="How many things happen one after the other: a message arrives, a timer runs out">Events in a row
          <input type="number" min="1" max=${DEEPEST} step="1" .value=${String(this.limits.depth)} ?disabled=${isRunning}
            @change=${(event: Event) => this.#limit("depth", Math.max(1, Math.min(DEEPEST, Math.round(Number(textOf(event))) || 1)))} /></label>
        ${KINDS.map(
          ({ key, label, title }) => html`<label title=${title}>${label}
          <select ?disabled=${isRunning} @change=${(event: Event) => this.#limit(key, textOf(event) === "" ? null : Number(textOf(event)))}>
            ${[0, 1, 2, 3, null].map((most) => html`<option value=${most ?? ""} ?selected=${this.limits[key] === most}>${most === 0 ? "none" : most === null ? "any number" : `at most ${most}`}</option>`)}
          </select></label>`,
        )}
      </div>
      <label class="row" title="Each message in flight could arrive at any time, which multiplies the states. The run itself does not change">
        <input type="checkbox" .checked=${this.quiet} ?disabled=${isRunning} @change=${(event: Event) => {
          this.quiet = isChecked(event);
        }} /> First let the messages in flight arrive</label>
      <div class="row">
        ${
          isRunning
            ? html`<button title="Stop here; the count so far is kept" @click=${() => orders.cancel()}>Cancel</button>`
            : html`<button class="primary" title="Search from the moment shown. The run itself does not change" @click=${this.#start}>Try every order</button>`
        }
        ${isRunning ? html`<span>${state?.progress ? going(state.progress) : "Starting…"}</span>` : nothing}
      </div>
      ${problem ? html`<p role="alert" class="answer broken">${problem}</p>` : nothing}
      ${!isRunning && !problem && state?.progress ? this.#answer(state.limits, state.progress) : nothing}
    </section>`;
  }

  #limit(key: keyof OrderLimits, value: number | null) {
    this.limits = { ...this.limits, [key]: value };
  }

  readonly #start = async () => {
    this.connection.pause();
    const script = await this.connection.script();
    await orders.search(script, this.quiet, this.limits);
  };

  #answer(limits: OrderLimits, progress: OrdersProgress) {
    const { from, states, depth, done, complete, found } = progress;
    const all = count(states, "state");
    if (found)
      return html`<div class="finding" role="status">
        <p><strong>${found.why}</strong></p>
        <p class="soft">${inWords(found.property)} breaks after ${count(found.events, "event")} from ${seconds(from)}. There is no shorter way. ${all} searched.</p>
        <button title="Open this run as a branch, where the property breaks" @click=${() => this.connection.branchAs(found.script, "Every order")}>See how it came to that</button>
      </div>`;
    if (!done)
      return html`<p class="answer" role="status">Cancelled after ${all}. Every order of ${count(depth, "event")} was tried, and nothing broke.</p>`;
    if (!complete)
      return html`<p class="answer" role="status">Nothing broke in ${all}, but there is no room for more. Every order of ${count(depth, "event")} was tried. Allow less to happen, and the search goes further.</p>`;
    return html`<p class="answer" role="status"><strong>All safe:</strong> ${all} from ${seconds(from)}, ${
      depth < limits.depth ? "and no others can follow." : `every order of ${count(depth, "event")}.`
    }</p>`;
  }
}

const going = ({ states, depth }: OrdersProgress) => `${count(states, "state")}, ${count(depth, "event")} deep`;
