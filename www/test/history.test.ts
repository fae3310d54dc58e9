import type { CheckedHistory, HistoryOperation } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { extentOf, fitsBars, operationStatesOf, pointsOf, windowAround } from "../src/model/history.js";

const operation = (process: number, called: number, returned: number | null): HistoryOperation => ({
  process,
  key: null,
  text: "read",
  reads: true,
  called,
  returned,
  line: null,
  origin: null,
});

test("a history reaches from the first call to the last call or answer", () => {
  expect(extentOf([operation(1, 0, 4), operation(1, 4, null), operation(0, 5, 6)])).toEqual([0, 6]);
  expect(extentOf([operation(1, 0, 4), operation(1, 9, null)])).toEqual([0, 9]);
  expect(extentOf([])).toEqual([0, 1]);
});

test("points lie within their operations and never go back along the order", () => {
  const operations = [operation(0, 0, 10), operation(1, 1, 4), operation(2, 2, null), operation(3, 5, 9)];
  const order = [1, 2, 0, 3];
  const points = pointsOf(order, operations, 12);
  order.forEach((place, i) => {
    const { called, returned } = operations[place] as HistoryOperation;
    expect(points[i]).toBeGreaterThanOrEqual(called);
    expect(points[i]).toBeLessThanOrEqual(returned ?? 12);
    expect(points[i]).toBeGreaterThanOrEqual(points[i - 1] ?? 0);
  });
});

test("who is placed, who is to blame and who was not looked at", () => {
  const operations = [0, 1, 2, 3, 4].map((i) => operation(i, i, i + 1));
  const judged: CheckedHistory = {
    model: "register",
    notes: [],
    doubt: null,
    shortage: null,
    verdict: "no",
    steps: 9,
    keys: [
      {
        key: null,
        operations: 5,
        verdict: "no",
        orders: [[1, 0], [0]],
        blamed: 2,
        unplaced: [2, 3],
        held: "1",
      },
    ],
  };
  expect(operationStatesOf(operations, judged)).toEqual({
    numbers: [2, 1, null, null, null],
    states: ["placed", "placed", "blamed", "unplaced", "open"],
  });
  expect(operationStatesOf(operations, null).states).toEqual(["open", "open", "open", "open", "open"]);
});

test("a window around an operation holds it and stays within the history", () => {
  expect(windowAround(operation(0, 100, 110), [0, 1000])).toEqual({ from: 75, to: 135 });
  expect(windowAround(operation(0, 0, null), [0, 1000])).toEqual({ from: 0, to: 1000 });
});

test("an order is drawn only if each operation can take effect within its bar", () => {
  const bars = [
    { called: 1, returned: 2 },
    { called: 3, returned: 4 },
    { called: 2, returned: null },
  ] as HistoryOperation[];
  expect(fitsBars([2, 0, 1], bars)).toBe(true);
  expect(fitsBars([0, 1, 2], bars)).toBe(true);
  expect(fitsBars([1, 0], bars)).toBe(false);
});
