// Turns the bytes of a user's file into text, for the page and the command. An encoding is never guessed: a file that is
// neither UTF-8 nor begins with a byte order mark is refused, until the user names its encoding.

import { binaryFormatOf } from "./signatures.js";

/** Encodings have the names of `TextDecoder`. */
export const UTF_8 = "utf-8";

export interface Decoded {
  /** Without a byte order mark, and with the file's own line ends. */
  readonly text: string;
  readonly encoding: string;
}

/** What a user needs to choose the encoding of a file. */
export interface EncodingHint {
  /** The encoding to offer first. It says nothing about the file's letters. */
  readonly first: string;
  /** Some bytes from the place where encodings begin to differ. They may end inside a character. */
  readonly sample: Uint8Array;
}

/** The error for bytes that are not read as text. Its message has sentences that do not name the file. */
export class NotText extends Error {
  /** `hint` is absent if no other encoding would help. */
  constructor(
    message: string,
    readonly hint?: EncodingHint,
  ) {
    super(message);
  }
}

const MARKS = [
  [UTF_8, [0xef, 0xbb, 0xbf]],
  ["utf-16le", [0xff, 0xfe]],
  ["utf-16be", [0xfe, 0xff]],
] as const;
/** The only encoding whose letters are made of ASCII bytes, so that its files are always valid UTF-8 too. */
const SEVEN_BIT_ENCODING = "iso-2022-jp";
const LINE_FEED = 0x0a;
const SAMPLE_BYTES = 2048;
/** A sample of a long line has this many bytes before the first that is not ASCII. */
const CONTEXT_BYTES = 24;

/**
 * Decodes a file by its byte order mark, or as UTF-8, or else in the encoding `named` by the user. So a file in UTF-8
 * stays right among others. Throws `NotText`.
 */
export function decodeFile(bytes: Uint8Array, named?: string): Decoded {
  refuseBinaryFormat(bytes);
  const marked = markedEncoding(bytes);
  for (const encoding of marked ? [marked] : unmarkedEncodings(named)) {
    const text = textIn(bytes, encoding);
    if (text !== null) return { text, encoding };
  }
  throw refusalOf(bytes, named);
}

/** Like `decodeFile`, but replaces invalid bytes and zero bytes by U+FFFD. Throws `NotText` only for a known format. */
export function decodeLossy(bytes: Uint8Array): string {
  refuseBinaryFormat(bytes);
  return new TextDecoder(markedEncoding(bytes)).decode(bytes).replaceAll("\0", "\ufffd");
}

/** Replaces the line ends CRLF and CR by LF. */
export const withLineFeeds = (text: string): string => text.replaceAll(/\r\n?/g, "\n");

/** Returns the encoding that a byte order mark at the start of a file states. */
export const markedEncoding = (start: Uint8Array): string | undefined =>
  MARKS.find(([, mark]) => mark.every((byte, i) => start[i] === byte))?.[0];

/** Returns the encodings to try for a file without a byte order mark, in order. */
export function unmarkedEncodings(named: string | undefined): string[] {
  if (named === undefined || named === UTF_8) return [UTF_8];
  return named === SEVEN_BIT_ENCODING ? [named, UTF_8] : [UTF_8, named];
}

/** Throws `NotText` if these bytes begin an archive, or a file in another known format that is not text. */
export function refuseBinaryFormat(start: Uint8Array): void {
  const known = binaryFormatOf(start);
  if (known) throw new NotText(`This is ${known.what}.`);
}

/** Returns null if the bytes are not valid in the encoding, or if their text has a zero. */
function textIn(bytes: Uint8Array, encoding: string): string | null {
  const decoder = new TextDecoder(encoding, { fatal: true });
  try {
    // Without `stream`, Node 20 reads Windows-1252 as Latin-1, which loses €. With it, UTF-8 is slower.
    const text = decoder.decode(bytes, { stream: encoding !== UTF_8 }) + decoder.decode();
    return text.includes("\0") ? null : text;
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}

function refusalOf(bytes: Uint8Array, named: string | undefined): NotText {
  const marked = markedEncoding(bytes);
  if (marked && marked !== UTF_8) return new NotText("This text in UTF-16 is damaged or cut off.");

  const zero = bytes.indexOf(0);
  if (zero >= 0) {
    const line = firstLineWhere(bytes, (one) => one.includes(0));
    const wide = marked ? undefined : ["utf-16le", "utf-16be"].find((one) => textIn(bytes, one) !== null);
    if (!wide) return new NotText(`Line ${line} has zero bytes: the file is binary or damaged.`);
    const message = `Line ${line} has zero bytes: the file is binary, damaged, or UTF-16 without a byte order mark.`;
    return new NotText(message, { first: wide, sample: bytes.slice(0, SAMPLE_BYTES) });
  }

  const line = firstLineWhere(bytes, (one) => textIn(one, UTF_8) === null);
  if (marked)
    return new NotText(
      `Line ${line} is damaged: the file has the byte order mark of UTF-8, but that line is not UTF-8.`,
    );
  const other = named && named !== UTF_8 ? `, and the file is not ${named} either` : "";
  return new NotText(`Line ${line} is not UTF-8${other}.`, { first: "windows-1252", sample: sampleOf(bytes) });
}

/** Returns the number of the first line that is bad, or else of the last line. */
function firstLineWhere(bytes: Uint8Array, isBad: (line: Uint8Array) => boolean): number {
  let start = 0;
  for (let number = 1; ; number++) {
    const end = bytes.indexOf(LINE_FEED, start);
    if (end < 0 || isBad(bytes.subarray(start, end))) return number;
    start = end + 1;
  }
}

/** The sample begins at the first letter that is not ASCII, valid or not, so that it shows if a choice garbles UTF-8. */
function sampleOf(bytes: Uint8Array): Uint8Array {
  const first = bytes.findIndex((byte) => byte >= 0x80);
  const start = Math.max(bytes.lastIndexOf(LINE_FEED, first) + 1, first - CONTEXT_BYTES);
  return bytes.slice(start, start + SAMPLE_BYTES);
}
