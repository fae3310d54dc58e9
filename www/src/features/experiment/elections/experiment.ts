// The lesson that repeats the Raft paper's experiment on election timeouts (§9.3, Figure 16).

import { count } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import type { Trial } from "../../../model/election-trial.js";
import { send, textOf } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import { finish } from "../../../ui/progress.js";
import { statusOf } from "../../../ui/search-panel.js";
import "./chart.js";
import { experimentStyle } from "../style.js";
import { CHOICES, verdictOn } from "./question.js";
import {
  downtimeOf,
  downtimeText,
  isSameRange,
  PAPER,
  paperOn,
  type Range,
  rangeName,
  type Series,
  statisticsOf,
} from "./series.js";
import { electionStyle } from "./style.js";
import { LATENCIES, Trials } from "./trials.js";

const NAME = "experiment/election-timeouts";
/** The limits of a timeout in milliseconds. A shorter one could run out before the leader's last heartbeat arrives. */
const MIN_TIMEOUT_MS = 12;
const MAX_TIMEOUT_MS = 5_000;
const SLOWEST_SHOWN = 3;

// Both outlive the element, so that they are still there when the user comes back from watching a trial.
const trials = new Trials();
let guess: Range | null = null;

@customElement("sb-election-experiment")
export class ElectionExperiment extends Styled {
  static override styles = [experimentStyle, electionStyle];

  constructor() {
    super();
    trials.redraws(this);
  }

  async #answer(range: Range): Promise<void> {
    guess = range;
    await trials.run(range, ...CHOICES.map((choice) => choice.range));
    if (CHOICES.every((choice) => trials.isComplete(choice.range))) finish(NAME, null);
  }

  async #watch(series: Series, { seed }: Trial): Promise<void> {
    const link = await trials.linkTo(series, seed);
    if (link) send(this, "sb-go", link);
  }

  readonly #onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const ends = ["from", "to"].map((name) => Number(form.get(name)) * 1000);
    void trials.run([Math.min(...ends), Math.max(...ends)]);
  };

  override render() {
    return html`<article>
      <header>
        <a href="#learn">Learn</a> <span class="soft">· Raft §9.3, Figure 16 ·</span> <a href="#story=raft/stale-leader">Next lesson</a>
        <h1>How random must election timeouts be?</h1>
        <p>The authors of Raft crashed the leader of five servers 1,000 times, and measured how long the cluster had no leader. Each follower
          draws its election timeout from a range. Repeat their experiment here.</p>
      </header>
      ${this.#drawQuestion()} ${this.#drawResults()} ${this.#drawSettings()} ${DIFFERENCES}
    </article>`;
  }

  #drawQuestion() {
    const measured = (range: Range) => {
      const series = trials.of(range);
      return series && trials.isComplete(range) ? statisticsOf(series) : null;
    };
    const verdict = guess && verdictOn(guess, measured);
    return html`<section>
      <h2>Which range replaces a leader fastest?</h2>
      <div class="choices">${CHOICES.map(
        ({ range, reason }) => html`<button aria-pressed=${range === guess} @click=${() => this.#answer(range)}>
          <b>${rangeName(range)}</b>, because ${reason}</button>`,
      )}</div>
      <div role="status">${
        verdict
          ? html`<p class="verdict ${verdict.isRight ? "right" : ""}">${verdict.text} Followers that time out together each vote for
              themselves. Nobody wins that term, and all wait for another timeout.</p>`
          : nothing
      }</div>
    </section>`;
  }

  #drawResults() {
    const shown = trials.of(trials.shown);
    const own = trials.series.map(({ settings }) => settings.electionTimeout).filter((range) => !paperOn(range));
    return html`<section class="results">
      <h2>Trials that have a new leader</h2>
      ${trials.series.length === 0 && !trials.isRunning ? html`<p class="fine">Answer the question, or choose a range in the table, to run its trials.</p>` : nothing}
      <sb-downtime-chart
        .series=${trials.series}
        .shown=${shown}
        @sb-trial=${({ detail }: CustomEvent<Trial>) => shown && this.#watch(shown, detail)}
      ></sb-downtime-chart>
      <div class="status">${trials.isRunning || trials.problem ? statusOf(trials, { label: "Trials" }) : shown ? this.#drawSlowest(shown) : nothing}</div>
      <table aria-label="Time without a leader">
        <thead><tr><th>Timeouts</th><th class="number mean">Trials</th><th class="number">Median</th><th class="number mean">Mean</th>
          <th class="number">Worst</th><th>The paper</th></tr></thead>
        <tbody>${[...PAPER.map(({ range }) => range), ...own].map(drawRow)}</tbody>
      </table>
    </section>`;
  }

  #drawSlowest(series: Series) {
    return html`<div class="row small" role="group" aria-label="The slowest trials"><span class="soft">Watch a slow trial:</span>
      ${series.trials
        .slice(-SLOWEST_SHOWN)
        .reverse()
        .map(
          (trial) => html`<button title="Seed ${trial.seed}" @click=${() => this.#watch(series, trial)}>
            ${downtimeText(downtimeOf(trial))}, ${count(trial.terms, "term")}</button>`,
        )}</div>`;
  }

  #drawSettings() {
    const { latency, logsDiffer } = trials.conditions;
    const field = (name: string, label: string, value: number) => html`<label class="field">${label}
      <input type="number" name=${name} required min=${MIN_TIMEOUT_MS} max=${MAX_TIMEOUT_MS} value=${value} /></label>`;
    return html`<section>
      <h2>Try your own</h2>
      <form class="range" @submit=${this.#onSubmit}>
        ${field("from", "From, ms", 150)} ${field("to", "To, ms", 170)} <button class="primary">Run trials</button>
      </form>
      <label class="field">Message delay
        <select @change=${(event: Event) => trials.change({ latency: LATENCIES[textOf(event) as keyof typeof LATENCIES] })}>
          ${Object.entries(LATENCIES).map(
            ([name, range]) =>
              html`<option value=${name} ?selected=${range === latency}>${rangeName(range)} (${name})</option>`,
          )}</select></label>
      <label class="switch"><input type="checkbox" .checked=${logsDiffer} @change=${() => trials.change({ logsDiffer: !logsDiffer })} />
        Logs differ in length, as in the paper</label>
    </section>`;
  }
}

