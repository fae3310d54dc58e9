// `splitbrain stream`: runs a phase of a MapReduce program as a filter, by the contract of Hadoop Streaming, or runs
// all of them.

import { isatty } from "node:tty";
import { buildModule } from "@splitbrain/shared/jobs/module/build.js";
import { sideFileNames } from "@splitbrain/shared/jobs/side-data.js";
import { normalizedFile } from "@splitbrain/shared/jobs/splits.js";
import type { Arguments } from "../../arguments.js";
import { type Outcome, UsageError } from "../../command.js";
import { MAX_PROGRAM, readBytes, readText, STANDARD_INPUT, sizeOf } from "../../io/input.js";
import { printNote } from "../../io/terminal.js";
import { inputPaths } from "../../jobs/input-paths.js";
import { programIn, programOf, requireTables } from "../../jobs/program-source.js";
import { sideDataOf } from "../../jobs/side-data.js";
import { numberIn } from "../../option-values.js";
import { declarationOf, OF_MAP, OF_REDUCE, PHASES } from "../table.js";
import { type NewTask, runAll } from "./all.js";
import { combinePairs } from "./combine.js";
import { mapFiles, pairsIn, partitionPairs, type Values } from "./phases.js";
import { isChain, type Position } from "./program.js";
import { reducePairs } from "./reduce.js";
import { Task, TaskFailure } from "./task.js";

type Phase = (typeof PHASES)[number];

const EXAMPLE = "as in “splitbrain stream map word-count < book.txt”";

export async function run({ values, given, operands }: Arguments<"stream">): Promise<Outcome> {
  const [word, ...rest] = operands;
  const phase = PHASES.find((known) => known === word);
  if (phase === undefined) throw new UsageError(`Name a phase first: all, map, combine or reduce, ${EXAMPLE}.`);
  if (rest.length === 0) throw new UsageError(`Which program? Name an example or a .js file, ${EXAMPLE}.`);
  refuseForeignOptions(phase, given);
  const { source, named } = programIn(rest, values.pattern);
  const program = programOf(source);
  if (program.language === "python")
    throw new UsageError(
      "stream runs only JavaScript. Run Python with “splitbrain job”, or in a pipe with your own python3.",
    );
  if (phase === "files") return { lines: sideFileNames(program), exitCode: 0 };
  if (named.length === 0 && isatty(0) && phase !== "next")
    throw new UsageError(`Which input? Name a file or pipe it in, ${EXAMPLE}. To type it, name - as the file.`);
  const paths = inputPaths(named.length > 0 ? named : [STANDARD_INPUT]);
  const { sidePaths, params, inputs } = sideDataOf(program, paths, values);
  const side = new Map([...sidePaths].map(([name, path]) => [name, normalizedFile(path, readText(path))]));
  const module = buildModule(program, { side, params });
  if (values.name !== undefined && inputs.length > 1) throw new UsageError("--name is for one input, not for several.");
  // A missing file is reported before there is any output.
  for (const file of inputs) sizeOf(file);
  // A single phase may get only a part of the input.
  if (phase === "all") requireTables(source, inputs);
  const newTask: NewTask = (position, output) =>
    new Task(source, { ...module, position }, values["skip-bad-records"], output);
  try {
    await (phase === "all" ? runAll(newTask, inputs, values) : runPhase(phase, newTask, inputs, values));
    return { lines: [], exitCode: 0 };
  } catch (error) {
    if (!(error instanceof TaskFailure)) throw error;
    await printNote(error.lines);
    return { lines: [], exitCode: 1 };
  }
}

function refuseForeignOptions(phase: Phase, given: readonly string[]): void {
  for (const name of given) {
    const { group } = declarationOf("stream").options[name] ?? {};
    const owner = group === OF_MAP ? "map" : group === OF_REDUCE ? "reduce" : phase;
    if (phase !== owner && phase !== "all") throw new UsageError(`--${name} is only for “stream ${owner}”.`);
    if (name === "reduce-tasks" ? phase !== "partition" : name === "state" && phase === "all")
      throw new UsageError(`--${name} is not for “stream ${phase}”.`);
  }
}

async function runPhase(phase: Phase, newTask: NewTask, files: readonly string[], values: Values): Promise<void> {
  const position = values.state === undefined ? {} : positionIn(values.state);
  const task = newTask({ ...position, isDone: phase === "next" });
  const { plan, hasPartitioner } = task.program;
  if (values.state === undefined && isChain(plan))
    throw new UsageError(
      "This program has several steps or rounds. Run it with “splitbrain stream all”, or choose one with --state.",
    );
  if (values.state === undefined && phase === "map" && hasPartitioner)
    void printNote(["partition is not called, so use one reduce task. The driver for Spark does call it."]);
  if (phase === "map") await mapFiles(task, files, position, values);
  else if (phase === "combine") await combinePairs(task, pairsIn(task, files));
  else if (phase === "reduce") await reducePairs(task, pairsIn(task, files), values.plain);
  else if (phase === "next") task.write(`${JSON.stringify(plan.next ?? null)}\n`);
  else await partitionPairs(task, files, numberIn("reduce-tasks", values["reduce-tasks"] ?? "", 1, 2 ** 31));
  task.finish();
}

function positionIn(file: string): Position {
  const text = Buffer.from(readBytes(file, MAX_PROGRAM)).toString();
  try {
    if (text.trimStart().startsWith("{")) return JSON.parse(text);
  } catch {}
  throw new UsageError(`${file} must be a JSON object such as {"step": 1}, which “splitbrain stream next” prints.`);
}
