import init, { type Config, JobReader, Playground } from "@splitbrain/shared/internal/extras.js";
import { appOf, type Example, exampleNamed } from "@splitbrain/shared/jobs/programs.js";
import { madeUpFiles, sampleNamed } from "@splitbrain/shared/jobs/samples.js";
import { inputsOf } from "@splitbrain/shared/jobs/splits.js";
import { beforeAll, expect, test } from "vitest";
import { headlineOf } from "../src/features/mapreduce/follow/sentence.js";
import { excerpt, stepsOf } from "../src/features/mapreduce/follow/steps.js";
import type { Flow, FlowJob, Lineage } from "../src/model/job.js";
import type { View } from "../src/model/view.js";

beforeAll(() => init());

/** Submits an example on its own input, and returns ways to drive the run and to read about a key. */
function submitted(name: string, combine = false, config: Partial<Config> = {}) {
  const example = exampleNamed(name) as Example;
  const { records, sample } = example;
  const run = Playground.open({ servers: 0, clients: 0, workers: 3, seed: 1, ...config });
  const inputs = inputsOf(madeUpFiles(sample) ?? [], { records, example });
  run.submit({ app: appOf(example), records, combine, reduceTasks: sampleNamed(sample).reduceTasks, inputs });
  const flow = () => new JobReader().flow(run) as Flow;
  const until = (isThere: (flow: Flow) => unknown) => {
    while (!isThere(flow())) run.step();
  };
  const about = (key: string, change: Partial<Lineage> = {}) => {
    const view = { frame: run.frame(), flow: flow() } as unknown as View;
    const lineage = { ...new JobReader().lineage(run, key, 60_000)?.lineage, ...change } as Lineage;
    const steps = stepsOf(lineage, flow().job as FlowJob, view);
    const rows = steps.map((step) => step.rows?.map(({ label = "", parts }) => `${label} ${parts.join("")}`.trim()));
    return { headline: headlineOf(lineage, view), steps, rows };
  };
  return { run, flow, until, about, finish: () => until(({ job }) => job?.phase === "done") };
}

test("a key's path has the shuffle settings, and credits their partitioner", () => {
  const job = submitted("word-count");
  job.finish();
  const partition = { by: "program", reduces: 2, reduce: 0, hashed: null, hash: null, firstByte: null } as const;
  const { steps } = job.about("whale", { partition, shuffle: ["The key is the first 2 fields."] });
  expect(steps.slice(2, 4).map(({ text }) => text)).toEqual([
    "Hadoop's partitioner picks one of 2 reduce tasks.",
    "The key is the first 2 fields.",
  ]);
});

test("a word goes from its lines to its output line", () => {
  const job = submitted("word-count", true);
  job.finish();
  const { headline, steps, rows } = job.about("whale");
  expect(headline?.text).toBe("All 3 combined “whale” pairs meet in reduce 0, which writes “whale\u00a04”.");
  expect(rows).toMatchInlineSnapshot(`
    [
      [
        "a.txt:1 the whale dives",
        "b.txt:1 a whale sings",
        "b.txt:2 a whale sleeps",
        "c.txt:2 the whale",
      ],
      [
        "map 0 (whale, 1)",
        "map 1 (whale, 1) ×2 → (whale, 2)",
        "map 2 (whale, 1)",
      ],
      [
        "hash("whale") = 1728053750",
        "1728053750 mod 2 = 0",
      ],
      [
        "whale [1, 2, 1]",
      ],
      [
        "mr-out-0:5 whale 4",
      ],
    ]
  `);
  expect(steps[1]?.conclusion).toContain("3 pairs instead of 4");
  expect(job.about("ship").steps[1]?.conclusion).toContain("saved nothing");
  expect(job.about("Whale").headline?.text).toBe("No map task emitted “Whale”.");
});

test("a step that has not happened says so", () => {
  const job = submitted("word-count");
  const reached = () => job.about("whale").steps.map(({ isReached }) => isReached);
  job.until(({ job }) => job?.phase === "map");
  expect(reached()).toEqual([false, false, false, false, false]);
  job.until(({ maps }) => maps.some(({ output }) => output));
  expect(reached()).toEqual([true, true, true, false, false]);
  expect(job.about("whale").headline?.text).toMatch(/^So far, 1 map task has emitted/);
  job.until(({ reduces }) => reduces[0]?.attempts[0]?.activity?.stage === "computing");
  expect(reached()).toEqual([true, true, true, true, false]);
  expect(job.about("whale").steps[4]?.text).toMatch(/^Not yet/);
});

test("a crashed attempt is named, with the attempt that counted in its place", () => {
  const job = submitted("word-count");
  job.until(({ maps }) => maps[1]?.attempts[0]?.temporary);
  job.run.act({ do: "crash", node: job.flow().maps[1]?.attempts[0]?.worker ?? -1 });
  expect(job.about("whale").steps[1]?.interruptions).toEqual([
    expect.stringMatching(/crashed during map 1.*never renamed.*must run again/),
  ]);
  job.finish();
  const { headline, steps } = job.about("whale");
  expect(headline?.hint).toMatch(
    /^W\d crashed during map 1.* Only attempt 2, on W\d, was committed, so nothing is counted twice\.$/,
  );
  expect(steps[1]?.rows?.[1]?.by).toMatch(/^W\d, attempt 2$/);
  // Map 1 did not emit this key.
  expect(job.about("ship").steps[1]?.interruptions).toEqual([]);
});

test.each([
  ["sort", "Ahab", ['code("A") = 65', "floor(65 × 2 / 128) = 1"]],
  [
    "url-frequency",
    "http://wiki.example/Raft",
    [expect.stringMatching(/^hash\("wiki.example"\)/), expect.stringMatching(/mod 4 = 1$/)],
  ],
])("%s shows its own arithmetic", (name, key, arithmetic) => {
  const job = submitted(name);
  job.run.runUntil(20e6, 60_000);
  expect(job.about(key).rows[2]).toEqual(arithmetic);
});

test("a long line is cut around the key", () => {
  expect(
    excerpt("a b a", [
      [0, 1],
      [4, 5],
    ]),
  ).toEqual(["", "a", " b ", "a", ""]);
  expect(
    excerpt(`${"x".repeat(99)}key${"y".repeat(99)}key`, [
      [99, 102],
      [201, 204],
    ]),
  ).toEqual([`…${"x".repeat(14)}`, "key", `${"y".repeat(16)}…`]);
});
