// What all commands share: parsing their arguments, reading files, and the result with which they end.

import { readFileSync } from "node:fs";
import { constants } from "node:os";
import { type ParseArgsConfig, parseArgs } from "node:util";
import { errorText } from "../parse-and-format/format.js";

/** What a command prints at its end, and the code with which it ends. */
export interface Outcome {
  readonly text: string;
  readonly exitCode: number;
}

/** A wrong use of the command line. The message says in a sentence what is wrong, and what to do. */
export class Misuse extends Error {}

export const text = { type: "string" } as const;
export const flag = { type: "boolean", default: false } as const;

/** Parses the command-line arguments `args`. Throws `Misuse` for an unknown option or a missing value. */
export function parsed<Known extends ParseArgsConfig["options"]>(args: readonly string[], options: Known) {
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    // Node's first sentence says what is wrong. The others are about its own rules.
    throw new Misuse(`${errorText(error).split(". ")[0]}.`);
  }
}

/**
 * Returns the only file among a command's arguments. Throws `Misuse` if there is none or several. For that message, `what` names the kind
 * of file, and `example` is a valid command.
 */
export function oneFile([file, ...others]: readonly string[], what: string, example: string): string {
  if (file === undefined) throw new Misuse(`Which ${what}? Name its file, as in “splitbrain ${example}”.`);
  if (others.length > 0) throw new Misuse(`One ${what} at a time: “${others.join(" ")}” is too much.`);
  return file;
}

/** Parses the value of `--option` as a whole number. Throws a usage error if it is not one. */
export function wholeNumber(option: string, value: string): number {
  if (!/^\d+$/.test(value)) throw new Misuse(`--${option} is a whole number, not “${value}”.`);
  return Number(value);
}

/** Reads a whole file. Throws `Misuse` with the reason if the file cannot be read. */
export function bytesOf(file: string): Uint8Array<ArrayBuffer> {
  try {
    return new Uint8Array(readFileSync(file));
  } catch (error) {
    const reasons: Record<string, string> = { ENOENT: "there is no such file", EISDIR: "it is a folder" };
    const why = reasons[(error as NodeJS.ErrnoException).code ?? ""] ?? errorText(error);
    throw new Misuse(`${file} cannot be read: ${why}.`);
  }
}

/** Waits for Ctrl+C, or for the signal with which a CI system stops a job. Returns the exit code that shells expect then. */
export const interruption = (): Promise<number> =>
  new Promise((resolve) => {
    for (const signal of ["SIGINT", "SIGTERM"] as const)
      process.once(signal, () => resolve(128 + constants.signals[signal]));
  });

/**
 * Runs `work` with a signal that aborts at an interruption. `work` then returns what it has so far, or throws the signal's reason. In both
 * cases the exit code is that of the interruption.
 */
export async function interruptible(work: (signal: AbortSignal) => Promise<Outcome>): Promise<Outcome> {
  const interrupted = new AbortController();
  const { signal } = interrupted;
  const exitCode = interruption().finally(() => interrupted.abort());
  const outcome = await work(signal).catch((error: unknown) => {
    if (!signal.aborted) throw error;
    return { text: "Interrupted.", exitCode: 0 };
  });
  return signal.aborted ? { text: outcome.text, exitCode: await exitCode } : outcome;
}

/** Reads the version number from the npm package's package.json. */
export const version = (): string =>
  JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version;
