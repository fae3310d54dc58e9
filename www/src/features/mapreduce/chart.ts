// The chart of a job: each attempt at a task is a bar in the lane of its worker. A table says the same for people who do not see it.

import { seconds, trim } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Attempt, Job } from "splitbrain";
import type { Connection } from "../../engine/connection.js";
import { keyOf } from "../../model/jobs.js";
import { nameIn, type View } from "../../model/view.js";
import { BarChart, chartStyle } from "../../ui/bar-chart/bar-chart.js";
import type { Scale } from "../../ui/bar-chart/draw.js";
import { controls } from "../../ui/style/controls.js";
import { type Crash, drawAttempts } from "./chart-draw.js";
import * as gantt from "./gantt.js";

const MAX_TABLE_ROWS = 200;

@customElement("sb-job-chart")
export class JobChart extends BarChart {
  static override styles = [
    controls,
    chartStyle,
    css`
      .said {
        margin: 6px 0 0;
        min-height: 3em;
        font-size: 12.5px;
      }
      .legend {
        margin-bottom: 8px;
      }
      .legend b {
        color: var(--ink);
      }
      .legend i {
        border-radius: 2px;
        background: var(--soft);
      }
      .legend i.pill {
        background: var(--ink);
        border-radius: 6px;
        height: 9px;
      }
      .scroll td:nth-child(-n + 4) {
        white-space: nowrap;
      }
      .scroll {
        max-height: 260px;
      }
    `,
  ];

  @property({ attribute: false }) connection!: Connection;
  @property({ attribute: false }) view!: View;
  @property({ attribute: false }) job!: Job;
  @state() protected chosen: number | null = null;
  @state() private hovered: number | null = null;
  @state() private isTableOpen = false;

  /** For each attempt, its number among the attempts at its task, from 1. */
  #ordinals: readonly number[] = [];
  /** The attempts to draw, as they were at the time `until`. `jobKey` identifies their job. */
  #drawn: { jobKey: string; attempts: readonly Attempt[]; until: number } | null = null;

