// The parts of a job that can be opened: their names, the task that each belongs to, their neighbours and their
// records.

import { intermediateName, outputName } from "@splitbrain/shared/jobs/file-names.js";
import type { Flow, FlowAttempt, FlowTask, RecordSource } from "../../../model/job.js";
import type { Opened } from "../state.js";

export const WHOLE_OUTPUT: RecordSource = { kind: "output", reduce: null };

/** Returns the name under which an attempt writes its file number `part`. */
export const temporaryName = ({ temporaryPrefix }: FlowAttempt, part: number): string => temporaryPrefix + part;

type Tasks = Pick<Flow, "maps" | "reduces">;

/** Returns true for a job without reduce tasks. It has no shuffle, and each map writes an output file. */
export const isMapOnly = ({ reduces }: { readonly reduces: readonly unknown[] }): boolean => reduces.length === 0;

/** Returns the tasks that write the output files, in the order of those files. */
export const outputWriters = (tasks: Tasks): readonly FlowTask[] => (isMapOnly(tasks) ? tasks.maps : tasks.reduces);

export const writesOutput = ({ phase }: Pick<FlowTask, "phase">, tasks: Tasks): boolean =>
  phase === "reduce" || isMapOnly(tasks);

export const finalName = (task: FlowTask, part: number, tasks: Tasks): string =>
  writesOutput(task, tasks) ? outputName(task.number) : intermediateName(task.number, part);

export function nameOf(part: Opened, flow: Flow | null): string {
  switch (part.kind) {
    case "result":
      return "Output of the job";
    case "storage":
      return "Files in Storage";
    case "function":
      return `the ${part.phase} function`;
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
      return intermediateName(part.map, part.reduce);
    case "output":
      return outputName(part.index);
    case "temporary": {
      const task = (part.phase === "map" ? flow?.maps : flow?.reduces)?.[part.index];
      const writer = task?.attempts.find(({ attempt }) => attempt === part.attempt);
      return writer ? temporaryName(writer, part.part) : "temporary file";
    }
  }
}

export type OpenedTask = Extract<Opened, { kind: "task" }>;

/** Returns the task that reads or writes a part; for a task, itself. */
export function taskOf(part: Opened, tasks: Tasks): OpenedTask | null {
  if (part.kind === "result" || part.kind === "storage") return null;
  if (part.kind === "intermediate") return { kind: "task", phase: "map", index: part.map };
  if ("phase" in part) return { kind: "task", phase: part.phase, index: part.index };
  const isOfMap = part.kind === "split" || part.kind === "emitted" || (part.kind === "output" && isMapOnly(tasks));
  const phase = isOfMap ? "map" : "reduce";
  return { kind: "task", phase, index: part.index };
}

/** Returns false if the job in view has no such part, which happens after a rewind to an earlier job. */
export function exists(part: Opened, { job, maps, reduces }: Tasks & Pick<Flow, "job">): boolean {
  const task = taskOf(part, { maps, reduces });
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
  if (part.kind === "result" || part.kind === "storage" || part.kind === "temporary" || part.kind === "function")
    return null;
  const partitions = flow.reduces.length;
  const at = part.kind === "intermediate" ? part.map * partitions + part.reduce + step : part.index + step;
  const next: Opened =
    part.kind === "intermediate"
      ? { ...part, map: Math.floor(at / partitions), reduce: at % partitions }
      : { ...part, index: at };
  return exists(next, flow) ? next : null;
}

/** Returns the part that shows the records of a source. */
export function partOf(source: RecordSource): Opened {
  switch (source.kind) {
    case "split":
    case "emitted":
      return { kind: source.kind, index: source.map };
    case "groups":
    case "output":
      return typeof source.reduce === "number" ? { kind: source.kind, index: source.reduce } : { kind: "result" };
    case "intermediate":
      return source;
    case "temporary":
      return {
        kind: source.kind,
        phase: source.phase,
        index: source.number,
        attempt: source.attempt,
        part: source.part,
      };
  }
}

export function sourceOf(part: Extract<Opened, { kind: RecordSource["kind"] }>): RecordSource {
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
