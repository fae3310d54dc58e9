// Reports progress on the standard error.

import { printNote, showStatus } from "./terminal.js";

/** The milliseconds between two lines in a file, a pipe or the log of a CI system. */
const PAUSE = 5_000;

/** On a terminal this is one line that changes. Elsewhere, and with `TERM=dumb`, it is a new line every few seconds. */
export class Progress {
  readonly #isTerminal: boolean;
  readonly #timer: NodeJS.Timeout | undefined;
  line = "";

  /**
   * Starts to report progress, with `line` as the first text. Call `end` to stop. With `inLines`, a terminal is treated
   * as a file.
   */
  constructor(line: string, { pause = PAUSE, inLines = false } = {}) {
    const canEraseLine = process.stderr.isTTY && process.env.TERM !== "dumb";
    this.#isTerminal = canEraseLine && !process.env.CI && !inLines;
    this.#timer = this.#isTerminal ? undefined : setInterval(() => printNote([this.line]), pause);
    this.show(line);
  }

  /** Replaces the progress line. A terminal shows the new line at once. */
  show(line: string): void {
    this.line = line;
    if (this.#isTerminal) showStatus(line);
  }

  /** Stops the periodic output, and erases the progress line on a terminal. */
  end(): void {
    clearInterval(this.#timer);
    if (this.#isTerminal) showStatus("");
  }
}

/** Formats seconds roughly, in the unit that suits them: `45 s`, `12 min`, `2 h`. */
export const duration = (seconds: number): string =>
  seconds < 90
    ? `${Math.ceil(seconds)} s`
    : seconds < 5400
      ? `${Math.round(seconds / 60)} min`
      : `${Math.round(seconds / 3600)} h`;
