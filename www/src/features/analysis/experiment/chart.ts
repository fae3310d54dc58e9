// The curves of an experiment. Each run is a dot. The dots of a point stand from the best to the worst, so that many
// seeds draw their distribution. Failed runs have a row of their own above the axis.

import { css, html, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Measurement } from "../../../model/measurements/setup.js";
import { consume } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Styled } from "../../../ui/panel.js";
import { type Axis, axisFor } from "./axis.js";
import { reasonFor } from "./explanations.js";
import { METRICS } from "./metrics.js";
import { curvesOf, figureText, type Point, statisticsOf } from "./points.js";
import { type Results, runName } from "./results.js";

const MARGIN = { right: 4, top: 20, bottom: 56 };
const FAILED_ROW = 28;
const CHARACTER_WIDTH = 6.8;
/** A click finds a dot within this many pixels. */
const REACH = 28;
const MAX_BAR = 64;
const MEDIAN_RADIUS = 5;

interface Dot {
  readonly point: Point;
  readonly measurement: Measurement;
  readonly x: number;
  readonly y: number;
}

/** The dots of one point. */
interface Group {
  readonly dots: readonly Dot[];
  readonly median: Dot;
}

/** The measures that all parts of the chart share, in pixels. */
interface Layout {
  readonly axis: Axis;
  readonly left: number;
  readonly right: number;
  readonly bottom: number;
  readonly hasFailures: boolean;
  /** Values that are not numbers get bars. */
  readonly hasBars: boolean;
  /** The width that each value of the varied setting gets. */
  readonly columnWidth: number;
  /** The width of a bar; 0 if there are no bars. */
  readonly barWidth: number;
  /** Returns the middle of a value's column. */
  x(column: number): number;
  /** Returns the position of a figure. Without a figure, it returns the row of the failed runs. */
  y(figure?: number): number;
}

@customElement("sb-curves")
export class Curves extends Styled {
  static override styles = css`
    :host { position: relative; }
    svg { position: absolute; inset: 0; width: 100%; height: 100%; font-size: 12px; overflow: visible; }
    .pointing { cursor: pointer; }
    text { fill: var(--soft); text-anchor: middle; }
    .tick { text-anchor: end; }
    .value { fill: var(--ink); }
    .grid { stroke: var(--line); }
    .failures { fill: var(--recessed); }
    .curve { color: var(--accent); }
    .curve + .curve { color: var(--edge-3); }
    .curve path { fill: none; stroke: currentColor; stroke-width: 2; stroke-linecap: round; stroke-linejoin: round; }
    .curve + .curve .line { stroke-dasharray: 5 6; }
    .curve .bars { fill: currentColor; stroke: none; opacity: 0.2; }
    .curve .dots { stroke-width: 5; opacity: 0.45; }
    .median { fill: currentColor; stroke: var(--card); stroke-width: 1.5; outline: none; }
    .median.failed { opacity: 0; }
    .figure { fill: currentColor; font-weight: 600; paint-order: stroke; stroke: var(--card); stroke-width: 4; stroke-linejoin: round; }
    .published, .pointed circle { fill: none; stroke: var(--ink); stroke-width: 1.5; }
    .pointed { pointer-events: none; }
    .pointed rect { fill: var(--ink); }
    .pointed text { fill: var(--card); }
  `;

  @property({ attribute: false }) results!: Results;
  @state() private size = { width: 0, height: 0 };
  /** The measurement under the pointer or with the focus. */
  @state() private pointed: Measurement | undefined;

  constructor() {
    super();
    new Resized(this, (width, height) => {
      this.size = { width, height };
    });
  }

