// Reads users' files. A file that is too large is refused by its size, before it is read. The engine decodes the text,
// so the page, the command and the library read a file alike.

import { bytes, errorText, sentence } from "@splitbrain/shared/format.js";
import type { DecodedText } from "splitbrain";
import { Engine } from "../../engine/watchdog.js";

/** The largest size of a kind of file. */
export interface Limit {
  readonly bytes: number;
  /** The kind of file, with its article: `a story`. */
  readonly of: string;
}

export interface FileText {
  readonly text: string;
  /** What the decoder has assumed, in sentences that name the file; empty if nothing. */
  readonly note: string;
}

const MIB = 1 << 20;

/**
 * The decoder has a worker of its own while files are read, because the worker of the run may be busy or be replaced.
 */
const decoder = new Engine();
let readsUnderWay = 0;

/** Throws an error for the user if `size` is over the limit. */
export function checkSize({ name, size }: Pick<File, "name" | "size">, limit: Limit): void {
  if (size <= limit.bytes) return;
  // A limit is named in the unit in which the manual states it.
  const format = limit.bytes % MIB === 0 ? (n: number) => `${Math.ceil(n / MIB)} MiB` : bytes;
  throw new Error(`${name} is too large: it has ${format(size)}, and ${limit.of} has at most ${format(limit.bytes)}.`);
}

/**
 * Returns the content of a file. Throws an error for the user, which names the file, if it is too large or unreadable.
 */
export async function readBytes(file: File, limit: Limit): Promise<Uint8Array<ArrayBuffer>> {
  checkSize(file, limit);
  const content = await file.arrayBuffer().catch(() => {
    throw new Error(`${file.name} could not be read. Choose it again; if it is a folder, choose the files in it.`);
  });
  return new Uint8Array(content);
}

/**
 * Returns the text of a file, whose lines end with a line feed. Throws like `readBytes`, and also if the file is no
 * text.
 */
export async function readText(file: File, limit: Limit): Promise<FileText> {
  const content = await readBytes(file, limit);
  const { text, note } = await withDecoder((decode) => decode(content)).catch((error: unknown) => {
    throw new Error(`${file.name} was not opened. ${sentence(errorText(error))}`);
  });
  return { text, note: note ? `${file.name}: ${note}` : "" };
}

type Decode = (content: Uint8Array) => Promise<DecodedText>;

/** Keeps the decoder's worker until `use` has ended, so that many files need only one. */
export async function withDecoder<T>(use: (decode: Decode) => Promise<T>): Promise<T> {
  readsUnderWay++;
  try {
    // The worker may first have to fetch the engine over a slow connection.
    return await use((content) => decoder.call((host) => host.decodeText(content), Number.POSITIVE_INFINITY));
  } finally {
    if (--readsUnderWay === 0) decoder.discard();
  }
}

/** A saved run that the user has chosen, with what `readText` returned for it. */
export interface RunFile {
  readonly file: File;
  readonly text: string;
  readonly note: string;
}
