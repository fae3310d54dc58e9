// Recognises archives and other files that are not text by their first bytes. The engine reads the same list.

import SIGNATURES from "../../../core/src/base/not-text.json";

export interface BinaryFormat {
  /** Its short name, such as `gzip`. */
  readonly format: string;
  /** What the file is and what to do with it, to follow “This is”. */
  readonly what: string;
}

/** Returns the format of a file that begins with these bytes, if it is a known one. */
export const binaryFormatOf = (start: Uint8Array): BinaryFormat | undefined =>
  SIGNATURES.find(({ at, bytes }) => String.fromCharCode(...start.subarray(at, at + bytes.length)) === bytes);

export const isGzip = (start: Uint8Array): boolean => binaryFormatOf(start)?.format === "gzip";
