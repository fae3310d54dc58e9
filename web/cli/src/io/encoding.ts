// The option `--encoding`. It holds for every file that a command reads as text.

import { isUtf8 } from "node:buffer";
import { decodeFile, markedEncoding, NotText, UTF_8 } from "@splitbrain/shared/decode.js";
import { UsageError } from "../command.js";

let named: string | undefined;

/** Takes the value of `--encoding`. Throws `UsageError` if it names no encoding that Node knows. */
export function setEncoding(label: string): void {
  try {
    named = new TextDecoder(label).encoding;
  } catch {
    throw new UsageError(`--encoding is a name such as windows-1252, utf-16le or shift_jis, not “${label}”.`);
  }
}

/** Returns the standard name of the encoding that the user has named. */
export const namedEncoding = (): string | undefined => named;

/** Returns the advice for a file whose encoding is unknown. */
export const encodingAdvice = (example: string): string =>
  named === undefined ? `Name its encoding, as in --encoding ${example}.` : "Name another encoding with --encoding.";

/** Returns the result of `decode`, and turns its `NotText` into a `UsageError` with the file's name and the remedy. */
export function orNamedRefusal<Value>(name: string, decode: () => Value): Value {
  try {
    return decode();
  } catch (error) {
    if (!(error instanceof NotText)) throw error;
    throw new UsageError(`${name}: ${error.message}${error.hint ? ` ${encodingAdvice(error.hint.first)}` : ""}`);
  }
}

/** Returns true if the bytes are UTF-8 without zero bytes. Unlike decoding, this takes no memory. */
export const isPlainUtf8 = (bytes: Uint8Array): boolean => isUtf8(bytes) && !bytes.includes(0);

/**
 * Converts a history or a log from the named encoding to UTF-8, because the engine knows no others. Other bytes stay as
 * they are: a log may have bytes that are not text, and a history with them is refused later.
 */
export function forEngine(bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  if (named === undefined || markedEncoding(bytes)) return bytes;
  try {
    const { text, encoding } = decodeFile(bytes, named);
    return encoding === UTF_8 ? bytes : new TextEncoder().encode(text);
  } catch (error) {
    if (error instanceof NotText) return bytes;
    throw error;
  }
}
