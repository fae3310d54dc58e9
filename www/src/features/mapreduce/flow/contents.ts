// What the boxes of the detailed drawing hold at one moment: the engine's flow, records and lineage, or the splits of a
// draft.

import { count } from "@splitbrain/shared/format.js";
import type { InputText } from "@splitbrain/shared/internal/engine.js";
import { intermediateName, outputName } from "@splitbrain/shared/jobs/file-names.js";
import type { AllRecords, Flow, FlowAttempt, FlowTask, Lineage, Pair } from "../../../model/job.js";
import { finalName, isMapOnly, outputWriters, temporaryName, writesOutput } from "../records/parts.js";
import type { Opened } from "../state.js";
import { type Cell, groupCells, lineCells, pairCells, printable } from "./cells.js";

export type FileState = "absent" | "temporary" | "abandoned" | "available" | "unreachable" | "lost";

export interface FileContents {
  readonly title: string;
  readonly note: string;
  readonly state: FileState;
  readonly cells: readonly Cell[];
  /** The number of records that it will have in the end, as far as that is known. */
  readonly expected: number;
  /** The attempts whose temporary files lie behind the file that is shown. */
  readonly behind: readonly FlowAttempt[];
  readonly opens: Opened | null;
  /** Its temporary name, from the rename until the coordinator has the worker's report. */
  readonly renamedFrom?: string;
  /** The workers that have a copy of a split, and whether a map has read that copy. */
  readonly replicas?: readonly { readonly name: string; readonly isRead: boolean }[];
}

export interface TaskContents {
  readonly phase: FlowTask["phase"];
  readonly number: number;
  /** Null in a draft. */
  readonly task: FlowTask | null;
  readonly note: string;
  /** The groups of a reduce task. */
  readonly cells: readonly Cell[];
  readonly expected: number;
  /** Whether the followed key passes through it. */
  readonly isHighlighted: boolean;
}

export interface Contents {
  readonly splits: readonly FileContents[];
  readonly maps: readonly TaskContents[];
  /** By map, then by reduce. */
  readonly files: readonly (readonly FileContents[])[];
  readonly reduces: readonly TaskContents[];
  readonly outputs: readonly FileContents[];
}

export interface FollowedKey {
  readonly key: string | null;
  readonly lineage: Lineage | null;
}

export const hasHighlight = ({ cells }: { readonly cells: readonly Cell[] }): boolean =>
  cells.some(({ isHighlighted }) => isHighlighted);

const numbers = (length: number) => Array.from({ length }, (_, i) => i);
const EMPTY = { note: "", cells: [], expected: 0 } as const;
const absent = (title: string): FileContents => ({ ...EMPTY, title, state: "absent", behind: [], opens: null });

/** Returns the splits of a job that has not run, with its empty tasks and files. */
export function contentsOfDraft(inputs: readonly InputText[], reduces: number, followed: string | null): Contents {
  const task = (phase: FlowTask["phase"], number: number) => ({
    ...EMPTY,
    phase,
    number,
    task: null,
    isHighlighted: false,
  });
  return {
    splits: inputs.map(({ name, text }, m) => ({
      ...absent(`split ${m}`),
      note: printable(name),
      state: "available",
      cells: text.split("\n").flatMap((line) => lineCells(line, new Set(), followed, "unknown")),
    })),
    maps: inputs.map((_, m) => task("map", m)),
    files: inputs.map((_, m) => numbers(reduces).map((r) => absent(intermediateName(m, r)))),
    reduces: numbers(reduces).map((r) => task("reduce", r)),
    outputs: numbers(reduces === 0 ? inputs.length : reduces).map((r) => absent(outputName(r))),
  };
}

/** `records` and the lineage may be a moment older than `flow`, which decides what exists. */
export function contentsOfJob(flow: Flow, records: AllRecords | null, following: FollowedKey): Contents {
  const { key } = following;
  const files = flow.maps.map((task, map) =>
    flow.reduces.map((_, reduce) => ({
      ...fileOf(flow, task, reduce, records, key),
      expected: records?.sizes?.intermediate[map]?.[reduce] ?? 0,
    })),
  );
  const reduces = flow.reduces.map((task, number) => {
    const cells = groupCells(task.attempts.length > 0 ? (records?.groups[number] ?? []) : [], key);
    const expected = records?.sizes?.groups[number] ?? 0;
    const note = cells.length > 0 ? count(cells.length, "group") : "";
    return { phase: task.phase, number, task, note, cells, expected, isHighlighted: hasHighlight({ cells }) };
  });
  const outputs = outputWriters(flow).map((task) => ({
    ...fileOf(flow, task, 0, records, key),
    expected: records?.sizes?.outputs[task.number] ?? 0,
  }));
  return {
    splits: flow.splits.map(({ name, replicas }, index) => ({
      ...absent(`split ${index}`),
      note: printable(name),
      state: "available",
      cells: splitCells(index, records, following),
      opens: { kind: "split", index },
      replicas: flow.workers
        .filter(({ id }) => replicas.includes(id))
        .map(({ id, name }) => ({ name, isRead: flow.maps[index]?.attempts.at(-1)?.read?.from === id })),
    })),
    maps: flow.maps.map((task, number) => ({
      ...EMPTY,
      phase: task.phase,
      number,
      task,
      note: task.output ? pairsOf(number, records) : "",
      isHighlighted: isMapOnly(flow)
        ? hasHighlight(outputs[number] ?? EMPTY)
        : (files[number]?.some(hasHighlight) ?? false),
    })),
    files,
    reduces,
    outputs,
  };
}

