// The page `#experiment/NAME`: it varies one setting, and draws the results of several seeds. Without a name it lists
// the experiments.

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
import type { Experiment, Question } from "./experiment.js";
import { notesFor, publicationFor } from "./explanations.js";
import { METRICS } from "./metrics.js";
import { csvOf, descriptionOf, firstPlan, type Plan } from "./points.js";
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

  /** The pages of the experiments that were opened. Each keeps its results while another one is shown. */
  readonly #visited = new Map<string, SweepPage>();

  override render() {
    const { name } = this;
    const experiment = EXPERIMENTS.get(name);
    if (experiment && !this.#visited.has(name))
      this.#visited.set(name, new SweepPage(new Sweep(name, experiment, this.places)));
    return this.#visited.get(name) ?? this.#drawList();
  }

  #drawList() {
    const { name } = this;
    return html`<article>
        <header><h1>${PLACES.experiments.name}</h1>
          <p>Vary one setting, and get a curve over several seeds. Every point is a run that you can open.</p></header>
        ${name ? html`<p role="alert" class="warn">There is no experiment “${cut(name, 60)}”. Choose one of these.</p>` : nothing}
        ${Object.entries(GROUPS).map(drawGroup)}
      </article>`;
  }

  protected override updated() {
    // The frame scrolls up and moves the focus only for another place. Here the place stays, but the link that was
    // clicked is gone.
    this.parentElement?.scrollTo(0, 0);
    this.parentElement?.focus({ preventScroll: true });
  }
}

const drawGroup = ([heading, experiments]: [string, Readonly<Record<string, Experiment>>]) =>
  html`<div><h2>${heading}</h2><ul>${Object.entries(experiments).map(drawLink)}</ul></div>`;

const drawLink = ([name, { title, about }]: [string, Experiment]) =>
  html`<li><a href="${PLACES.experiments.address}/${name}"><b>${title}</b> ${about}</a></li>`;

/** Draws the link back to the experiment's place, or else to the next lesson. */
function drawOnwardLink({ place, nextLesson }: Experiment) {
  const link = (address: string, label: string) => html` <span class="soft">·</span> <a href=${address}>${label}</a>`;
  if (place) return link(PLACES[place].address, `Back to ${PLACES[place].name}`);
  return nextLesson ? link(STORY + nextLesson, "Next lesson") : nothing;
}

@customElement("sb-sweep")
class SweepPage extends Styled {
  static override styles = [pageStyle, sweepStyle];

  constructor(private readonly sweep: Sweep) {
    super();
    sweep.redraws(this);
  }

  override connectedCallback() {
    super.connectedCallback();
    window.addEventListener("pagehide", () => this.sweep.save(), { signal: this.signal });
    void this.sweep.resume();
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.sweep.cancel();
    this.sweep.save();
  }

