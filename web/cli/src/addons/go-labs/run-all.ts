// Performs test runs in a pool of workers.

import { unexplained } from "@splitbrain/shared/failure-class.js";
import { askAll, type NoAnswer, type WorkerPool } from "../worker-pool.js";
import type { Result } from "./run-test.js";
import type { Run } from "./tests.js";

/** The causes of the limits that depend on this computer, so that the same run can have a verdict on another. */
export const MACHINE_LIMITS = { timeout: "real time", crash: "worker died" } as const;

/**
 * Performs all runs, and passes each result to `onResult`. If a worker crashes or hangs, its run ends at a limit,
 * unless it has failed already and was only being repeated to explain that. Such a failure also counts when the pool's
 * signal aborts. `onFailure` is called as soon as a run has one.
 */
export async function runAll(
  runs: Iterable<Run>,
  pool: WorkerPool,
  onResult: (run: Run, result: Result) => void,
  onFailure?: (run: Run) => void,
): Promise<void> {
  // The failures of the runs in progress.
  const failures = new Map<Run, Result>();
  const onInterim = (run: Run, failed: Result) => {
    failures.set(run, failed);
    onFailure?.(run);
  };
  const onAnswer = (run: Run, answer: Result | NoAnswer) => {
    const failed = failures.get(run);
    failures.delete(run);
    if (!("unfinished" in answer)) onResult(run, answer);
    else onResult(run, failed ? cutShort(failed, whyUnfinished(answer)) : unfinished(answer));
  };
  await askAll<Run, Result>(runs, pool, onAnswer, onInterim);

  for (const [run, failed] of failures) onResult(run, cutShort(failed, "The run was interrupted."));
}

/** The result of a run whose worker crashed or was stopped. */
const unfinished = (answer: NoAnswer): Result => ({
  verdict: "skipped",
  class: "limit",
  cause: MACHINE_LIMITS[answer.unfinished],
  whySkipped: whyUnfinished(answer),
  figures: [],
  failure: null,
});

const whyUnfinished = ({ unfinished, why }: NoAnswer): string =>
  unfinished === "timeout" ? why : `The worker thread died: ${why}`;

/** The result of a run that had failed before it was stopped. */
const cutShort = ({ failure, ...result }: Result, whyStopped: string): Result => ({
  ...result,
  failure: failure && { ...failure, why: unexplained(failure.why, whyStopped) },
  isCutShort: true,
});
