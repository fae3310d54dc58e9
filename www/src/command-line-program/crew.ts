// A pool of worker threads (a “crew”) that share the test runs. A run is one test with one seed.

import { once } from "node:events";
import type { Worker } from "node:worker_threads";
import { errorText } from "../parse-and-format/format.js";
import type { Result } from "./perform.js";
import type { Run } from "./tests.js";

export interface Crew {
  readonly size: number;
  /** The seconds after which a worker that does not answer is replaced. */
  readonly timeout: number;
  /** Starts a new worker thread. */
  readonly hire: () => Worker;
}

/**
 * Performs all runs in `size` workers, and passes each result to `onResult`. If a worker crashes or hangs, its run fails and the worker is
 * replaced.
 */
export async function performAll(
  runs: Iterable<Run>,
  { size, timeout, hire }: Crew,
  onResult: (run: Run, result: Result) => void,
): Promise<void> {
  // Each worker that is free takes the next run from here.
  const queue = runs[Symbol.iterator]();
  // Keeps one worker busy until the queue is empty, and replaces it after a crash or a time-out.
  const keepWorkerBusy = async () => {
    let worker: Worker | null = null;
    for (let next = queue.next(); !next.done; next = queue.next()) {
      worker ??= hire();
      const result = await runInWorker(worker, next.value, timeout);
      if (typeof result === "string") {
        await worker.terminate();
        worker = null;
        onResult(next.value, { verdict: "failed", figures: [], failure: { why: result, at: null, kept: null } });
      } else onResult(next.value, result);
    }
    await worker?.terminate();
  };
  await Promise.all(Array.from({ length: size }, keepWorkerBusy));
}

/** Sends a run to a worker and waits at most `timeout` seconds. Returns the result, or an error message. */
async function runInWorker(worker: Worker, run: Run, timeout: number): Promise<Result | string> {
  const signal = AbortSignal.timeout(timeout * 1000);
  try {
    worker.postMessage(run);
    // This also ends with an error of the worker.
    const [result] = await once(worker, "message", { signal });
    return result;
  } catch (error) {
    return signal.aborted ? `The run was stopped after ${timeout} seconds of real time.` : errorText(error);
  }
}
