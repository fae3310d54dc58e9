// One column of the paper's Figure 3: the rates of input, shuffle and output over the time of one sort.

import { css, html, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Micros } from "splitbrain";
import type { JobBytes } from "../../../model/job.js";
import { SAMPLE_EVERY, type SortTrial } from "../../../model/sort-trial.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Styled } from "../../../ui/panel.js";
import { ratesOf, STAGES } from "./results.js";

const MARGIN = { left: 30, right: 12, bottom: 20 };
const ROW = { height: 86, title: 22 };
const TITLES: Readonly<Record<keyof JobBytes, string>> = { input: "Input", shuffle: "Shuffle", output: "Output" };
const SECOND: Micros = 1_000_000;
/** The axes before any sort has run. */
const EMPTY = { duration: 10 * SECOND, rate: 10 };

/** Returns the smallest of 1, 2, 5, 10, 20 and so on that is at least `value`. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((digit) => digit * power >= value) ?? 10);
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
    .killed { stroke: var(--hold); stroke-width: 2; stroke-dasharray: 4 3; }
  `;

  @property({ attribute: false }) trial: SortTrial | undefined;
  /** All trials side by side, which share their axes. */
  @property({ attribute: false }) all: readonly SortTrial[] = [];
  @state() private width = 0;

  constructor() {
    super();
    new Resized(this, (width) => {
      this.width = width;
    });
  }

  get #end(): Micros {
    return this.all.length > 0 ? 1.04 * Math.max(...this.all.map(({ duration }) => duration)) : EMPTY.duration;
  }

  #x(at: Micros): number {
    return MARGIN.left + (at / this.#end) * (this.width - MARGIN.left - MARGIN.right);
  }

  override render() {
    if (this.width === 0) return nothing;
    const { trial } = this;
    const bottom = STAGES.length * ROW.height;
    const every = roundUp(this.#end / SECOND / 6);
    const ticks = Array.from({ length: Math.floor(this.#end / SECOND / every) + 1 }, (_, i) => i * every);
    const peaks = STAGES.map((stage) => trial && `${stage} ${Math.round(Math.max(...ratesOf(trial, stage)))}`);
    return html`<svg role="img" aria-label=${trial ? `Rates over time. Their peaks in megabytes a second: ${peaks.join(", ")}.` : "No rates yet"}>
      ${ticks.map((tick) => svg`<text x=${this.#x(tick * SECOND)} y=${bottom + 16} text-anchor="middle">${tick} s</text>`)}
      ${trial?.killedAfter ? this.#drawEvent(trial.killedAfter, "killed", "Killed", bottom) : nothing}
      ${trial ? this.#drawEvent(trial.duration, "done", "Done", bottom) : nothing}
      ${STAGES.map((stage, row) => this.#drawRow(stage, row * ROW.height))}
    </svg>`;
  }

  #drawRow(stage: keyof JobBytes, top: number) {
    const rates = this.all.flatMap((trial) => ratesOf(trial, stage));
    const highest = rates.length > 0 ? Math.ceil(Math.max(1, ...rates)) : EMPTY.rate;
    const lowest = Math.min(0, ...rates);
    const y = (rate: number) => top + ROW.title + ((highest - rate) / (highest - lowest)) * (ROW.height - ROW.title);
    const steps = (this.trial ? ratesOf(this.trial, stage) : []).map(
      (rate, i) => `V${y(rate).toFixed(1)}H${this.#x((i + 1) * SAMPLE_EVERY).toFixed(1)}`,
    );
    return svg`<text class="title" x=${MARGIN.left} y=${top + 17}>${TITLES[stage]} <tspan class="unit">MB/s</tspan></text>
      ${[0, highest].map(
        (
          rate,
        ) => svg`<line class="grid" x1=${MARGIN.left} x2=${this.width - MARGIN.right} y1=${y(rate)} y2=${y(rate)} />
          <text x=${MARGIN.left - 5} y=${y(rate) + 4} text-anchor="end">${rate}</text>`,
      )}
      <path class="rate" d="M${MARGIN.left},${y(0)}${steps.join("")}V${y(0)}" />`;
  }

  /** Draws a line through all rows. Its label stands in the row of the output, which is empty while the maps run, or at the top. */
  #drawEvent(at: Micros, kind: "killed" | "done", label: string, bottom: number) {
    const x = this.#x(at);
    const isLeft = x + 48 > this.width;
    return svg`<line class=${kind} x1=${x} x2=${x} y1=${ROW.title} y2=${bottom} />
      <text class="event" x=${isLeft ? x - 5 : x + 5} y=${kind === "killed" ? bottom - 8 : ROW.title + 15}
        text-anchor=${isLeft ? "end" : "start"}>${label}</text>`;
  }
}
