// Reads the input files of `splitbrain job`, as the page reads them.

import { Readable } from "node:stream";
import { refusal } from "@splitbrain/shared/jobs/plan.js";
import { readFiles, type Source } from "@splitbrain/shared/jobs/read.js";
import type { InputFile } from "@splitbrain/shared/jobs/splits.js";
import { decodeTextFile } from "splitbrain/extras";
import { UsageError } from "../../command.js";
import { loadEngine } from "../../engine.js";
import { nameOf, readChunks, sizeOf } from "../../io/input.js";
import { Progress } from "../../io/progress.js";
import { printNote } from "../../io/terminal.js";
import { MAX_JOB_MB } from "../table.js";

const MAX_JOB_BYTES = MAX_JOB_MB * 1_000_000;

/** Throws `UsageError` if the files are too large together, or if one cannot be read and must not be skipped. */
export async function readInputs(
  paths: readonly string[],
  skipsBadFiles: boolean,
): Promise<{ files: InputFile[]; skippedFiles: string[] }> {
  const sources = paths.map(
    (path): Source => ({
      name: nameOf(path),
      size: sizeOf(path),
      stream: () => Readable.toWeb(Readable.from(readChunks(path))) as ReadableStream<Uint8Array>,
    }),
  );
  const tooLarge = refusal(
    sources.reduce((sum, { size }) => sum + size, 0),
    MAX_JOB_BYTES,
  );
  if (tooLarge) throw new UsageError(tooLarge);
  loadEngine();
  const progress = new Progress("reading the input");
  const { files, bad } = await readFiles(sources, {
    decode: decodeTextFile,
    maxBytes: MAX_JOB_BYTES,
    onProgress: ({ name }) => progress.show(`reading ${name}`),
  }).finally(() => progress.end());

  const overflow = bad.find(({ tooLarge }) => tooLarge);
  if (overflow) throw new UsageError(`${overflow.name}: ${overflow.problem}`);
  const [first, ...more] = bad.map(({ name, problem }) => `${name}: ${problem}`);
  if (first !== undefined && files.length === 0) throw new UsageError(first, more);
  if (first !== undefined && !skipsBadFiles)
    throw new UsageError(`${first} To go on without such files, add --skip-bad-files.`, more);
  await printNote([
    ...bad.map(({ name, problem }) => `Skipped ${name}: ${problem}`),
    ...files.flatMap(({ name, notes = [] }) => notes.map((note) => `${name}: ${note}`)),
  ]);
  return { files, skippedFiles: bad.map(({ name }) => name) };
}
