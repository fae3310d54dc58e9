// A run of a MapReduce job. It can have the faults of the paper's sorts (§5.4 and §5.5).

import type { Config, Micros, NodeId } from "@splitbrain/shared/internal/engine.js";
import type * as Extras from "@splitbrain/shared/internal/extras.js";
import { splitSizes } from "@splitbrain/shared/jobs/plan.js";
import { readsOf } from "@splitbrain/shared/jobs/reads.js";
import type { JobBytes } from "../job.js";
import { countDone } from "../jobs.js";
import { isInCharge } from "../view.js";
import { type JobSetup, type Outcome, SAMPLE_EVERY } from "./setup.js";

const POLL_INTERVAL: Micros = 20_000;
const HOUR: Micros = 3_600_000_000;

/** Returns the configuration of a run. Larger splits may need a longer task timeout than the set-up has. */
export function jobConfig({ Playground }: typeof Extras, { config, job }: JobSetup): Partial<Config> {
  const needed = Playground.taskTimeout(config, splitSizes(job), job.reduceTasks);
  return { ...config, taskTimeout: Math.max(needed, config.taskTimeout ?? 0) };
}

export function playJob(engine: typeof Extras, run: Extras.Playground, setup: JobSetup): Outcome {
  const { stragglerSpeed, killed, isSampled } = setup;
  const workers = run.frame().nodes.flatMap(({ worker, id }) => (worker ? id : []));
  const [straggler = 0, ...others] = workers;
  if (stragglerSpeed) run.act({ do: "speed", node: straggler, percent: stragglerSpeed });

  let isSubmitted = false;
  let startedAt: Micros | undefined;
  let killedAfter: Micros | null = null;
  const samples: JobBytes[] = [{ input: 0, shuffle: 0, output: 0 }];
  // Unless the job is sampled, the strides grow, so that a long one needs few polls.
  const strideAt = (now: Micros) => POLL_INTERVAL + (isSampled ? 0 : Math.floor(now / 20));

  for (let now = POLL_INTERVAL; now < HOUR; now += strideAt(now)) {
    run.runUntil(now);
    const frame = run.frame();
    if (!isSubmitted && isInCharge(frame)) {
      run.submit(setup.job);
      isSubmitted = true;
    }

    const { job } = frame;
    if (job?.failure) return { failure: `the job failed: ${job.failure.message}` };
    startedAt ??= isSampled ? run.attempts()[0]?.from : job?.submittedAt;
    if (!job || startedAt === undefined) continue;

    const areHalfTheMapsDone = 2 * countDone(job.maps) >= job.maps.length;
    if (killed && killedAfter === null && areHalfTheMapsDone) {
      for (const node of others.slice(0, killed)) killWorker(run, node);
      killedAfter = now - startedAt;
    }

    // A sampled job is looked at only when a sample is due, also at its end. Any other job has one sample, at its end.
    const isSampleDue = now - startedAt >= samples.length * SAMPLE_EVERY;
    if (isSampled && !isSampleDue) continue;
    const isDone = job.phase === "done" && job.equal !== null;
    const bytes = isSampled || isDone ? engine.jobBytes(run) : null;
    if (bytes) samples.push(bytes);
    if (!isDone || job.doneAt === null) continue;

    if (!job.equal) return { failure: "the output differs from that of a sequential run" };
    const duration = job.doneAt - startedAt;
    return {
      figures: { duration, shuffled: samples.at(-1)?.shuffle, localMaps: localShare(engine, run) },
      timeSeries: isSampled ? { duration, killedAfter, backups: job.backups, lost: job.lost, samples } : undefined,
    };
  }
  return { failure: "the job did not end within an hour" };
}

/** Kills a worker as in §5.5: its map output is gone, and a new process starts at once. */
function killWorker(run: Extras.Playground, node: NodeId): void {
  run.act({ do: "crash", node });
  run.act({ do: "wipe", node });
  run.act({ do: "restart", node });
}

/** Returns the percentage of map attempts that read from their own disk; undefined if splits have no replicas. */
function localShare({ JobReader }: typeof Extras, run: Extras.Playground): number | undefined {
  const reader = new JobReader();
  const reads = readsOf(reader.flow(run)?.maps ?? []);
  reader.free();
  if (!reads) return undefined;

  const total = reads.local + reads.rack + reads.remote;
  return Math.round((100 * reads.local) / total);
}
