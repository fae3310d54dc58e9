// `splitbrain stream map`: lines in, pairs out.

import type { Records } from "@splitbrain/shared/jobs/programs.js";
import { headerIn } from "@splitbrain/shared/jobs/splits.js";
import { UsageError } from "../../command.js";
import { encodingAdvice } from "../../io/encoding.js";
import type { QuotedRecord } from "../../jobs/problem.js";
import { linesIn, MAX_RECORD, MAX_RECORD_BYTES, textBlocksOf } from "./lines.js";
import type { Task } from "./task.js";

/** The pairs of a longer record are not kept for the second call. */
const MAX_REPEATED_LENGTH = 1 << 16;

export interface MapInput {
  readonly file: string;
  /** The name in the keys that `map` gets. */
  readonly name: string;
  readonly records: Records;
  readonly skipsHeader: boolean;
}

/** Maps the records of one input. It stops early if the reader closes the pipe. */
export async function mapInput(task: Task, input: MapInput): Promise<void> {
  const { name, records, skipsHeader } = input;
  if (records === "whole") return mapRecord(task, name, null, await wholeText(task, input));
  let number = 0;
  let isBeforeData = skipsHeader;
  for await (const block of textBlocksOf(input.file, input.name)) {
    for (const line of linesIn(block, true)) {
      number++;
      // The header is the first line with any text.
      if (isBeforeData) isBeforeData = typeof line === "string" && line.trim() === "";
      else if (typeof line === "string") mapRecord(task, name, number, line);
      else task.skipOrRefuse(name, number, line, adviceOnBadLine());
    }
    if (!task.flush()) return;
  }
}

/** Maps the output of the previous step. Unlike a user's file, it is not normalized. */
export async function mapOutput(task: Task, name: string, batches: AsyncIterable<readonly string[]>): Promise<void> {
  let number = 0;
  for await (const lines of batches) {
    for (const line of lines) mapRecord(task, name, ++number, line);
    if (!task.flush()) return;
  }
}

function mapRecord(task: Task, file: string, line: number | null, text: string | null): void {
  if (text === null) return;
  const key = line === null ? file : `${file}:${line}`;
  const isFirst = !task.hasFirstCall && text.length <= MAX_REPEATED_LENGTH;
  try {
    // A record that is skipped must leave no pairs, so they are held back until its call has ended.
    if (isFirst || task.skipsBadRecords) mapHoldingBack(task, key, { kind: "input", file, line, text }, isFirst);
    else task.program.map(key, text, task.write);
  } catch (error) {
    task.skipOrFail(error, { kind: "input", file, line, text });
  }
}

function mapHoldingBack(task: Task, key: string, record: QuotedRecord & { kind: "input" }, isFirst: boolean): void {
  const call = () => {
    let pairs = "";
    task.program.map(key, record.text, (pair) => {
      pairs += pair;
    });
    return pairs;
  };
  const pairs = call();
  if (isFirst) task.rememberCall("map", record, pairs, call);
  task.write(pairs);
}

/** Returns all of an input as one text; null if it is skipped because it is not UTF-8. */
async function wholeText(task: Task, input: MapInput): Promise<string | null> {
  const texts: string[] = [];
  let bytes = 0;
  let number = 0;
  for await (const block of textBlocksOf(input.file, input.name)) {
    bytes += block.length;
    if (bytes > MAX_RECORD_BYTES)
      throw new UsageError(
        `${input.name} has more than ${MAX_RECORD}, which is the limit for a record: use --records lines.`,
      );
    for (const line of linesIn(block, false)) {
      number++;
      if (typeof line === "string") continue;
      task.skipOrRefuse(input.name, number, line, adviceOnBadLine());
      return null;
    }
    texts.push(block.toString().normalize());
  }
  const text = texts.join("").replaceAll(/\r\n?/g, "\n");
  return input.skipsHeader ? text.slice(headerIn(text).end) : text;
}

const adviceOnBadLine = (): string =>
  `${encodingAdvice("windows-1252")} To leave out such lines, add --skip-bad-records.`;
