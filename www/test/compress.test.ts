import type { OperationInterval } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test } from "vitest";
import { barOfOperation, followedBar, stillKnown } from "../src/features/analysis/timeline/bars.js";
import { compress, pageStart, windowOf } from "../src/features/analysis/timeline/compress.js";
import { forVisible, linear, timeAt, xOf } from "../src/features/analysis/timeline/scale.js";

/** Operations of 50 ms, one every `apart` microseconds. */
const every = (apart: number, length: number) =>
  Array.from({ length }, (_, i) => ({ from: (i + 1) * apart, to: (i + 1) * apart + 50_000 }));

describe("the compressed scale", () => {
  test("six operations in a minute fit on a screen, and each has room for its text", () => {
    const bars = every(9_000_000, 6);
    const scale = compress(bars, [], 0, 60_000_000);
    expect(scale.right).toBeLessThan(1_100);
    for (const { from, to } of bars) expect(xOf(scale, to) - xOf(scale, from)).toBeGreaterThan(90);
  });

  test("it keeps the order of all times, and a pixel leads back to its time", () => {
    const bars = [...every(70_000, 9), { from: 100_000, to: null }, { from: 70_000, to: 70_000 }];
    const scale = compress(bars, [300_000], 0, 2_000_000);
    for (let at = 0; at < 2_000_000; at += 7_001) {
      expect(xOf(scale, at + 1)).toBeGreaterThan(xOf(scale, at));
      expect(timeAt(scale, xOf(scale, at))).toBe(at);
    }
  });

  test("the window always has the present, and stands still most of the time", () => {
    const bars = every(60_000, 200);
    let [start, turns] = [0, 0];
    for (let now = 0; now < 12_000_000; now += 10_000) {
      const whole = compress(bars, [], 0, now);
      const next = pageStart(whole, start, now, 1_000);
      if (next !== start) turns++;
      start = next;
      const window = windowOf(whole, start, 60, 1_060, 1);
      expect(window.start <= now && now - window.end < 500, `${now} µs`).toBe(true);
      expect(xOf(window, now)).toBeLessThanOrEqual(1_060);
    }
    expect(turns).toBeGreaterThan(10);
    expect(turns).toBeLessThan(100);
  });
});

test("of a million marks, no more are visited than the axis has pixels", () => {
  const times = Array.from({ length: 1_000_000 }, (_, i) => i);
  const xs: number[] = [];
  forVisible(
    times,
    (at) => at,
    linear(0, 900, 1_000_000),
    3,
    (_, x) => xs.push(x),
  );
  expect(xs.length).toBeGreaterThan(290);
  expect(xs.length).toBeLessThan(305);
});

describe("the bars of operations", () => {
  const operation = (number: number, more: Partial<OperationInterval> = {}): OperationInterval => ({
    ...{
      client: 3,
      incarnation: 1,
      number,
      text: "get x",
      asked: false,
      abandoned: null,
      point: null,
      unexplained: false,
    },
    retries: [],
    called: { at: number * 100, step: number },
    returned: { at: number * 100 + 50, step: number, kind: "value", reply: "a" },
    ...more,
  });

  test("a bar has its answer, is open while it waits, and is marked if it is the violation", () => {
    expect(barOfOperation(operation(1), null)).toMatchObject({ text: 'get x → "a"', to: 150, tone: "plain" });
    expect(barOfOperation(operation(1, { returned: null }), null)).toMatchObject({ text: "get x", to: null });
    expect(barOfOperation(operation(1), operation(1)).tone).toBe("broken");
    expect(barOfOperation(operation(1), operation(2)).tone).toBe("plain");
  });

  test("with no followed operation, the user's newest one up to now is highlighted", () => {
    const bars = [1, 2, 3, 4].map((n) => barOfOperation(operation(n, { asked: n % 2 === 0 }), null));
    expect(followedBar(bars, null, { operations: [], now: 350 })).toBe(bars[1]);
    expect(followedBar(bars, { client: 3, number: 1 }, { operations: [], now: 350 })).toBe(bars[0]);
    expect(followedBar(bars, { client: 3, number: 1, incarnation: 2 }, { operations: [], now: 350 })).toBeUndefined();
  });

  test("later bars are kept after going back, but only where the list is complete", () => {
    const known = { bars: [], from: 100, until: 900 };
    expect([50, 500, 900].map((now) => stillKnown(known, now))).toEqual([null, known, null]);
  });
});
