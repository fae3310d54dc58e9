// The page's flow, put together from the engine's updates, equals the whole flow at every moment.

import init, { JobReader, Playground } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { joinFlow } from "../src/engine/join.js";
import type { Flow } from "../src/model/job.js";

test("updates add up to the whole flow, forwards, backwards and into the next job", async () => {
  await init();
  const run = Playground.open({ servers: 0, clients: 0, workers: 2 });
  const reader = new JobReader();
  let flow: Flow | null = null;
  let serial = 0;
  const sample = (at: number) => {
    run.seek(at, undefined, 10_000);
    const update = reader.flowSince(run, serial);
    serial = update?.serial ?? 0;
    flow = update && joinFlow(flow, update);
    expect(flow).toEqual(reader.flow(run));
    return flow;
  };
  for (const [start, text] of [
    [0, "the sea"],
    [3_000_000, "a whale"],
  ] as const) {
    sample(start);
    run.submit({ app: "word-count", reduceTasks: 2, inputs: ["a", "b", "c"].map((name) => ({ name, text })) });
    for (let at = start; at < start + 2_000_000; at += 25_000) sample(at);
  }
  const [done, later] = [sample(5_000_000), sample(6_000_000)];
  expect(done?.job).toMatchObject({ id: 2, phase: "done" });
  for (const part of ["splits", "maps", "reduces", "matrix"] as const) expect(later?.[part]).toBe(done?.[part]);
  for (const at of [3_700_000, 2_000_000, 600_000, 0]) sample(at);
});
