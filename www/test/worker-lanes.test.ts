// The timeline's lanes of workers, on runs of the real engine.

import { expect, test } from "vitest";
import { xOf } from "../src/features/analysis/timeline/scale.js";
import { barsOf } from "../src/features/analysis/timeline/workers/attempts.js";
import { jobScale } from "../src/features/analysis/timeline/workers/job-scale.js";
import { JobRun, wordCount } from "./job-run.js";

const WIDTH = 1_200;

function lanesOf({ flow, now }: JobRun) {
  const bars = barsOf(flow);
  const { scale, breaks, labelled } = jobScale(
    bars,
    { until: now, end: now, mayGrow: flow.job?.doneAt === null },
    0,
    WIDTH,
  );
  const widthOf = ({ from, to }: { from: number; to: number | null }) => xOf(scale, to ?? now) - xOf(scale, from);
  return { bars, scale, breaks, labelled, widthOf };
}

/** Submits a small job after a long idle time, and applies a fault to the first worker that reads a split. */
function runWith(fault: (node: number) => Parameters<JobRun["act"]>, config = {}) {
  const run = new JobRun(config);
  run.play(60_000_000);
  run.run.submit(wordCount(3));
  const reader = () => run.flow.workers.find(({ stage }) => stage === "reading");
  run.playUntil(reader);
  run.act(...fault(reader()?.id ?? 0));
  return run;
}

test("a short job fills the axis, however long the run is before and after it", () => {
  const run = runWith(() => []);
  run.play(120_000_000);
  const { bars, scale, widthOf } = lanesOf(run);
  expect(bars.map(({ end }) => end)).toEqual(Array(5).fill("committed"));
  expect(Math.min(...bars.map(widthOf))).toBeGreaterThan(WIDTH / 8);
  expect([scale.start, scale.end, Math.round(scale.xs.at(-1) ?? 0)]).toEqual([0, run.now, WIDTH]);
  expect(scale.times).toEqual([...new Set(scale.times)].sort((a, b) => a - b));
});

test("the axis has round labels, also around a timeout", () => {
  const run = runWith((node) => [{ do: "crash", node }]);
  run.playUntil(({ job }) => job?.doneAt, 50_000);
  const { labelled } = lanesOf(run);
  expect(labelled.length).toBeGreaterThan(4);
  expect(labelled.filter((at) => at % 10_000 !== 0)).toEqual([]);
});

test.each([1, 2, 3, 4, 5])("a small job has a lane for each map, whenever it arrives (seed %i)", (seed) => {
  const run = new JobRun({ seed });
  run.play(seed * 1_100_000);
  run.run.submit(wordCount(3));
  run.playUntil(({ job }) => job?.doneAt, 50_000);
  expect(new Set(run.flow.maps.map(({ attempts }) => attempts[0]?.worker)).size).toBe(3);
});

test("as in the paper, maps and reduces share a lane, and the wait after a crash lasts until the pings give up", () => {
  const run = runWith((node) => [{ do: "crash", node }], { mapReduce: "paper", workers: 2 });
  run.play(1_000_000);
  const wait = () => lanesOf(run).bars.find(({ end }) => end === "crashed")?.wait;
  expect(wait()?.to).toBeNull();
  run.play(5_000_000);
  expect(wait()?.to).toBe(run.run.marks(0).find(({ kind }) => kind === "worker-failed")?.at);
  const { bars } = lanesOf(run);
  const again = bars.find(({ text }) => /^map . again/.test(text));
  const beside = bars.find(({ node, task }) => node === again?.node && task.phase === "reduce");
  expect([bars[0]?.half, again?.half, beside?.half]).toEqual([undefined, 0, 1]);
});

test("after a crash the wait lasts until the timeout, and leaves the tasks room for their labels", () => {
  const run = runWith((node) => [{ do: "crash", node }]);
  run.play(4_000_000);
  expect(lanesOf(run).bars.find(({ end }) => end === "crashed")?.wait?.to).toBeNull();
  run.play(10_000_000);
  const { bars, breaks, widthOf } = lanesOf(run);
  const crashed = bars.find(({ end }) => end === "crashed");
  const wait = crashed?.wait ?? { from: 0, to: 0 };
  const timeOut = run.run.marks(0).find(({ kind }) => kind === "task-timeout");
  expect(Math.abs((wait.to ?? 0) - (timeOut?.at ?? 0))).toBeLessThan(20_000);
  expect(widthOf(wait)).toBeGreaterThan(WIDTH / 3);
  expect(breaks.some(({ from, to }) => from >= wait.from && to === wait.to)).toBe(true);
  const committed = bars.filter(({ end }) => end === "committed");
  expect(committed.map(({ text }) => text)).toContain(`${crashed?.text} again`);
  expect(Math.min(...committed.map(widthOf))).toBeGreaterThan(60);
});

test("a backup is named, and the straggler that it beat is late even if the job has ended meanwhile", () => {
  const run = runWith((node) => [{ do: "speed", node, percent: 1 }], { backupAfter: 300_000 });
  run.play(5_000_000);
  const attempts = lanesOf(run).bars.filter(({ task }) => task.phase === "map" && task.number === 0);
  expect(attempts.map(({ labels }) => labels[0])).toEqual(["– map 0, report ignored", "map 0, backup"]);
  expect(attempts[0]?.words).toMatch(
    /^map 0, from .* to .*, report ignored, because another attempt was committed first$/,
  );
});

test("the scale of a thousand tasks has few knots", { timeout: 60_000 }, () => {
  const run = new JobRun({ workers: 32 });
  run.run.submit(wordCount(1_000, 1, 1));
  run.playUntil(({ job }) => job?.doneAt, 2_000_000);
  const { bars, scale } = lanesOf(run);
  expect(bars.length).toBeGreaterThan(1_000);
  expect(scale.times.length).toBeLessThan(60);
});
