// What all commands share: the result with which they end, their errors, and interruptions.

import { readFileSync } from "node:fs";
import { constants } from "node:os";
import { getSystemErrorMap } from "node:util";
import { errorText } from "@splitbrain/shared/format.js";
import { trapText } from "@splitbrain/shared/trap.js";

/** What a command prints at its end, and the code with which it ends. */
export interface Outcome {
  readonly lines: readonly string[];
  /** What `--json` prints instead of the lines. */
  readonly json?: object;
  readonly exitCode: number;
}

/** A usage error, or a failure of its environment. The message says in one line what is wrong, and what to do. */
export class UsageError extends Error {
  /** `more` has the lines that follow the message, such as the rest of a compiler's output. */
  constructor(
    message: string,
    readonly more: readonly string[] = [],
  ) {
    super(message);
  }
}

export const NO_MEMORY =
  "There is not enough memory; under “ulimit -v”, raise the limit or set NODE_OPTIONS=--disable-wasm-trap-handler.";

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file or folder",
  EISDIR: "it is a folder",
  ENOTDIR: "a part of its path is not a folder",
};

/** Returns why a call of the system failed, to follow a colon: `no space left on device`. */
export function reasonOf(error: unknown): string {
  const { code = "", errno = 0 } = error as NodeJS.ErrnoException;
  return REASONS[code] ?? getSystemErrorMap().get(errno)?.[1] ?? errorText(error);
}

/** Returns the lines that report any error. */
export function errorLines(error: unknown): string[] {
  if (error instanceof UsageError) return [error.message, ...error.more];
  // JavaScript throws this if it cannot allocate a buffer, a string or the memory of a WebAssembly module.
  if (error instanceof RangeError) return [NO_MEMORY];
  const { syscall, path } = Object(error) as NodeJS.ErrnoException;
  if (syscall && path) return [`${path} cannot be used: ${reasonOf(error)}.`];
  return [`Splitbrain cannot go on: ${trapText(error).replace(/\.$/, "")}.`];
}

/**
 * Returns the only file among a command's arguments. Throws `UsageError` if there is none or several. For that message,
 * `what` names the kind of file, and `example` is a valid command. `advice` is a further sentence if there is none.
 */
export function oneFile([file, ...others]: readonly string[], what: string, example: string, advice = ""): string {
  if (file === undefined)
    throw new UsageError(`Which ${what}? Name its file, as in “splitbrain ${example}”. ${advice}`.trimEnd());
  if (others.length > 0) throw new UsageError(`One ${what} at a time: “${others.join(" ")}” is too much.`);
  return file;
}

/** Parses the value of `--option` as a whole number. Throws a usage error if it is not one. */
export function wholeNumber(option: string, value: string): number {
  if (!/^\d+$/.test(value)) throw new UsageError(`--${option} is a whole number, not “${value}”.`);
  return Number(value);
}

/** Blocks this thread. */
export function sleep(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}

const SIGNALS = ["SIGINT", "SIGTERM"] as const;
/**
 * For so many milliseconds after a signal, another one is the same request: GNU `timeout` signals its child, and then
 * its whole group.
 */
const SAME_INTERRUPTION = 2_000;

/**
 * Waits for Ctrl+C, or for the signal with which a CI system stops a job. Returns the exit code that shells expect
 * then. A later signal ends the process at once.
 */
export const interruption = (): Promise<number> =>
  new Promise((resolve) => {
    const stopListening = () => {
      for (const signal of SIGNALS) process.off(signal, onSignal);
    };
    const onSignal = (signal: (typeof SIGNALS)[number]) => {
      resolve(128 + constants.signals[signal]);
      setTimeout(stopListening, SAME_INTERRUPTION).unref();
    };
    for (const signal of SIGNALS) process.on(signal, onSignal);
  });

/**
 * Runs `work` with a signal that aborts at an interruption. `work` then returns what it has so far, or throws the
 * signal's reason. In both cases the exit code is that of the interruption.
 */
export async function interruptible(work: (signal: AbortSignal) => Promise<Outcome>): Promise<Outcome> {
  const interrupted = new AbortController();
  const { signal } = interrupted;
  const exitCode = interruption().finally(() => interrupted.abort());
  const outcome = await work(signal).catch((error: unknown): Outcome => {
    if (!signal.aborted) throw error;
    return { lines: ["Interrupted."], exitCode: 0 };
  });
  if (!signal.aborted) return outcome;
  return { ...outcome, json: { ...outcome.json, interrupted: true }, exitCode: await exitCode };
}

export const version = (): string =>
  JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version;
