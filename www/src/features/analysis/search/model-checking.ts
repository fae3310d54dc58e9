// Bounded model checking: tries every order of the events that can happen from the moment shown.

import { count, seconds } from "@splitbrain/shared/format.js";
import type { ModelCheckerProgress, OrderLimits } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing } from "lit";
import { customElement, state } from "lit/decorators.js";
import { prepare, type RunWithConsent } from "../../../engine/extras.js";
import { perConnection } from "../../../engine/per-connection.js";
import { RunSearch } from "../../../engine/run-search.js";
import { isChecked, textOf } from "../../../ui/dom/dom.js";
import { SearchPanel, statusOf } from "../../../ui/search-panel.js";
import { ensureJob } from "./job.js";
import { propertyName } from "./labels.js";

/** A million states take about 100 MB. */
const MAX_STATES = 4_000_000;
const MAX_DEPTH = 60;

/** The events besides the arrival of a message. Each has a limit per order of events. */
const KINDS = [
  {
    key: "timeouts",
    label: "Timeouts",
    title: "How many timers may fire, including the clients' timers",
  },
  { key: "losses", label: "Lost messages", title: "How many messages may be lost" },
  {
    key: "crashes",
    label: "Crashes",
    title: "How many crashes are allowed. A crashed node may restart at any time",
  },
] as const;

type Result = ModelCheckerProgress & { readonly limits: OrderLimits };

class ModelChecker extends RunSearch<Result> {
  /**
   * Searches from the moment at which a run was saved, or if `quiet` from the next one at which no message is in
   * flight.
   */
  begin(run: RunWithConsent, quiet: boolean, limits: OrderLimits): Promise<void> {
    return this.start(run.script, null, async ([extras]) => {
      await this.advance(
        await new extras.ModelChecker(run.script, await prepare(extras, run), quiet, limits),
        (reached) => {
          this.result = { ...reached, limits };
          return { words: `${count(reached.states, "state")}, ${count(reached.depth, "event")} deep` };
        },
      );
    });
  }
}

const checkerOf = perConnection(() => new ModelChecker());

@customElement("sb-model-checking")
export class ModelCheckingPanel extends SearchPanel {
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
  @state() private limits: OrderLimits = { depth: 12, states: MAX_STATES, timeouts: 2, losses: 0, crashes: 0 };

  protected get searches() {
    return [checkerOf(this.connection)];
  }
  protected override readonly scrollsTo = ".answer, .finding, .broken";

  override render() {
    const { isRunning, result, problem } = checkerOf(this.connection);
    return html`<section aria-label="Model checking">
      <h2>Model checking</h2>
      <p>Tries everything that can happen from the moment shown, in every order, and checks each state.
        ${this.view.frame.protocol ? "It checks only the invariants, declared with always(…)." : nothing}</p>
      <div class="fields">
        <label title="The search depth. An event is a message arriving or a timer firing">Events in a row
          <input type="number" min="1" max=${MAX_DEPTH} step="1" .value=${String(this.limits.depth)} ?disabled=${isRunning}
            @change=${(event: Event) => this.#setLimit("depth", Math.max(1, Math.min(MAX_DEPTH, Math.round(Number(textOf(event))) || 1)))} /></label>
        ${KINDS.map(
          ({ key, label, title }) => html`<label title=${title}>${label}
          <select ?disabled=${isRunning} @change=${(event: Event) => this.#setLimit(key, textOf(event) === "" ? null : Number(textOf(event)))}>
            ${[0, 1, 2, 3, null].map(
              (max) =>
                html`<option value=${max ?? ""} ?selected=${this.limits[key] === max}>${
                  max === 0 ? "none" : max === null ? "any number" : `at most ${max}`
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
        <button class="primary" title="Search from the moment shown. The run itself does not change" @click=${this.#start}>Check the model</button>
      </div>
      ${statusOf(checkerOf(this.connection), { label: "Checking the model", cancel: "Stop here; the count so far is kept" })}
      ${!isRunning && !problem && result ? this.#drawResult(result) : nothing}
    </section>`;
  }

  /** Sets one limit of the next search; null means no limit. */
  #setLimit(key: keyof OrderLimits, value: number | null) {
    this.limits = { ...this.limits, [key]: value };
  }

  readonly #start = async () => {
    if (!(await ensureJob(this.connection))) return;
    await checkerOf(this.connection).begin(await this.startHere(), this.quiet, this.limits);
  };

  /**
   * Draws the result of the search: a property is violated, it was cancelled, it reached its limit of states, or all
   * states are safe.
   */
  #drawResult({ from, states, depth, done, complete, found, limits }: Result) {
    const all = count(states, "state");
    if (found)
      return html`<div class="finding" role="status">
        <p><strong>${found.why}</strong></p>
        <p class="soft">${propertyName(this.view, found.property)} is violated after ${count(found.events, "event")} from ${seconds(from)}.
          No counterexample is shorter. ${all} searched.</p>
        <button title="Open this run as a branch, at the violation"
          @click=${() => this.openBranch(found.script, "Model checking")}>Open the counterexample</button>
      </div>`;
    if (!done)
      return html`<p class="answer" role="status">Cancelled after ${all}. Every order of ${count(depth, "event")} was tried, without a violation.</p>`;
    if (!complete)
      return html`<p class="answer" role="status">No violation in ${all}, which is the limit of states. Every order of ${count(depth, "event")} was tried.
        Allow fewer faults to search deeper.</p>`;
    return html`<p class="answer" role="status"><strong>All safe:</strong> ${all} from ${seconds(from)}, ${
      depth < limits.depth ? "and no others can follow." : `every order of ${count(depth, "event")}.`
    }</p>`;
  }
}
