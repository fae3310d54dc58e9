// The MapReduce paper's Figure 3: the rates of input, shuffle and output over the time of a job.

import { count, ticks } from "@splitbrain/shared/format.js";
import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { JobBytes } from "../../../model/job.js";
import { type JobTimeSeries, SAMPLE_EVERY } from "../../../model/measurements/setup.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Styled } from "../../../ui/panel.js";
import { type Point, statisticsOf } from "./points.js";

const MARGIN = { left: 30, right: 12, bottom: 20 };
const ROW = { height: 86, title: 22 };
const TITLES: Readonly<Record<keyof JobBytes, string>> = { input: "Input", shuffle: "Shuffle", output: "Output" };
const SECOND: Micros = 1_000_000;
const STAGES: readonly (keyof JobBytes)[] = ["input", "shuffle", "output"];

/**
 * Returns megabytes per second for each interval between two samples. A rate is negative when finished work was lost.
 */
export const ratesOf = ({ samples }: JobTimeSeries, stage: keyof JobBytes): number[] =>
  samples.slice(1).map((sample, i) => (sample[stage] - (samples[i]?.[stage] ?? 0)) / SAMPLE_EVERY);

/** Draws the median run of each point, if the runs were sampled. */
export function drawRates(points: readonly Point[]) {
  const seriesOfPoints = points.map((point) => statisticsOf(point, "duration").median?.timeSeries);
  const all = seriesOfPoints.flatMap((timeSeries) => timeSeries ?? []);
  if (all.length === 0) return nothing;
  return html`<div class="rates"><h2>The median runs over time, as in the paper's Figure 3</h2>${seriesOfPoints.map(
    (timeSeries, i) =>
      timeSeries &&
      html`<div><h3>${points[i]?.value}</h3><p class="fine">${count(timeSeries.backups, "backup attempt")}, ${count(timeSeries.lost, "lost map")}</p>
        <sb-rate-chart .timeSeries=${timeSeries} .all=${all}></sb-rate-chart></div>`,
  )}</div>`;
}

@customElement("sb-rate-chart")
export class RateChart extends Styled {
  static override styles = css`
    :host { position: relative; height: ${STAGES.length * ROW.height + MARGIN.bottom}px; }
    svg { position: absolute; inset: 0; width: 100%; height: 100%; font-size: 12px; }
    text { fill: var(--soft); }
    .title, .event { fill: var(--ink); font-weight: 600; }
    .title { paint-order: stroke; stroke: var(--card); stroke-width: 6; }
    .unit { fill: var(--soft); font-weight: 400; }
    .grid { stroke: var(--line); }
    .rate { fill: var(--accent); fill-opacity: 0.25; stroke: var(--accent); stroke-linejoin: round; }
    .done { stroke: var(--ink); }
    .killed { stroke: var(--warn); stroke-width: 2; stroke-dasharray: 4 3; }
  `;

  @property({ attribute: false }) timeSeries!: JobTimeSeries;
  /** All jobs side by side, which share their axes. */
  @property({ attribute: false }) all: readonly JobTimeSeries[] = [];
  @state() private width = 0;

  constructor() {
    super();
    new Resized(this, (width) => {
      this.width = width;
    });
  }

  get #end(): Micros {
    return 1.04 * Math.max(...this.all.map(({ duration }) => duration));
  }

  #x(at: Micros): number {
    return MARGIN.left + (at / this.#end) * (this.width - MARGIN.left - MARGIN.right);
  }

  override render() {
    if (this.width === 0) return nothing;
    const { timeSeries } = this;
    const bottom = STAGES.length * ROW.height;
    const peaks = STAGES.map((stage) => `${stage} ${Math.round(Math.max(...ratesOf(timeSeries, stage)))}`);
    return html`<svg role="img" aria-label="Rates over time. Their peaks in megabytes a second: ${peaks.join(", ")}.">
      ${ticks(0, this.#end / SECOND, 6).map((tick) => svg`<text x=${this.#x(tick * SECOND)} y=${bottom + 16} text-anchor="middle">${tick} s</text>`)}
      ${timeSeries.killedAfter ? this.#drawEvent(timeSeries.killedAfter, "killed", "Killed", bottom) : nothing}
      ${this.#drawEvent(timeSeries.duration, "done", "Done", bottom)}
      ${STAGES.map((stage, row) => this.#drawRow(stage, row * ROW.height))}
    </svg>`;
  }

  #drawRow(stage: keyof JobBytes, top: number) {
    const rates = this.all.flatMap((timeSeries) => ratesOf(timeSeries, stage));
    const highest = Math.ceil(Math.max(1, ...rates));
    const lowest = Math.min(0, ...rates);
    const y = (rate: number) => top + ROW.title + ((highest - rate) / (highest - lowest)) * (ROW.height - ROW.title);
    const steps = ratesOf(this.timeSeries, stage).map(
      (rate, i) => `V${y(rate).toFixed(1)}H${this.#x((i + 1) * SAMPLE_EVERY).toFixed(1)}`,
    );
    const drawGridLine = (rate: number) =>
      svg`<line class="grid" x1=${MARGIN.left} x2=${this.width - MARGIN.right} y1=${y(rate)} y2=${y(rate)} />
          <text x=${MARGIN.left - 5} y=${y(rate) + 4} text-anchor="end">${rate}</text>`;

    return svg`<text class="title" x=${MARGIN.left} y=${top + 17}>${TITLES[stage]} <tspan class="unit">MB/s</tspan></text>
      ${[0, highest].map(drawGridLine)}
      <path class="rate" d="M${MARGIN.left},${y(0)}${steps.join("")}V${y(0)}" />`;
  }

  /**
   * Draws a line through all rows. Its label stands in the row of the output, which is empty while the maps run, or at
   * the top.
   */
  #drawEvent(at: Micros, kind: "killed" | "done", label: string, bottom: number) {
    const x = this.#x(at);
    const isLeft = x + 48 > this.width;
    return svg`<line class=${kind} x1=${x} x2=${x} y1=${ROW.title} y2=${bottom} />
      <text class="event" x=${isLeft ? x - 5 : x + 5} y=${kind === "killed" ? bottom - 48 : ROW.title + 15}
        text-anchor=${isLeft ? "end" : "start"}>${label}</text>`;
  }
}
