// The sort experiment, on the real engine.

import { createHash } from "node:crypto";
import { sortRecords } from "@splitbrain/shared/jobs/sort-records.js";
import init, { jobBytes, Playground } from "splitbrain/extras";
import { beforeAll, expect, test } from "vitest";
import { increase, ratesOf, verdictOn } from "../src/features/experiment/sort/results.js";
import { playSort, SAMPLE_EVERY, type SortKind, type SortTrial, sortConfig } from "../src/model/sort-trial.js";

beforeAll(() => init());

const records = sortRecords();
const INPUT_BYTES = records.length * 64_000;

function played(kind: SortKind) {
  const settings = { seed: 1, stragglerSpeed: 10 };
  const run = Playground.open(sortConfig(kind, settings));
  const trial = playSort(run, kind, settings, records, jobBytes);
  run.free();
  return trial;
}

test("the records never change, because saved runs name them by their hashes", () => {
  const hash = createHash("sha256").update(JSON.stringify(records)).digest("hex");
  expect(hash.slice(0, 16)).toBe("01fd84a71ef385c3");
});

test("a sort without backup tasks waits for the straggler, and killed workers lose finished maps", () => {
  const [normal, plain, killed] = [played("normal"), played("no-backups"), played("killed")];
  for (const trial of [normal, plain, killed]) {
    expect(trial.equal).toBe(true);
    // The area under the curve is the input, also when some of it was read twice.
    expect(ratesOf(trial, "input").reduce((sum, rate) => sum + rate * SAMPLE_EVERY, 0)).toBeCloseTo(INPUT_BYTES);
    expect(trial.samples.at(-1)?.output).toBeGreaterThan(INPUT_BYTES);
  }
  expect([normal.backups > 0, plain.backups, normal.lost, killed.lost > 0]).toEqual([true, 0, 0, true]);
  const lowest = (trial: SortTrial) => Math.min(...ratesOf(trial, "input"));
  expect([lowest(normal), lowest(killed) < 0]).toEqual([0, true]);
  // docs/mapreduce.md has these figures.
  expect([plain, killed].map(({ duration }) => increase(duration, normal.duration))).toEqual([
    "+52\u00a0%",
    "+35\u00a0%",
  ]);
  expect(plain.tail).toBeGreaterThan(normal.tail);
}, 60_000);

test("the verdict follows the measured times", () => {
  const times = { normal: 891, "no-backups": 1283, killed: 933 };
  expect([increase(1283, 891), increase(933, 891), increase(800, 891)]).toEqual([
    "+44\u00a0%",
    "+5\u00a0%",
    "−10\u00a0%",
  ]);
  expect(verdictOn("no-backups", times).isRight).toBe(true);
  expect(verdictOn("killed", times).isRight).toBe(false);
  expect(verdictOn("killed", { ...times, killed: 1500 }).isRight).toBe(true);
  expect(verdictOn("same", { ...times, killed: 1270 }).isRight).toBe(true);
});
