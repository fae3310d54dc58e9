// The interpreter of MapReduce programs in Python. Requests and answers are those of `run` in splitbrain/script.

import { type Language, languageOf } from "@splitbrain/shared/jobs/language.js";
import type { Module } from "../../../modules/script/src/module/host.js";
import { attempt, combine, map, type Outcome, partition, reduce } from "./calls.js";
import { describeShuffle } from "./hadoop/description.js";
import type { Task } from "./hadoop/variables.js";
import type { Group, Pair } from "./lines.js";
import { startMachine } from "./machine.js";
import { loadProgram, type Program } from "./program.js";
import { readStderr } from "./stderr.js";

type Interpreter = (request: string) => string;

export interface Python {
  readonly run: Interpreter;
}

interface Request {
  readonly module: Module;
  readonly call: "check" | Partial<Record<"map" | "partition" | "combine" | "reduce", Arguments>>;
  /** Whether the answer should have what the program has printed. */
  readonly console?: boolean;
}

interface Arguments {
  readonly records?: Pair[];
  readonly groups?: Group[];
  readonly keys?: string[];
  readonly reduces?: number;
  readonly skipping?: boolean;
}

/** A request's call. A check has no name. */
interface Call extends Required<Arguments> {
  readonly name: string | undefined;
}

/** The task of a call that states none. */
const FIRST_TASK = { number: 0, reduces: 1, start: 0, length: 0, unsorted: false };

/** Starts the interpreter from `pyodide.asm.wasm` and the archive that bytecode/archive.ts makes. */
export async function startPython(wasm: BufferSource, stdlib: Uint8Array): Promise<Python> {
  const machine = await startMachine(wasm, stdlib);

  // The calls of a job all have the same program, so the last one is kept.
  let last: { key: string; program: Program } | undefined;
  const programOf = (module: Module) => {
    const key = JSON.stringify({
      ...module,
      position: undefined,
      link: undefined,
      task: undefined,
      hashSeed: undefined,
      otherSeed: undefined,
    });
    if (key !== last?.key) last = { key, program: loadProgram(machine, module) };
    return last.program;
  };

  return {
    run(json) {
      const request: Request = JSON.parse(json);
      return JSON.stringify(answer(programOf(request.module), request));
    },
  };
}

/** Returns an interpreter that sends each request to the interpreter of its program. */
export function withPython(javaScript: Interpreter, python: Python): Interpreter {
  return (request) => {
    // The engine asks this for a new job that states no language.
    if (request.startsWith('{"languageOf":'))
      return JSON.stringify({ language: languageOf({ code: JSON.parse(request).languageOf }) });

    const interpreter = languageIn(request) === "python" ? python.run : javaScript;
    return interpreter(request);
  };
}

/**
 * A request can have many megabytes, so only its beginning is parsed. The engine writes `code` there, and then `module`
 * with `language` as its first field.
 */
function languageIn(request: string): Language {
  const start = /","module":\{(?:"language":"(python|javascript)")?/.exec(request);
  if (!start) return "javascript";
  const [, stated] = start;
  return stated ? (stated as Language) : languageOf(JSON.parse(`${request.slice(0, start.index)}"}`));
}

function answer(program: Program, request: Request): object {
  const { step = 0, isDone = false } = request.module.position ?? {};
  const { hashSeed = 0, otherSeed } = request.module;
  const task = { ...FIRST_TASK, ...request.module.task, step, hashSeed, otherSeed };
  const call = callIn(request);
  const isCheck = !call.name;

  const outcome = outcomeOf(program, task, call);
  const { pairs = [], texts = [], numbers = [], skipped = [], emitted, order, warnings, advice, isRandom } = outcome;
  const stderr = readStderr(outcome.stderr, call.records.length + call.groups.length, program.isFrozen);
  const failed = outcome.failure ?? stderr.failure;
  const notes = [...outcome.notes, ...stderr.notes];

  const { roles = [], shuffle = {} } = program.steps[step] ?? {};
  const combines = isCheck && roles.includes("combiner") && shuffle.reduceTasks !== 0;
  const partitions = isCheck && shuffle.partitioner !== undefined;

  // With the fields in this order, the engine reads the pairs faster.
  const ok = { combine: combines, partition: partitions, pairs, texts, numbers, skipped, counters: stderr.counters };
  return {
    ...(failed ? { failed } : { ok }),
    details: {
      ...(isCheck ? outlineOf(program, step, isDone) : { emitted, order, advice, isRandom }),
      notes,
      warnings,
    },
    ...(request.console && { printed: stderr.printed }),
  };
}

/** Returns what a check tells about a program and its present step. */
function outlineOf({ steps, isMrjob }: Program, step: number, isDone: boolean): object {
  return {
    steps: steps.map(({ name, shuffle }) => ({ name, rounds: 1, reduceTasks: shuffle.reduceTasks })),
    next: isDone && steps[step + 1] ? { step: step + 1 } : null,
    streaming: !isMrjob,
    hashesKeys: steps[step]?.shuffle.partitioner === "hash",
    shuffle: describeShuffle(steps[step]?.shuffle ?? {}),
  };
}

function callIn({ call }: Request): Call {
  const [name, given] = call === "check" ? [] : (Object.entries(call)[0] ?? []);
  const { records = [], groups = [], keys = [], reduces = 1, skipping = false } = given ?? {};
  return { name, records, groups, keys, reduces, skipping };
}

function outcomeOf(program: Program, task: Task, { name, records, groups, keys, reduces, skipping }: Call): Outcome {
  const { checked } = program;
  // A program that fails its check fails every call in the same way, and no record is to blame.
  if (checked.failure) return { ...checked, failure: { ...checked.failure, record: undefined } };
  if (!name) return checked;

  if (name === "partition") return partition(program, task, keys, reduces);
  if (name === "map") return attempt(records, skipping, (kept) => map(program, task, kept));
  const runOnGroups = name === "combine" ? combine : reduce;
  return attempt(groups, skipping, (kept) => runOnGroups(program, task, kept));
}
