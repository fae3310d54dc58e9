// The curves of an experiment. Each run is a dot. The dots of a point stand from the best to the worst, so that many seeds draw their
// distribution. Failed runs have a row of their own above the axis.

import { css, html, nothing, svg } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Trial } from "../../../model/trials/setup.js";
import { consume } from "../../../ui/dom/focus.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Styled } from "../../../ui/panel.js";
import { axisFor } from "./axis.js";
import { METRICS } from "./metrics.js";
import { figureText, type Point, statisticsOf } from "./points.js";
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
  readonly trial: Trial;
  readonly x: number;
  readonly y: number;
}

/** The dots of one point. */
interface Group {
  readonly dots: readonly Dot[];
  readonly median: Dot;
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
    .failures { fill: var(--sunk); }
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
  /** The trial under the pointer or with the focus. */
  @state() private pointed: Trial | undefined;

  constructor() {
    super();
    new Resized(this, (width, height) => {
      this.size = { width, height };
    });
  }

  override render() {
    const { width, height } = this.size;
    if (width === 0) return nothing;
    const { plan, points, metric, published } = this.results;
    const trials = points.flatMap((point) => point.trials);
    const reported = plan.values.map((value) =>
      trials.length > 0 ? published?.values[value]?.figures?.[metric] : undefined,
    );
    const hasBars = !plan.varied.numbers;
    const curves = plan.design.curves?.values ?? [""];
    const axis = axisFor(
      [...trials.map(({ figures }) => figures?.[metric]), ...reported].flatMap((one) => one ?? []),
      hasBars,
    );
    const left = 8 + CHARACTER_WIDTH * Math.max(8, ...axis.ticks.map((tick) => METRICS[metric].text(tick).length));
    const hasFailures = trials.some(({ failure }) => failure);
    const [top, bottom, right] = [
      MARGIN.top + (hasFailures ? FAILED_ROW : 0),
      height - MARGIN.bottom,
      width - MARGIN.right,
    ];
    const room = (right - left) / plan.values.length;
    const x = (column: number) => left + (column + 0.5) * room;
    const y = (figure?: number) =>
      figure === undefined ? FAILED_ROW / 2 : bottom - axis.share(figure) * (bottom - top);
    const bar = Math.min(MAX_BAR, (0.8 * room) / curves.length);
    const groups = points.flatMap((point): Group[] => {
      const { ranked, median } = statisticsOf(point, metric);
      const gap = Math.min(10, (0.7 * (hasBars ? bar : room)) / ranked.length);
      const aside = hasBars ? bar * (curves.indexOf(point.curve) - (curves.length - 1) / 2) : 0;
      const first = x(plan.values.indexOf(point.value)) + aside - (gap * (ranked.length - 1)) / 2;
      const dots = ranked.map((trial, i) => ({ point, trial, x: first + i * gap, y: y(trial.figures?.[metric]) }));
      return dots.filter(({ trial }) => trial === median).map((dot) => ({ dots, median: dot }));
    });
    const pointed = groups.flatMap(({ dots }) => dots).find(({ trial }) => trial === this.pointed);
    return html`<svg role="group" aria-label="Chart: ${METRICS[metric].label}. The table below has its figures." class=${pointed ? "pointing" : ""}
      @pointermove=${(event: PointerEvent) => this.#point(this.#nearest(groups, event))}
      @pointerleave=${() => this.#point()}
      @click=${(event: MouseEvent) => this.#open(this.#nearest(groups, event))}
    >
      <g aria-hidden="true">
        ${
          hasFailures
            ? svg`<rect class="failures" x=${left} width=${right - left} height=${FAILED_ROW} rx="6" />
              <text class="tick" x=${left - 8} y=${y() + 4}>failed</text>`
            : nothing
        }
        <path class="grid" d=${[bottom, ...axis.ticks.map(y)].map((at) => `M${left},${Math.round(at) + 0.5}H${right}`).join("")} />
        ${axis.ticks.map((tick) => svg`<text class="tick" x=${left - 8} y=${y(tick) + 4}>${tick && METRICS[metric].text(tick)}</text>`)}
        ${plan.values.map((value, i) =>
          linesOf(value, room).map(
            (line, row) => svg`<text class="value" x=${x(i)} y=${bottom + 20 + 13 * row}>${line}</text>`,
          ),
        )}
        <text x=${(left + right) / 2} y=${height - 6}>${plan.varied.label}</text>
        ${axis.isLogarithmic ? svg`<text class="tick" x=${left - 8} y=${bottom + 20}>log scale</text>` : nothing}
      </g>
      ${curves.map((curve, i) => this.#drawCurve(groups, curve, i, room, hasBars ? bar : 0))}
      ${reported.map((figure, i) => (figure ? svg`<path class="published" d="M${x(i)},${y(figure) - 8}l8,8l-8,8l-8,-8z" />` : nothing))}
      ${pointed ? this.#drawPointed(pointed) : nothing}
    </svg>`;
  }

