// Inflates gzip in constant memory. `DecompressionStream` will not do: it refuses a file with several members, as
// `cat a.gz b.gz` makes.

import CRC32 from "crc-32";
import { Gunzip } from "fflate";
import { joined } from "../bytes.js";
import { isGzip } from "../signatures.js";

/** Deflate expands at most a thousandfold, so a slice of this size inflates to at most 8 MB. */
const SLICE_BYTES = 8 << 10;
/** A member ends with the CRC-32 and the length of its content. */
const TRAILER_BYTES = 8;
/** The header and an empty block, which stand before any trailer. */
const MIN_MEMBER_BYTES = 12;
/**
 * The trailer of a member is checked when the header of the next has been read, which may have 64 KB of extra fields.
 */
const KEPT_SLICES = 10;

export class DamagedGzip extends Error {
  constructor() {
    super("This gzip file is damaged or cut off.");
  }
}

/** The bytes of a file. In Node, to set up a stream takes much longer than to read a small file. */
export type Chunks = ReadableStream<Uint8Array> | Generator<Uint8Array>;

/**
 * Returns the content of a file, inflated if it is gzip, and calls `onRead` with the file's own bytes. Throws
 * `DamagedGzip`, possibly after some content.
 */
export async function* gunzipped(chunks: Chunks, onRead?: (chunk: Uint8Array) => void): AsyncGenerator<Uint8Array> {
  const reader = readerOf(chunks);
  const next = async () => {
    const { value } = await reader.read();
    if (value) onRead?.(value);
    return value;
  };
  try {
    let chunk = await next();
    // The signature has two bytes, and a pipe may deliver them one by one.
    while (chunk && chunk.length < 2) {
      const more = await next();
      if (!more) break;
      chunk = joined([chunk, more]);
    }
    const inflater = chunk && isGzip(chunk) ? new Inflater() : null;
    for (; chunk; chunk = await next()) {
      if (!inflater) yield chunk;
      else
        for (let at = 0; at < chunk.length; at += SLICE_BYTES) yield* inflater.push(chunk.slice(at, at + SLICE_BYTES));
    }
    if (inflater) yield* inflater.end();
  } finally {
    await reader.cancel().catch(() => {});
  }
}

function readerOf(chunks: Chunks): { read(): Promise<{ value?: Uint8Array | undefined }>; cancel(): Promise<unknown> } {
  if ("getReader" in chunks) return chunks.getReader();
  return { read: async () => chunks.next(), cancel: async () => chunks.return(undefined) };
}

/**
 * Adds the check of each member's trailer, which fflate leaves out. Without it a damaged file would give a wrong text
 * in silence.
 */
class Inflater {
  readonly #gunzip = new Gunzip((content) => {
    this.#crc = CRC32.buf(content, this.#crc);
    this.#length += content.length;
    if (content.length > 0) this.#inflated.push(content);
  });
  readonly #inflated: Uint8Array[] = [];
  #crc = 0;
  #length = 0;
  #pushedBytes = 0;
  #memberStart = 0;
  /** Zeros at the end are held back, because tapes and some tools pad a file with them. */
  #zeros = 0;
  #recent = new Uint8Array(0);

  constructor() {
    this.#gunzip.onmember = (offset) => this.#checkMemberBefore(offset);
  }

  *push(slice: Uint8Array): Generator<Uint8Array> {
    const length = slice.findLastIndex((byte) => byte !== 0) + 1;
    if (length > 0) {
      for (; this.#zeros > 0; this.#zeros -= SLICE_BYTES)
        yield* this.#inflate(new Uint8Array(Math.min(this.#zeros, SLICE_BYTES)));
      this.#zeros = 0;
      yield* this.#inflate(slice.subarray(0, length));
    }
    this.#zeros += slice.length - length;
  }

  #inflate(slice: Uint8Array): Uint8Array[] {
    this.#pushedBytes += slice.length;
    this.#recent = joined([this.#recent.subarray(-KEPT_SLICES * SLICE_BYTES), slice]);
    try {
      this.#gunzip.push(slice);
    } catch {
      throw new DamagedGzip();
    }
    return this.#inflated.splice(0);
  }

  /** The first of the zeros can belong to the last member. */
  *end(): Generator<Uint8Array> {
    for (
      let left = Math.min(this.#zeros, MIN_MEMBER_BYTES + TRAILER_BYTES);
      left > 0 && !this.#endsAt(this.#pushedBytes);
      left--
    )
      yield* this.#inflate(new Uint8Array(1));
    this.#checkMemberBefore(this.#pushedBytes);
  }

  #endsAt(offset: number): boolean {
    const at = this.#recent.length - (this.#pushedBytes - offset) - TRAILER_BYTES;
    const field = (i: number) => new DataView(this.#recent.buffer).getInt32(at + 4 * i, true);
    // In a member that is cut off early, the zeros of the header would pass for the trailer of an empty text.
    const isTooShort = offset - this.#memberStart < MIN_MEMBER_BYTES + TRAILER_BYTES;
    return !isTooShort && at >= 0 && field(0) === this.#crc && field(1) === (this.#length | 0);
  }

  #checkMemberBefore(offset: number): void {
    if (!this.#endsAt(offset)) throw new DamagedGzip();
    this.#crc = 0;
    this.#length = 0;
    this.#memberStart = offset;
  }
}
