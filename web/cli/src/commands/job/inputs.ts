// Reads the files of `splitbrain job`, as the page reads them: its input, its side files and its expected output.

import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { count, list } from "@splitbrain/shared/format.js";
import { isOutputName } from "@splitbrain/shared/jobs/file-names.js";
import type { Language } from "@splitbrain/shared/jobs/language.js";
import { MAX_FILES, refusal } from "@splitbrain/shared/jobs/plan.js";
import { type BadFile, notesOf, readFiles, type Source } from "@splitbrain/shared/jobs/read.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import { UsageError } from "../../command.js";
import { encodingAdvice, namedEncoding } from "../../io/encoding.js";
import { isFolder, MAX_TEXT, nameOf, readChunks, refuseOversized, STANDARD_INPUT, sizeOf } from "../../io/input.js";
import { Progress } from "../../io/progress.js";
import { printNote } from "../../io/terminal.js";
import { MAX_JOB_MB } from "../table.js";

const MAX_JOB_BYTES = MAX_JOB_MB * 1_000_000;
/** An output file of Hadoop, Spark or mrjob, or one of ours. */
const isOutputFile = (name: string) => name.startsWith("part-") || isOutputName(name);

/** Throws `UsageError` if the files are too large together, or if one cannot be read and must not be skipped. */
export async function readInputs(
  paths: readonly string[],
  language: Language,
  skipsBadFiles: boolean,
): Promise<{ files: InputFile[]; skippedFiles: string[] }> {
  const tooLarge = refusal(
    paths.map(sizeOf).reduce((sum, size) => sum + size, 0),
    MAX_JOB_BYTES,
  );
  if (tooLarge) throw new UsageError(tooLarge);

  const { files, bad } = await read(paths);
  if (files.length === 0) refuseAny(bad);
  if (!skipsBadFiles) refuseAny(bad, " To go on without such files, add --skip-bad-files.");
  await printNote([...problemsOf(bad).map((line) => `Skipped ${line}`), ...noteLines(files, language)]);
  return { files, skippedFiles: bad.map(({ name }) => name) };
}

/** Replaces the path of each side file by its contents. Throws `UsageError`. */
export async function readSideFiles(
  pathsByName: ReadonlyMap<string, string>,
  language: Language,
): Promise<Map<string, InputFile>> {
  const paths = [...new Set(pathsByName.values())];
  for (const path of paths) refuseOversized(nameOf(path), sizeOf(path), MAX_TEXT);

  const { files, bad } = await read(paths, () => language === "python");
  refuseAny(bad);
  await printNote(noteLines(files, language));
  const filesByPath = new Map(files.map((file, i) => [paths[i], file]));
  return new Map([...pathsByName].map(([name, path]) => [name, filesByPath.get(path) as InputFile]));
}

/** Returns the text of a file, or the texts of a folder's output files. Throws `UsageError`. */
export async function readExpected(path: string): Promise<string[]> {
  const { files, bad } = await read(expectedPaths(path));
  refuseAny(bad);
  return files.map(({ text, unnormalized }) => unnormalized ?? text);
}

/**
 * Leaves out the expected output where it lies among other input, as in an assignment's folder. A job may also be
 * expected to copy its input.
 */
export function withoutExpected(paths: readonly string[], expected: string | undefined): readonly string[] {
  if (expected === undefined || expected === STANDARD_INPUT) return paths;
  const ofExpected = new Set(expectedPaths(expected).map((path) => resolve(path)));
  const others = paths.filter((path) => !ofExpected.has(resolve(path)));
  if (others.length === 0 || others.length === paths.length) return paths;

  void printNote([`${expected} is the expected output, so map does not get its lines.`]);
  return others;
}

const expectedPaths = (path: string): string[] =>
  path !== STANDARD_INPUT && isFolder(path) ? outputFilesIn(path) : [path];

function outputFilesIn(folder: string): string[] {
  const names = readdirSync(folder).filter(isOutputFile);
  if (names.length === 0)
    throw new UsageError(`${folder} has no files named part-* or mr-out-*. Give --expect the file itself.`);
  names.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return names.map((name) => join(folder, name));
}

/** Throws `UsageError` if the files exceed a limit, which no option lifts. */
async function read(paths: readonly string[], keepsBinary?: () => boolean) {
  if (paths.length > MAX_FILES) {
    const limit = `A job takes at most ${count(MAX_FILES, "file")}, and this one has ${count(paths.length, "file")}.`;
    throw new UsageError(`${limit} Join small files into larger ones, or use “splitbrain stream” for JavaScript.`);
  }
  const sources = paths.map(
    (path): Source<Generator<Uint8Array>> => ({
      name: nameOf(path),
      size: sizeOf(path),
      stream: () => readChunks(path),
    }),
  );
  const progress = new Progress("reading the input");
  const { files, bad } = await readFiles(sources, {
    encoding: namedEncoding(),
    encodingAdvice,
    maxBytes: MAX_JOB_BYTES,
    keepsBinary,
    onProgress: ({ name }) => progress.show(`reading ${name}`),
  }).finally(() => progress.end());

  const overflow = bad.find(({ tooLarge }) => tooLarge);
  if (overflow) refuseAny([overflow]);
  return { files, bad };
}

function refuseAny(bad: readonly BadFile[], advice = ""): void {
  const [first, ...more] = problemsOf(bad);
  if (first !== undefined) throw new UsageError(first + advice, more);
}

const noteLines = (files: readonly InputFile[], language: Language): string[] =>
  byText(files.flatMap((file) => notesOf(file, language).map((text) => ({ name: file.name, text }))));

const problemsOf = (bad: readonly BadFile[]): string[] =>
  byText(bad.map(({ name, problem }) => ({ name, text: problem })));

/** Gives each text once, after the names of all files that it is about. */
function byText(remarks: readonly { name: string; text: string }[]): string[] {
  const namesByText = new Map<string, string[]>(remarks.map(({ text }) => [text, []]));
  for (const { name, text } of remarks) namesByText.get(text)?.push(name);
  return [...namesByText].map(([text, names]) => `${names.length > 1 ? "each of " : ""}${list(names)}: ${text}`);
}
