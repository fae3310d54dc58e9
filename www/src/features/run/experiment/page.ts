// The page `#experiment/NAME`: it varies one setting, and draws the results of several seeds. Without a name it lists the experiments.

import { count, cut, sentence } from "@splitbrain/shared/format.js";
import { STORY } from "@splitbrain/shared/link.js";
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { PLACES } from "../../../model/places.js";
import { download } from "../../../ui/dom/dom.js";
import "../../../ui/model-limits.js";
import { Styled } from "../../../ui/panel.js";
import { finish } from "../../../ui/progress.js";
import { statusOf } from "../../../ui/search-panel.js";
import "./chart.js";
import { drawControls } from "./controls.js";
import type { Question } from "./experiment.js";
import { METRICS } from "./metrics.js";
import { csvOf, firstPlan, type Plan } from "./points.js";
import { EXPERIMENTS, GROUPS } from "./presets/all.js";
import { drawRates } from "./rates.js";
import { conclusionOf, drawLegend, drawTable, type Results } from "./results.js";
import { listStyle, pageStyle, sweepStyle } from "./style.js";
import { type Places, Sweep } from "./sweep.js";

@customElement("sb-experiments")
export class Experiments extends Styled {
  static override styles = [pageStyle, listStyle];

  @property({ attribute: false }) places!: Places;
  @property() name = "";

  /** Each keeps its results while another one is shown. */
  readonly #visited = new Map<string, SweepPage>();

  override render() {
    const { name } = this;
    const experiment = EXPERIMENTS.get(name);
    if (experiment && !this.#visited.has(name))
      this.#visited.set(name, new SweepPage(name, new Sweep(experiment, this.places)));
    return (
      this.#visited.get(name) ??
      html`<article>
        <header><h1>${PLACES.experiments.name}</h1>
          <p>Vary one setting, and get a curve over several seeds. Every point is a run that you can open.</p></header>
        ${name ? html`<p role="alert" class="hold">There is no experiment “${cut(name, 60)}”. Choose one of these.</p>` : nothing}
        ${Object.entries(GROUPS).map(
          ([group, all]) =>
            html`<div><h2>${group}</h2><ul>${Object.entries(all).map(
              ([key, { title, about }]) =>
                html`<li><a href="${PLACES.experiments.address}/${key}"><b>${title}</b> ${about}</a></li>`,
            )}</ul></div>`,
        )}
      </article>`
    );
  }

  protected override updated() {
    // The link that was clicked is gone, and the place is the same, so the frame does neither.
    this.parentElement?.scrollTo(0, 0);
    this.parentElement?.focus({ preventScroll: true });
  }
}

@customElement("sb-sweep")
class SweepPage extends Styled {
  static override styles = [pageStyle, sweepStyle];

  constructor(
    private readonly name: string,
    private readonly sweep: Sweep,
  ) {
    super();
    sweep.redraws(this);
  }

  override connectedCallback() {
    super.connectedCallback();
    void this.sweep.resume();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.sweep.cancel();
  }

  /** The question is about the first setting, and is judged once all its trials have ended. */
  get #verdict(): ReturnType<Question["judge"]> {
    const { plan, points, guess, done, total, experiment } = this.sweep;
    const isDecided = guess !== null && done === total && plan?.values === plan?.design.settings[0].values;
    return (isDecided && experiment.question?.judge(points)) || null;
  }

  protected override updated() {
    const { experiment, done, total } = this.sweep;
    if (experiment.nextLesson && done > 0 && done === total) finish(`experiment/${this.name}`, null);
  }

