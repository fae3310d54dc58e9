// An experiment's results in words: the legend of the chart, and the table.

import { count, cut, list, sentence } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import type { Metric, Trial } from "../../../model/trials/setup.js";
import type { Experiment, Setting } from "./experiment.js";
import { increase, METRICS } from "./metrics.js";
import { curveName, figureText, medianOf, type Plan, type Point, statisticsOf } from "./points.js";

export interface Results {
  readonly plan: Plan;
  readonly points: readonly Point[];
  readonly metric: Metric;
  /** Absent if the plan is not the source's. */
  readonly published: Experiment["published"];
  open(point: Point, trial: Trial): void;
}

/** Names the button that opens a run. */
export const runName = ({ plan, metric }: Results, { value, curve }: Point, trial: Trial): string =>
  `${figureText(trial, metric)}. ${plan.varied.label}: ${value}. ${curve && `${curveName(plan.design, curve)}. `}Open seed ${trial.seed}`;

/** Figures that differ by less than this share count as the same. */
const SAME_WITHIN = 0.03;

/** Names the lowest and the highest median of the first curve, the same points of the second, and the points that fail. */
export function conclusionOf({ plan, points, metric }: Omit<Results, "open" | "published">): string {
  const { label, text } = METRICS[metric];
  const own = points.filter(({ curve }) => curve === points[0]?.curve);
  const medians = own.map((point) => medianOf(point, metric));
  const figures = medians.flatMap((median) => median ?? []);
  if (figures.length === 0) return "The table says why they failed.";
  const phrases = own.map(({ value }) => phraseOf(plan.varied, value));
  const ends = [Math.min(...figures), Math.max(...figures)].map((end) =>
    medians.findIndex((median = NaN) => Math.abs(median - end) <= SAME_WITHIN * end),
  );
  const told = medians.flatMap((median = NaN, i) => (ends.includes(i) ? `${text(median)} with ${phrases[i]}` : []));
  if (told.length === 1 && figures.length > 1) told.push("about the same with the other values");
  const failed = own.flatMap(({ value }, i) => (medians[i] === undefined ? value : []));
  const { curves } = plan.design;
  const subject = curves ? `${label} (${phraseOf(curves, own[0]?.curve ?? "")})` : label;
  const others = points.slice(own.length).filter((_, i) => ends.includes(i));
  const beside = others
    .flatMap((point) => statisticsOf(point, metric).median ?? [])
    .map((trial) => figureText(trial, metric));
  return [
    `${subject} is ${told.join(", and ")}.`,
    curves ? `With ${phraseOf(curves, others[0]?.curve ?? "")}: ${list(beside)}.` : [],
    failed.length > 0 ? `Most runs fail with ${phraseOf(plan.varied, list(failed, "or"))}.` : [],
  ]
    .flat()
    .join(" ");
}

/** Writes a value for a sentence: `3 servers`, `split size 4 KiB`, `batching “on”`. */
function phraseOf({ label, numbers }: Setting, value: string): string {
  const [name = "", unit] = label.split(", ");
  const noun = name.toLowerCase();
  if (!numbers) return `${noun} “${value}”`;
  return unit ? `${noun} ${value} ${unit}` : `${value} ${value === "1" ? noun.slice(0, -1) : noun}`;
}

export function drawLegend({ plan: { design }, published, metric }: Results) {
  const isMarked = Object.values(published?.values ?? {}).some(({ figures }) => figures?.[metric]);
  return html`<div class="legend">
    ${design.curves?.values.map((curve, i) => html`<span><b class="curve-${i}"></b>${curveName(design, curve)}</span>`)}
    ${isMarked ? html`<span><b class="published"></b>${published?.source}</span>` : nothing}
    <span>Each dot is one seed, and the large one is the median. Select a dot to open its run.</span>
  </div>`;
}

export function drawTable(results: Results) {
  const { plan, points, metric, published } = results;
  const columns = published ? 6 : 5;
  return html`<table aria-label=${METRICS[metric].label}>
    <thead><tr><th>${plan.varied.label}</th><th class="number wide">Best</th><th class="number">Median</th>
      <th class="number wide">Mean</th><th class="number">Worst</th>${published ? html`<th class="source">${published.source}</th>` : nothing}</tr></thead>
    ${(plan.design.curves?.values ?? [""]).map(
      (curve) => html`<tbody>
        ${curve ? html`<tr><th scope="rowgroup" colspan=${columns}>${curveName(plan.design, curve)}</th></tr>` : nothing}
        ${points.filter((point) => point.curve === curve).map((point) => [drawRow(results, point), drawFailures(point, columns)])}
      </tbody>`,
    )}
  </table>`;
}

function drawRow(results: Results, point: Point) {
  const { points, metric, published, open } = results;
  const { ranked, median, mean } = statisticsOf(point, metric);
  const run = (trial?: Trial) =>
    trial
      ? html`<button class="link" title="Open the run with seed ${trial.seed}" @click=${() => open(point, trial)}>${figureText(trial, metric)}</button>`
      : "–";
  const first = points.find(({ curve }) => curve === point.curve);
  const [own, base] =
    metric === "duration" && point !== first ? [point, first].map((one) => medianOf(one, metric)) : [];
  return html`<tr><th scope="row">${point.value}</th><td class="number wide">${run(ranked[0])}</td>
    <td class="number">${own && base ? html`<span class="change" title="Compared with the first row">${increase(own, base)}</span> ` : nothing}${run(median)}</td>
    <td class="number wide">${mean === undefined ? "–" : METRICS[metric].text(mean)}</td><td class="number">${run(ranked.at(-1))}</td>
    ${published ? html`<td class="source">${first === points[0] ? published.values[point.value]?.says : nothing}</td>` : nothing}</tr>`;
}

function drawFailures({ trials }: Point, columns: number) {
  const failures = trials.flatMap(({ failure }) => failure ?? []);
  if (failures.length === 0) return nothing;
  const reasons = [...new Set(failures)].map((reason) => sentence(cut(reason, 300)));
  return html`<tr class="failures"><td class="hold" colspan=${columns}>${failures.length} of ${count(trials.length, "run")} failed. ${reasons.join(" ")}</td></tr>`;
}
