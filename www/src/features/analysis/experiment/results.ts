// An experiment's results in words: the legend of the chart, and the table.

import { count, cut, list, sentence } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { Measurement, Metric } from "../../../model/measurements/setup.js";
import type { Publication, Setting } from "./experiment.js";
import { reasonFor } from "./explanations.js";
import { increase, METRICS } from "./metrics.js";
import { curveName, curvesOf, figureText, medianOf, type Plan, type Point, statisticsOf } from "./points.js";

export interface Results {
  readonly plan: Plan;
  readonly points: readonly Point[];
  readonly metric: Metric;
  /** What the source reports; undefined if the user has varied or changed another setting than the source's. */
  readonly published: Publication | undefined;
  open(point: Point, measurement: Measurement): void;
}

/** Names the button that opens a run. */
export function runName({ plan, metric }: Results, { value, curve }: Point, measurement: Measurement): string {
  const ofCurve = curve && `${curveName(plan.design, curve)}. `;
  return `${figureText(measurement, metric)}. ${plan.varied.label}: ${value}. ${ofCurve}Open seed ${measurement.seed}`;
}

/** Figures that differ by less than this share count as the same. */
const SAME_WITHIN = 0.03;

const isNear = (figure: number, other: number): boolean => Math.abs(figure - other) <= SAME_WITHIN * other;

/**
 * Names the lowest and the highest median of the first curve, and its last one if the curve turns. Then it names the
 * same points of the second curve, and the points that fail.
 */
export function conclusionOf({ plan, points, metric }: Omit<Results, "open" | "published">): string {
  const { label, text } = METRICS[metric];
  const { curves } = plan.design;
  const firstCurve = points.filter(({ curve }) => curve === points[0]?.curve);
  const medians = firstCurve.map((point) => medianOf(point, metric));
  const figures = medians.filter((median) => median !== undefined);
  if (figures.length === 0) return "The table says why they failed.";

  // Of several points with about the same median, the first one is named.
  const indexNear = (figure: number) => medians.findIndex((median = NaN) => isNear(median, figure));
  const extremes = [indexNear(Math.min(...figures)), indexNear(Math.max(...figures))];
  const last = medians.at(-1);
  const hasTurned = last !== undefined && !isNear(last, medians[Math.max(...extremes)] ?? NaN);
  if (plan.varied.numbers && hasTurned) extremes.push(medians.length - 1);

  const clauses: string[] = [];
  for (const [i, { value }] of firstCurve.entries()) {
    if (extremes.includes(i)) clauses.push(`${text(medians[i] ?? NaN)} with ${phraseOf(plan.varied, value)}`);
  }
  if (clauses.length === 1 && figures.length > 1) clauses.push("about the same with the other values");
  const subject = curves ? `${label} (${phraseOf(curves, firstCurve[0]?.curve ?? "")})` : label;
  const sentences = [`${subject} is ${clauses.length > 2 ? list(clauses) : clauses.join(", and ")}.`];

  if (curves) {
    const compared = points.slice(firstCurve.length).filter((_, i) => extremes.includes(i));
    const measurements = compared.flatMap((point) => statisticsOf(point, metric).median ?? []);
    const texts = measurements.map((measurement) => figureText(measurement, metric));
    sentences.push(`With ${phraseOf(curves, compared[0]?.curve ?? "")}: ${list(texts)}.`);
  }

  const failed = firstCurve.filter((_, i) => medians[i] === undefined).map(({ value }) => value);
  if (failed.length > 0) sentences.push(`Most runs fail with ${phraseOf(plan.varied, list(failed, "or"))}.`);
  return sentences.join(" ");
}

/** Writes a value for a sentence: `3 servers`, `split size 4 KiB`, `batching “on”`. */
function phraseOf({ label, numbers }: Setting, value: string): string {
  const [name = "", unit] = label.split(", ");
  const noun = name.toLowerCase();
  if (!numbers) return `${noun} “${value}”`;
  if (unit) return `${noun} ${value} ${unit}`;
  return `${value} ${value === "1" ? noun.slice(0, -1) : noun}`;
}