function splitCells(map: number, records: AllRecords | null, { key, lineage }: FollowedKey): Cell[] {
  const emitted = records?.emitted[map];
  const keys = new Set(emitted?.map((pair) => pair.key));
  const sources = lineage?.maps.find((one) => one.map === map)?.lines;
  // Until the lineage tells, a word that equals the key is highlighted, unless the map is known not to emit it.
  const isUnknown = !sources && (!emitted || (key !== null && keys.has(key)));
  return (records?.splits[map] ?? []).flatMap(({ line, text }) =>
    lineCells(text, keys, key, isUnknown ? "unknown" : (sources?.find((one) => one.line === line) ?? null)),
  );
}

/** Returns `6 pairs`, or `6 → 4 pairs` if a combiner has merged some. */
function pairsOf(map: number, records: AllRecords | null): string {
  const emitted = records?.emitted[map]?.length;
  const files = records?.intermediate[map];
  if (emitted === undefined || !files?.every((pairs) => pairs !== null)) return "";
  const written = files.length === 0 ? emitted : files.flat().length;
  return `${written < emitted ? `${emitted} → ` : ""}${count(written, "pair")}`;
}

/** Returns the attempt whose files have the final names. A late rename replaces the files of an earlier one. */
const lastRenamer = ({ attempts }: FlowTask): FlowAttempt | undefined =>
  attempts
    .filter(({ renamedAt }) => renamedAt !== null)
    .sort((a, b) => (a.renamedAt ?? 0) - (b.renamedAt ?? 0))
    .at(-1);

/**
 * Returns file number `part` of a task. Until it has its final name, that is the temporary file of the newest attempt.
 */
function fileOf(
  flow: Flow,
  task: FlowTask,
  part: number,
  records: AllRecords | null,
  key: string | null,
): FileContents {
  const { phase, number, output } = task;
  const isIntermediate = !writesOutput(task, flow);
  const file = absent(finalName(task, part, flow));
  const nameOf = (id: number) => flow.workers.find((worker) => worker.id === id)?.name;
  const temporaryPairs = (attempt?: number): readonly Pair[] | undefined =>
    records?.temporary.findLast(
      (one) =>
        one.phase === phase && one.number === number && one.part === part && (attempt ?? one.attempt) === one.attempt,
    )?.pairs;
  const writers = task.attempts.filter(({ temporary }) => temporary !== null);
  const living = writers.findLast(({ temporary }) => !temporary?.abandoned);
  const writer = output ? (output.state === "lost" ? living : undefined) : (living ?? writers.at(-1));
  const behind = writers.filter((one) => one !== writer);
  if (writer) {
    const { attempt } = writer;
    return {
      ...file,
      title: temporaryName(writer, part),
      note: writer === living ? "temporary" : "orphan",
      state: writer === living ? "temporary" : "abandoned",
      cells: pairCells(temporaryPairs(attempt) ?? [], key),
      behind,
      opens: { kind: "temporary", phase, index: number, attempt, part },
    };
  }
  if (!output) return file;
  const pairs = (isIntermediate ? records?.intermediate[number]?.[part] : records?.outputs[number]) ?? null;
  const holder = nameOf(output.at);
  const author = task.attempts.length > 1 ? lastRenamer(task) : undefined;
  const byAuthor = author ? `by ${nameOf(author.worker)}` : "";
  const note = {
    available: holder ? `on ${holder}` : byAuthor,
    unreachable: "unreachable",
    lost: holder ? `lost with ${holder}` : "lost",
  }[output.state];
  const renamer = task.attempts.find(({ renamedAt, activity }) => renamedAt !== null && activity);
  return {
    ...file,
    note: note || (pairs?.length === 0 ? "empty" : ""),
    state: output.state,
    renamedFrom: renamer && task.state !== "done" ? temporaryName(renamer, part) : undefined,
    // Just after the rename, the records may still be known under the temporary name.
    cells: pairCells(pairs ?? (output.state === "lost" ? [] : (temporaryPairs() ?? [])), key),
    behind,
    opens: isIntermediate ? { kind: "intermediate", map: number, reduce: part } : { kind: "output", index: number },
  };
}
