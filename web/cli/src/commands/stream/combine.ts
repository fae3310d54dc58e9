// `splitbrain stream combine`: pairs in, fewer pairs out. The input need not be sorted. Sorted input stays sorted,
// which Hadoop needs.

import { Group } from "./group.js";
import { keyField } from "./pairs.js";
import type { Task } from "./task.js";

/**
 * All groups are combined and written when they have this weight. A key can then come again, since a combiner may run
 * on any part.
 */
const MAX_WEIGHT = 32 << 20;
const WEIGHT_OF_A_GROUP = 400;

/** Combines the pairs in batches of lines. For a program without a combiner, it passes them on. */
export async function combinePairs(task: Task, batches: AsyncIterable<readonly string[]>): Promise<void> {
  const groups = new Map<string, Group>();
  let weight = 0;
  const writeGroups = () => {
    for (const [key, group] of groups) task.write(`${key}\t${group.combine()}\n`);
    groups.clear();
    weight = 0;
  };
  const add = (line: string) => {
    const key = keyField(line);
    let group = groups.get(key);
    if (!group) {
      group = new Group(task, key);
      groups.set(key, group);
      weight += WEIGHT_OF_A_GROUP;
    }
    // A part of a line can keep the text of its whole block in memory.
    weight += group.add(line.slice(key.length + 1)) + line.length;
  };
  for await (const lines of batches) {
    for (const line of lines) {
      if (task.program.hasCombiner) add(line);
      else task.write(`${line}\n`);
    }
    if (weight > MAX_WEIGHT) writeGroups();
    if (!task.flush()) return;
  }
  writeGroups();
}
