// The flow of a job that runs as in the paper: replicas, reads, the early shuffle and failed workers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Playground } from "splitbrain/extras";
import { Lab, TEXTS } from "./support.mjs";

const JOB = { app: "word-count", inputs: Array(8).fill(TEXTS).flat() };

test("a map reads the nearest of three replicas, which are in two racks", () => {
  const topology = { sites: ["a", "b", "c"], roundTrips: Array(3).fill([0, 0, 0]) };
  const lab = new Lab(JOB, { mapReduce: "paper", workers: 9, topology, without: ["maps-near-input"] });
  const { splits, maps } = lab.finish();
  const racks = lab.run.frame().nodes.map(({ site }) => site);
  for (const [map, { replicas }] of splits.entries()) {
    const [{ worker, read }] = maps[map].attempts;
    const used = new Set(replicas.map((holder) => racks[holder]));
    assert.deepEqual([new Set(replicas).size, used.size, replicas.includes(read.from)], [3, 2, true]);
    assert.equal(read.locality, replicas.includes(worker) ? "local" : used.has(racks[worker]) ? "rack" : "remote");
  }
  assert.equal(new Set(maps.map(({ attempts }) => attempts[0].read.locality)).size, 3);
});

test("a reduce task beside a map has only the files of completed maps, and a key is followed that far", () => {
  const lab = new Lab(JOB, { mapReduce: "paper", workers: 1 });
  const flow = lab.until(({ reduces, workers }) => reduces[0].attempts[0]?.fetched?.length === 2 && workers[0].beside);
  const [{ activity, fetched, fetchedAt, deadline }] = flow.reduces[0].attempts;
  assert.deepEqual([activity.awaited, fetched, fetchedAt, deadline], [22, [0, 1], null, null]);
  assert.deepEqual([flow.workers[0].task.phase, flow.workers[0].beside], ["map", { phase: "reduce", number: 0 }]);
  assert.deepEqual(lab.lineage("whale").emittedBy, [0, 1]);

  const [computing] = lab.until(({ reduces }) => reduces[0].attempts[0].fetchedAt).reduces[0].attempts;
  assert.deepEqual([computing.activity.stage, computing.activity.since], ["computing", computing.fetchedAt]);
});

test("a silent worker is dead after the ping timeout, until it answers again", () => {
  const lab = new Lab(JOB, { mapReduce: "paper" });
  const node = lab.until(({ job }) => job.mapsDone >= 6).workers[0].id;
  const crashedAt = lab.now;
  lab.run.act({ do: "crash", node });
  lab.run.act({ do: "wipe", node });
  const { job, splits } = lab.until(({ workers }) => workers[0].dead, 20_000);
  assert.ok(Math.abs(lab.now - crashedAt - job.pingTimeout) < 600_000);
  assert.ok(splits.every(({ replicas }) => replicas.length === 2 && !replicas.includes(node)));
  lab.run.act({ do: "restart", node });
  assert.equal(lab.finish().workers[0].dead, false);
});

test("the timeout for a job's tasks grows on slow links, and needs sizes", () => {
  assert.equal(Playground.taskTimeout({}, [50_000], 1), 10_000_000);
  assert.ok(Playground.taskTimeout({ bandwidth: 1_000 }, [50_000], 1) > 50_000_000);
  assert.throws(() => Playground.taskTimeout({}, [-1], 1), /sizes of splits/);
});
