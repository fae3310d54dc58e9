// The names of a job's inputs in a sentence.

import { count, list } from "@splitbrain/shared/format.js";
import type { InputText } from "@splitbrain/shared/internal/engine.js";
import { joinSplits, mayHaveHeader } from "@splitbrain/shared/jobs/splits.js";

/** Lists the first `most` names, and counts the others. */
export function namesInShort(names: readonly string[], most = 3): string {
  const more = names.length - most;
  return list([...names.slice(0, most), ...(more > 0 ? [count(more, "other")] : [])]);
}

/** Says which files the splits of a run's job come from, and which of them lack their first lines. */
export function describeBrought(splits: readonly InputText[]): string {
  const files = joinSplits(splits.map((split) => ({ ...split, text: "" })));
  const ofFiles = `${count(splits.length, "split")} of ${namesInShort(files.map(({ name }) => name))}.`;
  // A later part of a pasted text follows an empty line, so it begins in line 3 at the earliest.
  const shortened = files.filter(({ name, firstLine = 1 }) =>
    mayHaveHeader({ name }) ? firstLine > 1 : firstLine === 2,
  );
  if (shortened.length === 0) return ofFiles;

  const starts = shortened.map(({ name, firstLine }) => `${name} from line ${firstLine}`);
  return `${ofFiles} The job reads ${namesInShort(starts)}, and skips what is above, such as a header.`;
}
