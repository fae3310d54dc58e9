// The interpreter of MapReduce programs in Python. Requests and answers are those of `run` in splitbrain/script.

import { isPython } from "@splitbrain/shared/jobs/language.js";
import type { JobInput } from "splitbrain";
import type { Module } from "../../../modules/script/src/module/host.js";
import { attempt, combine, map, type Outcome, reduce } from "./calls.js";
import type { Group, Pair } from "./lines.js";
import { startMachine } from "./machine.js";
import { loadProgram, type Program } from "./program.js";
import { type CheckedSplits, checkSplits } from "./splits.js";
import { readStderr } from "./stderr.js";

type Interpreter = (request: string) => string;

export interface Python {
  readonly run: Interpreter;
  /** Returns the job's inputs, with the splits of each file joined again if they would change what the mapper prints. */
  checkSplits(job: JobInput): CheckedSplits;
}

interface Request {
  readonly module: Module;
  readonly call:
    | "check"
    | Partial<Record<"map" | "combine" | "reduce", { records?: Pair[]; groups?: Group[]; skipping?: boolean }>>;
  readonly console?: boolean;
}

/** Takes `pyodide.asm.wasm` and `python_stdlib.zip`. */
export async function startPython(wasm: BufferSource, stdlib: Uint8Array): Promise<Python> {
  const machine = await startMachine(wasm, stdlib);
  let last: { key: string; program: Program } | undefined;
  const programOf = (module: Module) => {
    const key = JSON.stringify([module.code, module.files ?? {}, module.params ?? {}]);
    if (key !== last?.key) last = { key, program: loadProgram(machine, module) };
    return last.program;
  };
  return {
    run(json) {
      const request: Request = JSON.parse(json);
      return JSON.stringify(answer(programOf(request.module), request));
    },
    checkSplits: ({ app, inputs }) =>
      typeof app === "object" && "module" in app ? checkSplits(programOf(app.module), inputs) : { inputs, notes: [] },
  };
}

/** Sends each request to the interpreter of its program. A request can have many megabytes, so only its beginning is parsed. */
export const withPython =
  (javaScript: Interpreter, python: Pick<Python, "run">): Interpreter =>
  (request) => {
    const end = request.indexOf('","module":{');
    return (end > 0 && isPython(JSON.parse(`${request.slice(0, end)}"}`).code) ? python.run : javaScript)(request);
  };

function answer(program: Program, { module: { position = {} }, call, console }: Request): object {
  const { step = 0, isDone } = position;
  const { checked, steps } = program;
  const [name, { records = [], groups = [], skipping = false } = {}] =
    call === "check" ? [] : (Object.entries(call)[0] ?? []);
  const outcome: Outcome =
    !name || checked.failure
      ? { ...checked, failure: checked.failure && { ...checked.failure, record: undefined } }
      : name === "map"
        ? attempt(records, skipping, (kept) => map(program, step, kept))
        : attempt(groups, skipping, (kept) => (name === "combine" ? combine : reduce)(program, step, kept));
  const { pairs = [], texts = [], skipped = [], emitted, notes } = outcome;
  const { counters, printed, failure } = readStderr(outcome.stderr, records.length + groups.length);
  const failed = outcome.failure ?? failure;
  const combines = !name && steps[step]?.roles.includes("combiner") === true;
  const chain = {
    steps: steps.map(({ name }) => ({ name, rounds: 1 })),
    next: isDone && steps[step + 1] ? { step: step + 1 } : null,
  };
  return {
    // With the fields in this order, the engine reads the pairs faster.
    ...(failed
      ? { failed }
      : { ok: { combine: combines, partition: false, pairs, texts, numbers: [], skipped, counters } }),
    details: { ...(name ? { emitted } : chain), notes },
    ...(console && { printed }),
  };
}
