import type { RandomRun } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { decisive, outcomes, turningPoint, violations } from "../src/model/outcomes.js";

const run = (seed: number, leader: number | null, waited: number, property?: string): RandomRun => ({
  seed,
  leader,
  answers: 1,
  waited,
  broken: property ? { property, sentence: "", why: `in ${seed}`, at: 1, step: 1 } : null,
});

test("runs that end alike are counted together, and one with a violation is not counted", () => {
  const runs = [
    run(7, 2, 50_000),
    run(3, 0, 2_000_000),
    run(4, 2, 99_999),
    run(5, null, 100_000),
    run(1, 2, 0, "same-state"),
  ];
  expect(outcomes(runs)).toEqual([
    { about: "leader", which: 2, hits: 2, seed: 4 },
    { about: "leader", which: 0, hits: 1, seed: 3 },
    { about: "leader", which: null, hits: 1, seed: 5 },
    { about: "wait", which: 0, hits: 2, seed: 4 },
    { about: "wait", which: 1, hits: 1, seed: 5 },
    { about: "wait", which: 2, hits: 1, seed: 3 },
  ]);
});

test("a violated property has the reason from the run with the lowest seed", () => {
  const runs = [run(9, 0, 0, "exactly-once"), run(2, 0, 0, "exactly-once"), run(1, 0, 0, "same-state")];
  expect(violations(runs).map(({ property, hits, seed, why }) => [property, hits, seed, why])).toEqual([
    ["exactly-once", 2, 2, "in 2"],
    ["same-state", 1, 1, "in 1"],
  ]);
});

const samples = (...all: [number, number][]) => all.map(([step, seen]) => ({ step, share: { seen } }));

test("the search for the decisive step goes on where the share last passes a half", () => {
  expect(turningPoint(samples([0, 10], [40, 700], [80, 300], [120, 900]))).toEqual([80, 120]);
  expect(turningPoint(samples([0, 10], [80, 300], [81, 900]))).toBeNull();
  expect(decisive(samples([0, 10], [80, 300], [81, 900]))?.step).toBe(81);
  // Nothing to look for: all runs of the beginning fail, or hardly any does until the end.
  expect(turningPoint(samples([0, 600], [80, 900]))).toBeNull();
  expect(turningPoint(samples([0, 10], [80, 20]))).toBeNull();
  expect(decisive(samples([0, 10], [80, 20]))).toBeNull();
});
