// The sort experiment, on the real engine.

import { createHash } from "node:crypto";
import { sortRecords } from "@splitbrain/shared/jobs/generated-inputs/sort-records.js";
import { expect, test } from "vitest";
import { increase } from "../src/features/analysis/experiment/metrics.js";
import type { Point } from "../src/features/analysis/experiment/points.js";
import { ratesOf } from "../src/features/analysis/experiment/rates.js";
import { SAMPLE_EVERY } from "../src/model/measurements/setup.js";
import { experimentNamed, measured, planOf } from "./experiments.js";

const records = sortRecords();
const INPUT_BYTES = records.length * 64_000;

test("the records never change, because saved runs name them by their hashes", () => {
  const hash = createHash("sha256").update(JSON.stringify(records)).digest("hex");
  expect(hash.slice(0, 16)).toBe("01fd84a71ef385c3");
});

test("a sort without backup tasks waits for the straggler, and killed workers cost little", async () => {
  const seriesOfPoints = measured(await planOf("sort")).map(
    ({ measurements: [measurement] }) => measurement?.timeSeries ?? expect.unreachable(measurement?.failure),
  );
  for (const timeSeries of seriesOfPoints) {
    // The area under the curve is the input, also when some of it was read twice.
    expect(ratesOf(timeSeries, "input").reduce((sum, rate) => sum + rate * SAMPLE_EVERY, 0)).toBeCloseTo(INPUT_BYTES);
    expect(timeSeries.samples.at(-1)?.output).toBeGreaterThan(INPUT_BYTES);
    expect(timeSeries.samples.find(({ shuffle }) => shuffle > 0)?.input).toBeLessThan(INPUT_BYTES / 2);
  }
  expect(seriesOfPoints.map(({ backups, lost }) => [backups > 0, lost > 0])).toEqual([
    [true, false],
    [false, false],
    [true, true],
  ]);
  // docs/reference/costs.md has these figures, as the ends of its ranges.
  const [normal = NaN, ...others] = seriesOfPoints.map(({ duration }) => duration);
  expect(others.map((duration) => increase(duration, normal))).toEqual(["+45\u00a0%", "+7\u00a0%"]);
}, 120_000);

test("the verdict follows the measured times", () => {
  expect([increase(1283, 891), increase(933, 891), increase(800, 891)]).toEqual([
    "+44\u00a0%",
    "+5\u00a0%",
    "−10\u00a0%",
  ]);
  const rightFor = (killed?: number) =>
    experimentNamed("sort").question?.judge(
      [891, 1283, killed].map((duration) => ({ measurements: [{ seed: 1, figures: { duration } }] }) as Point),
    )?.right;
  expect([933, 1500, 1270, undefined].map(rightFor)).toEqual([1, 0, 2, undefined]);
});
