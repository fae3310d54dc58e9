// How fast clients are served, in figures and in words.

import { count, seconds, span } from "@splitbrain/shared/format.js";
import type { Micros, Service } from "@splitbrain/shared/internal/engine.js";
import { actionsIn } from "@splitbrain/shared/saved-run.js";
import type { ServiceFigures } from "../../../model/view.js";

/**
 * Returns the answers a second at the end of each period. Requests that were sent together are answered together, so it
 * averages over at least the time of two operations.
 */
export function rates(
  { answers, median, period }: Pick<Service, "answers" | "median" | "period">,
  now: Micros,
): number[] {
  const operationTime = Math.min(now, ...median.filter(Boolean));
  const averagedPeriods = Math.max(1, Math.round((2 * operationTime) / period));
  // The last period is left out while it is so short that one answer would make a peak.
  const shown = answers.slice(0, Math.round(now / period));

  return shown.map((_, last) => {
    const first = Math.max(0, last + 1 - averagedPeriods);
    const sum = answers.slice(first, last + 1).reduce((a, b) => a + b);
    const duration = Math.min((last + 1) * period, now) - first * period;
    return (sum * 1e6) / duration;
  });
}

/**
 * Returns the times of the faults, the repairs and the changes of the load in a saved run: of all actions but single
 * operations.
 */
export function changesIn(saved: string | null): Micros[] {
  const acts = actionsIn(saved);
  return acts.filter(({ act }) => !("key" in act)).map(({ at }) => at);
}

/**
 * Returns the powers of ten around all latencies, for a logarithmic axis. An outage is a thousand times as long as an
 * operation.
 */
export function latencyRange({ median, p99 }: Pick<Service, "median" | "p99">): [Micros, Micros] {
  const slowest = Math.max(1, ...p99);
  const fastest = Math.min(...median.filter(Boolean));
  const highPower = Math.floor(Math.log10(slowest)) + 1;
  const lowPower = Math.min(highPower - 1, Math.floor(Math.log10(fastest)));
  return [10 ** lowPower, 10 ** highPower];
}

export const rateInWords = (rate: number): string =>
  `${rate.toLocaleString("en", { maximumSignificantDigits: rate < 100 ? 2 : 3 })}/s`;

/** Returns the throughput, the median and the 99th percentile in words; or only one text, if nothing was answered. */
export function inWords({ from, to, answers, median, p99 }: ServiceFigures["recent"]): string[] {
  const since = from > 0 ? ` since ${seconds(from)}` : "";
  if (answers === 0) return [`No answer${since || " yet"}`];
  const rate = rateInWords((answers * 1e6) / Math.max(1, to - from));
  return [`${count(answers, "answer")}${since}: ${rate}`, `median ${span(median)}`, `99th percentile ${span(p99)}`];
}