  /** Computes the chart's attempts, lanes and time range from a new view. Another job also resets the selection and the zoom (`window`). */
  protected override willUpdate(changed: PropertyValues) {
    if (!changed.has("view") && !changed.has("job")) return;
    const { frame, now } = this.view;
    const jobKey = keyOf(this.view);
    if (this.#drawn?.jobKey !== jobKey)
      [this.#drawn, this.chosen, this.hovered, this.window] = [null, null, null, null];
    // After a seek back the engine lists fewer attempts. `known` then keeps the longer list, so that the chart does not shrink.
    this.#drawn = { jobKey, ...gantt.known(this.#drawn, this.view.attempts, now) };
    this.#ordinals = gantt.ordinals(this.#attempts);
    const workers = frame.nodes.filter((node) => node.kind === "worker").map((node) => node.id);
    this.lanes = gantt.lanesByWorker(this.#attempts, workers);
    this.extent = gantt.extentOf(this.#attempts, this.job.submittedAt, this.job.doneAt ?? now);
    this.end = now;
  }

  /** The attempts that are drawn. After a seek back they include those that begin later than the moment shown. */
  get #attempts(): readonly Attempt[] {
    return this.#drawn?.attempts ?? [];
  }

  readonly #workerName = (worker: number) => nameIn(this.view.frame, worker);

  get #crashes(): Crash[] {
    const kinds = new Map(this.view.frame.nodes.map(({ id, kind }) => [id, kind]));
    return this.view.marks
      .filter((mark) => mark.action === "crash" && mark.at >= this.job.submittedAt)
      .flatMap(({ node, at }): Crash[] => {
        const kind = kinds.get(node ?? -1);
        return kind === "worker" || kind === "coordinator" ? [{ at, worker: kind === "worker" ? node : null }] : [];
      });
  }

  protected override draw(canvas: HTMLCanvasElement, scale: Scale) {
    drawAttempts(canvas, {
      ...scale,
      lanes: this.lanes,
      attempts: this.#attempts,
      ordinals: this.#ordinals,
      crashes: this.#crashes,
      now: this.view.now,
      chosen: this.chosen ?? this.hovered,
      name: this.#workerName,
      tick: (at) => `${trim(at / 1e6, 3)} s`,
      theme: this.theme,
    });
  }

  /** Draws the chart with what surrounds it: a sentence on the attempt pointed at or chosen, the buttons, the legend and the table. */
  override render() {
    const place = this.hovered ?? this.chosen ?? -1;
    const shown = this.#attempts[place];
    return html`<h2>Attempts by worker</h2>
      ${this.gestures.surface("Attempts by worker", "said ways")}
      <p class="said" id="said" role="status">${
        shown
          ? gantt.told(shown, this.#ordinals[place] ?? 1, this.#workerName)
          : html`<span class="soft">${
              this.#attempts.length === 0
                ? "No task has been assigned yet: the inputs are stored first."
                : "Point at a bar, or move between bars with ← and →, to see its details."
            }</span>`
      }</p>
      <div class="row">${this.gestures.zoomButtons("The whole job")}
        ${
          this.chosen === null
            ? nothing
            : html`<button title="Go to the moment at which this attempt began (Enter)" @click=${() => this.enter()}>Go to its beginning</button>`
        }
      </div>
      <p class="hidden-text" id="ways">Left and right arrows walk from attempt to attempt, up and down change lanes, Enter goes to the beginning of
        one, plus and minus zoom. A table below says the same.</p>
      <div class="legend" aria-hidden="true"><span><i></i>map</span><span><i class="pill"></i>reduce</span>
        ${gantt.LEGEND.map(([sign, words]) => html`<span><b>${sign}</b> ${words}</span>`)}</div>
      <details @toggle=${(event: Event) => {
        this.isTableOpen = (event.target as HTMLDetailsElement).open;
      }}><summary title="The attempts, the newest first">As a table</summary>${this.isTableOpen ? this.#table() : nothing}</details>`;
  }

  /** Draws the newest attempts as a table, the accessible alternative to the chart. */
  #table() {
    const newest = this.#attempts
      .map((attempt, place) => ({ attempt, place }))
      .slice(-MAX_TABLE_ROWS)
      .reverse();
    return html`<div class="scroll" tabindex="0" role="group" aria-label="Table of attempts"><table aria-label="Attempts"><thead><tr>
      <th scope="col">task</th>
      <th scope="col">worker</th>
      <th scope="col">from</th>
      <th scope="col">to</th>
      <th scope="col">end</th>
    </tr></thead>
      <tbody>${newest.map(
        ({ attempt, place }) => html`<tr><td><button
          class="link"
          title="Go to its beginning"
          @click=${() => this.choose(place, "mouse")}
        >${gantt.titleOf(attempt, this.#ordinals[place] ?? 1)}</button></td>
          <td>${this.#workerName(attempt.worker)}</td><td>${seconds(attempt.from)}</td>
          <td>${attempt.to === null ? "" : seconds(attempt.to)}</td><td>${gantt.endOf(attempt)}</td></tr>`,
      )}</tbody></table></div>${
        this.#attempts.length > MAX_TABLE_ROWS
          ? html`<p class="soft">The newest ${MAX_TABLE_ROWS} of ${this.#attempts.length}.</p>`
          : nothing
      }`;
  }

  /** Selects the attempt with the index `place`. A mouse click also moves the run to the attempt's start. */
  protected override choose(place: number, by: "key" | "mouse" | "touch") {
    this.chosen = place;
    this.hovered = null;
    // With a finger, as with keys, the first tap shows what the attempt is. The button below goes there.
    if (by === "mouse") this.enter();
  }

  /** Remembers the index of the attempt under the mouse; null for none. */
  protected override hover(place: number | null) {
    this.hovered = place;
  }

  /** Handles Enter: moves the run to the time at which the selected attempt began. */
  protected override enter() {
    const attempt = this.#attempts[this.chosen ?? -1];
    if (attempt) this.connection.goTo(attempt.from);
  }
}
