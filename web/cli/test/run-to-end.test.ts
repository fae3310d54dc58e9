import { JobReader, Playground } from "@splitbrain/shared/internal/extras.js";
import { afterEach, expect, test, vi } from "vitest";
import { Faults } from "../src/commands/job/faults.js";
import { runToEnd } from "../src/commands/job/run-to-end.js";
import { loadEngine } from "../src/engine.js";

loadEngine();
afterEach(() => vi.restoreAllMocks());

test("a job with faults reports its progress, and its tasks are listed only once", () => {
  const taskTimeout = 1_000_000;
  const run = Playground.open({ servers: 0, clients: 0, workers: 4, longPoll: true, taskTimeout });
  const inputs = Array.from({ length: 40 }, (_, index) => ({ name: `text-${index}`, text: "one short line" }));
  run.submit({ app: "word-count", reduceTasks: 2, inputs });
  const frame = vi.spyOn(run, "frame");
  const faults = new Faults(["crash", "pause"], 1, taskTimeout);
  const lines: string[] = [];
  const showProgress = (line: string) => lines.push(line);

  const { job, reduceCounts } = runToEnd(run, new JobReader(), { faults, stride: 10_000, maxIdle: 60e6, showProgress });

  expect(job.equal).toBe(true);
  expect([...reduceCounts]).toEqual([2]);
  expect(new Set(faults.injected.map(({ kind }) => kind))).toEqual(new Set(["crash", "pause"]));
  expect(lines).toContain("40 of 40 map tasks, 0 of 2 reduce tasks, then the sequential run");
  expect(frame).toHaveBeenCalledOnce();
});

test("quick progress through many files is shown in whole percents", () => {
  vi.spyOn(performance, "now").mockReturnValue(0);
  const run = Playground.open({ servers: 0, clients: 0, workers: 4, longPoll: true });
  const inputs = Array.from({ length: 400 }, (_, index) => ({ name: `text-${index}`, text: "one short line" }));
  run.submit({ app: "word-count", reduceTasks: 1, inputs });
  const showProgress = vi.fn();

  runToEnd(run, new JobReader(), { faults: new Faults([], 1, 0), stride: 10_000, maxIdle: 60e6, showProgress });

  expect(showProgress).toHaveBeenCalledWith("400 of 400 map tasks, 0 of 1 reduce tasks, then the sequential run");
  expect(showProgress.mock.calls.length).toBeLessThan(210);
});
