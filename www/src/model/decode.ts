// The text in a file, however an editor has saved it.

/** Reads UTF-8, or UTF-16 with its mark. Throws if the bytes are neither. Lines end with a line feed afterwards. */
export function decodeText(bytes: Uint8Array): string {
  const mark = bytes.subarray(0, 2).join();
  const encoding = mark === "255,254" ? "utf-16le" : mark === "254,255" ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes).replaceAll(/\r\n?/g, "\n");
  } catch {
    throw new Error("this is no text in UTF-8 or UTF-16: save it as UTF-8");
  }
}