function drawRow(range: Range) {
  const series = trials.of(range);
  const statistics = series && statisticsOf(series);
  const cell = (value: number | undefined) => (value === undefined || Number.isNaN(value) ? "–" : downtimeText(value));
  const isShown = trials.shown !== null && isSameRange(trials.shown, range);
  return html`<tr>
    <th scope="row" class="small"><button aria-pressed=${isShown} title="Run and show its trials" @click=${() => trials.run(range)}>${rangeName(range)}</button></th>
    <td class="number mean">${series?.trials.length.toLocaleString("en") ?? "–"}</td>
    <td class="number">${cell(statistics?.median)}</td><td class="number mean">${cell(statistics?.mean)}</td>
    <td class="number">${cell(statistics?.worst)}</td><td>${paperOn(range)?.says}</td></tr>`;
}

const DIFFERENCES = html`<section class="differences">
  <h2>How this compares with the paper</h2>
  <ul>
    <li><h3>The same set-up</h3>
      <p>Five servers need 15 ms for a broadcast and its replies. Their logs differ, so only two of the four followers can win. The leader
        sends one heartbeat to all, and crashes at a uniformly distributed time before its next. The heartbeat interval is half the shortest timeout.</p></li>
    <li><h3>Narrow ranges depend on the network</h3>
      <p>The paper does not say how much its delays varied. That variation spreads the timeouts too, and matters when the range is narrower than
        a message's delay. Compare 150–155 ms under both delays, and then 150–150 ms: neither delay gives both of the paper's results. The worst of 1,000 trials is a single
        trial, so expect it to differ by a few split votes.</p></li>
    <li><h3>Short timeouts are slower here</h3>
      <p>At 12–24 ms a candidate often times out before its votes arrive, 15 ms later. The paper does not say how its 15 ms divide between
        network and disk. Here nearly all of it is network. No setting was tuned towards the paper's figures.</p></li>
  </ul>
</section>`;
