// Compares the output files of a job with the result of a sequential run.

import { mapSequentially } from "./applications.js";
import { type Entry, WORKING_DIRECTORY } from "./folder.js";
import type { Job } from "./job.js";

/** The first thing that is wrong with the output. */
export interface Mismatch {
  /** The key that is wrong; null for a line that belongs to no key. */
  readonly key: string | null;
  /** The values that the maps of a sequential run give that key. */
  readonly values: readonly string[];
  readonly sentence: string;
}

const MAX_QUOTE_LENGTH = 120;

export const quote = (text: string): string =>
  `“${(text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text).replaceAll("\0", "\\0")}”`;

/**
 * The output files by name. Until 2025 the course's tests read all of `mr-out*`. With `exactNames`, a temporary file such as
 * mr-out-3471120 is left out.
 */
export function outputFiles({ folder }: Job, exactNames: boolean): Map<string, Entry> {
  const names = folder.list(WORKING_DIRECTORY).filter((name) => name.startsWith("mr-out"));
  const exact = names.filter((name) => /^mr-out-\d\d?$/.test(name));
  const chosen = exactNames && exact.length > 0 ? exact : names;
  return new Map(chosen.map((name) => [name, folder.find(`${WORKING_DIRECTORY}/${name}`)]));
}

/** Returns the first mismatch in the output, in the order of the keys; null if the output is right. */
export function firstMismatch(job: Job, files: ReadonlyMap<string, Entry>): Mismatch | null {
  const { application } = job.setup;
  const lines = linesByKey(files);
  const expected = mapSequentially(application, job.inputs);
  const mismatches: Mismatch[] = [];
  for (const [key, values] of [...expected].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const sentence = describe(key, application.reduce(values), lines.get(key) ?? []);
    if (sentence !== null) mismatches.push({ key, values, sentence });
  }
  const [mismatch] = mismatches;
  const others = mismatches.length > 1 ? ` (${mismatches.length} of ${expected.size} keys are wrong)` : "";
  if (mismatch && files.size === 0) return { ...mismatch, sentence: "There is no output file mr-out-X." };
  const [stray] = [...lines].find(([key]) => !expected.has(key))?.[1] ?? [];
  const strayLine =
    stray && `${stray.file} has the line ${quote(stray.text)}, which is not a key, a space and the result of reduce.`;
  if (mismatch) return { ...mismatch, sentence: `${mismatch.sentence}${others}.${strayLine ? ` ${strayLine}` : ""}` };
  return strayLine ? { key: null, values: [], sentence: strayLine } : null;
}

interface Line {
  readonly file: string;
  readonly text: string;
}

/** Groups the lines of the files that are not empty by their first word. */
function linesByKey(files: ReadonlyMap<string, Entry>): Map<string, Line[]> {
  const lines = new Map<string, Line[]>();
  for (const [file, { bytes, size }] of files)
    for (const text of new TextDecoder().decode(bytes.subarray(0, size)).split("\n")) {
      const [key = ""] = text.split(" ", 1);
      if (text !== "") lines.set(key, [...(lines.get(key) ?? []), { file, text }]);
    }
  return lines;
}

/** Says what is wrong with the lines of one key, whose right result is `result`; null if nothing is. */
function describe(key: string, result: string, [first, second]: readonly Line[]): string | null {
  if (first === undefined) return `The output has no line for ${quote(key)}`;
  if (second !== undefined)
    return `The output has more than one line for ${quote(key)}: ${quote(first.text)} in ${first.file}, and ${quote(second.text)} in ${second.file}`;
  if (first.text === `${key} ${result}`) return null;
  return `${first.file} has ${quote(first.text.slice(key.length + 1))} for ${quote(key)}, but a sequential run gives ${quote(result)}`;
}
