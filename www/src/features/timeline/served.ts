// How fast clients are served, in figures and in words.

import { count, span } from "@splitbrain/shared/format.js";
import type { Service } from "splitbrain";

/** The rate of answers in each period, in answers a second. The last period may not be over yet. */
export const rates = ({ answers, period }: Service, now: number): number[] =>
  answers.map((n, i) => (n * 1e6) / Math.max(1, Math.min(period, now - i * period)));

/** Summarizes the clients' response times: `34 answers after 49 ms on average, at most 1.2 s`. */
export function inWords({ answers, average, longest }: Service): string {
  const all = answers.reduce((sum, n) => sum + n, 0);
  if (all === 0) return "no client has had an answer yet: let one put a key";
  const waited = answers.reduce((sum, n, i) => sum + n * (average[i] ?? 0), 0);
  return `${count(all, "answer")} after ${span(waited / all)} on average, at most ${span(Math.max(...longest))}`;
}
