// The base of the searches, through the workshop's searches. The workers are replaced by stand-ins.

import type { SearchBatch, SearchOptions } from "@splitbrain/shared/internal/extras.js";
import { beforeEach, expect, test, vi } from "vitest";
import { AssumptionsSearch } from "../src/features/addons/workshop/assumptions/search.js";
import { CounterexampleSearch } from "../src/features/addons/workshop/search/counterexample-search.js";

let fails: (seed: number, without: unknown) => boolean;
/** The number of runs in a batch that begins with this seed. */
let batchSize: (from: number) => number;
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
    searchProtocol: (_code: string, _nodes: number, options: SearchOptions) => answer(batchOf(options)),
    Shrinker: class {
      #actions = 1_000;
      constructor(readonly script: string) {}
      free = () => answer(undefined);
      acts = () => answer(this.#actions);
      tried = () => answer(0);
      advanceFor = () => answer(--this.#actions > minActions);
      result = () => answer({ acts: this.#actions, script: this.script, breached: ["links"] });
    },
  };
}

function batchOf({ from, count, step = 1, without }: SearchOptions): SearchBatch {
  const seeds = Array.from({ length: Math.min(count, batchSize(from)) }, (_, i) => from + i * step);
  const seed = seeds.find((one) => fails(one, without));
  const found = seed ? { seed, property: "agreement", why: "", script: `{"seed":${seed}}` } : null;
  return {
    runs: seed ? seeds.indexOf(seed) + 1 : seeds.length,
    givenUp: 0,
    discardedBy: [],
    outside: null,
    faults: [],
    found,
  };
}

const assumptions = ["links", "loss"].map((id) => ({ id, title: id, line: 1 }));
const subject = { code: "", nodes: 3, assumptions, properties: ["agreement"] };

beforeEach(() => {
  vi.stubGlobal("navigator", { hardwareConcurrency: 2 });
  vi.spyOn(performance, "now").mockReturnValue(0);
  fails = (seed) => seed === 9 || seed === 14;
  batchSize = (from) => (from % 2 === 1 ? 1 : 10);
  minActions = 998;
});

test("the counts of all workers add up, and the lowest failing seed is shrunk even if its worker is slow", async () => {
  const search = new CounterexampleSearch();
  expect(await search.begin(subject)).toMatchObject({ script: '{"seed":9}', before: 1_000, acts: 998 });
  expect(search).toMatchObject({ isRunning: false, result: { totals: { runs: 12 } } });
});

test("cancelling the shrinker keeps the smallest run so far", async () => {
  minActions = 0;
  const search = new CounterexampleSearch();
  const found = search.begin(subject);
  await vi.waitUntil(() => search.progress?.words.includes("→"));
  search.cancel();
  expect(search).toMatchObject({ isRunning: true, isStopping: true });
  expect((await found)?.acts).toBeGreaterThan(0);
});

test("cancelling before a counterexample is found stops at once, and keeps the counts", async () => {
  fails = () => false;
  const search = new CounterexampleSearch();
  const found = search.begin(subject);
  await vi.waitUntil(() => search.progress?.done);
  search.cancel();
  expect(await found).toBeUndefined();
  expect(search).toMatchObject({ isRunning: false, problem: null, result: { found: null } });
});

test("a longer search of the assumptions goes on with new seeds", async () => {
  fails = (seed, without) => without === "links" && seed === 3_999;
  batchSize = () => 300;
  const search = new AssumptionsSearch();
  const verdicts = () => search.result?.rows.map(({ verdict }) => verdict?.text);
  await search.begin(subject);
  expect(verdicts()).toEqual(Array(3).fill("no failure in 1,000 runs"));
  await search.resume();
  expect(verdicts()).toEqual(["no failure in 4,000 runs", "breaks without it", "no failure in 4,000 runs"]);
});
