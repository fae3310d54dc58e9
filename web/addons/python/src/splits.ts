// Decides whether a mapper's input may be split. Scripts are written for a pipe, and for a Hadoop that splits no file under 128 MB, so many skip a
// header or keep state between lines.

import { joinSplits } from "@splitbrain/shared/jobs/splits.js";
import type { Text } from "splitbrain";
import { textOf } from "./lines.js";
import type { Program } from "./program.js";

export interface CheckedSplits {
  readonly inputs: Text[];
  readonly notes: string[];
}

const NOT_SPLIT =
  "The mapper gives other output for the parts of a file than for the whole, so each file is one map task.";
const NOT_JOINED =
  "The mapper starts again for each file, as on Hadoop. With all files in one pipe, as after “cat *”, its output would be different.";
const NO_CR =
  "The mapper gets its lines with LF in place of CRLF, as on Hadoop. In a pipe, its output would be different.";

export function checkSplits(program: Program, splits: readonly Text[]): CheckedSplits {
  const ended = (text: string) => (text === "" || text.endsWith("\n") ? text : `${text}\n`);
  const run = (name: string, text: string) => {
    if (text === "") return "";
    const { stdout, failure } = program.run(0, "mapper", [ended(text)], name);
    return failure ? null : stdout.map(({ lines }) => textOf(lines)).join("");
  };
  /** Null if the mapper fails. */
  const outputOf = (inputs: readonly Text[], keepsCr = false) => {
    let all = "";
    for (const { name, text } of inputs) {
      const output = run(name, keepsCr ? text : text.replaceAll("\r\n", "\n"));
      if (output === null) return null;
      all += output;
    }
    return all;
  };

  const files = joinSplits(splits);
  const expected = outputOf(files);
  // The job itself reports the failure, or skips the record.
  if (expected === null) return { inputs: files, notes: [] };
  const maySplit = files.length === splits.length || outputOf(splits) === expected;
  const notes = maySplit ? [] : [NOT_SPLIT];
  if (expected === "") notes.push("The mapper prints nothing, so the reducer does not start.");
  // mrjob runs a mapper for each file too, and removes the CR.
  if (!program.isMrjob) {
    const joined = { name: files[0]?.name ?? "", text: files.map(({ text }) => ended(text)).join("") };
    if (files.length > 1 && outputOf([joined]) !== expected) notes.push(NOT_JOINED);
    if (joined.text.includes("\r\n") && outputOf(files, true) !== expected) notes.push(NO_CR);
  }
  return { inputs: maySplit ? [...splits] : files, notes };
}
