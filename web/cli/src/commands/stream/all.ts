// `splitbrain stream all`: map, sort and reduce for every step and round of a program, through temporary files.

import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { closeSync, fstatSync, openSync, readFileSync, unlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { titleOf } from "@splitbrain/shared/jobs/chain.js";
import { reasonOf, UsageError } from "../../command.js";
import { printNote, writeData } from "../../io/terminal.js";
import { blocksOf, canBeReadAgain } from "./lines.js";
import { mapFiles, pairsIn, readsOutput, type Values } from "./phases.js";
import { isChain, type Position } from "./program.js";
import { reducePairs } from "./reduce.js";
import type { Task } from "./task.js";

export type NewTask = (position: Position, output?: (text: string) => boolean) => Task;

export async function runAll(newTask: NewTask, files: readonly string[], values: Values): Promise<void> {
  let position: Position = {};
  let previous: TemporaryFile | undefined;
  for (;;) {
    const inputs = previous && readsOutput(position) ? [previous.path] : files;
    const { output, counters } = await runJob(newTask, position, inputs, values);
    previous?.close();
    previous = output;

    const done = newTask({ ...position, output: "", counters: [...counters], isDone: true });
    const { next } = done.program.plan;
    if (!next) break;

    if (next.readsOriginal && !files.every(canBeReadAgain))
      throw new UsageError("This program reads its input again, so that must be files and not a pipe.");
    position = next.readsOriginal ? { ...next, output: readFileSync(output.reader, "utf8") } : next;
  }

  for await (const block of blocksOf(previous.path, "the output")) {
    if (!writeData(block.toString())) return;
  }
}

/** Runs map, sort and reduce for one round of one step. Returns the output, and the sums of all tasks' counters. */
async function runJob(
  newTask: NewTask,
  position: Position,
  inputs: readonly string[],
  values: Values,
): Promise<{ output: TemporaryFile; counters: Map<string, number> }> {
  const pairs = new TemporaryFile();
  const sorted = new TemporaryFile();
  const output = new TemporaryFile();
  const counters = new Map<string, number>();
  const finish = (task: Task, mayAdvise = true) => {
    task.finish(mayAdvise);
    for (const [name, sum] of task.program.counters) counters.set(name, sum + (counters.get(name) ?? 0));
  };

  const reducer = newTask(position, output.write);
  const { plan } = reducer.program;
  if (isChain(plan)) void printNote([`Running ${titleOf(position, plan)}`]);

  // `--name` names the user's input, and not the output of an earlier job.
  const mapValues = readsOutput(position) ? { ...values, name: undefined } : values;
  // As on a cluster, no variable of the program survives from one file to the next.
  for (const [index, file] of inputs.entries()) {
    const mapper = newTask(position, pairs.write);
    await mapFiles(mapper, [file], position, mapValues);
    finish(mapper, index === inputs.length - 1 && pairs.isEmpty);
  }

  sort(pairs, sorted);
  await reducePairs(reducer, pairsIn(reducer, [sorted.path]), values.plain);
  finish(reducer);

  pairs.close();
  sorted.close();
  return { output, counters };
}

/** Sorts pairs by their keys. The sort is stable, so the values of a key keep the order of the input. */
function sort(from: TemporaryFile, to: TemporaryFile): void {
  const { status, error, stderr } = spawnSync("sort", ["-s", "-t", "\t", "-k1,1"], {
    stdio: [from.reader, to.writer, "pipe"],
    env: { ...process.env, LC_ALL: "C" },
  });
  if (status !== 0)
    throw new UsageError(`The command “sort” failed: ${error ? reasonOf(error) : String(stderr).trim()}.`);
}

/** A file that is written and then read once. It has no name, so not even a killed process leaves it behind. */
class TemporaryFile {
  readonly #name = join(tmpdir(), `splitbrain-${randomUUID()}`);
  readonly writer = writing(() => openSync(this.#name, "wx", 0o600));
  readonly reader = openSync(this.#name, "r");
  readonly path = `/dev/fd/${this.reader}`;

  constructor() {
    unlinkSync(this.#name);
  }

  readonly write = (text: string): boolean => {
    writing(() => writeFileSync(this.writer, text));
    return true;
  };

  get isEmpty(): boolean {
    return fstatSync(this.writer).size === 0;
  }

  close(): void {
    closeSync(this.writer);
    closeSync(this.reader);
  }
}

/** Runs `work`, and turns its error into advice about the temporary folder. */
function writing<Value>(work: () => Value): Value {
  try {
    return work();
  } catch (error) {
    throw new UsageError(
      `A temporary file cannot be written in ${tmpdir()}: ${reasonOf(error)}. Set TMPDIR to another folder.`,
    );
  }
}
