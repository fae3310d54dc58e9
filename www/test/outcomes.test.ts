import type { Future } from "splitbrain/extras";
import { expect, test } from "vitest";
import { decisive, found, outcomes, turningPoint } from "../src/model/outcomes.js";

const future = (seed: number, leader: number | null, waited: number, property?: string): Future => ({
  seed,
  leader,
  answers: 1,
  waited,
  broken: property ? { property, sentence: "", why: `in ${seed}`, at: 1, step: 1 } : null,
});

test("futures that end alike are counted together, and one that broke a property has no end", () => {
  const futures = [
    future(7, 2, 50_000),
    future(3, 0, 2_000_000),
    future(4, 2, 99_999),
    future(5, null, 100_000),
    future(1, 2, 0, "same-state"),
  ];
  expect(outcomes(futures)).toEqual([
    { about: "leader", which: 2, hits: 2, seed: 4 },
    { about: "leader", which: 0, hits: 1, seed: 3 },
    { about: "leader", which: null, hits: 1, seed: 5 },
    { about: "wait", which: 0, hits: 2, seed: 4 },
    { about: "wait", which: 1, hits: 1, seed: 5 },
    { about: "wait", which: 2, hits: 1, seed: 3 },
  ]);
});

test("a broken property is told as it was broken in the future with the lowest seed", () => {
  const futures = [future(9, 0, 0, "exactly-once"), future(2, 0, 0, "exactly-once"), future(1, 0, 0, "same-state")];
  expect(found(futures).map(({ property, hits, seed, why }) => [property, hits, seed, why])).toEqual([
    ["exactly-once", 2, 2, "in 2"],
    ["same-state", 1, 1, "in 1"],
  ]);
});

const chances = (...all: [number, number][]) => all.map(([step, seen]) => ({ step, share: { seen } }));

test("the search for the decisive step goes on where the share last passes a half", () => {
  expect(turningPoint(chances([0, 10], [40, 700], [80, 300], [120, 900]))).toEqual([80, 120]);
  expect(turningPoint(chances([0, 10], [80, 300], [81, 900]))).toBeNull();
  expect(decisive(chances([0, 10], [80, 300], [81, 900]))?.step).toBe(81);
  // Nothing to look for: all futures of the beginning fail, or hardly any does until the end.
  expect(turningPoint(chances([0, 600], [80, 900]))).toBeNull();
  expect(turningPoint(chances([0, 10], [80, 20]))).toBeNull();
  expect(decisive(chances([0, 10], [80, 20]))).toBeNull();
});
