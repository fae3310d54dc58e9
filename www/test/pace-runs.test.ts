// The automatic speed in real runs: how many real seconds a user watches, at 60 frames a second.

import init, { Playground } from "@splitbrain/shared/internal/engine.js";
import { beforeAll, expect, test } from "vitest";
import { basePace, paced, stretchesOf } from "../src/model/pace.js";

beforeAll(() => init());

const FRAME_MS = 1_000 / 60;
const SEEDS = [1, 2, 3, 4, 5, 6];
const BUDGET_MS = 60_000;
const C1 = 3;

/** Opens a run of three servers and two clients that has had a leader for a while. */
function open(seed: number): Playground {
  const run = Playground.open({ ...Playground.defaultConfig(), seed, servers: 3, clients: 2, maxRaftState: 1_500 });
  run.runUntil(2_000_000, BUDGET_MS);
  return run;
}

/** Plays until `isOver` holds, and returns the real seconds. */
function watch(run: Playground, isOver: (now: number) => boolean): number {
  let now = run.frame().moment.at;
  let ahead = { from: now, until: 0, marks: run.marks(0) };
  let frames = 0;
  for (; !isOver(now); frames++) {
    if (ahead.until - now < 300_000) ahead = { ...run.ahead(now + 1_000_000, BUDGET_MS), from: now };
    const stretches = stretchesOf({ now, ahead, marks: run.marks(0), history: null, operations: run.operations(2) });
    now += paced(now, FRAME_MS, stretches, basePace(run.frame()));
    run.runUntil(now, BUDGET_MS);
  }
  return (frames * FRAME_MS) / 1_000;
}

test.each(SEEDS)("a put is seen travelling, and is answered within four seconds (seed %i)", (seed) => {
  const run = open(seed);
  run.act({ do: "put", client: C1, key: "x", value: "a" });
  const seconds = watch(run, () => !!run.operations(1)[0]?.returned);
  expect(seconds).toBeGreaterThan(1.5);
  expect(seconds).toBeLessThan(4);
});

test.each(SEEDS)("a crashed leader is replaced within five seconds, unless the vote splits (seed %i)", (seed) => {
  const run = open(seed);
  const term = () => Math.max(...run.frame().nodes.map(({ server }) => server?.term ?? 0));
  const oldTerm = term();
  run.act({ do: "crash", node: run.frame().leader ?? 0 });
  const seconds = watch(run, () => run.frame().leader !== null);
  expect(seconds).toBeGreaterThan(2);
  const splitVotes = term() - oldTerm - 1;
  expect(seconds).toBeLessThan(5 + 1.5 * splitVotes);
});

test("a steady load is neither a blur nor a crawl", () => {
  const run = open(1);
  for (const client of [C1, C1 + 1]) run.act({ do: "load", client, every: 60_000, keys: 5, writes: 600 });
  run.runUntil(3_000_000, BUDGET_MS);
  const seconds = watch(run, (now) => now > 5_000_000);
  const answers = run.operations(100).filter(({ returned }) => returned && returned.at > 3_000_000).length;
  expect(answers / seconds).toBeGreaterThan(1);
  expect(answers / seconds).toBeLessThan(6);
});
