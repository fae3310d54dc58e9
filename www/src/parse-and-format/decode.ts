// The text in a file, however an editor has saved it.

/** Decodes UTF-8, or UTF-16 with a byte order mark. If the bytes are neither, it throws an error with the message `refusal`. */
export function decodeUnicode(bytes: Uint8Array, refusal: string): string {
  const byteOrderMark = bytes.subarray(0, 2).join();
  const encoding = byteOrderMark === "255,254" ? "utf-16le" : byteOrderMark === "254,255" ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new Error(refusal);
  }
}

/** Like `decodeUnicode`, but lines end with a line feed afterwards. */
export const decodeText = (bytes: Uint8Array): string =>
  decodeUnicode(bytes, "this is no text in UTF-8 or UTF-16: save it as UTF-8").replaceAll(/\r\n?/g, "\n");
