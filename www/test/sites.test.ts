import init, { Playground } from "@splitbrain/shared/internal/engine.js";
import { expect, test } from "vitest";
import { periods } from "../src/features/analysis/timeline/periods.js";
import { stateOf } from "../src/model/network.js";
import { cutOffSite, sitesOf } from "../src/model/sites.js";

await init();

test("one data centre has no site to name or to cut off", () => {
  expect(sitesOf(Playground.open(Playground.preset("one-data-centre")).frame())).toEqual([]);
});

test("a region is cut off with its client, and stays so when a second one is", () => {
  const run = Playground.open({ ...Playground.preset("five-regions"), servers: 5, clients: 1, workers: 0 });
  for (const site of ["East US", "Japan East"])
    for (const action of cutOffSite(run.frame(), site) ?? []) run.act(action);
  const frame = run.frame();
  const reachedBy = (from: number) =>
    frame.nodes.filter(({ id }) => stateOf(frame, from, id) === "open").map(({ name }) => name);
  expect([0, 1, 3].map(reachedBy)).toEqual([["S1", "C1"], ["S2", "S3", "S5"], ["S4"]]);
  expect(cutOffSite(frame, "East US")).toBeNull();

  const cluster = {
    config: run.config(),
    nodes: frame.nodes.map(({ id }) => id),
    name: String,
    site: (id: number) => frame.nodes[id]?.site,
  };
  expect(periods(JSON.parse(run.script()).acts, cluster).map(({ text }) => text)).toEqual([
    "East US cut off",
    "Japan East, East US cut off",
  ]);
});
