// Reads the files of a job, and asks once for the encoding of those that are not UTF-8.

import { MAX_PAGE_BYTES } from "@splitbrain/shared/jobs/plan.js";
import { type ReadFiles, type ReadOptions, readFiles, type Source } from "@splitbrain/shared/jobs/read.js";
import type { EncodingQuestion } from "../../../ui/files/read.js";

interface Options extends ReadOptions {
  readonly question: EncodingQuestion;
  /** Returns true for a file that needs no encoding, because Python gets its bytes. */
  staysBytes?(name: string): boolean;
}

export async function readOrAsk(
  sources: readonly Source[],
  { question, staysBytes, ...given }: Options,
): Promise<ReadFiles> {
  const options = { ...given, encodingAdvice: () => question.advice };
  const read = await readFiles(sources, options);
  const undecoded = read.undecoded.filter(({ name }) => !staysBytes?.(name));
  if (undecoded.length === 0 || options.signal?.aborted) return read;

  const encoding = await question.ask(undecoded);
  return encoding ? readFiles(sources, { ...options, encoding }) : read;
}

/**
 * Returns `question` for the reading of a part of `all`, such as the program. The answer will hold for the other files too,
 * so the preview must show them.
 */
export function coveringAll(question: EncodingQuestion, all: readonly Source[], signal: AbortSignal): EncodingQuestion {
  return {
    ...question,
    async ask(files) {
      const others = all.filter(({ name }) => files.every((file) => file.name !== name));
      const { undecoded } = await readFiles(others, { maxBytes: MAX_PAGE_BYTES, signal });
      return signal.aborted ? undefined : question.ask([...files, ...undecoded]);
    },
  };
}