  override render() {
    if (this.size.width === 0) return nothing;
    const { plan, points, metric, published } = this.results;
    const hasMeasurements = points.some(({ measurements }) => measurements.length > 0);
    const reported = plan.values.map((value) =>
      hasMeasurements ? published?.values[value]?.figures?.[metric] : undefined,
    );

    const layout = this.#layOut(reported);
    const groups = points.flatMap((point) => this.#placeDots(point, layout) ?? []);
    const pointed = groups.flatMap(({ dots }) => dots).find(({ measurement }) => measurement === this.pointed);
    const diamonds = reported.map((figure, column) =>
      figure
        ? svg`<path class="published" d="M${layout.x(column)},${layout.y(figure) - 8}l8,8l-8,8l-8,-8z" />`
        : nothing,
    );

    return html`<svg role="group" aria-label="Chart: ${METRICS[metric].label}. The table below has its figures." class=${pointed ? "pointing" : ""}
      @pointermove=${(event: PointerEvent) => this.#point(this.#nearest(groups, event))}
      @pointerleave=${() => this.#point()}
      @click=${(event: MouseEvent) => this.#open(this.#nearest(groups, event))}
    >
      ${this.#drawAxes(layout)}
      ${curvesOf(plan.design).map((curve, index) => this.#drawCurve(groups, curve, index, layout))}
      ${diamonds}
      ${pointed ? this.#drawPointed(pointed) : nothing}
    </svg>`;
  }

  /** Divides the element's size. The axis also has room for the figures that the source has `reported`. */
  #layOut(reported: readonly (number | undefined)[]): Layout {
    const { plan, points, metric } = this.results;
    const measurements = points.flatMap((point) => point.measurements);
    const hasFailures = measurements.some(({ failure }) => failure);
    const hasBars = !plan.varied.numbers;

    const measured = measurements.map(({ figures }) => figures?.[metric]);
    const figures = [...measured, ...reported].filter((figure) => figure !== undefined);
    const axis = axisFor(figures, hasBars);
    const longestTick = Math.max(8, ...axis.ticks.map((tick) => METRICS[metric].text(tick).length));

    const left = 8 + CHARACTER_WIDTH * longestTick;
    const right = this.size.width - MARGIN.right;
    const top = MARGIN.top + (hasFailures ? FAILED_ROW : 0);
    const bottom = this.size.height - MARGIN.bottom;
    const columnWidth = (right - left) / plan.values.length;
    return {
      axis,
      left,
      right,
      bottom,
      hasFailures,
      hasBars,
      columnWidth,
      barWidth: hasBars ? Math.min(MAX_BAR, (0.8 * columnWidth) / curvesOf(plan.design).length) : 0,
      x: (column) => left + (column + 0.5) * columnWidth,
      y: (figure) => (figure === undefined ? FAILED_ROW / 2 : bottom - axis.share(figure) * (bottom - top)),
    };
  }

  /**
   * Returns the dots of a point, side by side from the best to the worst; undefined if none of its runs has ended.
   */
  #placeDots(point: Point, { hasBars, columnWidth, barWidth, x, y }: Layout): Group | undefined {
    const { plan, metric } = this.results;
    const { ranked, median } = statisticsOf(point, metric);

    // The bars of two curves stand side by side in their column.
    const curves = curvesOf(plan.design);
    const offset = barWidth * (curves.indexOf(point.curve) - (curves.length - 1) / 2);
    const middle = x(plan.values.indexOf(point.value)) + offset;

    const gap = Math.min(10, (0.7 * (hasBars ? barWidth : columnWidth)) / ranked.length);
    const first = middle - (gap * (ranked.length - 1)) / 2;
    const dots = ranked.map((measurement, i) => ({
      point,
      measurement,
      x: first + i * gap,
      y: y(measurement.figures?.[metric]),
    }));

