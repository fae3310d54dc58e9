import { expect, test } from "vitest";
import { changesIn, inWords, latencyRange, rates } from "../src/features/analysis/timeline/service-figures.js";

test("the rate of a period that is not over counts only its past, once that is half of it", () => {
  const service = { period: 100_000, answers: [2, 0, 1], median: [1_000, 0, 1_000] };
  expect(rates(service, 250_000)).toEqual([20, 0, 20]);
  expect(rates(service, 201_000)).toEqual([20, 0]);
});

test("answers that come in bursts, one latency apart, have an even rate", () => {
  const answers = [0, 10, 0, 10, 0, 10];
  const median = answers.map((n) => (n > 0 ? 200_000 : 0));
  expect(rates({ period: 100_000, answers, median }, 600_000).slice(3)).toEqual([50, 50, 50]);
});

test("the latency axis spans whole powers of ten, and ignores periods without answers", () => {
  expect(latencyRange({ median: [1_200, 0, 3_000], p99: [2_000, 0, 450_000] })).toEqual([1_000, 1_000_000]);
  expect(latencyRange({ median: [0], p99: [0] })).toEqual([1, 10]);
});

test("a fault begins a new measurement, and a single operation does not", () => {
  const acts = [
    { at: 5, act: { do: "crash", node: 0 } },
    { at: 9, act: { do: "get", client: 3, key: "x" } },
  ];
  expect(changesIn(JSON.stringify({ acts }))).toEqual([5]);
});

test("a measurement names its beginning", () => {
  const recent = { from: 500_000, to: 1_000_000, answers: 22_170, throughput: 44_340, median: 22_000, p99: 31_000 };
  expect(inWords(recent)).toEqual(["22,170 answers since 0.500 s: 44,300/s", "median 22 ms", "99th percentile 31 ms"]);
  expect(inWords({ ...recent, answers: 0 })).toEqual(["No answer since 0.500 s"]);
});
