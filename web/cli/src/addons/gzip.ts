// Reads files that may be packed with gzip.

import { gunzipSync } from "node:zlib";
import { isGzip } from "@splitbrain/shared/signatures.js";
import { watchInput } from "@splitbrain/shared/trap.js";
import { forEngine } from "../io/encoding.js";
import { InputError, type Limit, nameOf, readBytes, refuseOversized } from "../io/input.js";

/** A smaller buffer could lie in Node's pool, which cannot be transferred to a worker. */
const MIN_CHUNK = 1 << 16;
const MAX_DEFLATE_RATIO = 1_032;

/**
 * Reads a whole history or log for the engine: unpacked if it begins as gzip does, and converted if `--encoding` applies.
 * The limit also holds for what is unpacked. Throws `UsageError`.
 */
export function readUnpacked(file: string, limit: Limit): Uint8Array<ArrayBuffer> {
  const bytes = readBytes(file, limit);
  return watchInput(forEngine(isGzip(bytes) ? unpacked(file, bytes, limit) : bytes));
}

function unpacked(file: string, bytes: Uint8Array, limit: Limit): Uint8Array<ArrayBuffer> {
  try {
    // The file ends with its unpacked size. One chunk of that size saves a copy of the whole text.
    const size = Math.min(
      Buffer.from(bytes.subarray(-4)).readUInt32LE(),
      bytes.length * MAX_DEFLATE_RATIO,
      limit.bytes,
    );
    return gunzipSync(bytes, { chunkSize: size + MIN_CHUNK, maxOutputLength: limit.bytes });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE")
      refuseOversized(nameOf(file), Number.POSITIVE_INFINITY, limit);
    throw new InputError(nameOf(file), "cannot be unpacked: it is damaged or cut off.");
  }
}