    const medianDot = dots.find(({ measurement }) => measurement === median);
    return medianDot && { dots, median: medianDot };
  }

  #drawAxes({ axis, left, right, bottom, hasFailures, columnWidth, x, y }: Layout) {
    const { plan, metric } = this.results;
    const gridLines = [bottom, ...axis.ticks.map(y)].map((at) => `M${left},${Math.round(at) + 0.5}H${right}`);
    const drawTick = (tick: number) =>
      svg`<text class="tick" x=${left - 8} y=${y(tick) + 4}>${tick && METRICS[metric].text(tick)}</text>`;
    const drawValue = (value: string, column: number) =>
      linesOf(value, columnWidth).map(
        (line, row) => svg`<text class="value" x=${x(column)} y=${bottom + 20 + 13 * row}>${line}</text>`,
      );

    return svg`<g aria-hidden="true">
        ${
          hasFailures
            ? svg`<rect class="failures" x=${left} width=${right - left} height=${FAILED_ROW} rx="6" />
              <text class="tick" x=${left - 8} y=${y() + 4}>failed</text>`
            : nothing
        }
        <path class="grid" d=${gridLines.join("")} />
        ${axis.ticks.map(drawTick)}
        ${plan.values.map(drawValue)}
        <text x=${(left + right) / 2} y=${this.size.height - 6}>${plan.varied.label}</text>
        ${axis.isLogarithmic ? svg`<text class="tick" x=${left - 8} y=${bottom + 20}>log scale</text>` : nothing}
      </g>`;
  }

  /** Draws the curve with this `index`. `all` has the groups of every curve. */
  #drawCurve(all: readonly Group[], curve: string, index: number, layout: Layout) {
    const { numbers } = this.results.plan.varied;
    const groups = all.filter(({ median }) => median.point.curve === curve);
    const medians = groups.map(({ median }) => median);

    const dots = groups.flatMap((group) => group.dots);
    const circles = dots.filter(({ measurement }) => !measurement.failure).map((dot) => `M${coordinatesOf(dot)}h0`);
    const crosses = dots
      .filter(({ measurement }) => measurement.failure)
      .map((dot) => `M${coordinatesOf(dot)}m-3,-3l6,6m0,-6l-6,6`);

    return svg`<g class="curve">
      ${numbers && !numbers.areRanges ? svg`<path class="line" d=${lineThrough(medians)} />` : nothing}
      ${layout.barWidth ? svg`<path class="bars" d=${barsUpTo(medians, layout)} />` : nothing}
      <path class="dots" d=${circles.join("")} />
      <path d=${crosses.join("")} />
      <g aria-hidden="true">${this.#drawFigures(medians, all, index, layout)}</g>
      ${groups.map((group) => this.#drawMedian(group, index === 0))}
    </g>`;
  }

  /** Writes the figures at the `medians` of one curve. Where they would touch, only some are written. */
  #drawFigures(medians: readonly Dot[], all: readonly Group[], curveIndex: number, layout: Layout) {
    const { metric } = this.results;
    const allMedians = all.map(({ median }) => median);
    const labelOf = ({ measurement, point }: Dot): string =>
      figureText(measurement, metric) + (reasonFor(point) ? "*" : "");
    const longest = Math.max(...allMedians.map((median) => labelOf(median).length));
    // The figures are bold, and so wider than other text.
    const widest = 1.2 * CHARACTER_WIDTH * longest;
    const columnsPerFigure = Math.ceil(widest / layout.columnWidth);
    // The written figures are spaced from the first one that has an asterisk, so that it is among them.
    const explained = medians.findIndex(({ point }) => reasonFor(point));
    const anchor = Math.max(explained, 0);

    return medians.map((median, i) => {
      if (median.measurement.failure || (i - anchor) % columnsPerFigure !== 0) return nothing;

      // Of two points that are close, the lower one has its figure below. At the same height, the second curve counts
      // as lower.
      const other = allMedians.find((one) => one !== median && one.point.value === median.point.value);
      const lowerBy = other ? median.y - other.y || curveIndex : 0;
      const isCovered = layout.barWidth < widest && lowerBy > 0 && lowerBy < 30;
      if (isCovered && (median.y + 21 > layout.bottom || median.y === other?.y)) return nothing;

      const y = median.y + (isCovered ? 21 : -12);
      return svg`<text class="figure" x=${median.x} y=${y}>${labelOf(median)}</text>`;
    });
  }

  /** The median is the point's button. The arrow keys go from it to the other seeds. */
  #drawMedian({ dots, median }: Group, isRound: boolean) {
    const chosen = dots.find(({ measurement }) => measurement === this.pointed) ?? median;
    const onKey = (event: KeyboardEvent) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (step) consume(event, () => this.#point(dots[dots.indexOf(chosen) + step] ?? chosen));
      if (event.key === "Enter" || event.key === " ") consume(event, () => this.#open(chosen));
    };
    return svg`<rect class="median ${median.measurement.failure ? "failed" : ""}" role="button" tabindex="0"
      aria-label=${runName(this.results, chosen.point, chosen.measurement)}
      x=${median.x - MEDIAN_RADIUS} y=${median.y - MEDIAN_RADIUS}
      width=${2 * MEDIAN_RADIUS} height=${2 * MEDIAN_RADIUS} rx=${isRound ? MEDIAN_RADIUS : 1}
      @focus=${() => this.#point(median)} @blur=${() => this.#point()} @keydown=${onKey} />`;
  }

  #drawPointed({ measurement, x, y }: Dot) {
    const text = `${figureText(measurement, this.results.metric)} · open seed ${measurement.seed}`;
    const half = (text.length * CHARACTER_WIDTH) / 2 + 6;
    const middle = Math.max(half, Math.min(this.size.width - half, x));
    const top = y < 36 ? y + 12 : y - 35;
    return svg`<g class="pointed" aria-hidden="true"><circle cx=${x} cy=${y} r="8" />
      <rect x=${middle - half} y=${top} width=${2 * half} height="24" rx="6" /><text x=${middle} y=${top + 16}>${text}</text></g>`;
  }

  #nearest(groups: readonly Group[], { clientX, clientY }: MouseEvent): Dot | undefined {
    const { left, top } = this.getBoundingClientRect();
    const distance = ({ x, y }: Dot) => Math.hypot(left + x - clientX, top + y - clientY);
    const within = (reach: number, dots: readonly Dot[]) =>
      dots.filter((dot) => distance(dot) <= reach).sort((a, b) => distance(a) - distance(b))[0];

    // A median is drawn over its neighbours, so it is tried first.
    const medians = groups.map(({ median }) => median);
    const all = groups.flatMap(({ dots }) => dots);
    return within(MEDIAN_RADIUS, medians) ?? within(REACH, all);
  }

  #point(dot?: Dot): void {
    this.pointed = dot?.measurement;
  }

  #open(dot?: Dot): void {
    if (dot) this.results.open(dot.point, dot.measurement);
  }
}