export function drawLegend({ plan: { design }, points, published, metric }: Results) {
  const isMarked = Object.values(published?.values ?? {}).some(({ figures }) => figures?.[metric]);
  return html`<div class="legend">
    ${design.curves?.values.map((curve, i) => html`<span><b class="curve-${i}"></b>${curveName(design, curve)}</span>`)}
    ${isMarked ? html`<span><b class="published"></b>${published?.source}</span>` : nothing}
    <span>Each dot is one seed, and the large one is the median. Select a dot to open its run.</span>
    ${points.some(reasonFor) ? html`<span>* Explained in the table.</span>` : nothing}
  </div>`;
}

export function drawTable(results: Results) {
  const { plan, metric, published } = results;
  const sourceHeading = published ? html`<th class="source">${published.source}</th>` : nothing;
  return html`<table aria-label=${METRICS[metric].label}>
    <thead><tr><th>${plan.varied.label}</th><th class="number wide">Best</th><th class="number">Median</th>
      <th class="number wide">Mean</th><th class="number">Worst</th>${sourceHeading}</tr></thead>
    ${curvesOf(plan.design).map((curve) => drawRowsOfCurve(results, curve))}
  </table>`;
}

function drawRowsOfCurve(results: Results, curve: string) {
  const { plan, published } = results;
  const columns = published ? 6 : 5;
  const points = results.points.filter((point) => point.curve === curve);
  return html`<tbody>
        ${curve ? html`<tr><th scope="rowgroup" colspan=${columns}>${curveName(plan.design, curve)}</th></tr>` : nothing}
        ${points.map((point) => [drawRow(results, point), drawReason(point, columns), drawFailures(point, columns)])}
      </tbody>`;
}

function drawRow(results: Results, point: Point) {
  const { points, metric, published, open } = results;
  const { ranked, median, mean } = statisticsOf(point, metric);
  const drawRun = (measurement?: Measurement) => {
    if (!measurement) return "–";
    return html`<button class="link" title="Open the run with seed ${measurement.seed}"
      @click=${() => open(point, measurement)}>${figureText(measurement, metric)}</button>`;
  };

  const firstOfCurve = points.find(({ curve }) => curve === point.curve);
  const change = metric === "duration" && point !== firstOfCurve ? drawChange(point, firstOfCurve) : nothing;
  // The source's figures stand only beside the first curve.
  const reported = firstOfCurve === points[0] ? published?.values[point.value]?.statement : nothing;

  return html`<tr><th scope="row">${point.value}</th><td class="number wide">${drawRun(ranked[0])}</td>
    <td class="number">${change}${drawRun(median)}</td>
    <td class="number wide">${mean === undefined ? "–" : METRICS[metric].text(mean)}</td><td class="number">${drawRun(ranked.at(-1))}</td>
    ${published ? html`<td class="source">${reported}</td>` : nothing}</tr>`;
}

/** Draws how much longer the median job of `point` takes than that of `first`. */
function drawChange(point: Point, first: Point | undefined) {
  const duration = medianOf(point, "duration");
  const base = medianOf(first, "duration");
  if (!duration || !base) return nothing;
  return html`<span class="change" title="Compared with the first row">${increase(duration, base)}</span> `;
}

function drawReason(point: Point, columns: number) {
  const reason = reasonFor(point);
  return reason ? html`<tr class="remark"><td colspan=${columns}>* ${reason}</td></tr>` : nothing;
}

function drawFailures({ measurements }: Point, columns: number) {
  const failures = measurements.flatMap(({ failure }) => failure ?? []);
  if (failures.length === 0) return nothing;

  const reasons = [...new Set(failures)].map((reason) => sentence(cut(reason, 300))).join(" ");
  const runs = count(measurements.length, "run");
  return html`<tr class="remark"><td class="warn" colspan=${columns}>${failures.length} of ${runs} failed. ${reasons}</td></tr>`;
}
