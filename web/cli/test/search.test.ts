// The result of `splitbrain search` does not depend on the order in which its workers answer.

import type { SearchBatch } from "@splitbrain/shared/internal/extras.js";
import { NO_RUNS } from "@splitbrain/shared/search-verdict.js";
import { expect, test } from "vitest";
import { type BatchAnswer, Batches } from "../src/addons/workshop/batches.js";

const passed = (runs: number): SearchBatch => ({ ...NO_RUNS, discardedBy: [], faults: [], runs, found: null });
const failed = (runs: number, seed: number) => ({
  ...passed(runs),
  found: { seed, property: "p", why: "", script: "" },
});
const TIMEOUT = { unfinished: "timeout", why: "" } as const;

const orders = (items: readonly number[]): number[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((one) => orders(items.filter((x) => x !== one)).map((rest) => [one, ...rest]));

test.each<[string, BatchAnswer[], number]>([
  ["the lowest failing seed wins", [passed(10), failed(3, 13), TIMEOUT, failed(1, 31)], 13],
  ["nothing after a batch without an answer counts", [passed(10), TIMEOUT, failed(1, 21), passed(10)], 10],
])("%s, in every order of the answers", (_, answers, runs) => {
  for (const order of orders([0, 1, 2, 3])) {
    const batches = new Batches({ from: 1, step: 1, count: 40 });
    for (const [done, index] of order.entries()) {
      batches.record({ from: 1 + 10 * index, step: 1, count: 10 }, answers[index] as BatchAnswer);
      expect(batches.isDecided).toBe(done >= Math.max(order.indexOf(0), order.indexOf(1)));
    }
    expect([batches.totals.runs, batches.last?.answer]).toEqual([runs, answers[1]]);
  }
});