  override render() {
    const { sweep } = this;
    const { plan, experiment } = sweep;
    const { title, about, nextLesson, place, question, notes } = experiment;
    const onward = place
      ? { label: `Back to ${PLACES[place].name}`, address: PLACES[place].address }
      : nextLesson && { label: "Next lesson", address: STORY + nextLesson };
    return html`<article>
      <header>
        <a href=${PLACES.experiments.address}>All experiments</a>${onward ? html` <span class="soft">·</span> <a href=${onward.address}>${onward.label}</a>` : nothing}
        <h1>${title}</h1>
        <p>${plan?.design.summary ?? about}</p>
      </header>
      ${
        plan
          ? html`${question ? this.#drawQuestion(question, plan) : nothing} ${this.#drawResults(plan)}
            ${drawControls(plan, (next) => sweep.run(next))}
            <section class="notes">
              ${Object.entries(notes ?? {}).map(([heading, text]) => html`<h2>${heading}</h2><p>${text}</p>`)}
              <sb-model-limits .isJob=${plan.design.base.kind === "job"}></sb-model-limits>
            </section>`
          : html`<section class="whole">${statusOf(sweep, { label: "Runs" })}
              ${sweep.isRunning ? nothing : html`<button @click=${() => sweep.resume()}>Try again</button>`}</section>`
      }
    </article>`;
  }

  #drawQuestion({ text, choices }: Question, plan: Plan) {
    const [{ sweep }, verdict] = [this, this.#verdict];
    const isRight = verdict?.right === sweep.guess;
    const answer = (guess: number) => {
      sweep.guess = guess;
      const first = firstPlan(plan.design);
      void sweep.run(plan.values === first.values ? plan : first);
    };
    return html`<section>
      <h2>${text}</h2>
      <div class="choices">${choices.map((choice, i) => html`<button aria-pressed=${i === sweep.guess} @click=${() => answer(i)}>${choice}</button>`)}</div>
      <div role="status">${verdict ? html`<p class="verdict ${isRight ? "right" : ""}">${isRight ? "Right." : "Not so."} ${verdict.because}</p>` : nothing}</div>
    </section>`;
  }

  #drawWhyEmpty() {
    const { points, isRunning, experiment } = this.sweep;
    if (isRunning || points.some(({ trials }) => trials.some(({ figures }) => figures))) return nothing;
    const failure = points[0]?.trials[0]?.failure;
    if (failure) return html`<p class="hold">All runs failed. ${sentence(cut(failure, 120))}</p>`;
    return experiment.question ? html`<p class="soft">Answer the question to run the experiment.</p>` : nothing;
  }

  #drawResults(plan: Plan) {
    const { sweep } = this;
    const { points, done, total, isRunning } = sweep;
    const { metrics, settings } = plan.design;
    const isAsPublished = [plan.varied, ...plan.changed.keys()].every((setting) => setting === settings[0]);
    const results: Results = {
      plan,
      points,
      metric: sweep.metric ?? metrics[0],
      published: isAsPublished ? sweep.experiment.published : undefined,
      open: (point, { seed }) => void sweep.open(point, seed),
    };
    const show = (metric: Results["metric"]) => {
      sweep.metric = metric;
      sweep.redraw();
    };
    return html`<section class="results" aria-label="Results">
      <div class="row small" role="group" aria-label="Measure">${metrics.map(
        (metric) =>
          html`<button aria-pressed=${metric === results.metric} @click=${() => show(metric)}>${METRICS[metric].label}</button>`,
      )}</div>
      <div class="chart"><sb-curves .results=${results}></sb-curves>
        ${this.#drawWhyEmpty()}</div>
      ${drawLegend(results)}
      <div class="status small">${statusOf(sweep, { label: "Runs" })}
        <div class="row">
          <p role="status" >${isRunning ? nothing : done < total ? sweep.tally : `Finished ${count(total, "run")}. ${this.#verdict ? "" : conclusionOf(results)}`}</p>
          <button ?hidden=${isRunning || done === total} @click=${() => sweep.run()}>${done > 0 ? "Continue" : "Run"}</button>
          <button ?hidden=${isRunning || done === 0} @click=${() => download(`${this.name}.csv`, ["\ufeff", csvOf(plan, points)], "text/csv")}>Download CSV</button>
        </div>
      </div>
      ${drawTable(results)} ${drawRates(points)}
    </section>`;
  }
}
