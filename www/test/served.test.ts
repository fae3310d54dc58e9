import { expect, test } from "vitest";
import { inWords, rates } from "../src/features/timeline/served.js";

const service = { period: 20_000, answers: [0, 2, 1], average: [0, 40_000, 10_000], longest: [0, 50_000, 10_000] };

test("answers are told with the time that clients waited", () => {
  expect(inWords(service)).toBe("3 answers after 30 ms on average, at most 50 ms");
  expect(inWords({ period: 20_000, answers: [], average: [], longest: [] })).toMatch(/no client/);
});

test("a rate is for a second, also in a period that is not over", () => {
  expect(rates(service, 60_000)).toEqual([0, 100, 50]);
  expect(rates(service, 50_000)).toEqual([0, 100, 100]);
});
