// The chart under the timeline, on its time axis: the median and the 99th percentile of the clients' latency, and their
// throughput.

import { span } from "@splitbrain/shared/format.js";
import type { Micros, Service } from "@splitbrain/shared/internal/engine.js";
import { css, html } from "lit";
import { customElement, property, query } from "lit/decorators.js";
import { clearedContext, FONT } from "../../../ui/dom/canvas.js";
import { Panel } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { plain } from "../../../ui/style/palette.js";
import type { Picture } from "./picture.js";
import { xOf } from "./scale.js";
import { changesIn, inWords, latencyRange, rateInWords, rates } from "./service-figures.js";

type DrawingContext = CanvasRenderingContext2D;

/** One of the two plots, in pixels from the top. */
interface Band {
  readonly top: number;
  readonly bottom: number;
}

/** The classes of the signs before the texts of `inWords`. */
const SERIES = ["throughput", "median", "p99"];

@customElement("sb-latency-chart")
export class LatencyChart extends Panel {
  static override styles = css`
    canvas {
      display: block;
      width: 100%;
      height: var(--chart, 72px);
    }
    p {
      display: flex;
      flex-wrap: wrap;
      justify-content: center;
      gap: 0 16px;
      height: 20px;
      margin: 0;
      font-size: 12px;
      line-height: 16px;
      font-variant-numeric: tabular-nums;
    }
    span:not(:only-child)::before {
      content: "";
      display: inline-block;
      width: 14px;
      margin-right: 4px;
      vertical-align: middle;
      border-top: 2px solid var(--accent);
    }
    p span.p99::before {
      border-top: 2px dotted var(--ink);
    }
    p span.throughput::before {
      border-top: 9px solid var(--faint);
    }
    @container (max-width: 620px) {
      p {
        height: 32px;
      }
      .throughput {
        width: 100%;
        text-align: center;
      }
    }
  `;

  @property({ attribute: false }) picture!: Picture;
  @query("canvas") private canvas!: HTMLCanvasElement;

  readonly #need = new ShownNeed(this);
  /** The times at which the conditions changed, and the saved run from which they were read. */
  #changes: { saved: string | null; times: Micros[] } = { saved: null, times: [] };

  override connectedCallback() {
    super.connectedCallback();
    this.requestUpdate();
  }

