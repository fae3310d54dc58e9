// “Every order” in the panel Checks: a bounded model checker. It tries every order of the events that can happen next, in a web worker,
// and says whether one breaks a property.

import { count, seconds } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import type { OrderLimits, OrdersProgress } from "splitbrain/extras";
import { prepare, type SavedRun } from "../../engine/extras.js";
import { RunSearch } from "../../engine/run-search.js";
import { SLICE_MS } from "../../engine/search.js";
import { isChecked, textOf } from "../../ui/dom/dom.js";
import { SearchPanel, statusOf } from "../../ui/search-panel.js";
import { wordsFor } from "./labels.js";

/** A million states take about 100 MB. */
const MOST_STATES = 4_000_000;
const DEEPEST = 60;

/** What may happen besides messages that arrive, each with its most per order of events. */
const KINDS = [
  {
    key: "alarms",
    label: "Time-outs",
    title: "How many timers may run out, those of clients too",
  },
  { key: "losses", label: "Lost messages", title: "How many messages may be lost" },
  {
    key: "crashes",
    label: "Crashes",
    title: "How many crashes there may be. What has crashed may restart at any time",
  },
] as const;

class Orders extends RunSearch {
  /** How far the last search has come, and its limits; null until its first report. */
  reached: (OrdersProgress & { readonly limits: OrderLimits }) | null = null;

  /** Searches from the moment at which a run was saved, or if `quiet` from the next one at which no message is in flight. */
  begin(run: SavedRun, quiet: boolean, limits: OrderLimits): Promise<void> {
    this.reached = null;
    return this.workIn(run.script, async ([extras]) => {
      // `prepare` loads the interpreter of user programs if they may run, and returns the input texts of the run's jobs.
      const orders = await new extras.Orders(run.script, await prepare(extras, run), quiet, limits);
      do {
        this.reached = { ...(await orders.advance(SLICE_MS)), limits };
        this.report({ words: `${count(this.reached.states, "state")}, ${count(this.reached.depth, "event")} deep` });
      } while (!this.reached.done);
    });
  }

  protected forget(): void {
    this.reached = null;
  }
}

const orders = new Orders();

@customElement("sb-orders")
export class OrdersView extends SearchPanel {
  static override styles = css`
    .row,
    .going,
    .broken {
      margin-top: 12px;
    }
    .answer {
      margin: 12px 0 0;
      text-wrap: pretty;
    }
    .answer strong {
      color: var(--good);
    }
  `;

  @state() private quiet = true;
  @state() private limits: OrderLimits = { depth: 12, states: MOST_STATES, alarms: 2, losses: 0, crashes: 0 };

  /** The answer is below the controls, so it is scrolled into view when the search ends. */
  #wasRunning = false;

  protected readonly searches = [orders];

  /** Scrolls the result into view when the search has just ended. */
  protected override updated() {
    if (this.#wasRunning && !orders.isRunning)
      this.renderRoot.querySelector(".answer, .finding, .broken")?.scrollIntoView({ block: "nearest" });
    this.#wasRunning = orders.isRunning;
  }

  /** Draws the form with the limits of the search, its progress and its result. */
  override render() {
    const { isRunning, reached, problem } = orders;
    return html`<section aria-label="Every order">
      <h2>Every order</h2>
      <p>Tries everything that can happen from the moment shown, in every order, and checks each state.
        ${this.view.frame.protocol ? "Only the claims made with always(…) are checked here." : nothing}</p>
      <div class="fields">
        <label title="How many things happen one after the other: a message arrives, a timer runs out">Events in a row
          <input type="number" min="1" max=${DEEPEST} step="1" .value=${String(this.limits.depth)} ?disabled=${isRunning}
            @change=${(event: Event) => this.#setLimit("depth", Math.max(1, Math.min(DEEPEST, Math.round(Number(textOf(event))) || 1)))} /></label>
        ${KINDS.map(
          ({ key, label, title }) => html`<label title=${title}>${label}
          <select ?disabled=${isRunning} @change=${(event: Event) => this.#setLimit(key, textOf(event) === "" ? null : Number(textOf(event)))}>
            ${[0, 1, 2, 3, null].map(
              (most) =>
                html`<option value=${most ?? ""} ?selected=${this.limits[key] === most}>${
                  most === 0 ? "none" : most === null ? "any number" : `at most ${most}`
                }</option>`,
            )}
          </select></label>`,
        )}
      </div>
      <label class="row" title="Each message in flight could arrive at any time, which multiplies the states. The run itself does not change">
        <input type="checkbox" .checked=${this.quiet} ?disabled=${isRunning} @change=${(event: Event) => {
          this.quiet = isChecked(event);
        }} /> First let the messages in flight arrive</label>
      <div class="row" ?hidden=${isRunning}>
        <button class="primary" title="Search from the moment shown. The run itself does not change" @click=${this.#start}>Try every order</button>
      </div>
      ${statusOf(orders, { label: "Trying every order", cancel: "Stop here; the count so far is kept" })}
      ${!isRunning && !problem && reached ? this.#drawResult(reached.limits, reached) : nothing}
    </section>`;
  }

  /** Sets one limit of the next search; null means no limit. */
  #setLimit(key: keyof OrderLimits, value: number | null) {
    this.limits = { ...this.limits, [key]: value };
  }

  /** Starts the search from the moment shown, with the limits in the form. */
  readonly #start = async () => {
    await orders.begin(await this.startHere(), this.quiet, this.limits);
  };

  /** Draws the result of the search: a property broke, it was cancelled, it reached its limit of states, or all states are safe. */
  #drawResult(limits: OrderLimits, progress: OrdersProgress) {
    const { from, states, depth, done, complete, found } = progress;
    const all = count(states, "state");
    const { property, named } = wordsFor(this.view);
    if (found)
      return html`<div class="finding" role="status">
        <p><strong>${found.why}</strong></p>
        <p class="soft">${named(found.property)} breaks after ${count(found.events, "event")} from ${seconds(from)}.
          There is no shorter way. ${all} searched.</p>
        <button title="Open this run as a branch, where the ${property} breaks"
          @click=${() => this.openBranch(found.script, "Every order")}>See how it came to that</button>
      </div>`;
    if (!done)
      return html`<p class="answer" role="status">Cancelled after ${all}. Every order of ${count(depth, "event")} was tried, and nothing broke.</p>`;
    if (!complete)
      return html`<p class="answer" role="status">Nothing broke in ${all}, but there is no room for more. Every order of ${count(depth, "event")} was tried.
        Allow less to happen, and the search goes further.</p>`;
    return html`<p class="answer" role="status"><strong>All safe:</strong> ${all} from ${seconds(from)}, ${
      depth < limits.depth ? "and no others can follow." : `every order of ${count(depth, "event")}.`
    }</p>`;
  }
}
