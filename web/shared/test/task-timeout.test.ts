// The timeout that is chosen for a job is long enough for its tasks in the engine.

import { expect, test } from "vitest";
import init, { Playground } from "../src/internal/engine.js";
import { splitSizes } from "../src/jobs/plan.js";

test("a small job keeps ten seconds, and no task of a large one times out", async () => {
  await init();
  const job = (repeats: number) => ({
    app: "word-count" as const,
    reduceTasks: 1,
    inputs: ["a", "b", "c"].map((name) => ({ name, text: "call me Ishmael some years ago\n".repeat(repeats) })),
  });
  const reissued = (taskTimeout: number) => {
    const run = Playground.open({ servers: 0, clients: 0, workers: 2, taskTimeout });
    run.submit(job(12_000));
    run.runUntil(30_000_000, 60_000);
    return run.frame().job?.reissued;
  };
  expect(Playground.taskTimeout({}, splitSizes(job(10)), 1)).toBe(10_000_000);
  expect(reissued(10_000_000)).toBeGreaterThan(0);
  expect(reissued(Playground.taskTimeout({}, splitSizes(job(12_000)), 1))).toBe(0);
});