  /**
   * Asks the engine for the figures since the last change. The figures of the whole run would mix different conditions.
   */
  protected override willUpdate() {
    const { connection, view } = this;
    const saved = connection.recorded;
    if (saved !== this.#changes.saved) this.#changes = { saved, times: changesIn(saved) };

    const since = this.#changes.times.findLast((at) => at < view.now) ?? 0;
    this.#need.declare({ service: since });
  }

  override render() {
    const texts = this.view.service ? inWords(this.view.service.recent) : [];
    const legend = texts.map((text, i) => html`<span class=${SERIES[i] ?? ""}>${text}</span>`);
    return html`<canvas role="img" aria-label="Latency and throughput over time. ${texts.join(", ")}"></canvas>
      <p aria-hidden="true" title="Counted since the last fault, repair or change of the load">${legend}</p>`;
  }

  protected override updated() {
    const { canvas, picture } = this;
    const { service, now } = this.view;
    const height = canvas.clientHeight;
    const ctx = picture.width > 0 ? clearedContext(canvas, picture.width, height) : null;
    if (!ctx || !service) return;

    const middle = Math.round(height * 0.54);
    const bottom = height - 6;
    shadeFaults(ctx, picture, bottom);
    drawLatency(ctx, { ...picture, now }, service, { top: 8, bottom: middle });
    drawThroughput(ctx, { ...picture, now }, service, { top: middle + 12, bottom });
  }
}

function shadeFaults(ctx: DrawingContext, { scale, theme, faults, known }: Picture, height: number): void {
  ctx.fillStyle = plain("warn", theme);
  ctx.globalAlpha = 0.1;
  for (const { from, to } of faults) {
    const left = xOf(scale, from);
    const right = xOf(scale, to ?? known);
    ctx.fillRect(left, 0, right - left, height);
  }
  ctx.globalAlpha = 1;
}

/** Returns the left and the right edge of period number `i`. They are equal if it is out of view. */
const edgesOf = ({ scale, now }: Picture, { period }: Service, i: number): [number, number] => [
  xOf(scale, i * period),
  xOf(scale, Math.min((i + 1) * period, now)),
];

/** Draws the 99th percentile and the median on a logarithmic scale, with a rule at each power of ten. */
function drawLatency(ctx: DrawingContext, picture: Picture, service: Service, band: Band): void {
  const [low, high] = latencyRange(service);
  const yOf = (time: Micros) =>
    band.bottom - ((band.bottom - band.top) * Math.log(Math.max(low, time) / low)) / Math.log(high / low);

  ctx.fillStyle = plain("line", picture.theme);
  for (let time = low * 10; time < high; time *= 10) drawRule(ctx, picture, yOf(time));
  drawPlotEdges(ctx, picture, band, "latency", service.answers.some(Boolean) ? [span(high), span(low)] : []);

  ctx.strokeStyle = plain("ink", picture.theme);
  ctx.lineWidth = 1.2;
  ctx.setLineDash([2, 2]);
  strokeSteps(ctx, picture, service, service.p99.map(yOf));

  ctx.strokeStyle = plain("accent", picture.theme);
  ctx.lineWidth = 2;
  ctx.setLineDash([]);
  strokeSteps(ctx, picture, service, service.median.map(yOf));
}

/**
 * Draws a line with one level step for each period, at its position in `ys`. The line has a gap where nothing was
 * answered.
 */
function strokeSteps(ctx: DrawingContext, picture: Picture, service: Service, ys: readonly number[]): void {
  ctx.beginPath();
  let end = 0;
  for (const [i, y] of ys.entries()) {
    const [left, right] = edgesOf(picture, service, i);
    if (!service.answers[i] || left >= right) continue;

    if (left === end) ctx.lineTo(left, y);
    else ctx.moveTo(left, y);
    ctx.lineTo(right, y);
    end = right;
  }
  ctx.stroke();
}

function drawThroughput(ctx: DrawingContext, picture: Picture, service: Service, band: Band): void {
  const all = rates(service, picture.now);
  const highest = Math.max(0, ...all);
  drawPlotEdges(ctx, picture, band, "throughput", highest > 0 ? [rateInWords(highest), "0"] : []);

  ctx.beginPath();
  all.forEach((rate, i) => {
    const [left, right] = edgesOf(picture, service, i);
    if (rate > 0) ctx.rect(left, band.bottom, right - left, ((band.top - band.bottom) * rate) / highest);
  });
  ctx.fillStyle = plain("faint", picture.theme);
  ctx.fill();
}

const drawRule = (ctx: DrawingContext, { scale }: Picture, y: number) =>
  ctx.fillRect(scale.left, Math.round(y), scale.right - scale.left, 1);

/** Draws the upper and the lower edge of a plot with their values, and its name between them if that has room. */
function drawPlotEdges(
  ctx: DrawingContext,
  picture: Picture,
  { top, bottom }: Band,
  name: string,
  [high = "", low = ""]: string[],
): void {
  const { scale, theme } = picture;
  ctx.fillStyle = plain("line", theme);
  for (const y of [top, bottom]) drawRule(ctx, picture, y);

  const write = (text: string, y: number) => ctx.fillText(text, scale.left - 4, y, scale.left - 6);
  ctx.font = `10px ${FONT}`;
  ctx.textAlign = "right";
  ctx.textBaseline = "middle";
  ctx.fillStyle = plain("soft", theme);
  write(high, top + 1);
  write(low, bottom);

  ctx.fillStyle = plain("ink", theme);
  if (bottom - top > 24) write(name, (top + bottom) / 2);
}
