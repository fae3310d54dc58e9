// Reports an input file's encoding only if it changes what the mapper does. The same text in plain UTF-8 shows that.

import type { Machine } from "./machine.js";
import { type Command, differ, type Result, runProcess } from "./process.js";

/** A byte order mark is part of the first line, so this many records show its effect. */
const RECORDS_TRIED = 20;
const NOT_LATIN_1 = /[\u0100-\uffff]/;

const KEEPS_MARK =
  "The input begins with a byte order mark, which the mapper reads as part of the first line. Splitbrain 1.1 removed it. " +
  'To leave it out, read with encoding="utf-8-sig", or save the file without it';
const READS_LATIN_1 =
  "mrjob reads the input as Latin-1, which changes the mapper's output. " +
  "The characters that only Windows-1252 has become control characters. Save the input as UTF-8 without a byte order mark.";

/** Runs a mapper whose input is not plain UTF-8. */
export function runOnEncodedInput(machine: Machine, command: Command, pieces: readonly string[]): Result {
  const result = runProcess(machine, command, pieces);
  const runOnUtf8 = (input: readonly string[]) => runProcess(machine, { ...command, encoding: "utf-8" }, input);
  const { failure, notes, warnings = [] } = result;
  // It would take long to reach a limit again.
  if (failure && failure.kind !== "thrown") return result;

  const isMisread = result.readsLatin1 && pieces.some((piece) => NOT_LATIN_1.test(piece));
  if (isMisread && differ(result, runOnUtf8(pieces))) return { ...result, warnings: [...warnings, READS_LATIN_1] };

  // Our mrjob removes the mark, and has a note of its own.
  if (command.encoding !== "utf-8-sig" || !command.startsFile || command.isMrjob) return result;
  const first = pieces.slice(0, RECORDS_TRIED);
  const withMark = first.length === pieces.length ? result : runProcess(machine, command, first);
  if (!differ(withMark, runOnUtf8(first))) return result;

  // The text of a failure can be part of a stored run's fingerprint.
  if (failure && withMark.failure && command.revision)
    return { ...result, failure: { ...failure, message: `${failure.message}. ${KEEPS_MARK}` } };
  return { ...result, notes: [...notes, `${KEEPS_MARK}.`] };
}
