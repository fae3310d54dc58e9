// Guided search: looks for a counterexample from the moment shown, and shrinks it.

import { count, seconds } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { openRun, type Start } from "../../../engine/extras.js";
import { perConnection } from "../../../engine/per-connection.js";
import { type Counterexample, type GuidedTotals, RunSearch } from "../../../engine/run-search.js";
import { coverageStyle, drawCoverage } from "../../../ui/coverage.js";
import { SearchPanel, statusOf } from "../../../ui/search-panel.js";
import { ensureJob, lacksJob } from "./job.js";
import { doubtAbout, leftOutOf, propertyName } from "./labels.js";
import { shrinkerOf } from "./shrink.js";

/** The limit for all workers together. */
const MAX_RUNS = 1_000_000;
/** After this many runs without a violation, the user learns that the search may be futile. */
const RUNS_BEFORE_HINT = 20_000;
const SETTINGS_HINT =
  "Some rules matter only with a setting that this run may lack, such as snapshots, leases or pipelining.";

interface Result extends GuidedTotals {
  readonly start: Start;
  readonly hasRuleOff: boolean;
}

class GuidedSearch extends RunSearch<Result> {
  /** Each worker needs up to 300 MB. */
  protected override readonly maxWorkers = 4;

  begin(start: Start, hasRuleOff: boolean): Promise<void> {
    const totals = { start, hasRuleOff, tried: 0, givenUp: 0, discarded: 0, faults: [], found: null };
    const progress = () =>
      totals.tried < MAX_RUNS ? { words: count(totals.tried, "run"), done: totals.tried, of: MAX_RUNS } : null;
    return this.start(start.script, totals, (workers) =>
      Promise.race(this.searchGuided(workers, (extras) => openRun(extras, start), totals, progress)),
    );
  }
}

const searchOf = perConnection(() => new GuidedSearch());

@customElement("sb-guided-search")
export class GuidedSearchPanel extends SearchPanel {
  static override styles = css`
    ${coverageStyle}
    :host([brief]) section {
      padding: 0;
      border: 0;
    }
    section > p[role="status"] {
      margin-top: 8px;
    }
    .finding p {
      margin: 0;
    }
  `;

  /** Whether only the button and what was found are shown. */
  @property({ type: Boolean, reflect: true }) brief = false;

  protected get searches() {
    return [searchOf(this.connection), shrinkerOf(this.connection)];
  }

  override render() {
    const { isRunning, result, problem } = searchOf(this.connection);
    const isProtocol = !!this.view.frame.protocol;
    const effect = lacksJob(this.connection) ? "It first submits the chosen job" : "The run shown does not change";
    return html`<section aria-label="Guided search">
      ${
        this.brief
          ? nothing
          : html`<h2>Guided search</h2>
      <p>Looks for ${isProtocol ? "faults within the assumptions" : "crashes, partitions and late messages"} that violate a property from this moment on.
        It ${isProtocol ? "tries one run after another" : "extends the most promising runs"}, and shrinks the counterexample.</p>`
      }
      ${
        isRunning
          ? nothing
          : html`<div class="row"><button class="primary"
            title="Searches in the background for faults that violate a property from this moment on. ${effect}"
            @click=${this.begin}>Find a counterexample</button></div>`
      }
      ${statusOf(searchOf(this.connection), { label: "Searching for a counterexample", bar: "Runs tried", cancel: "Stop here; what was found is kept" })}
      ${result?.found ? this.#drawFinding(result.found) : nothing}
      ${result && !result.found && !problem ? this.#drawNoFinding(result, isRunning) : nothing}
      ${result && !isRunning ? drawCoverage(result.faults, leftOutOf(result)) : nothing}
    </section>`;
  }

  #drawNoFinding(result: Result, isRunning: boolean) {
    const { start, hasRuleOff, tried, givenUp, discarded } = result;
    if (isRunning)
      return hasRuleOff && tried > RUNS_BEFORE_HINT
        ? html`<p class="soft" role="status">${SETTINGS_HINT}</p>`
        : nothing;

    const change = this.view.frame.protocol ? "Change a line" : "Switch a rule off";
    const advice = hasRuleOff ? SETTINGS_HINT : `${change}, and search again.`;
    const verdict = `No violation in ${count(tried - givenUp - discarded, "run")} from ${seconds(start.place.at)}.`;
    return html`<p role="status">${doubtAbout(result) ?? `${verdict} This is evidence, not proof. ${advice}`}</p>`;
  }

  #drawFinding({ property, why, script }: Counterexample) {
    const shrinking = shrinkerOf(this.connection).result;
    const isShrunk = shrinking?.property === property && shrinking.shrunk !== null;
    return html`<div class="finding">
      <p role="status"><strong>${propertyName(this.view, property)}</strong>
        can be violated${isShrunk ? ". This counterexample shows it from the beginning:" : `: ${why}`}</p>
      ${
        searchOf(this.connection).isRunning
          ? html`<p class="soft" ?hidden=${!!this.view.frame.protocol}>This invariant is internal to the servers.
            The search continues, to find a violation that is visible outside them.</p>`
          : html`<sb-shrink .connection=${this.connection} broken=${property} .script=${script}></sb-shrink>`
      }
    </div>`;
  }

  readonly begin = async () => {
    if (!(await ensureJob(this.connection))) return;
    await searchOf(this.connection).begin(await this.startHere(), this.view.frame.rulesOff.length > 0);
    const found = searchOf(this.connection).result?.found;
    if (found) await shrinkerOf(this.connection).begin(found.script, found.property);
  };
}