const coordinatesOf = ({ x, y }: Dot) => `${x.toFixed(1)},${y.toFixed(1)}`;

/** Returns the path that joins the medians. It has a gap at a point that has failed. */
function lineThrough(medians: readonly Dot[]): string {
  const segments = medians.map((median, i) => {
    if (median.measurement.failure) return "";
    const command = medians[i - 1]?.measurement.figures ? "L" : "M";
    return command + coordinatesOf(median);
  });
  return segments.join("");
}

/** Returns the path of the bars. A point that has failed has none. */
function barsUpTo(medians: readonly Dot[], { barWidth, bottom }: Layout): string {
  return medians
    .filter(({ measurement }) => !measurement.failure)
    .map(({ x, y }) => `M${x - barWidth / 2 + 1},${bottom}V${y}h${barWidth - 2}V${bottom}`)
    .join("");
}

/** Breaks a label that is wider than `room` at the space or dash nearest to its middle. */
function linesOf(label: string, room: number): string[] {
  const breaks = [...label.matchAll(/[ –]/g)].map(({ index }) => index + 1);
  const offCentre = (at: number) => Math.abs(at - label.length / 2);
  const [best] = breaks.sort((a, b) => offCentre(a) - offCentre(b));

  const isTooWide = label.length * CHARACTER_WIDTH > room - 8;
  return best && isTooWide ? [label.slice(0, best), label.slice(best)] : [label];
}
