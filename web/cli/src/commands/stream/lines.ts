// Reads a file or the standard input as lines, in constant memory.

import { isAscii, isUtf8 } from "node:buffer";
import { statSync } from "node:fs";
import { Readable } from "node:stream";
import { markedEncoding, refuseBinaryFormat, UTF_8, unmarkedEncodings } from "@splitbrain/shared/decode.js";
import { errorText } from "@splitbrain/shared/format.js";
import { isGzip } from "@splitbrain/shared/signatures.js";
import { UsageError } from "../../command.js";
import { encodingAdvice, namedEncoding, orNamedRefusal } from "../../io/encoding.js";
import { readChunks, STANDARD_INPUT } from "../../io/input.js";

const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const LINE_END = /\r\n?|\n/;
const BYTE_ORDER_MARK = Buffer.from("\ufeff");
const MIB = 1 << 20;
export const MAX_RECORD_BYTES = 64 * MIB;
export const MAX_RECORD = `${MAX_RECORD_BYTES / MIB} MiB`;

/** Some whole lines, each with its line end. Only the last line of an input can lack one. */
export type Block = Buffer;

/**
 * Yields the blocks of a user's text in UTF-8, without its byte order mark. Like `decodeFile`, it refuses archives and zero
 * bytes, but it leaves a line that is not UTF-8 to its caller. Throws `UsageError`.
 */
export async function* textBlocksOf(file: string, name: string): AsyncGenerator<Block> {
  const encoding = await encodingOf(file, name);
  const chunks = inUtf8(inflated(file, name), name, encoding, true);
  let isFirst = true;
  for await (const block of inBlocks(refusingZeros(chunks, name), name)) {
    const hasMark = isFirst && markedEncoding(block) === UTF_8;
    yield hasMark ? block.subarray(BYTE_ORDER_MARK.length) : block;
    isFirst = false;
  }
}

/** Yields the blocks of a file of pairs in UTF-8. A key may have any character. Throws `UsageError`. */
export const blocksOf = (file: string, name: string): AsyncGenerator<Block> =>
  inBlocks(inUtf8(inflated(file, name), name, UTF_8, false), name);

async function* inBlocks(chunks: AsyncIterable<Buffer>, name: string): AsyncGenerator<Block> {
  let unended: Buffer[] = [];
  let length = 0;
  for await (const chunk of chunks) {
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

/**
 * Returns the encoding of an input, if it has no byte order mark. Where `--encoding` gives a second possibility, this
 * reads ahead. A pipe cannot be read twice, so it is taken to be in the named encoding.
 */
async function encodingOf(file: string, name: string): Promise<string> {
  const [first = UTF_8, second] = unmarkedEncodings(namedEncoding());
  if (second === undefined) return first;
  if (!canBeReadAgain(file)) return namedEncoding() ?? UTF_8;

  const decoder = new TextDecoder(first, { fatal: true });
  try {
    for await (const chunk of inflated(file, name)) {
      if (decoder.decode(chunk, { stream: true }).includes("\0")) return second;
    }
    decoder.decode();
    return first;
  } catch (error) {
    if (error instanceof TypeError) return second;
    throw error;
  }
}

export const canBeReadAgain = (file: string): boolean => file !== STANDARD_INPUT && statSync(file).isFile();

async function* inflated(file: string, name: string): AsyncGenerator<Buffer> {
  const { start, chunks } = peeked(readChunks(file));
  if (!isGzip(start)) return yield* chunks;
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

/** Converts chunks to UTF-8. A byte order mark overrides `encoding`. `isText` is false for pairs. */
async function* inUtf8(
  chunks: AsyncIterable<Buffer>,
  name: string,
  encoding: string,
  isText: boolean,
): AsyncGenerator<Buffer> {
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
      // The first key of some pairs may be a signature, such as %PDF-, but an archive also has zero bytes.
      if (isText || chunk.includes(0)) orNamedRefusal(name, () => refuseBinaryFormat(chunk));
      const actual = markedEncoding(chunk) ?? encoding;
      // UTF-8 is checked line by line, so that a bad line can be named or skipped.
      decoder = actual === UTF_8 ? null : new TextDecoder(actual, { fatal: true });
    }
    yield decoder ? decode(decoder, chunk) : chunk;
  }
  if (decoder) yield decode(decoder);
}

async function* refusingZeros(chunks: AsyncIterable<Buffer>, name: string): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    if (chunk.includes(0))
      throw new UsageError(
        `${name} has zero bytes: it is binary, damaged, or UTF-16 without a byte order mark. ${encodingAdvice("utf-16le")}`,
      );
    yield chunk;
  }
}
