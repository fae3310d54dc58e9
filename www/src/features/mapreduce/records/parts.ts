// The parts of a job that can be opened: their names, the task that each belongs to, their neighbours and their
// records.

import type { Flow, RecordSource } from "../../../model/job.js";
import type { Opened } from "../state.js";

export const WHOLE_OUTPUT: RecordSource = { kind: "output", reduce: null };

export function nameOf(part: Opened): string {
  switch (part.kind) {
    case "result":
      return "Output of the job";
    case "task":
      return `${part.phase} ${part.index}`;
    case "split":
    case "partition":
      return `${part.kind} ${part.index}`;
    case "emitted":
      return "emitted pairs";
    case "groups":
      return "groups";
    case "intermediate":
      return `mr-${part.map}-${part.reduce}`;
    case "output":
      return `mr-out-${part.index}`;
    case "temporary":
      return part.phase === "map" ? `temporary file ${part.part}` : "temporary file";
  }
}

export type OpenedTask = Extract<Opened, { kind: "task" }>;

/** Returns the task that reads or writes a part; for a task, itself. */
export function taskOf(part: Opened): OpenedTask | null {
  if (part.kind === "result") return null;
  if (part.kind === "intermediate") return { kind: "task", phase: "map", index: part.map };
  const phase = "phase" in part ? part.phase : part.kind === "split" || part.kind === "emitted" ? "map" : "reduce";
  return { kind: "task", phase, index: part.index };
}

/** Returns false if the job in view has no such part, which happens after a rewind to an earlier job. */
export function exists(part: Opened, { job, maps, reduces }: Flow): boolean {
  const task = taskOf(part);
  if (!task) return true;
  const isThere = (index: number, tasks: readonly unknown[]) => index >= 0 && index < tasks.length;
  const hasPartition = part.kind !== "intermediate" || isThere(part.reduce, reduces);
  return job !== null && hasPartition && isThere(task.index, task.phase === "map" ? maps : reduces);
}

/**
 * Returns the part of the same kind before or after this one; null at the ends. Intermediate files follow each other
 * row by row.
 */
export function neighbour(part: Opened, step: 1 | -1, flow: Flow): Opened | null {
  if (part.kind === "result" || part.kind === "temporary") return null;
  const partitions = flow.reduces.length;
  const at = part.kind === "intermediate" ? part.map * partitions + part.reduce + step : part.index + step;
  const next: Opened =
    part.kind === "intermediate"
      ? { ...part, map: Math.floor(at / partitions), reduce: at % partitions }
      : { ...part, index: at };
  return exists(next, flow) ? next : null;
}

export function sourceOf(part: Exclude<Opened, { kind: "task" | "partition" | "result" }>): RecordSource {
  switch (part.kind) {
    case "split":
    case "emitted":
      return { kind: part.kind, map: part.index };
    case "groups":
    case "output":
      return { kind: part.kind, reduce: part.index };
    case "intermediate":
      return { kind: part.kind, map: part.map, reduce: part.reduce };
    case "temporary":
      return { kind: part.kind, phase: part.phase, number: part.index, attempt: part.attempt, part: part.part };
  }
}
