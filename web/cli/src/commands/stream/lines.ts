// Reads a file or the standard input as lines, in constant memory.

import { isAscii, isUtf8 } from "node:buffer";
import { Readable } from "node:stream";
import { errorText } from "@splitbrain/shared/format.js";
import { archiveProblem } from "@splitbrain/shared/jobs/archives.js";
import { UsageError } from "../../command.js";
import { readChunks } from "../../io/input.js";

const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const LINE_END = /\r\n?|\n/;
const MIB = 1 << 20;
export const MAX_RECORD_BYTES = 64 * MIB;
export const MAX_RECORD = `${MAX_RECORD_BYTES / MIB} MiB`;

/** Some whole lines, each with its line end. Only the last line of an input can lack one. */
export type Block = Buffer;

/**
 * Yields the blocks of an input in UTF-8, and inflates gzip. A byte order mark of UTF-16 overrides `encoding`. Throws
 * `UsageError`.
 */
export async function* blocksOf(file: string, name: string, encoding?: string): AsyncGenerator<Block> {
  let unended: Buffer[] = [];
  let length = 0;
  for await (const chunk of inUtf8(inflated(file, name), name, encoding)) {
    // A CR at the end of a chunk can be the first half of a CRLF.
    const end = Math.max(chunk.lastIndexOf(LINE_FEED), chunk.subarray(0, -1).lastIndexOf(CARRIAGE_RETURN)) + 1;
    if (end > 0) {
      const block = Buffer.concat([...unended, chunk.subarray(0, end)]);
      unended = [];
      length = 0;
      yield block;
    }
    unended.push(chunk.subarray(end));
    length += chunk.length - end;
    if (length > MAX_RECORD_BYTES)
      throw new UsageError(`${name} has a line of more than ${MAX_RECORD}, which is the limit for a record.`);
  }
  if (length > 0) yield Buffer.concat(unended);
}

/**
 * Returns the lines of a block without their ends: LF, CRLF or CR, as in Hadoop and the page. A line that is not UTF-8
 * stays a `Buffer`. With `normalize`, texts are in NFC, as the page's inputs are.
 */
export function linesIn(block: Block, normalize: boolean): (string | Buffer)[] {
  const decode = (bytes: Buffer) =>
    isAscii(bytes) ? bytes.toString("latin1") : normalize ? bytes.toString().normalize() : bytes.toString();
  if (isUtf8(block)) return splitLines(decode(block));
  return splitLines(block.toString("latin1")).map((line) => {
    const bytes = Buffer.from(line, "latin1");
    return isUtf8(bytes) ? decode(bytes) : bytes;
  });
}

function splitLines(text: string): string[] {
  const lines = text.split(text.includes("\r") ? LINE_END : "\n");
  if (lines.at(-1) === "") lines.pop();
  return lines;
}

/** Throws `UsageError` if `--encoding` names none that Node knows. */
export function checkEncoding(encoding: string | undefined): void {
  try {
    new TextDecoder(encoding);
  } catch {
    throw new UsageError(`--encoding is a name such as windows-1252, utf-16le or shift_jis, not “${encoding}”.`);
  }
}

async function* inflated(file: string, name: string): AsyncGenerator<Buffer> {
  const { start, chunks } = peeked(readChunks(file));
  if (start[0] !== 0x1f || start[1] !== 0x8b) return yield* chunks;
  const { gunzipped } = await import("@splitbrain/shared/jobs/gzip.js");
  try {
    for await (const bytes of gunzipped(Readable.toWeb(Readable.from(chunks)) as ReadableStream<Uint8Array>))
      yield Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`${name}: ${errorText(error)}`);
  }
}

/** Returns the first two bytes, and all chunks. */
function peeked(rest: Generator<Buffer>): { start: Buffer; chunks: Iterable<Buffer> } {
  let start = Buffer.alloc(0);
  while (start.length < 2) {
    const { value, done } = rest.next();
    if (done) break;
    start = Buffer.concat([start, value]);
  }
  function* chunks() {
    yield start;
    yield* rest;
  }
  return { start, chunks: chunks() };
}

async function* inUtf8(chunks: AsyncIterable<Buffer>, name: string, given?: string): AsyncGenerator<Buffer> {
  let decoder: TextDecoder | null | undefined;
  const decode = (decoder: TextDecoder, chunk?: Buffer) => {
    try {
      return Buffer.from(decoder.decode(chunk, { stream: chunk !== undefined }));
    } catch {
      throw new UsageError(`${name} has bytes that are not valid in ${decoder.encoding}.`);
    }
  };
  for await (const chunk of chunks) {
    if (decoder === undefined) {
      const problem = archiveProblem(chunk);
      if (problem) throw new UsageError(`${name}: ${problem}`);
      const marked = { fffe: "utf-16le", feff: "utf-16be" }[chunk.toString("hex", 0, 2)];
      decoder = new TextDecoder(marked ?? given, { fatal: true });
      // UTF-8 is checked line by line, so that a bad line can be named or skipped.
      if (decoder.encoding === "utf-8") decoder = null;
    }
    yield decoder ? decode(decoder, chunk) : chunk;
  }
  if (decoder) yield decode(decoder);
}
