import { expect, test } from "vitest";
import { shortNames } from "../src/features/addons/server-logs/drawn.js";
import { Squeezed } from "../src/features/addons/server-logs/squeeze.js";
import { along, type Scale } from "../src/features/run/diagram/picture.js";

const [MS, DAY] = [1_000, 86_400e6];
const ORIGIN = Date.UTC(2026, 2, 4, 9, 20) * 1000;

const squeezed = (at: number[], { origin = ORIGIN as number | null, hasClock = true } = {}) =>
  new Squeezed({ at, line: at.map((_, fact) => 10 * (fact + 1)), origin, hasClock });
const whole = ({ end }: Squeezed, width = 1000): Scale => ({
  from: 0,
  to: end,
  width,
  height: 300,
  down: false,
  lanes: 3,
});
const distances = ({ places }: Squeezed) => [...places].slice(1).map((place, i) => place - (places[i] as number));

/** Two elections of 20 ms, three days apart. */
const ELECTIONS = [0, 3 * DAY].flatMap((start) => [0, 2, 3, 12, 20].map((ms) => start + ms * MS));

test("elections that are days apart each get a good part of the picture, and the gap tells its length", () => {
  const axis = squeezed(ELECTIONS);
  expect((axis.places[4] as number) / axis.end).toBeGreaterThan(1 / 3);
  const [gap, ...others] = axis.gaps(whole(axis));
  expect(others).toEqual([]);
  expect(gap?.label).toBe("3 days");
  expect(gap?.from).toBeGreaterThan(axis.places[4] as number);
  expect(gap?.to).toBeLessThan(axis.places[5] as number);
});

test("a longer pause is never narrower, and lines with one time stamp stand apart", () => {
  const pauses = [0, 1, 500, 2 * MS, 19 * MS, 21 * MS, 5e6, DAY];
  const widths = distances(squeezed([0, ...pauses.map((_, i) => pauses.slice(0, i + 1).reduce((a, b) => a + b))]));
  expect(widths[0]).toBeGreaterThan(0);
  expect(widths).toEqual(widths.toSorted((a, b) => a - b));
  expect(widths[4]).toBeGreaterThan(widths[3] as number);
});

test("a log that is slow throughout has no gaps", () => {
  const axis = squeezed([0, 1, 2, 4, 5, 8, 9].map((seconds) => seconds * 1e6));
  expect(axis.gaps(whole(axis))).toEqual([]);
});

test("only the gaps in view are listed, and none when they would be hairs", () => {
  const axis = squeezed(Array.from({ length: 9_000 }, (_, i) => Math.floor(i / 3) * 1e6 + (i % 3) * MS));
  expect(axis.gaps(whole(axis))).toEqual([]);
  const [from = 0, to = 0] = [axis.places[301], axis.places[310]];
  expect(axis.gaps({ ...whole(axis), from, to }).map(({ label }) => label)).toEqual(["998 ms", "998 ms", "998 ms"]);
});

test("each tick stands at a fact, tells its real time, and has room", () => {
  const axis = squeezed(ELECTIONS);
  const ticks = axis.ticks(whole(axis));
  expect(ticks[0]?.label).toBe("03-04 09:20:00.000");
  expect(ticks.at(-1)?.label).toMatch(/^03-07 09:20:00\.0\d\d$/);
  for (const { at, label } of ticks) expect(label).toBe(axis.clock(axis.places.indexOf(at), "day"));
  const pixels = ticks.map(({ at }) => along(whole(axis), at));
  for (const [i, pixel] of pixels.slice(1).entries()) expect(pixel - (pixels[i] as number)).toBeGreaterThan(110);
  expect([...axis.places].map((place) => axis.real(place))).toEqual(ELECTIONS);
});

test("the axis shows no more of a clock than the log has", () => {
  expect(squeezed(ELECTIONS).clock(1, "date")).toBe("2026-03-04 09:20:00.002");
  expect(squeezed(ELECTIONS, { origin: 3_600_000_000 }).clock(1, "date")).toBe("01:00:00.002");
  expect(squeezed([0, 300], { origin: 3_600_000_800 }).clock(1)).toBe("01:00:00.001");
  expect(squeezed(ELECTIONS, { origin: null }).clock(3)).toBe("0.012 s");
  const withoutClock = squeezed(ELECTIONS, { hasClock: false });
  expect(withoutClock.clock(3)).toBe("line 40");
  expect(new Set(distances(withoutClock)).size).toBe(1);
});

test("short names of servers still tell them apart", () => {
  expect(shortNames(["f4a4c2d1", "5cae0b77"], 5)).toEqual(["f4a4…", "5cae…"]);
  expect(shortNames(["consul-server-1", "consul-server-2"], 5)).toEqual(["…er-1", "…er-2"]);
});