  /** The question is about the first setting, and is judged once all its runs have ended. */
  get #verdict(): ReturnType<Question["judge"]> {
    const { plan, points, guess, done, total, experiment } = this.sweep;
    const hasFirstValues = plan?.values === plan?.design.settings[0].values;
    if (guess === null || done !== total || !hasFirstValues) return null;
    return experiment.question?.judge(points) ?? null;
  }

  protected override updated() {
    const { experiment, done, total } = this.sweep;
    if (experiment.nextLesson && done > 0 && done === total) finish(`experiment/${this.sweep.name}`, null);
  }

  override render() {
    const { sweep } = this;
    const { plan, experiment } = sweep;
    const { title, about, question } = experiment;
    return html`<article>
      <header>
        <a href=${PLACES.experiments.address}>All experiments</a>${drawOnwardLink(experiment)}
        <h1>${title}</h1>
        <p>${plan ? descriptionOf(plan, about) : about}</p>
      </header>
      ${
        plan
          ? html`${question ? this.#drawQuestion(question, plan) : nothing} ${this.#drawResults(plan)}
            ${drawControls(plan, (next) => sweep.run(next))}
            <section class="notes">
              ${notesFor(experiment, sweep.points).map(({ heading, text }) => html`<h2>${heading}</h2><p>${text}</p>`)}
              <sb-model-limits .isJob=${plan.design.base.kind === "job"} .hasServiceTime=${!!plan.design.base.config.serviceTime}></sb-model-limits>
            </section>`
          : html`<section class="whole">${statusOf(sweep, { label: "Runs" })}
              ${sweep.isRunning ? nothing : html`<button @click=${() => sweep.resume()}>Try again</button>`}</section>`
      }
    </article>`;
  }

  #drawQuestion({ text, choices }: Question, plan: Plan) {
    const { sweep } = this;
    const answer = (guess: number) => {
      sweep.guess = guess;
      const first = firstPlan(plan.design);
      void sweep.run(plan.values === first.values ? plan : first);
    };
    const buttons = choices.map(
      (choice, i) => html`<button aria-pressed=${i === sweep.guess} @click=${() => answer(i)}>${choice}</button>`,
    );

    return html`<section>
      <h2>${text}</h2>
      <div class="choices">${buttons}</div>
      <div role="status">${this.#drawVerdict()}</div>
    </section>`;
  }

  #drawVerdict() {
    const verdict = this.#verdict;
    if (!verdict) return nothing;
    const isRight = verdict.right === this.sweep.guess;
    return html`<p class="verdict ${isRight ? "right" : ""}">${isRight ? "Right." : "Not so."} ${verdict.because}</p>`;
  }

  #drawWhyEmpty() {
    const { points, isRunning, experiment } = this.sweep;
    const measurements = points.flatMap((point) => point.measurements);
    if (isRunning || measurements.some(({ figures }) => figures)) return nothing;

    const failure = points[0]?.measurements[0]?.failure;
    if (failure) return html`<p class="warn">All runs failed. ${sentence(cut(failure, 120))}</p>`;
    return experiment.question ? html`<p class="soft">Answer the question to run the experiment.</p>` : nothing;
  }

  #drawResults(plan: Plan) {
    const { sweep } = this;
    const { points, done, total, isRunning } = sweep;
    const { metrics } = plan.design;
    const results: Results = {
      plan,
      points,
      metric: sweep.metric ?? metrics[0],
      published: publicationFor(sweep.experiment, plan),
      open: (point, { seed }) => void sweep.open(point, seed),
    };

    const show = (metric: Results["metric"]) => {
      sweep.metric = metric;
      sweep.redraw();
    };
    const drawMetric = (metric: Results["metric"]) =>
      html`<button aria-pressed=${metric === results.metric} @click=${() => show(metric)}>${METRICS[metric].label}</button>`;
    // The byte order mark tells a spreadsheet that the file is in UTF-8.
    const downloadCsv = () => download(`${sweep.name}.csv`, ["\ufeff", csvOf(plan, points)], "text/csv");

    return html`<section class="results" aria-label="Results">
      <div class="row small" role="group" aria-label="Measure">${metrics.map(drawMetric)}</div>
      <div class="chart"><sb-curves .results=${results}></sb-curves>
        ${this.#drawWhyEmpty()}</div>
      ${drawLegend(results)}
      <div class="status small">${statusOf(sweep, { label: "Runs" })}
        <div class="row">
          <p role="status">${isRunning ? nothing : this.#outcomeOf(results)}</p>
          <button ?hidden=${isRunning || done === total} @click=${() => sweep.run()}>${done > 0 ? "Continue" : "Run"}</button>
          <button ?hidden=${isRunning || done === 0} @click=${downloadCsv}>Download CSV</button>
        </div>
      </div>
      ${drawTable(results)} ${drawRates(points)}
    </section>`;
  }

  /**
   * Says how many runs have ended. After the last one it adds the conclusion, unless the verdict on the guess has given
   * one.
   */
  #outcomeOf(results: Results): string {
    const { done, total, tally } = this.sweep;
    if (done < total) return tally;
    return `Finished ${count(total, "run")}. ${this.#verdict ? "" : conclusionOf(results)}`;
  }
}
