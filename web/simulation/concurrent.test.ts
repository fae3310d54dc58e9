import initLabs, { History } from "@splitbrain/shared/internal/extras.js";
import { expect, test, vi } from "vitest";
import { simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });

const MS = 1_000;

/** Returns a cluster in which a put takes four messages of 10 ms and two writes of no time, and C1 knows the leader. */
async function cluster() {
  const run = await simulate({ servers: 3, latency: [10 * MS, 10 * MS], diskLatency: [0, 0] });
  run.call({ do: "put", client: "C1", key: "x", value: "1" });
  run.runUntil(2_001 * MS);
  return run;
}

test("1,000 open requests are all counted, and a frame has only a sample of them", async () => {
  const run = await cluster();
  run.act({ do: "concurrent", client: "C1", requests: 1000, writes: 1000, valueBytes: 256 });
  for (let sample = 0; sample < 12; sample++) {
    run.runFor(10 * MS);
    expect(run.frame().flights.length).toBeLessThan(100);
    for (const { server } of run.frame().nodes)
      expect([...(server?.sessions ?? []), ...(server?.waiting ?? [])].length).toBeLessThan(2);
  }
  expect(run.frame().nodes[3]).toMatchObject({ loaded: true, client: { concurrent: { open: 1000, valueBytes: 256 } } });
  const [from, to] = [2_040 * MS, 2_120 * MS];
  expect(run.serviceBetween(from, to)).toEqual({
    from,
    to,
    answers: 2000,
    throughput: 25_000,
    median: 40 * MS,
    p99: 40 * MS,
  });
  expect(run.service().p99.slice(-3)).toEqual([40 * MS, 0, 40 * MS]);
  const step = run.operations(2)[1]?.returned?.step ?? 0;
  expect([run.operationTime(step), run.operationTime(1)]).toEqual([{ network: 40 * MS, disk: 0, waiting: 0 }, null]);
  run.act({ do: "quiet", client: "C1" });
  run.runFor(40 * MS);
  expect(run.frame().nodes[3]?.client).not.toHaveProperty("concurrent");
});

test("a frame has only the first writes of a long queue", async () => {
  const run = await simulate({ servers: 1 });
  run.untilLeader();
  run.act({ do: "concurrent", client: "C1", requests: 1000, writes: 1000 });
  run.runFor(50 * MS);
  expect(run.frame().nodes[0]?.writes).toHaveLength(32);
});

test("the history of a run has every concurrent operation, and is linearizable", async () => {
  const [run] = await Promise.all([cluster(), initLabs()]);
  run.act({ do: "concurrent", client: "C1", requests: 1000, writes: 500 });
  run.runFor(100 * MS);
  const history = History.ofRun(run.script(), [], false, () => {});
  expect(history.operations()).toHaveLength(3001);
  expect(history.judge(1_000_000, () => {}).verdict).toBe("yes");
});
