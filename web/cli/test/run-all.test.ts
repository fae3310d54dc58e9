// What becomes of a run whose worker is stopped, with workers that report what they are told to.

import { EventEmitter } from "node:events";
import type { Worker } from "node:worker_threads";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runAll } from "../src/addons/go-labs/run-all.js";
import type { Result } from "../src/addons/go-labs/run-test.js";
import type { Run } from "../src/addons/go-labs/tests.js";

const TIMEOUT = 60;
const STOPPED = "The run was stopped after 60 seconds of real time. --timeout allows more.";

const failed = (kind: "course" | "missed"): Result => ({
  verdict: "failed",
  figures: [],
  failure: { class: kind, cause: "single vote", why: "S1 voted twice", at: 1, kept: null },
});

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Starts a run for each list of messages. A worker sends the messages of its run, and nothing more. */
function start(...messages: (readonly object[])[]) {
  const worker = Object.assign(new EventEmitter(), {
    terminate: async () => 0,
    postMessage({ seed }: Run) {
      queueMicrotask(() => {
        for (const message of messages[seed] ?? []) worker.emit("message", message);
      });
    },
  });
  const interruption = new AbortController();
  const startWorker = () => worker as unknown as Worker;
  const pool = { size: 1, timeout: TIMEOUT, signal: interruption.signal, startWorker };
  const runs = messages.map((_, seed): Run => ({ test: { kind: "course", name: "T", title: "T" }, seed }));
  const results: Result[] = [];
  const ended = runAll(runs, pool, (_, result) => results.push(result));
  return { worker, interruption, results: ended.then(() => results) };
}

test("the last failure that a run has reported outlasts the timeout, and says nothing about the next run", async () => {
  const { results } = start([{ interim: failed("missed") }, { interim: failed("course") }], []);
  await vi.advanceTimersByTimeAsync(2 * TIMEOUT * 1000);
  const why = `S1 voted twice. The repeats that explain this failure did not end. ${STOPPED}`;
  expect(await results).toMatchObject([
    { verdict: "failed", isCutShort: true, failure: { class: "course", cause: "single vote", why } },
    { verdict: "skipped", class: "limit", cause: "real time", whySkipped: STOPPED },
  ]);
});

test("an answer replaces the failure so far", async () => {
  const { worker, results } = start([{ interim: failed("missed") }, failed("course")]);
  expect(await results).toEqual([failed("course")]);
  expect(worker.eventNames()).toEqual([]);
});

test.each([
  ["The worker thread died: out of memory", ({ worker }) => worker.emit("error", new Error("out of memory"))],
  ["The run was interrupted.", ({ interruption }) => interruption.abort()],
] satisfies [string, (started: ReturnType<typeof start>) => unknown][])(
  "a failure outlasts “%s”",
  async (why, stop) => {
    const started = start([{ interim: failed("missed") }]);
    await vi.advanceTimersByTimeAsync(1);
    stop(started);
    expect(await started.results).toMatchObject([
      { verdict: "failed", failure: { why: expect.stringContaining(why) } },
    ]);
  },
);
