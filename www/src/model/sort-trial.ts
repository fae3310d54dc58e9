// One run of the MapReduce paper's sort experiment (§5.3 to 5.5). It is an ordinary run with recorded actions, so the page can replay it.

import type { Config, JobInput, Micros, NodeId, Playground } from "splitbrain";
import type { JobBytes } from "./job.js";

export const SORT_KINDS = ["normal", "no-backups", "killed"] as const;
export type SortKind = (typeof SORT_KINDS)[number];

export interface SortSettings {
  readonly seed: number;
  /** The computing speed of the straggler, in percent of that of the other workers. */
  readonly stragglerSpeed: number;
}

export interface SortTrial {
  readonly kind: SortKind;
  /** The time of the run at which the first map task began. The times below count from it. */
  readonly startedAt: Micros;
  readonly duration: Micros;
  readonly killedAfter: Micros | null;
  /** The time for which the job waited for its last reduce task alone. */
  readonly tail: Micros;
  /** The bytes so far, at intervals of `SAMPLE_EVERY` from the start until after the end. */
  readonly samples: readonly JobBytes[];
  readonly backups: number;
  /** The number of completed maps that ran again. */
  readonly lost: number;
  /** Whether the output equals that of a sequential run. */
  readonly equal: boolean;
}

export const WORKERS = 20;
export const KILLED_WORKERS = 2;
export const REDUCE_TASKS = 64;
export const SAMPLE_EVERY: Micros = 100_000;

/** The job is looked at this often, which is the precision of `startedAt`, `killedAfter` and `tail`. */
const LOOK_EVERY: Micros = 20_000;
/** No trial takes this long. The paper's master pings its workers and never gives up on a slow one, so no task may time out here. */
const FOREVER: Micros = 600_000_000;
/** A map task takes about this long. */
const BACKUP_AFTER: Micros = 200_000;
/** In real milliseconds; no stride needs so long. */
const BUDGET_MS = 60_000;

export const sortConfig = (kind: SortKind, { seed }: SortSettings): Partial<Config> => ({
  servers: 0,
  clients: 0,
  workers: WORKERS,
  seed,
  // The paper's machines had a round trip of less than a millisecond.
  latency: [200, 500],
  intermediate: "local",
  taskTimeout: FOREVER,
  backupAfter: kind === "no-backups" ? null : BACKUP_AFTER,
});

/** Plays a trial in `run`, which was just opened with `sortConfig`. `bytesOf` is `jobBytes` of the run's module. */
export function playSort<Run extends Pick<Playground, "runUntil" | "frame" | "act" | "submit">>(
  run: Run,
  kind: SortKind,
  settings: SortSettings,
  inputs: JobInput["inputs"],
  bytesOf: (run: Run) => JobBytes | null | undefined,
): SortTrial {
  // The nodes boot in the first steps.
  run.runUntil(1, BUDGET_MS);
  const [straggler = 0, ...others] = run.frame().nodes.flatMap((node) => (node.worker ? [node.id] : []));
  run.act({ do: "speed", node: straggler, percent: settings.stragglerSpeed });
  run.submit({ app: "sort", reduceTasks: REDUCE_TASKS, inputs });

  const samples: JobBytes[] = [{ input: 0, shuffle: 0, output: 0 }];
  let [startedAt, lastCrowdedAt] = [0, 0];
  let killedAfter: Micros | null = null;
  for (let now = LOOK_EVERY; now < FOREVER; now += LOOK_EVERY) {
    run.runUntil(now, BUDGET_MS);
    const { job } = run.frame();
    if (!job || job.maps.every(({ attempt }) => attempt === 0)) {
      startedAt = now;
      continue;
    }
    const elapsed = now - startedAt;
    if (kind === "killed" && killedAfter === null && 2 * unfinished(job.maps) <= job.maps.length) {
      for (const node of others.slice(0, KILLED_WORKERS)) kill(run, node);
      killedAfter = elapsed;
    }
    if (unfinished(job.reduces) > 1) lastCrowdedAt = now;
    if (elapsed % SAMPLE_EVERY !== 0) continue;
    const bytes = bytesOf(run);
    if (bytes) samples.push(bytes);
    const { doneAt, equal, backups, lost } = job;
    if (doneAt === null || equal === null) continue;
    return {
      kind,
      startedAt,
      duration: doneAt - startedAt,
      killedAfter,
      tail: doneAt - lastCrowdedAt,
      samples,
      backups,
      lost,
      equal,
    };
  }
  throw new Error("The sort did not end.");
}

const unfinished = (tasks: readonly { state: string }[]): number =>
  tasks.filter(({ state }) => state !== "done").length;

/** As in §5.5, the map output of the worker is gone, and a new process starts at once. */
function kill(run: Pick<Playground, "act">, node: NodeId): void {
  for (const fault of ["crash", "wipe", "restart"] as const) run.act({ do: fault, node });
}
