// Reads users' files. A file that is too large is refused by its size, before it is read. If a text is not UTF-8, the
// user is asked for its encoding.

import { decodeFile, NotText, withLineFeeds } from "@splitbrain/shared/decode.js";
import { bytes } from "@splitbrain/shared/format.js";
import type { UndecodedFile } from "@splitbrain/shared/jobs/read.js";
import { tracked } from "../../engine/clock.js";

/** The largest size of a kind of file. */
export interface Limit {
  readonly bytes: number;
  /** The kind of file, with its article: `a story`. */
  readonly of: string;
}

const MIB = 1 << 20;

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
 * text, or its encoding stays unknown.
 */
export async function readText(file: File, limit: Limit, question = encodingQuestion()): Promise<string> {
  const content = await readBytes(file, limit);
  const result = textOrRefusal(content);
  return withLineFeeds(typeof result === "string" ? result : await askedText(file.name, content, result, question));
}

/**
 * Converts a file for the engine, which reads only UTF-8 and marked UTF-16. Returns null, without a question, unless the
 * file lacks just its encoding. Throws like `readText`.
 */
export async function convertedToUtf8(file: File, limit: Limit): Promise<File | null> {
  const content = await readBytes(file, limit);
  const result = textOrRefusal(content);
  if (typeof result === "string" || !result.hint) return null;
  return new File([await askedText(file.name, content, result, encodingQuestion())], file.name);
}

/** Returns the text of a refused file in the encoding that the user chooses. Throws an error that names the file. */
async function askedText(
  name: string,
  content: Uint8Array,
  refusal: NotText,
  question: EncodingQuestion,
): Promise<string> {
  const encoding = refusal.hint && (await question.ask([{ name, ...refusal.hint }]));
  const result = encoding ? textOrRefusal(content, encoding) : refusal;
  if (typeof result === "string") return result;
  throw new Error(`${name} was not opened. ${result.message}${result.hint ? ` ${question.advice}` : ""}`);
}

function textOrRefusal(content: Uint8Array, encoding?: string): string | NotText {
  try {
    return decodeFile(content, encoding).text;
  } catch (error) {
    if (error instanceof NotText) return error;
    throw error;
  }
}

/** The question for the encoding of the files that came together. */
export interface EncodingQuestion {
  /** Returns the encoding of the files that are not UTF-8; undefined if the user names none. */
  ask(files: readonly UndecodedFile[]): Promise<string | undefined>;
  /** The sentence that says what to do with a file whose encoding stays unknown. */
  readonly advice: string;
}

/** Returns a question that opens its dialog at most once, and then repeats the answer. */
export function encodingQuestion(): EncodingQuestion {
  let answer: Promise<string | undefined> | undefined;
  return {
    ask(files) {
      answer ??= tracked(import("./encoding-dialog.js")).then(({ askForEncoding }) => askForEncoding(files));
      return answer;
    },
    advice: "To choose its encoding, open it again.",
  };
}

/** A saved run that the user has chosen, with its text. */
export interface RunFile {
  readonly file: File;
  readonly text: string;
}
