// How fast a MapReduce job plays at automatic speed. A small job is slow while a worker gets on with a task, and quick
// while all of them wait.

import type { Frame, Job, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { isInCharge, isSubmitting, type View } from "./view.js";

/** Virtual seconds for each real second at which a step of a task, such as a rename, takes more than half a second. */
const WATCHED = 1 / 30;
/** The pace of a job whose size is not known, because no picture shows its data. */
const UNSEEN = 1 / 10;
/** The pace while the workers wait for a task. */
const WAITING = 1;
/** The pace while a job only waits for the timeout of a task, which is ten seconds long. */
const STALLED = 3;
const FASTEST = 10;
/** A large job should play for about this many real seconds. */
const REAL_SECONDS = 10;
/** The virtual seconds that a worker needs for a task without data, and for a byte of input in each phase. */
const COST = { task: 0.15, mapByte: 4e-6, reduceByte: 16e-6 };
/** The microseconds from a worker's request until it has its task. */
const ASSIGNED = 25_000;
/** Playing rests this long after the end of a job, when the last worker has its answer, in microseconds. */
const REST_AFTER = 30_000;

export interface JobPace {
  /** Virtual seconds for each real second outside the stretches. */
  readonly base: number;
  readonly stretches: readonly { readonly from: number; readonly to: number; readonly pace: number }[];
}

const isOver = (job: Job | null): boolean => job === null || job.phase === "done" || job.phase === "failed";

/** Returns null if no job runs or waits for a coordinator. */
export function paceOfJob({ frame, flow, now }: Pick<View, "frame" | "flow" | "now">): JobPace | null {
  const { job, nodes } = frame;
  if (job === null || isOver(job)) {
    const isTakingOver = !isInCharge(frame) && nodes.some(({ coordinator }) => coordinator);
    return isSubmitting(frame) || (isTakingOver && flow?.job) ? { base: WAITING, stretches: [] } : null;
  }
  const workers = nodes.filter(({ kind }) => kind === "worker");
  const bytes = flow?.job?.inputBytes ?? 0;
  const secondsFor = ({ length }: readonly unknown[], perByte: number) =>
    (length * COST.task + bytes * perByte) / Math.max(1, Math.min(length, workers.length));
  const seconds = secondsFor(job.maps, COST.mapByte) + secondsFor(job.reduces, COST.reduceByte);
  // Each round looks like the one before, so it plays quicker.
  const watched = Math.min(WAITING, WATCHED * 3 ** (flow?.job?.chain?.jobs.at(-1)?.round ?? 0));
  const pace = Math.min(FASTEST, Math.max(flow ? watched : UNSEEN, seconds / REAL_SECONDS));
  if (job.phase === "loading") return { base: Math.max(pace, WAITING), stretches: [] };

  const open = (job.phase === "map" ? job.maps : job.reduces).filter(({ state }) => state !== "done");
  const hasIdleTask = open.some(({ state }) => state === "idle");
  const stretches = workers.flatMap((node) => {
    if (!node.worker || (!node.worker.task && !hasIdleTask && !isAssigned(job, node.id))) return [];
    if (isMoving(frame, node)) return [{ from: now, to: now + ASSIGNED, pace }];
    // The worker computes, or waits until it asks again.
    const next =
      node.timers.find(({ name }) => name.endsWith("work")) ?? node.timers.find(({ name }) => name === "poll");
    return next ? [{ from: next.firesAt - (node.worker.task ? ASSIGNED : 0), to: next.firesAt + ASSIGNED, pace }] : [];
  });
  return { base: Math.max(pace, stretches.length > 0 ? WAITING : STALLED), stretches };
}

const isAssigned = ({ phase, maps, reduces }: Job, id: NodeId) =>
  (phase === "map" ? maps : reduces).some(
    ({ state, worker, backup }) => state === "running" && (worker === id || backup === id),
  );

/** Returns true if a message from or to a worker is going to arrive, or if a disk writes for it. */
function isMoving({ flights, nodes }: Frame, worker: Node): boolean {
  const isWriting = ({ writes, stalled }: Node) => writes.length > 0 && !stalled;
  return (
    worker.status === "up" &&
    (flights.some(
      ({ from, to, lost, arrivesAt }) =>
        (from === worker.id || to === worker.id) && !lost && arrivesAt !== null && nodes[to]?.status === "up",
    ) ||
      (!!worker.worker?.task && nodes.some(isWriting)))
  );
}

/** Returns true once a job has ended and its workers know. */
export const hasEnded = ({ frame: { job }, now }: Pick<View, "frame" | "now">): boolean =>
  job !== null && isOver(job) && now >= (job.doneAt ?? 0) + REST_AFTER;
