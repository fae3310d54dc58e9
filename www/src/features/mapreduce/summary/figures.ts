// The figures of a large job: how each task stands, the bytes of groups of files, what was fetched, and the skew.

import type { Flow, FlowAttempt, FlowSplit, FlowTask } from "../../../model/job.js";
import { endOf } from "../../../model/jobs.js";

/** What the summary draws: a job, or a draft whose tasks have not begun. */
export type JobParts = Pick<Flow, "job" | "splits" | "maps" | "reduces" | "matrix">;

export interface DraftShape {
  readonly splits: readonly Omit<FlowSplit, "loaded" | "replicas">[];
  readonly reduces: number;
}

export function partsOfDraft({ splits, reduces }: DraftShape): JobParts {
  const idle = (phase: FlowTask["phase"], length: number): FlowTask[] =>
    Array.from({ length }, (_, number) => ({
      phase,
      number,
      state: "idle",
      attempts: [],
      counted: null,
      output: null,
    }));
  return {
    job: null,
    splits: splits.map((split) => ({ ...split, loaded: true, replicas: [] })),
    maps: idle("map", splits.length),
    reduces: idle("reduce", reduces),
    matrix: new Uint32Array(0),
  };
}

/** A task's state as an observer sees it. The coordinator learns of a crash or a lost file only later. */
export type TaskState = "idle" | "running" | "crashed" | "failed" | "abandoned" | "lost" | "done";

export function taskStateOf(task: FlowTask): TaskState {
  const { state, attempts, output } = task;
  if (state === "done") return output && output.state !== "available" ? "lost" : "done";
  const ends = attempts.map((attempt) => endOf(task, attempt));
  if (state === "running" && ends.includes("running")) return "running";
  const end = ends.at(-1);
  if (end === "crashed" || end === "failed" || end === "lost" || end === "abandoned") return end;
  return output?.state === "lost" ? "lost" : state;
}

export const isRedone = ({ attempts }: FlowTask): boolean => attempts.some(({ backup }, i) => i > 0 && !backup);

export const hasBackup = ({ attempts }: FlowTask): boolean => attempts.some(({ backup }) => backup);

/** The attempt that counted, or else the latest one that runs, or else the latest one. */
export const leadingAttempt = ({ attempts, counted }: FlowTask): FlowAttempt | undefined =>
  attempts.find(({ attempt }) => attempt === counted) ??
  attempts.findLast(({ end }) => end === "running") ??
  attempts.at(-1);

/** The time at which the coordinator stops waiting for the task; null if it does not wait. */
export const deadlineOf = ({ attempts }: FlowTask): number | null =>
  attempts.findLast(({ deadline }) => deadline !== null)?.deadline ?? null;

export type Tally = Record<TaskState | "redone" | "backup", number>;

export function tally(tasks: readonly FlowTask[]): Tally {
  const counts = { idle: 0, running: 0, crashed: 0, failed: 0, abandoned: 0, lost: 0, done: 0, redone: 0, backup: 0 };
  for (const task of tasks) {
    counts[taskStateOf(task)]++;
    if (task.attempts.length < 2) continue;
    if (isRedone(task)) counts.redone++;
    if (hasBackup(task)) counts.backup++;
  }
  return counts;
}

/** Adds up every `size` consecutive rows of the matrix. The result is a matrix with the same columns. */
export function sumRows({ matrix, maps, reduces }: JobParts, size: number): Float64Array {
  const columns = reduces.length;
  const sums = new Float64Array(Math.ceil(maps.length / size) * columns);
  for (let map = 0; map * columns < matrix.length; map++) {
    const row = Math.floor(map / size) * columns;
    for (let r = 0; r < columns; r++) sums[row + r] = (sums[row + r] ?? 0) + (matrix[map * columns + r] ?? 0);
  }
  return sums;
}

/**
 * Returns the part of `sums`, which is `sumRows(picture, size)`, that the reduce tasks have fetched. Of a task's
 * attempts the furthest one counts. What a crashed attempt had fetched is gone.
 */
export function fetchedOf({ matrix, reduces }: JobParts, size: number, sums: Float64Array): Float64Array {
  const columns = reduces.length;
  const fetched = new Float64Array(sums.length);
  for (const { number, attempts, state, output } of reduces) {
    if (state === "done" || output) {
      for (let at = number; at < sums.length; at += columns) fetched[at] = sums[at] ?? 0;
      continue;
    }
    let furthest: readonly number[] = [];
    for (const attempt of attempts)
      if (attempt.fetched && attempt.fetched.length > furthest.length) furthest = attempt.fetched;
    for (const map of furthest) {
      const at = Math.floor(map / size) * columns + number;
      fetched[at] = (fetched[at] ?? 0) + (matrix[map * columns + number] ?? 0);
    }
  }
  return fetched;
}

export function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

/** Returns 0 for no values. Unlike `Math.max(...values)` it takes any number of them. */
export function largest(values: Iterable<number>): number {
  let most = 0;
  for (const value of values) if (value > most) most = value;
  return most;
}

export interface Skew {
  /** The largest partition, and its size. */
  readonly partition: number;
  readonly bytes: number;
  readonly median: number;
  readonly isSkewed: boolean;
}

/** A partition that is this many times the median is called skewed. */
const SKEWED = 1.5;

/** Returns null while all partitions are empty. */
export function skewOf(partitionBytes: readonly number[]): Skew | null {
  const bytes = largest(partitionBytes);
  if (bytes === 0) return null;
  const sorted = [...partitionBytes].sort((a, b) => a - b);
  const median = ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2;
  return { partition: partitionBytes.indexOf(bytes), bytes, median, isSkewed: bytes >= SKEWED * median };
}