  /** `room` is the width for a value, and `bar` that of a bar; 0 if the values are numbers, which have none. */
  #drawCurve(all: readonly Group[], curve: string, index: number, room: number, bar: number) {
    const { plan, metric } = this.results;
    const groups = all.filter(({ median }) => median.point.curve === curve);
    const dots = groups.flatMap((group) => group.dots);
    const at = ({ x, y }: Dot) => `${x.toFixed(1)},${y.toFixed(1)}`;
    // The line has a gap at a point that has failed.
    const line = groups.map(({ median }, i) =>
      median.trial.failure ? "" : `${groups[i - 1]?.median.trial.figures ? "L" : "M"}${at(median)}`,
    );
    const floor = this.size.height - MARGIN.bottom;
    const bars = groups.map(({ median: { x, y, trial } }) =>
      trial.failure ? "" : `M${x - bar / 2 + 1},${floor}V${y}h${bar - 2}V${floor}`,
    );
    // Where the figures would touch, only some are written. They are bold, and so wider.
    const widest =
      1.2 * CHARACTER_WIDTH * Math.max(...all.map(({ median }) => figureText(median.trial, metric).length));
    const figures = groups.map(({ median }, i) => {
      const text = figureText(median.trial, metric);
      if (median.trial.failure || i % Math.ceil(widest / room) > 0) return nothing;
      const other = all.find((one) => one.median !== median && one.median.point.value === median.point.value)?.median;
      // Of two points that are close, the lower one has its figure below.
      const lower = other ? median.y - other.y || index : 0;
      const isCovered = bar < widest && lower > 0 && lower < 30;
      if (isCovered && (median.y + 21 > floor || median.y === other?.y)) return nothing;
      return svg`<text class="figure" x=${median.x} y=${median.y + (isCovered ? 21 : -12)}>${text}</text>`;
    });
    return svg`<g class="curve">
      ${plan.varied.numbers && !plan.varied.numbers.areRanges ? svg`<path class="line" d=${line.join("")} />` : nothing}
      ${bar ? svg`<path class="bars" d=${bars.join("")} />` : nothing}
      <path class="dots" d=${dots.map((dot) => (dot.trial.failure ? "" : `M${at(dot)}h0`)).join("")} />
      <path d=${dots.map((dot) => (dot.trial.failure ? `M${at(dot)}m-3,-3l6,6m0,-6l-6,6` : "")).join("")} />
      <g aria-hidden="true">${figures}</g>
      ${groups.map((group) => this.#drawMedian(group, index === 0))}
    </g>`;
  }

  /** The median is the point's button. The arrow keys go from it to the other seeds. */
  #drawMedian({ dots, median }: Group, isRound: boolean) {
    const chosen = dots.find(({ trial }) => trial === this.pointed) ?? median;
    const onKey = (event: KeyboardEvent) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (step) consume(event, () => this.#point(dots[dots.indexOf(chosen) + step] ?? chosen));
      if (event.key === "Enter" || event.key === " ") consume(event, () => this.#open(chosen));
    };
    return svg`<rect class="median ${median.trial.failure ? "failed" : ""}" role="button" tabindex="0"
      aria-label=${runName(this.results, chosen.point, chosen.trial)}
      x=${median.x - MEDIAN_RADIUS} y=${median.y - MEDIAN_RADIUS} width=${2 * MEDIAN_RADIUS} height=${2 * MEDIAN_RADIUS} rx=${isRound ? MEDIAN_RADIUS : 1}
      @focus=${() => this.#point(median)} @blur=${() => this.#point()} @keydown=${onKey} />`;
  }

  #drawPointed({ trial, x, y }: Dot) {
    const text = `${figureText(trial, this.results.metric)} · open seed ${trial.seed}`;
    const half = (text.length * CHARACTER_WIDTH) / 2 + 6;
    const [middle, top] = [Math.max(half, Math.min(this.size.width - half, x)), y < 36 ? y + 12 : y - 35];
    return svg`<g class="pointed" aria-hidden="true"><circle cx=${x} cy=${y} r="8" />
      <rect x=${middle - half} y=${top} width=${2 * half} height="24" rx="6" /><text x=${middle} y=${top + 16}>${text}</text></g>`;
  }

  #nearest(groups: readonly Group[], { clientX, clientY }: MouseEvent): Dot | undefined {
    const { left, top } = this.getBoundingClientRect();
    const distance = ({ x, y }: Dot) => Math.hypot(left + x - clientX, top + y - clientY);
    const within = (reach: number, dots: readonly Dot[]) =>
      dots.filter((dot) => distance(dot) <= reach).sort((a, b) => distance(a) - distance(b))[0];
    const [medians, all] = [groups.map(({ median }) => median), groups.flatMap(({ dots }) => dots)];
    // A median covers its neighbours.
    return within(MEDIAN_RADIUS, medians) ?? within(REACH, all);
  }

  #point(dot?: Dot): void {
    this.pointed = dot?.trial;
  }

  #open(dot?: Dot): void {
    if (dot) this.results.open(dot.point, dot.trial);
  }
}

/** Breaks a label that is wider than `room` at the space or dash nearest to its middle. */
function linesOf(label: string, room: number): string[] {
  const offCentre = (at: number) => Math.abs(at - label.length / 2);
  const [at] = [...label.matchAll(/[ –]/g)].map(({ index }) => index + 1).sort((a, b) => offCentre(a) - offCentre(b));
  return at && label.length * CHARACTER_WIDTH > room - 8 ? [label.slice(0, at), label.slice(at)] : [label];
}
