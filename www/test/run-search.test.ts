// The base of the searches, through the workshop's search. The workers are replaced by stand-ins with prepared reports.

import type { HuntProgress } from "splitbrain/extras";
import { beforeEach, expect, test, vi } from "vitest";
import { CounterexampleSearch } from "../src/features/workshop/counterexample-search.js";

/** The reports of each seed. The last one repeats. */
let reports: Record<number, HuntProgress[]> = {};
/** The number of actions at which the shrinker is done. */
let minActions = 0;

vi.mock("../src/engine/extras.js", () => ({
  ExtrasWorker: class {
    #hasEnded = false;
    engine = {
      end: () => {
        this.#hasEnded = true;
      },
    };
    extras = fakeExtras(async (value) => {
      await new Promise((resolve) => setTimeout(resolve));
      if (this.#hasEnded) throw new Error("The worker has ended.");
      return value;
    });
  },
}));

function fakeExtras(answer: <T>(value: T) => Promise<T>) {
  return {
    allowPrograms: () => answer(undefined),
    Playground: { open: () => answer({}) },
    Hunt: class {
      readonly #left: HuntProgress[];
      constructor(_: unknown, seed: number) {
        this.#left = reports[seed] ?? [];
      }
      advance = () => answer(this.#left.length > 1 ? this.#left.shift() : this.#left[0]);
    },
    Smaller: class {
      #actions = 1_000;
      acts = () => answer(this.#actions);
      tried = () => answer(0);
      advanceFor = () => answer(--this.#actions > minActions);
      result = () => answer({ acts: this.#actions });
    },
  };
}

const nothingIn = (tried: number): HuntProgress => ({ tried, givenUp: 1, found: null, done: false });
const found = { property: "agreement", why: "", script: "{}" };

beforeEach(() => {
  vi.stubGlobal("navigator", { hardwareConcurrency: 2 });
  reports = { 1: [nothingIn(3), nothingIn(5)], 2: [nothingIn(4), { ...nothingIn(7), found, done: true }] };
});

test("the counts of all workers add up, and the counterexample of any worker is shrunk", async () => {
  minActions = 998;
  const search = new CounterexampleSearch();
  expect(await search.begin("", 3)).toMatchObject({ tried: 12, givenUp: 2, found: { before: 1_000, acts: 998 } });
  expect(search.isRunning).toBe(false);
});

test("cancelling the shrinker keeps the smallest run so far", async () => {
  minActions = 0;
  const search = new CounterexampleSearch();
  const result = search.begin("", 3);
  await vi.waitUntil(() => search.progress?.words.includes("→"));
  search.cancel();
  expect(search).toMatchObject({ isRunning: true, isStopping: true });
  expect((await result)?.found?.acts).toBeGreaterThan(0);
});

test("cancelling before a counterexample is found stops at once, without an error", async () => {
  reports = { 1: [nothingIn(1)], 2: [nothingIn(1)] };
  const search = new CounterexampleSearch();
  const result = search.begin("", 3);
  await vi.waitUntil(() => search.progress?.done);
  search.cancel();
  expect(await result).toBeUndefined();
  expect(search).toMatchObject({ isRunning: false, problem: null, result: null });
});
