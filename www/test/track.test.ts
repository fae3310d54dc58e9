import type { Action, Config } from "@splitbrain/shared/internal/engine.js";
import type { Recorded } from "@splitbrain/shared/saved-run.js";
import { expect, test } from "vitest";
import { type Cluster, moved, periods } from "../src/features/analysis/timeline/periods.js";

const cluster: Cluster = {
  config: { latency: [1000, 2000], loss: 0, diskLatency: [500, 900] } as unknown as Config,
  nodes: [0, 1, 2],
  name: (node) => `S${node + 1}`,
};
const run = (...acts: [number, Action][]): Recorded[] => acts.map(([at, act]) => ({ at, after: at / 10, act }));
const periodsOf = (acts: Recorded[]) => periods(acts, cluster).map(({ text, at, until }) => [text, at, until]);

test("a fault lasts until what it broke is repaired or broken in another way", () => {
  expect(
    periodsOf(
      run(
        [10, { do: "crash", node: 1 }],
        [20, { do: "pause", node: 0 }],
        [30, { do: "restart", node: 1 }],
        [40, { do: "crash", node: 0 }],
      ),
    ),
  ).toEqual([
    ["S2 crashed", 10, 30],
    ["S1 paused", 20, 40],
    ["S1 crashed", 40, null],
  ]);
});

test("a partition lasts until its links are open or another one takes their place", () => {
  const partition = (...groups: number[][]): Action => ({ do: "partition", groups });
  expect(periodsOf(run([10, partition([0], [1, 2])], [20, partition([0, 1], [2])], [30, { do: "heal" }]))).toEqual([
    ["S1 | S2 S3", 10, 20],
    ["S1 S2 | S3", 20, 30],
  ]);
  const open = (from: number, to: number): Action => ({ do: "link", from, to, state: "open" });
  const opened = [open(0, 1), open(1, 0), open(0, 2), open(2, 0)].map((act): [number, Action] => [50, act]);
  expect(periodsOf(run([10, { do: "isolate", node: 0 }], ...opened))).toEqual([["S1 cut off", 10, 50]]);
});

test("links that are cut at once are one fault, and so is their bad quality until it is as configured", () => {
  const cut = (from: number, to: number): Action => ({ do: "link", from, to, state: "cut" });
  const slow: Action = { do: "quality", from: null, to: null, latency: [5000, 9000] } as Action;
  const usual: Action = { do: "quality", from: null, to: null, latency: [1000, 2000], loss: 0 } as Action;
  expect(periodsOf(run([10, cut(0, 1)], [10, cut(1, 0)], [20, slow], [30, { do: "heal" }], [40, usual]))).toEqual([
    ["2 directions cut", 10, 30],
    ["Links slow", 20, 40],
  ]);
});

const savedRun = (acts: Recorded[]) =>
  JSON.stringify({ splitbrain: 2, acts, fingerprint: "x", saved: { at: 1, step: 1 } });
const LATE = Number.MAX_SAFE_INTEGER;

test("a moved fault keeps its place in time, whatever the steps are numbered there", () => {
  const acts = run(
    [10, { do: "heal" }],
    [20, { do: "crash", node: 1 }],
    [30, { do: "heal" }],
    [40, { do: "restart", node: 1 }],
  );
  const [crash] = periods(acts, cluster);
  if (!crash) throw new Error("there is a crash");
  const { json, from } = moved(savedRun(acts), crash, { at: 35, until: 55 }, 100);
  expect(from).toBe(20);
  const run2 = JSON.parse(json);
  expect(run2).toEqual({
    splitbrain: 2,
    saved: { at: 100, step: LATE },
    acts: [
      { at: 10, after: 1, act: { do: "heal" } },
      { at: 30, after: LATE, act: { do: "heal" } },
      { at: 35, after: LATE, act: { do: "crash", node: 1 } },
      { at: 55, after: LATE, act: { do: "restart", node: 1 } },
    ],
  });
});

test("a removed fault takes its end with it, and what was done to single messages after it", () => {
  const flight: Action = { do: "flight", flight: 7, fate: "drop" };
  const acts = run(
    [10, flight],
    [20, { do: "crash", node: 1 }],
    [30, flight],
    [40, { do: "restart", node: 1 }],
    [50, { do: "heal" }],
  );
  const [crash] = periods(acts, cluster);
  if (!crash) throw new Error("there is a crash");
  const { json, from, left } = moved(savedRun(acts), crash, null, 100);
  expect([from, JSON.parse(json).acts.map(({ at }: Recorded) => at)]).toEqual([20, [10, 50]]);
  expect(left).toBe(1);
});

test("a removed fault leaves the end of another one", () => {
  const acts = run(
    [10, { do: "isolate", node: 0 }],
    [20, { do: "link", from: 1, to: 2, state: "cut" }],
    [30, { do: "heal" }],
  );
  const [isolated] = periods(acts, cluster);
  if (!isolated) throw new Error("there is a server alone");
  const { json } = moved(savedRun(acts), isolated, null, 100);
  expect(periodsOf(JSON.parse(json).acts)).toEqual([["S2 → S3 cut", 20, 30]]);
});

test("a fault without an end gets one", () => {
  const acts = run([20, { do: "crash", node: 1 }]);
  const [crash] = periods(acts, cluster);
  if (!crash) throw new Error("there is a crash");
  const { json, from } = moved(savedRun(acts), crash, { at: 20, until: 60 }, 100);
  expect([from, JSON.parse(json).acts.at(-1)]).toEqual([60, { at: 60, after: LATE, act: { do: "restart", node: 1 } }]);
});
