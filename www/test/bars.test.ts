import { describe, expect, test } from "vitest";
import {
  firstUntil,
  lanesOf,
  limitsOf,
  nearest,
  nearestInNextLane,
  nextInTime,
  revealed,
} from "../src/ui/bar-chart/bars.js";
import { panned, zoomed } from "../src/ui/bar-chart/window.js";

const item = (process: number, called: number, returned: number | null) => ({ process, called, returned });

describe("lanes", () => {
  const lanes = lanesOf([item(1, 0, 4), item(0, 1, 3), item(1, 4, null), item(0, 5, 6), item(1, 9, 10)]);

  test("a process has one lane, and another while its bars overlap", () => {
    expect(lanes.map(({ process, bars }) => [process, bars.map((bar) => bar.place)])).toEqual([
      [0, [1, 3]],
      [1, [0, 2]],
      [1, [4]],
    ]);
  });

  test("the first bar in a window is found among many", () => {
    const bars = lanesOf(Array.from({ length: 1000 }, (_, i) => item(0, i * 10, i * 10 + 5)))[0]?.bars ?? [];
    expect([-5, 505, 506, 99_999].map((at) => firstUntil(bars, at))).toEqual([0, 50, 51, 1000]);
  });

  test("a press chooses the nearest bar within reach", () => {
    const [, lane, last] = lanesOf([item(9, 1, 3), item(10, 0, 4), item(10, 4, 8), item(10, 6, null)]);
    expect(nearest(lane, 3.9, 9, 1)?.place).toBe(1);
    expect(nearest(lane, 4.2, 9, 1)?.place).toBe(2);
    expect(nearest(lane, 8.5, 9, 1)?.place).toBe(2);
    expect(nearest(lane, 9.5, 9, 1)).toBeNull();
    // A bar without an end reaches to the time shown.
    expect(nearest(last, 8.9, 9, 0)?.place).toBe(3);
    expect(nearest(last, 12, 9, 1)).toBeNull();
    expect(nearest(undefined, 1, 9, 5)).toBeNull();
  });

  test("arrow keys go to the next bar in time, and to the nearest one in another lane", () => {
    expect([nextInTime(4, null, 1), nextInTime(4, null, -1), nextInTime(4, 3, 1), nextInTime(0, null, 1)]).toEqual([
      0,
      3,
      3,
      null,
    ]);
    expect(nearestInNextLane(lanes, 1, 1)).toBe(0);
    expect(nearestInNextLane(lanes, 2, -1)).toBe(3);
    expect(nearestInNextLane(lanes, 4, 1)).toBe(4);
    expect(nearestInNextLane([...lanes, { process: 2, bars: [] }, ...lanesOf([item(3, 0, 1)])], 4, 1)).toBe(0);
  });
});

test("a window never leaves the extent", () => {
  const extent = limitsOf([0, 100_000]);
  expect(zoomed(extent, extent, 0.5)).toEqual({ from: 25_000, to: 75_000 });
  expect(zoomed(extent, extent, 0.5, 0)).toEqual({ from: 0, to: 50_000 });
  expect(zoomed({ from: 25_000, to: 75_000 }, extent, 4)).toEqual({ from: 0, to: 100_000 });
  expect(zoomed({ from: 50_000, to: 50_001 }, extent, 0.5)).toEqual({ from: 50_000, to: 50_001 });
  expect(panned({ from: 0, to: 50_000 }, extent, -10)).toEqual({ from: 0, to: 50_000 });
  expect(panned({ from: 0, to: 50_000 }, extent, 90_000)).toEqual({ from: 50_000, to: 100_000 });
  expect(panned(extent, extent, 5)).toEqual({ from: 0, to: 100_000 });
  const bar = { place: 0, from: 40_000, to: 44_000 };
  expect(revealed({ from: 0, to: 10_000 }, extent, bar)).toEqual({ from: 34_000, to: 44_000 });
  expect(revealed({ from: 50_000, to: 60_000 }, extent, bar)).toEqual({ from: 40_000, to: 50_000 });
  expect(revealed(extent, extent, bar)).toBe(extent);
});
