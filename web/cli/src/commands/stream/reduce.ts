// `splitbrain stream reduce`: sorted pairs in, records out.
//
// In most languages, `sort` ignores case or the tab at first, and so mixes the lines of different keys. A reducer that
// trusts it writes such a key twice. Keys in the order of their bytes prove in constant memory that this has not
// happened, so that order is required.

import { getHeapStatistics } from "node:v8";
import { cut } from "@splitbrain/shared/format.js";
import { UsageError } from "../../command.js";
import { printNote } from "../../io/terminal.js";
import { Group } from "./group.js";
import { compareBytes, keyField, keyText } from "./pairs.js";
import { ProgramError } from "./program.js";
import type { Task } from "./task.js";

/** An input of up to this many lines and characters is sorted here if it is out of order. */
const MAX_SORTED = { lines: 1_000_000, length: 32_000_000 };
/** The combiner shrinks a group of this weight, which is about a million numbers. */
const COMBINE_WEIGHT = 20_000_000;
/** V8 ends the process if an array grows much further. */
const MAX_VALUES = 100_000_000;
const REMEDY = "Sort it with “LC_ALL=C sort”.";

type Batches = AsyncIterable<readonly string[]>;

/** Reduces the pairs in batches of lines. With `isPlain`, it writes the lines that the page and `job` write. */
export async function reducePairs(task: Task, batches: Batches, isPlain: boolean): Promise<void> {
  const maxWeight = getHeapStatistics().heap_size_limit / 2;
  let group: Group | undefined;
  let combineWeight = COMBINE_WEIGHT;
  for await (const lines of sortedIfSmall(batches)) {
    for (const line of lines) {
      const key = keyField(line);
      if (key !== group?.keyField) {
        if (group && compareBytes(group.keyField, key) > 0) throw unsortedError(group.keyField, key);
        if (group) task.write(group.reduce(isPlain));
        group = new Group(task, key);
        combineWeight = COMBINE_WEIGHT;
      }
      if (group.weight > combineWeight && task.program.hasCombiner) {
        const field = group.combine();
        group = new Group(task, key);
        // A combiner that joins lists saves nothing, and must not run again for each further value.
        combineWeight = Math.max(combineWeight, 2 * group.add(field));
      }
      if (group.weight > maxWeight || group.count === MAX_VALUES) task.fail(tooManyValues(), group.quoted());
      group.add(line.slice(key.length + 1));
    }
    if (!task.flush()) return;
  }
  if (group) task.write(group.reduce(isPlain));
}

/** Holds back the start of the input. If that is all of it, it is sorted if need be. Otherwise it must be in order. */
async function* sortedIfSmall(batches: Batches): Batches {
  /** Joined lines take a fraction of the memory of their array. */
  let held: string[] | null = [];
  const size = { lines: 0, length: 0 };
  let previous = "";
  let error: UsageError | undefined;
  for await (const lines of batches) {
    if (held === null) {
      yield lines;
      continue;
    }
    for (const line of lines) {
      const key = keyField(line);
      if (!error && compareBytes(previous, key) > 0) error = unsortedError(previous, key);
      previous = key;
      size.length += line.length + 1;
    }
    size.lines += lines.length;
    if (lines.length > 0) held.push(lines.join("\n"));
    if (size.lines <= MAX_SORTED.lines && size.length <= MAX_SORTED.length) continue;
    if (error) throw error;
    for (const text of held) yield text.split("\n");
    held = null;
  }
  if (held === null) return;
  if (error) {
    void printNote([
      `The input is not sorted by bytes. It is small, so it is sorted here; a large one is refused. ${REMEDY}`,
    ]);
    yield sortedByKey(held);
  } else for (const text of held) yield text.split("\n");
}

/** The values of a key keep their order. */
const sortedByKey = (texts: readonly string[]): string[] =>
  texts.flatMap((text) => text.split("\n")).sort((one, other) => compareBytes(keyField(one), keyField(other)));

const unsortedError = (previous: string, key: string): UsageError =>
  new UsageError(
    `The input is not sorted by bytes: the key “${cut(keyText(key), 60)}” ` +
      `comes after “${cut(keyText(previous), 60)}”, so a key could be reduced twice. ${REMEDY}`,
  );

const tooManyValues = (): ProgramError =>
  new ProgramError(
    "the values of one key do not fit into memory: define a combine(key, values) that shrinks them, or spread them over more keys",
  );
