// The cumulative distribution of the downtime for each range, as in the paper's Figure 16, but on a logarithmic axis.

import { count, span } from "@splitbrain/shared/format.js";
import { css, html, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { MAX_DOWNTIME, type Trial } from "../../../model/election-trial.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Styled } from "../../../ui/panel.js";
import { downtimeOf, downtimeText, paperOn, rangeName, type Series, trialAt } from "./series.js";

const MARGIN = { left: 44, right: 18, top: 26, bottom: 42 };
const MIN_DOWNTIME = 10_000;
const TICKS = [10_000, 30_000, 100_000, 300_000, 1_000_000, 3_000_000, MAX_DOWNTIME];
const SHARES = [0, 0.25, 0.5, 0.75, 1];
/** The width in pixels below which only every second tick has room. */
const NARROW = 480;
const CHARACTER_WIDTH = 7.5;

/** Fires `sb-trial` with the trial that the user clicks. */
@customElement("sb-downtime-chart")
export class DowntimeChart extends Styled {
  static override styles = css`
    :host { position: relative; height: 340px; }
    svg { position: absolute; inset: 0; width: 100%; height: 100%; font-size: 12px; }
    svg.has-trials { cursor: pointer; }
    text { fill: var(--soft); }
    .grid { stroke: var(--line); }
    .curve { fill: none; stroke: var(--soft); stroke-width: 1.25; }
    .curve.shown { stroke: var(--accent); stroke-width: 3; }
    .label { paint-order: stroke; stroke: var(--card); stroke-width: 4; stroke-linejoin: round; }
    .label.shown { fill: var(--accent); font-weight: 600; }
    .label.ink { fill: var(--ink); font-weight: 600; }
    .point { fill: var(--ink); stroke: var(--card); stroke-width: 1.5; }
  `;

  @property({ attribute: false }) series: readonly Series[] = [];
  @property({ attribute: false }) shown: Series | undefined;
  @state() private size = { width: 0, height: 0 };
  /** The share of trials at the pointer's height; null without a pointer. */
  @state() private pointed: number | null = null;

  constructor() {
    super();
    new Resized(this, (width, height) => {
      this.size = { width, height };
    });
  }

  #x(downtime: number): number {
    const within = Math.min(MAX_DOWNTIME, Math.max(MIN_DOWNTIME, downtime));
    const share = Math.log(within / MIN_DOWNTIME) / Math.log(MAX_DOWNTIME / MIN_DOWNTIME);
    return MARGIN.left + share * (this.size.width - MARGIN.left - MARGIN.right);
  }

  #y(share: number): number {
    return MARGIN.top + (1 - share) * (this.size.height - MARGIN.top - MARGIN.bottom);
  }

  #shareAt({ clientY }: MouseEvent): number {
    const y = clientY - this.getBoundingClientRect().top;
    return Math.min(1, Math.max(0, (this.#y(0) - y) / (this.#y(0) - this.#y(1))));
  }

  readonly #onClick = (event: MouseEvent) => {
    const trial = this.shown && trialAt(this.shown, this.#shareAt(event));
    if (trial) this.dispatchEvent(new CustomEvent<Trial>("sb-trial", { detail: trial }));
  };

  override render() {
    const { width, height } = this.size;
    if (width === 0) return nothing;
    const { shown } = this;
    const ticks = TICKS.filter((_, i) => width >= NARROW || i % 2 === 0);
    return html`<svg
      role="img"
      aria-label="The share of trials that have a new leader, over the time since the crash. The table has the figures."
      class=${shown ? "has-trials" : ""}
      @pointermove=${(event: PointerEvent) => {
        this.pointed = this.#shareAt(event);
      }}
      @pointerleave=${() => {
        this.pointed = null;
      }}
      @click=${this.#onClick}
    >
      ${SHARES.map(
        (
          share,
        ) => svg`<line class="grid" x1=${MARGIN.left} x2=${width - MARGIN.right} y1=${this.#y(share)} y2=${this.#y(share)} />
          <text x=${MARGIN.left - 6} y=${this.#y(share) + 4} text-anchor="end">${share * 100}%</text>`,
      )}
      ${ticks.map(
        (tick) => svg`<line class="grid" x1=${this.#x(tick)} x2=${this.#x(tick)} y1=${this.#y(0)} y2=${this.#y(1)} />
          <text x=${this.#x(tick)} y=${this.#y(0) + 17} text-anchor="middle">${span(tick)}</text>`,
      )}
      <text x=${width / 2} y=${height - 5} text-anchor="middle">Time without a leader</text>
      ${this.series.map((series, i) => (series === shown ? nothing : this.#drawCurve(series, i)))}
      ${shown ? [this.#drawCurve(shown, this.series.indexOf(shown)), this.#drawPaper(shown), this.#drawPointed(shown)] : nothing}
    </svg>`;
  }

  #drawCurve(series: Series, position: number) {
    const { trials, settings } = series;
    const elected = trials.filter(({ downtime }) => downtime !== null);
    const start = this.#x(elected[0]?.downtime ?? settings.electionTimeout[0]);
    const steps = elected.map(
      (trial, i) => `H${this.#x(downtimeOf(trial)).toFixed(1)}V${this.#y((i + 1) / trials.length).toFixed(1)}`,
    );
    const rest = elected.length < trials.length ? `H${this.#x(MAX_DOWNTIME)}` : "";
    const kind = series === this.shown ? "shown" : "";
    // Each label has a height of its own, so that those of curves which lie close together do not overlap.
    const share = Math.min(0.12 + 0.1 * (position % 8), elected.length / trials.length);
    const at = trialAt(series, share);
    return svg`<path class="curve ${kind}" d="M${start},${this.#y(0)}${steps.join("")}${rest}" />
      ${at ? this.#drawLabel(downtimeOf(at), share + 0.02, rangeName(settings.electionTimeout), kind) : nothing}`;
  }

  #drawPaper({ settings }: Series) {
    const { median, worst } = paperOn(settings.electionTimeout)?.reported ?? {};
    const point = (downtime: number | undefined, share: number) =>
      downtime === undefined
        ? nothing
        : svg`<path class="point" d="M${this.#x(downtime)},${this.#y(share) - 7}l7,7l-7,7l-7,-7z" />
            ${this.#drawLabel(downtime, share + 0.03, `Paper: ${downtimeText(downtime)}`, "ink")}`;
    return [point(median, 0.5), point(worst, 1)];
  }

  #drawPointed(series: Series) {
    const trial = this.pointed === null ? undefined : trialAt(series, this.pointed);
    if (!trial) return nothing;
    const share = trial.downtime === null ? 0 : (this.pointed ?? 0);
    const text = `Watch this trial: ${downtimeText(downtimeOf(trial))}, ${count(trial.terms, "term")}`;
    return svg`<circle class="point" r="6" cx=${this.#x(downtimeOf(trial))} cy=${this.#y(share)} />
      ${this.#drawLabel(downtimeOf(trial), share - 0.06, text, "ink")}`;
  }

  /** Writes beside a point, on the side where the text has room. */
  #drawLabel(downtime: number, share: number, text: string, kind: string) {
    const x = this.#x(downtime);
    const isLeft = x + 10 + text.length * CHARACTER_WIDTH > this.size.width;
    return svg`<text class="label ${kind}" x=${isLeft ? Math.max(x - 10, text.length * CHARACTER_WIDTH) : x + 10} y=${this.#y(share)}
      text-anchor=${isLeft ? "end" : "start"}>${text}</text>`;
  }
}
