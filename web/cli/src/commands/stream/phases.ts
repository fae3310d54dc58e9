// Runs one phase of one step on its input files.

import { outputName } from "@splitbrain/shared/jobs/file-names.js";
import type { Arguments } from "../../arguments.js";
import { nameOf, STANDARD_INPUT } from "../../io/input.js";
import { recordsIn } from "../../jobs/program-source.js";
import { blocksOf, linesIn } from "./lines.js";
import { mapInput, mapOutput } from "./map.js";
import { keyField, keyText } from "./pairs.js";
import type { Position } from "./program.js";
import type { Task } from "./task.js";

export type Values = Arguments<"stream">["values"];

/** Returns true if the job at this position reads the output of the job before it. */
export const readsOutput = ({ step, round, readsOriginal }: Position): boolean =>
  Boolean(step || round) && !readsOriginal;

export async function mapFiles(
  task: Task,
  files: readonly string[],
  position: Position,
  values: Values,
): Promise<void> {
  const givenName = values.name;
  if (readsOutput(position)) return mapOutput(task, givenName ?? outputName(0), pairsIn(task, files));

  const records = recordsIn(values.records) ?? "lines";
  for (const file of files) {
    const split = file === STANDARD_INPUT ? hadoopSplit() : undefined;
    const name = givenName ?? split?.file ?? nameOf(file);
    const skipsHeader = values["skip-header"] && (split?.isFirst ?? true);
    await mapInput(task, { file, name, records, skipsHeader });
    if (!task.flush()) return;
  }
}

/** Puts the number of its reduce task and a tab before each pair. */
export async function partitionPairs(task: Task, files: readonly string[], tasks: number): Promise<void> {
  for await (const lines of pairsIn(task, files)) {
    for (const line of lines) {
      const key = keyField(line);
      try {
        const reduceTask = task.program.partition(key, tasks);
        task.write(`${reduceTask}\t${line}\n`);
      } catch (error) {
        const value = line.slice(key.length + 1);
        task.fail(error, { kind: "group", key: keyText(key), values: [value], count: 1 });
      }
    }
    if (!task.flush()) return;
  }
}

/**
 * Returns what Hadoop says in the environment about the split on the standard input. The shorter names are those of
 * Hadoop 1.
 */
function hadoopSplit(): { file: string | undefined; isFirst: boolean } {
  const setting = (name: string) => process.env[`mapreduce_${name}`] || process.env[name] || undefined;
  return { file: setting("map_input_file"), isFirst: (setting("map_input_start") ?? "0") === "0" };
}

/** Reads files of pairs, and yields their lines block by block. A line that is not UTF-8 is skipped or refused. */
export async function* pairsIn(task: Task, files: readonly string[]): AsyncGenerator<string[]> {
  for (const file of files) {
    let number = 0;
    for await (const block of blocksOf(file, nameOf(file))) {
      const lines: string[] = [];
      for (const line of linesIn(block, false)) {
        number++;
        if (typeof line === "string") lines.push(line);
        else task.skipOrRefuse(nameOf(file), number, line, "Convert it with iconv.");
      }
      yield lines;
    }
  }
}
