// An assignment often comes with its expected output. As input, that file would change the answer.

import { list } from "@splitbrain/shared/format.js";
import type { Source } from "@splitbrain/shared/jobs/read.js";
import { sideNameOf } from "@splitbrain/shared/jobs/side-data.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { isJavaScript, isPythonFile } from "../../../ui/files/listing.js";
import type { EncodingQuestion } from "../../../ui/files/read.js";
import type { JobState } from "../state.js";
import { readOrAsk } from "./read.js";

/** A word of the file's own name begins with “expected”. */
const EXPECTED = /(?<![a-z])expected[^/]*$/i;

function namedAsExpected(sources: readonly Source[], sideFileNames: readonly string[]): Source[] {
  const data = sources.filter((one) => !isPythonFile(one) && !isJavaScript(one));
  return data.filter((one) => EXPECTED.test(one.name) && !sideNameOf(one, sideFileNames));
}

/** Returns the files that are named like an expected output. If they come alone, they are input. */
export function expectedAmong(sources: readonly Source[], sideFileNames: readonly string[]): Source[] {
  const named = namedAsExpected(sources, sideFileNames);
  return named.length < sources.length ? named : [];
}

/** Returns a remark if some of these inputs are named like an expected output. */
export function remarkOnExpectedInput(inputs: readonly Source[], sideFileNames: readonly string[]): string[] {
  const names = namedAsExpected(inputs, sideFileNames).map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `Added ${list(names)} as input. To compare the output with a file instead, click “Expected output…” after a run.`,
  ];
}

/** Makes the only one of these files the expected output. Returns a remark on what became of them, if there are any. */
export async function takeExpected(
  state: JobState,
  sources: readonly Source[],
  signal: AbortSignal,
  question: EncodingQuestion,
): Promise<string[]> {
  if (sources.length === 0) return [];
  const names = list(sources.map(({ name }) => name));
  if (sources.length > 1)
    return [`${names} look like expected outputs, and were left out. To use them as input, add them alone.`];

  const maxBytes = LIMITS.expectedOutput.bytes;
  const { files, bad } = await readOrAsk(sources, { question, signal, maxBytes });
  const [file] = files;
  if (!file) return bad.map(({ problem }) => `${names} was not read. ${problem}`);
  state.change({ expected: { name: file.name, text: file.unnormalized ?? file.text } });
  return [`${names} is the expected output. To use it as input, add it alone.`];
}
