// The one place that reads the files that a user names. `-` is the standard input.

import { closeSync, existsSync, fstatSync, openSync, readSync, realpathSync, statSync } from "node:fs";
import { joined } from "@splitbrain/shared/bytes.js";
import { decodeFile, withLineFeeds } from "@splitbrain/shared/decode.js";
import { reasonOf, sleep, UsageError } from "../command.js";
import { namedEncoding, orNamedRefusal } from "./encoding.js";

export const STANDARD_INPUT = "-";

/** The largest size of a kind of file. */
export interface Limit {
  /** The kind, such as `a history`. */
  readonly of: string;
  readonly bytes: number;
}

/** A file that cannot be read or is too large. `problem` is the message without the file's name. */
export class InputError extends UsageError {
  constructor(
    name: string,
    readonly problem: string,
  ) {
    super(`${name} ${problem}`);
  }
}

const MIB = 1 << 20;
const CHUNK = 1 << 16;
export const MAX_PROGRAM: Limit = { of: "a program", bytes: 256 * MIB };
/** For stories, rubrics, log patterns, models and protocols. */
export const MAX_TEXT: Limit = { of: "such a text", bytes: 32 * MIB };

/** The real paths of all files that were read. */
const inputs = new Set<string>();
let hasReadStandardInput = false;

/** Returns true if the command has read this file, under any name. */
export const isInput = (path: string): boolean => inputs.has(realpathSync.native(path));

/** Returns the name of an input in messages. */
export const nameOf = (file: string): string => (file === STANDARD_INPUT ? "stdin" : file);

/** Returns true if `path` is a folder that can be looked at, or a link to one. */
export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** Returns the size of a file without reading it; 0 if it is not known, as for a pipe. */
export function sizeOf(file: string): number {
  const found = orUsageError(file, () => (file === STANDARD_INPUT ? fstatSync(0) : statSync(file)));
  return found.isFile() ? found.size : 0;
}

/** Throws `UsageError` if `size` is beyond the limit. */
export function refuseOversized(name: string, size: number, { of, bytes }: Limit): void {
  if (size > bytes) throw new InputError(name, `is too large: ${of} can have at most ${bytes / MIB} MiB.`);
}

/**
 * Reads a whole file. Throws `UsageError` if it cannot be read or is too large. A pipe is read only up to the limit.
 */
export function readBytes(file: string, limit: Limit): Uint8Array<ArrayBuffer> {
  refuseOversized(nameOf(file), sizeOf(file), limit);
  const bytes = readStart(file, limit.bytes + 1);
  refuseOversized(nameOf(file), bytes.length, limit);
  return bytes;
}

/** Reads a text, and makes its line ends LF. Throws `UsageError` if it is no text, or its encoding is unknown. */
export const readText = (file: string): string => decodeText(file, readBytes(file, MAX_TEXT));

/** Decodes the bytes of a file as `readText` does. */
export function decodeText(file: string, bytes: Uint8Array): string {
  const { text } = orNamedRefusal(nameOf(file), () => decodeFile(bytes, namedEncoding()));
  return withLineFeeds(text);
}

/** Reads the first `max` bytes of a file, or all if it has fewer. */
export function readStart(file: string, max: number): Uint8Array<ArrayBuffer> {
  const descriptor = open(file);
  try {
    return orUsageError(file, () => readUpTo(descriptor, max));
  } finally {
    if (file !== STANDARD_INPUT) closeSync(descriptor);
  }
}

/** Yields the bytes of a file of any size, as they arrive. Throws `UsageError` if it cannot be read. */
export function* readChunks(file: string): Generator<Buffer> {
  const descriptor = open(file);
  try {
    const buffer = Buffer.allocUnsafe(CHUNK);
    for (;;) {
      const count = orUsageError(file, () => readSome(descriptor, buffer));
      if (count === 0) return;
      yield Buffer.from(buffer.subarray(0, count));
    }
  } finally {
    if (file !== STANDARD_INPUT) closeSync(descriptor);
  }
}

function open(file: string): number {
  if (file === STANDARD_INPUT) {
    if (hasReadStandardInput) throw new UsageError("The standard input can be read only once: name - only once.");
    hasReadStandardInput = true;
    return 0;
  }
  return orUsageError(file, () => {
    const descriptor = openSync(file, "r");
    if (fstatSync(descriptor).isFile()) inputs.add(realPathOf(file));
    return descriptor;
  });
}

/**
 * Returns a file's real path. A file behind /dev/stdin can have none: a shell deletes the file of a here-document at
 * once.
 */
function realPathOf(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    return file;
  }
}

function readUpTo(descriptor: number, max: number): Uint8Array<ArrayBuffer> {
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  // A file fits into the first chunk, and is not copied again.
  for (let size = Math.max(fstatSync(descriptor).size + 1, MIB); length < max; size = MIB) {
    const chunk = new Uint8Array(Math.min(size, max - length));
    const filled = fill(chunk, descriptor);
    chunks.push(chunk.subarray(0, filled));
    length += filled;
    if (filled < chunk.length) break;
  }
  return joinedUnlessSingle(chunks);
}

/** Reads until the chunk is full or the file ends. Returns the number of bytes. */
function fill(chunk: Uint8Array, descriptor: number): number {
  let filled = 0;
  while (filled < chunk.length) {
    const count = readSome(descriptor, chunk.subarray(filled));
    if (count === 0) break;
    filled += count;
  }
  return filled;
}

/** Waits for bytes, and reads those that are there. Returns their number, which is 0 at the end of the file. */
function readSome(descriptor: number, chunk: Uint8Array): number {
  for (;;) {
    try {
      return readSync(descriptor, chunk, 0, chunk.length, null);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // That is how a pipe ends on Windows.
      if (code === "EOF") return 0;
      if (code !== "EAGAIN") throw error;
      // Another program has made the pipe non-blocking, and it has no data yet.
      sleep(10);
    }
  }
}

/**
 * Joins bytes in a buffer that can be transferred to a worker. A single part, which can be very large, is not copied.
 */
export const joinedUnlessSingle = (parts: readonly Uint8Array<ArrayBuffer>[]): Uint8Array<ArrayBuffer> =>
  parts.length === 1 && parts[0] ? parts[0] : joined(parts);

function orUsageError<Value>(file: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    if (!(error as NodeJS.ErrnoException).syscall) throw error;
    const why = /[*?]/.test(file) && !existsSync(file) ? "no file matches this pattern" : reasonOf(error);
    throw new InputError(nameOf(file), `cannot be read: ${why}.`);
  }
}
