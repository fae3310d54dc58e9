// How fast clients are served, in figures and in words.

import { count, seconds, span } from "@splitbrain/shared/format.js";
import type { Micros, Service } from "splitbrain";
import type { Served } from "../../../model/view.js";
import type { Recorded } from "./periods.js";

/**
 * Returns the answers a second at the end of each period. Requests that were sent together are answered together, so it averages over at
 * least the time of two operations.
 */
export function rates(
  { answers, median, period }: Pick<Service, "answers" | "median" | "period">,
  now: Micros,
): number[] {
  const window = Math.max(1, Math.round((2 * Math.min(now, ...median.filter(Boolean))) / period));
  // The last period is left out while it is so short that one answer would make a peak.
  return answers.slice(0, Math.round(now / period)).map((_, i) => {
    const first = Math.max(0, i + 1 - window);
    const sum = answers.slice(first, i + 1).reduce((a, b) => a + b);
    return (sum * 1e6) / (Math.min((i + 1) * period, now) - first * period);
  });
}

/** Returns the times of the faults, the repairs and the changes of the load in a saved run: of all actions but single operations. */
export function changesIn(saved: string | null): Micros[] {
  const { acts = [] } = JSON.parse(saved ?? "{}") as { acts?: Recorded[] };
  return acts.filter(({ act }) => !("key" in act)).map(({ at }) => at);
}

/** Returns the powers of ten around all latencies, for a logarithmic axis. An outage is a thousand times as long as an operation. */
export function latencyRange({ median, p99 }: Pick<Service, "median" | "p99">): [Micros, Micros] {
  const high = Math.floor(Math.log10(Math.max(1, ...p99))) + 1;
  return [10 ** Math.min(high - 1, Math.floor(Math.log10(Math.min(...median.filter(Boolean))))), 10 ** high];
}

export const rateInWords = (rate: number): string =>
  `${rate.toLocaleString("en", { maximumSignificantDigits: rate < 100 ? 2 : 3 })}/s`;

/** Returns the throughput, the median and the 99th percentile in words; or only one text, if nothing was answered. */
export function inWords({ from, to, answers, median, p99 }: Served["recent"]): string[] {
  const since = from > 0 ? ` since ${seconds(from)}` : "";
  if (answers === 0) return [`No answer${since || " yet"}`];
  const rate = rateInWords((answers * 1e6) / Math.max(1, to - from));
  return [`${count(answers, "answer")}${since}: ${rate}`, `median ${span(median)}`, `99th percentile ${span(p99)}`];
}
