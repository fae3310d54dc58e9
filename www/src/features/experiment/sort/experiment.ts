// The lesson that repeats the MapReduce paper's sort experiment (§5.3 to 5.5, Figure 3).

import { span } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { KILLED_WORKERS, SORT_KINDS, type SortKind, WORKERS } from "../../../model/sort-trial.js";
import { textOf } from "../../../ui/dom/dom.js";
import { Styled } from "../../../ui/panel.js";
import { finish } from "../../../ui/progress.js";
import { statusOf } from "../../../ui/search-panel.js";
import { experimentStyle } from "../style.js";
import "./chart.js";
import { CHOICES, type Guess, increase, RUNS, summaryOf, verdictOn } from "./results.js";
import { SortTrials } from "./trials.js";

const NAME = "experiment/sort";
const STRAGGLERS = [
  [100, "as fast as the others"],
  [33, "at a third of the speed"],
  [10, "at a tenth of the speed"],
  [3, "at a thirtieth of the speed"],
] as const;

// Both outlive the element, so that they are still there when the user comes back from watching a run.
const trials = new SortTrials();
let guess: Guess | null = null;

@customElement("sb-sort-experiment")
export class SortExperiment extends Styled {
  static override styles = [
    experimentStyle,
    css`
      article { grid-template-columns: minmax(0, 1fr); gap: 12px; }
      .choices, .runs { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 8px 24px; }
      .runs > div { display: grid; grid-row: span 4; grid-template-rows: subgrid; gap: 2px; }
      .runs h2, .runs p { margin: 0; }
      .time { font-size: 20px; font-weight: 600; margin-right: 8px; }
      .runs a { white-space: nowrap; }
      .settings { margin-top: 12px; align-items: end; }
      @container (max-width: 820px) {
        .choices, .runs { grid-template-columns: minmax(0, 1fr); }
        .runs { row-gap: 16px; }
      }
    `,
  ];

  constructor() {
    super();
    trials.redraws(this);
  }

  async #answer(answer: Guess): Promise<void> {
    guess = answer;
    if (trials.durations) this.requestUpdate();
    else await trials.run();
    if (trials.durations) finish(NAME, null);
  }

  override render() {
    const { durations } = trials;
    const verdict = guess && durations && verdictOn(guess, durations);
    return html`<article>
      <header>
        <a href="#learn">Learn</a> <span class="soft">· MapReduce §5.3 to 5.5, Figure 3 ·</span> <a href="#story=mapreduce/standby">Next lesson</a>
        <h1>What slows a sort more: a straggler or a crash?</h1>
        <p>The authors of MapReduce sorted a terabyte on 1,800 machines, three times. Here ${WORKERS} workers sort 11 MB, and one of them is slow: a straggler.</p>
      </header>
      <section>
        <h2>Which makes the sort take longer?</h2>
        <div class="choices">${CHOICES.map(
          (choice) =>
            html`<button aria-pressed=${choice.guess === guess} @click=${() => this.#answer(choice.guess)}>${choice.text}</button>`,
        )}</div>
        <div role="status">${verdict ? html`<p class="verdict ${verdict.isRight ? "right" : ""}">${verdict.text}</p>` : nothing}</div>
        ${trials.isRunning || trials.problem ? statusOf(trials, { label: "Sorts" }) : nothing}
      </section>
      <section><div class="runs">${SORT_KINDS.map(drawRun)}</div>${drawSettings()}</section>
      ${DIFFERENCES}
    </article>`;
  }
}

function drawRun(kind: SortKind) {
  const { title, paperSeconds } = RUNS[kind];
  const { [kind]: trial, normal } = trials.results;
  const compared = (time: number, normalTime: number) => (kind === "normal" ? "" : `, ${increase(time, normalTime)}`);
  return html`<div role="group" aria-label=${title}>
    <h2>${title}</h2>
    <p>${trial && normal ? html`<span class="time">${span(trial.duration)}${compared(trial.duration, normal.duration)}</span>` : nothing}
      <span class="soft">Paper: ${paperSeconds.toLocaleString("en")} s${compared(paperSeconds, RUNS.normal.paperSeconds)}</span></p>
    <sb-rate-chart .trial=${trial} .all=${Object.values(trials.results)}></sb-rate-chart>
    <p>${
      trial
        ? html`${summaryOf(trial)} The output ${trial.equal ? "equals" : "differs from"} that of a sequential run.
            <a href=${trial.link}>Watch this run</a>`
        : html`<span class="soft">${trials.isRunning ? "Running…" : "Answer the question to run this sort."}</span>`
    }</p>
  </div>`;
}

function drawSettings() {
  const { seed, stragglerSpeed } = trials.settings;
  return html`<div class="row settings">
    <label class="field">The straggler computes
      <select @change=${(event: Event) => trials.run({ stragglerSpeed: Number(textOf(event)) })}>
        ${STRAGGLERS.map(([speed, words]) => html`<option value=${speed} ?selected=${speed === stragglerSpeed}>${words}</option>`)}
      </select></label>
    <button title="These runs have seed ${seed}" @click=${() => trials.run({ seed: seed + 1 })}>Run with another seed</button>
  </div>`;
}

const DIFFERENCES = html`<section class="differences">
  <h2>How this compares with the paper</h2>
  <ul>
    <li><h3>The same proportions</h3>
      <p>Records have 100 bytes, and splits 64 KB instead of 64 MB. Each worker gets about 8.5 maps and 2.4 reduce tasks with data, and keeps its map
        output on its own disk. Half-way through the maps, ${KILLED_WORKERS} of the ${WORKERS} workers are killed and restarted; the paper killed 200 of 1,746. Their
        finished maps are lost, which shows as a negative input rate.</p></li>
    <li><h3>The straggler decides the figure</h3>
      <p>The paper does not say how slow its stragglers were. Change the speed to see that the cost of running without backup tasks follows it, so any match
        with +44 % is a coincidence. No task times out here: the paper's master pings its workers, and a straggler still answers.</p></li>
    <li><h3>Lost maps cost more here</h3>
      <p>The paper's master notices a dead worker, and hands out all of its maps again at once. This coordinator learns of a lost map only when a
        reduce task cannot read it, one map at a time. And as in MIT's lab, the shuffle starts after the last map; in the paper it starts after the first.</p></li>
  </ul>
</section>`;
