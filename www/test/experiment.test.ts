// The experiments, on the real engine. Each must show what its page says.

import * as engine from "@splitbrain/shared/internal/extras.js";
import { inputFile, inputsOf } from "@splitbrain/shared/jobs/splits.js";
import { expect, test, vi } from "vitest";
import { medianOf, pointsOf } from "../src/features/analysis/experiment/points.js";
import { COMBINER, configured, SERVERS, splitSize, WORKERS } from "../src/features/analysis/experiment/settings.js";
import { measure, record } from "../src/model/measurements/play.js";
import type { ElectionSetup, JobSetup, Metric, ServiceSetup, Setup } from "../src/model/measurements/setup.js";
import { experimentNamed, measured, planOf } from "./experiments.js";

vi.setConfig({ testTimeout: 120_000 });

const setupOf = async <S extends Setup>(name: string, value: string) =>
  pointsOf(await planOf(name, [value]))[0]?.setup as S;

/** Returns the figure of each point with seed 1; NaN for a failure. */
const curveOf = async (name: string, metric: Metric, values?: string[]) =>
  measured(await planOf(name, values)).map((point) => medianOf(point, metric) ?? NaN);

/** Opens a run as a click does. */
function opened(setup: Setup, seed: number) {
  const savedRun = record(engine, setup, seed);
  const run = engine.Playground.fromScript(savedRun, [], false);
  const { at, step } = JSON.parse(savedRun).saved;
  run.seek(at, step);
  return run;
}

test.each(["150–300", "12–24", "12–12"])(
  "at %s ms the leader of term 1 crashes, and its followers' logs differ only if they should",
  async (range) => {
    const setup = await setupOf<ElectionSetup>("election-timeouts", range);
    for (const logsDiffer of [true, false])
      for (let seed = 1; seed <= 3; seed++) {
        const [old, ...followers] = opened({ ...setup, logsDiffer }, seed).frame().nodes;
        expect(old?.status).toBe("down");
        expect(old?.durable?.term).toBe(1);
        expect(followers.map(({ server }) => server?.lastIndex)).toEqual(logsDiffer ? [1, 2, 3, 4] : [4, 4, 4, 4]);
      }
  },
);

test("a saved run replays to a leader at exactly the measured time, and only a long log wins", async () => {
  const setup = await setupOf("election-timeouts", "150–160");
  for (let seed = 1; seed <= 20; seed++) {
    const { downtime = NaN, terms = NaN } = measure(engine, setup, seed).figures ?? {};
    const replay = opened(setup, seed);
    const electedAt = replay.frame().moment.at + downtime;
    replay.seek(electedAt - 1);
    expect(replay.frame().leader).toBeNull();
    replay.seek(electedAt);
    const { leader, nodes } = replay.frame();
    expect([3, 4]).toContain(leader);
    expect(nodes[leader ?? 0]?.server?.term).toBe(1 + terms);
  }
});

test("the question on timeouts gets its verdict from the runs", async () => {
  const verdict = experimentNamed("election-timeouts").question?.judge(measured(await planOf("election-timeouts"), 9));
  expect(verdict?.right).toBe(2);
  expect(verdict?.because).toMatch(/150–150 ms took over 10 s, .* 150–300 ms took \d+ ms/);
});

test("many clients are faster than one, above all with batching, and the figures obey Little's law", async () => {
  const points = measured(await planOf("clients", ["1", "100"]));
  const [one = NaN, many = NaN, , unbatched = NaN] = points.map((point) => medianOf(point, "throughput"));
  expect(many).toBeGreaterThan(30 * one);
  expect(unbatched).toBeLessThan(3 * one);
  for (const { value, measurements } of points) {
    const { throughput = NaN, median = NaN } = measurements[0]?.figures ?? {};
    expect(Math.abs((throughput * median) / 1e6 / Number(value) - 1)).toBeLessThan(0.1);
  }
});

