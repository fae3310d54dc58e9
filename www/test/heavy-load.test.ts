// What the page measures under a heavy load must not be an accident of the model.

import type { Config } from "@splitbrain/shared/internal/extras.js";
import * as engine from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { withOrderedLinks } from "../src/model/load.js";
import { measure } from "../src/model/measurements/play.js";

await engine.default();

function throughput(settings: Partial<Config>, clients: number): number {
  const config = { servers: 3, clients: 1, workers: 0, ...settings };
  const { figures } = measure(engine, { kind: "service", config, clients, writes: 1000, valueBytes: 256 }, 1);
  return figures?.throughput ?? expect.unreachable("the run has failed");
}

test("without batching, the slow network is as fast as its disks", { timeout: 60_000 }, () => {
  expect(throughput(withOrderedLinks({ parallelWrite: true }), 100) / 400).toBeCloseTo(1, 0.7);
});

test("a throughput does not depend on a microsecond of service time", { timeout: 60_000 }, () => {
  const config = {
    ...engine.Playground.preset("one-data-centre"),
    bandwidth: 2e9,
    diskBandwidth: 24e6,
    batching: true,
  };
  const [without, withIt] = [0, 1].map((serviceTime) => throughput({ ...config, serviceTime }, 1000)) as [
    number,
    number,
  ];
  expect(without / withIt).toBeCloseTo(1, 0.5);
  expect(without).toBeGreaterThan(55_000);
});
