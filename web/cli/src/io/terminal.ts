// The one place that writes to the standard output and the standard error. It takes lists of lines and escapes each
// line, so text from a user's file can neither command the terminal nor begin a line of its own.

import { fstatSync, writeFileSync, writeSync } from "node:fs";
import { isatty } from "node:tty";
import { cut } from "@splitbrain/shared/format.js";
import { reasonOf, sleep, UsageError } from "../command.js";

/** Control characters except the tab, the marks that reorder text, and the separators of lines and paragraphs. */
const UNSAFE = /[^\P{Cc}\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;
const ERASE_LINE = "\r\x1b[K";

/** Writes the unsafe characters of a line as JSON does, so that a line of JSON stays valid. */
export const escapeLine = (line: string): string =>
  line.replaceAll(UNSAFE, (character) =>
    character === "\n" ? "\\n" : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

const textOf = (lines: readonly string[]): string => lines.map((line) => `${escapeLine(line)}\n`).join("");

/**
 * Prints lines on the standard output. Throws `UsageError` if that fails, unless the reader has closed the pipe, as
 * `head` does.
 */
export async function print(lines: readonly string[]): Promise<void> {
  try {
    // On POSIX systems a full disk can take a part of the text, which Node's stream does not notice.
    if (process.platform !== "win32" && fstatSync(1).isFile()) writeFileSync(1, textOf(lines));
    else await aboveStatus(() => write("stdout", textOf(lines)));
  } catch (error) {
    throwUnlessClosed(error);
  }
}

/**
 * Writes data for another program on the standard output, and waits while that program is behind. Only a terminal gets
 * it escaped. Returns false if the reader has closed the pipe. Throws `UsageError` for any other failure.
 */
export function writeData(text: string): boolean {
  try {
    writeNow(1, isatty(1) ? text.split("\n").map(escapeLine).join("\n") : text);
    return true;
  } catch (error) {
    return throwUnlessClosed(error);
  }
}

/** Like `printNote`, for a loop that never returns to the event loop, where the callbacks of a stream would pile up. */
export function printNoteNow(lines: readonly string[]): void {
  try {
    writeNow(2, textOf(lines));
  } catch {}
}

function writeNow(descriptor: number, text: string): void {
  for (let bytes = Buffer.from(text); bytes.length > 0; ) {
    try {
      bytes = bytes.subarray(writeSync(descriptor, bytes));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
      // Another program has made the pipe non-blocking, and it is full.
      sleep(1);
    }
  }
}

function throwUnlessClosed(error: unknown): false {
  if (["EPIPE", "EOF", "ERR_STREAM_DESTROYED"].includes((error as NodeJS.ErrnoException).code ?? "")) return false;
  throw new UsageError(`The standard output cannot be written: ${reasonOf(error)}.`);
}

/** The line of progress that the terminal shows below all others. */
let status = "";

/** Prints lines on the standard error. A failure is ignored, because there is no other place to report it. */
export const printNote = (lines: readonly string[]): Promise<void> =>
  write("stderr", `${status && ERASE_LINE}${textOf(lines)}${status}`).catch(() => {});

/** Erases the line of progress while `print` writes, because both streams may go to one terminal. */
async function aboveStatus(print: () => Promise<void>): Promise<void> {
  if (status === "") return print();
  write("stderr", ERASE_LINE).catch(() => {});
  await print();
  showStatus(status);
}

/** Replaces the line of progress. Only for a standard error that is a terminal. */
export function showStatus(line: string): void {
  // Only the last row of a wrapped line could be erased.
  status = cut(escapeLine(line), (process.stderr.columns || Number.POSITIVE_INFINITY) - 1);
  write("stderr", `${ERASE_LINE}${status}`).catch(() => {});
}

async function write(name: "stdout" | "stderr", text: string): Promise<void> {
  const stream = process[name];
  // An error also comes as an event, which would end the process without a listener.
  if (!stream.listeners("error").includes(ignore)) stream.on("error", ignore);
  await new Promise<void>((resolve, reject) => stream.write(text, (error) => (error ? reject(error) : resolve())));
}

function ignore(): void {}