test("large batches do not distort the throughput: it is within 10 % of the longer run in docs/reference/costs.md", async () => {
  const setup = await setupOf("clients", "1000");
  for (const seed of [1, 2, 3])
    expect(Math.abs((measure(engine, setup, seed).figures?.throughput ?? NaN) / 74_000 - 1)).toBeLessThan(0.1);
});

test("more servers are slower", async () => {
  const [three = NaN, nine = NaN] = await curveOf("servers", "throughput", ["3", "9"]);
  expect(nine).toBeLessThan(three / 2);
});

test("slow followers cost nothing until the majority needs one", async () => {
  const [none = NaN, two, three] = await curveOf("slow-follower", "median", ["0", "2", "3"]);
  expect(two).toBeLessThan(1.1 * none);
  expect(three).toBeGreaterThan(98_000);
});

test.each([
  ["reads", [73, 73, 0, 0, 85 + 85, 85 + 85, 85, 0]],
  ["leader", [85, 73 + 108, 85 + 153, 171 + 171, 121 + 174]],
])("the latencies of %s are sums of the round trips between regions", async (name, sums) => {
  const medians = await curveOf(name, "median");
  for (const [i, sum] of sums.entries())
    expect(Math.abs((medians[i] ?? NaN) / 1000 - sum), `${i}`).toBeLessThan(2 + sum / 40);
});

test("across continents a short timeout gives no answer, and its run opens all the same", async () => {
  const setup = await setupOf("continents", "25–50");
  expect(measure(engine, setup, 1)).toEqual({ seed: 1, failure: "no request was answered in the whole minute" });
  expect(opened(setup, 1).frame().nodes[0]?.server?.term).toBeGreaterThan(100);
});

test("a violated property, a refused setting and a region without a server are failures", async () => {
  const setup = await setupOf<ServiceSetup>("leader", "Japan East");
  const failures: [Setup, RegExp][] = [
    [configured({ ...setup, clients: 10, writes: 500 }, { without: ["entries-persisted"] }), /was violated/],
    [configured(setup, { loss: 1000 }), /no request was answered for 20 s/],
    [configured(setup, { servers: 500 }), /500/],
    [SERVERS.apply(setup, "3"), /no server is in Japan East/],
  ];
  for (const [wrong, why] of failures)
    expect(measure(engine, wrong, 1)).toEqual({ seed: 1, failure: expect.stringMatching(why) });
});

test("locality saves more on a slower network", async () => {
  const [near = NaN, nearFast = NaN, far = NaN, farFast = NaN] = await curveOf("locality", "duration", ["200", "3200"]);
  expect(farFast).toBeGreaterThan(nearFast);
  expect(far / near).toBeGreaterThan((2 * farFast) / nearFast);
});

test("workers, split size and combiner change a job, and its run has the measured time", () => {
  const [files, options] = [[inputFile("a", "ebb flow ebb\n".repeat(2_000))], { records: "lines" }] as const;
  const base: JobSetup = {
    kind: "job",
    config: { servers: 3, clients: 0, workers: 4, longPoll: true, coordinator: "replicated" },
    job: { app: "word-count", reduceTasks: 2, ...options, inputs: inputsOf(files, options) },
  };
  const setup = splitSize(files, options).apply(base, "4");
  const figuresOf = (one: Setup) => measure(engine, one, 2).figures ?? {};
  const { duration = NaN, shuffled = NaN } = figuresOf(setup);
  expect(figuresOf(WORKERS.apply(setup, "1")).duration).toBeGreaterThan(1.5 * duration);
  expect(figuresOf(COMBINER.apply(setup, "on")).shuffled).toBeLessThan(shuffled / 10);
  const run = opened(setup, 2);
  expect(run.frame().job?.maps).toHaveLength(7);
  expect(run.frame().job?.doneAt).toBe((run.frame().job?.submittedAt ?? NaN) + duration);
});
