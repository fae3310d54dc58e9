// Compares the output files of a job with the result of a sequential run.

import type { Entry } from "../system/files.js";
import { mapSequentially } from "./applications.js";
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
 * Which files count as output. The course's script reads all of `mr-out*`. Its Go tests read `mr-out-[0-9]`, in any
 * subdirectory too. "exact" leaves out a temporary file such as mr-out-3471120, unless there are only such files.
 */
export type OutputNames = "script" | "go tests" | "exact";

/** The output files, by their paths from the workers' directory. */
export function outputFiles({ folder, setup }: Job, which: OutputNames): Map<string, Entry> {
  const entry = (path: string) => folder.find(`${setup.layout.workers}/${path}`);
  const below = (prefix: string): string[] =>
    folder
      .list(`${setup.layout.workers}/${prefix}`.slice(0, -1))
      .flatMap((name) => (entry(prefix + name).isDirectory ? below(`${prefix + name}/`) : [prefix + name]));
  const paths = below("").filter((path) => (which === "go tests" ? /(^|\/)mr-out-\d$/ : /^mr-out[^/]*$/).test(path));
  const exact = paths.filter((path) => /^mr-out-\d\d?$/.test(path));
  return new Map((which === "exact" && exact.length > 0 ? exact : paths).map((path) => [path, entry(path)]));
}

const linesOf = ({ bytes, size }: Entry): string[] =>
  new TextDecoder().decode(bytes.subarray(0, size)).split("\n").filter(Boolean);

/** The lines of the files that are not empty. */
export const outputLines = (files: ReadonlyMap<string, Entry>): string[] => [...files.values()].flatMap(linesOf);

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
  for (const [file, entry] of files)
    for (const text of linesOf(entry)) {
      const [key = ""] = text.split(" ", 1);
      lines.set(key, [...(lines.get(key) ?? []), { file, text }]);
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
