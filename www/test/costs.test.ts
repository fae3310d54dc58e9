import type { RandomRun } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { costsOf } from "../src/features/analysis/search/costs.js";

const randomRun = (messages: number, requests: number, median: number, more: Partial<RandomRun> = {}) =>
  ({
    seed: 1,
    leader: null,
    answers: requests,
    waited: 0,
    broken: null,
    costs: { requests, messages, median },
    ...more,
  }) as RandomRun;

test("the costs of a protocol are the medians of the random runs that violated no property", () => {
  const broken = { property: "p", sentence: "p", why: "", at: 1, step: 1 };
  const all = [
    randomRun(90, 3, 500),
    randomRun(10, 2, 100),
    randomRun(40, 2, 300),
    randomRun(1, 1, 1, { broken }),
    randomRun(2, 1, 1, { broken }),
  ];
  expect(costsOf(all)).toEqual({ messages: 40, perRequest: 20, waited: 300 });
  expect(costsOf(all.slice(3))).toBeNull();
});

test("without requests there is no figure for a request", () => {
  expect(costsOf([randomRun(7, 0, 0)])).toEqual({ messages: 7, perRequest: null, waited: null });
});
