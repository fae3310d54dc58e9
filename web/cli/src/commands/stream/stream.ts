// `splitbrain stream`: runs one step of a MapReduce program as a filter, by the contract of Hadoop Streaming.

import { isatty } from "node:tty";
import type { Arguments } from "../../arguments.js";
import { type Outcome, UsageError } from "../../command.js";
import { nameOf, STANDARD_INPUT, sizeOf } from "../../io/input.js";
import { printNote } from "../../io/terminal.js";
import { inputPaths } from "../../jobs/input-paths.js";
import { type ProgramSource, programNamed, recordsIn } from "../../jobs/program-source.js";
import { declarationOf, OF_MAP, OF_REDUCE, STEPS } from "../table.js";
import { combinePairs } from "./combine.js";
import { blocksOf, checkEncoding, linesIn } from "./lines.js";
import { mapInput } from "./map.js";
import { reducePairs } from "./reduce.js";
import { Task, TaskFailure } from "./task.js";

type Values = Arguments<"stream">["values"];

const EXAMPLE = "as in “splitbrain stream map word-count < book.txt”";

export async function run({ values, given, operands }: Arguments<"stream">): Promise<Outcome> {
  const [word, program, ...named] = operands;
  const step = STEPS.find((known) => known === word);
  if (step === undefined) throw new UsageError(`Name a step first: ${STEPS.join(", ")}, ${EXAMPLE}.`);
  if (program === undefined) throw new UsageError(`Which program? Name an example or a .js file, ${EXAMPLE}.`);
  for (const [group, owner] of [
    [OF_MAP, "map"],
    [OF_REDUCE, "reduce"],
  ]) {
    const option = given.find((name) => declarationOf("stream").options[name]?.group === group);
    if (option && step !== owner) throw new UsageError(`--${option} is only for “stream ${owner}”.`);
  }
  if (named.length === 0 && isatty(0))
    throw new UsageError(`Which input? Name a file or pipe it in, ${EXAMPLE}. To type it, name - as the file.`);
  const source = programNamed(program, values.pattern);
  const files = inputPaths(named.length > 0 ? named : [STANDARD_INPUT]);
  // A missing file is reported before there is any output.
  for (const file of files) sizeOf(file);
  const task = new Task(source, values["skip-bad-records"]);
  try {
    if (step === "map") await mapFiles(task, source, files, values);
    else if (step === "combine") await combinePairs(task, pairsIn(task, files));
    else await reducePairs(task, pairsIn(task, files), values.plain);
    task.finish();
    return { lines: [], exitCode: 0 };
  } catch (error) {
    if (!(error instanceof TaskFailure)) throw error;
    await printNote(error.lines);
    return { lines: [], exitCode: 1 };
  }
}

async function mapFiles(task: Task, source: ProgramSource, files: readonly string[], values: Values): Promise<void> {
  const { encoding, name: givenName } = values;
  checkEncoding(encoding);
  if (givenName !== undefined && files.length > 1) throw new UsageError("--name is for one input, not for several.");
  const records = recordsIn(values.records) ?? "lines";
  if (task.program.hasPartitioner)
    void printNote([`${source.name}: partition is not called. Hadoop or Spark decides which reduce task gets a key.`]);
  for (const file of files) {
    const split = file === STANDARD_INPUT ? hadoopSplit() : undefined;
    const name = givenName ?? split?.file ?? nameOf(file);
    const skipsHeader = values["skip-header"] && (split?.isFirst ?? true);
    await mapInput(task, { file, name, encoding, records, skipsHeader });
    if (!task.flush()) return;
  }
}

/** Returns what Hadoop says in the environment about the split on the standard input. The shorter names are those of Hadoop 1. */
function hadoopSplit(): { file: string | undefined; isFirst: boolean } {
  const setting = (name: string) => process.env[`mapreduce_${name}`] || process.env[name] || undefined;
  return { file: setting("map_input_file"), isFirst: (setting("map_input_start") ?? "0") === "0" };
}

async function* pairsIn(task: Task, files: readonly string[]): AsyncGenerator<string[]> {
  for (const file of files) {
    let number = 0;
    for await (const block of blocksOf(file, nameOf(file)))
      yield linesIn(block, false).filter((line): line is string => {
        number++;
        if (typeof line !== "string") task.skipOrRefuse(nameOf(file), number, line, "Convert it with iconv.");
        return typeof line === "string";
      });
  }
}
