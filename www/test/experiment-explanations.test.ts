// What the experiments say beside their figures, checked against runs of the real engine.

import { Playground } from "@splitbrain/shared/internal/extras.js";
import { expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { notesFor, publicationFor, reasonFor } from "../src/features/analysis/experiment/explanations.js";
import { firstPlan, medianOf, type Plan, type Point, pointsOf } from "../src/features/analysis/experiment/points.js";
import { conclusionOf } from "../src/features/analysis/experiment/results.js";
import { BATCHING, configured } from "../src/features/analysis/experiment/settings.js";
import type { Metric, Setup } from "../src/model/measurements/setup.js";
import { PLACES } from "../src/model/places.js";
import { chosen, experimentNamed, measured, planOf } from "./experiments.js";

vi.setConfig({ testTimeout: 120_000 });

const ONLY_READS = { "Writes, %": "0" };

const mediansOf = (points: Point[], metric: Metric) => points.map((point) => medianOf(point, metric) ?? NaN);

/** Changes the engine's settings of a plan, to check that a named cause is the real one. */
const reconfigured = (plan: Plan, change: Setup["config"]): Plan => ({
  ...plan,
  design: { ...plan.design, base: configured(plan.design.base, change) },
});

test.each<[string, string, Record<string, string>, string[]]>([
  ["clients", "Clients", {}, ["Requests share disk writes", "etcd reaches its limit sooner"]],
  ["clients", "Clients", ONLY_READS, ["Reads need no disk"]],
  ["clients", "Servers", {}, []],
  ["servers", "Servers", {}, ["The leader's link is the limit"]],
  ["servers", "Servers", { Batching: "off" }, []],
  ["continents", "Election timeout, ms", {}, ["Well above the round trip"]],
  ["continents", "Election timeout, ms", { "Jitter, ms": "0" }, ["A steady network hides the risk"]],
  ["election-timeouts", "Election timeout, ms", { "Logs differ in length": "off" }, []],
  ["sort", "Straggler's speed, %", {}, ["The same proportions as in the paper"]],
])("%s, varying %s with %j, shows only the notes that describe it", async (name, varied, fixed, headings) => {
  const notes = notesFor(experimentNamed(name), pointsOf(await chosen(name, varied, fixed)));
  expect(notes.map(({ heading }) => heading)).toEqual(headings);
});

test("across continents the best timeout is well above the round trip, unless the network is steady", async () => {
  const points = measured(await planOf("continents", ["150–300", "500–1000", "2500–5000"]), 7);
  const [short, middle = NaN, long] = mediansOf(points, "outage");
  expect(middle).toBeLessThan(5_000_000);
  expect(short).toBeGreaterThan(4 * middle);
  expect(long).toBeGreaterThan(2 * middle);
  expect(points.map(reasonFor)).toEqual([expect.stringContaining("servers time out"), "", ""]);

  const steady = await chosen("continents", "Election timeout, ms", { "Jitter, ms": "0" }, ["150–300"]);
  expect(mediansOf(measured(steady, 3), "outage")[0]).toBeLessThan(5_000_000);
});

test("batching does not change the speed of reads", async () => {
  const points = measured(await chosen("clients", "Servers", ONLY_READS, ["1"]));
  const [batched = NaN, unbatched = NaN] = mediansOf(points, "throughput");
  expect(batched / unbatched).toBeCloseTo(1, 1);
});

test("reads are within a factor of 2 of etcd's, and get a warning without processor time", async () => {
  const plan = await chosen("clients", "Clients", ONLY_READS, ["1000"]);
  const reported = publicationFor(experimentNamed("clients"), plan)?.values[1000]?.figures?.throughput ?? NaN;
  expect(reported).toBe(141_578);
  const points = measured(plan);
  for (const rate of mediansOf(points, "throughput")) expect(Math.abs(Math.log2(rate / reported))).toBeLessThan(1);

  const [warning] = measured(reconfigured(plan, { serviceTime: 0 })).map(reasonFor);
  expect(warning).toMatch(/^Do not expect .* no processor time/);
  expect(
    publicationFor(experimentNamed("clients"), await chosen("clients", "Clients", { Servers: "5" })),
  ).toBeUndefined();
});

test("the leader's link is what makes more servers slower", async () => {
  const plan = reconfigured(await planOf("servers", ["3", "9"]), { bandwidth: null });
  const [three = NaN, nine = NaN] = mediansOf(measured(plan), "throughput");
  expect(nine / three).toBeCloseTo(1, 1);
});

test("with several clients, ReadIndex takes two rounds of 73 ms unless a heartbeat is due sooner", async () => {
  const plan = reconfigured(await chosen("reads", "Clients", {}, ["10"]), { heartbeat: 900_000 });
  const [latency = NaN] = mediansOf(measured(plan), "median");
  expect(latency / 73_000).toBeCloseTo(2, 1);
});

test.each([
  ["1", "on", 1, /^$/],
  ["10", "on", 2, /two writes of 100 ms/],
  ["10", "off", 10, /behind 9 other puts/],
])("with %s clients and batching %s, a put waits for %i slow writes", async (clients, Batching, writes, reason) => {
  const points = measured(await chosen("slow-follower", "Clients", { Batching }, [clients]));
  const [latency = NaN] = mediansOf(points, "median");
  expect(latency / 100_000).toBeCloseTo(writes, 1);
  expect(points.map(reasonFor)[0]).toMatch(reason);
});

test("the default cluster loses its leader under 1,000 clients, and the page names the reason", async () => {
  const run = Playground.open(PLACES.kv.config);
  const connection = { view: { config: run.config(), frame: run.frame() } } as Connection;
  const design = await experimentNamed("kv").design({ connection, network: async () => ({}) });
  const plan = { ...firstPlan(design), values: ["1", "100", "1000"] };
  const points = measured(plan, 3);
  expect(points.map(reasonFor)).toEqual(["", "", expect.stringContaining("heartbeats wait behind up to 2.5 s")]);

  // The last point is named only if the curve falls again. Its own figure depends on how often the leader is lost.
  const conclusion = (last: Point["measurements"]) =>
    conclusionOf({
      plan,
      points: points.map((one, i) => (i === 2 ? { ...one, measurements: last } : one)),
      metric: "throughput",
    });
  expect(conclusion(points[1]?.measurements ?? [])).toMatch(/with 100 clients\.$/);
  expect(conclusion(points[0]?.measurements ?? [])).toMatch(/with 100 clients,? and \S+ with 1000 clients/);

  const overloaded = { ...plan, values: ["1000"] };
  const batched = { ...overloaded, changed: new Map([[BATCHING, "on"]]) };
  const longTimeouts = reconfigured(overloaded, { electionTimeout: [3_000_000, 6_000_000] });
  for (const remedy of [batched, longTimeouts]) expect(mediansOf(measured(remedy), "terms")).toEqual([1]);
});
