// Reports progress on the standard error.

import { count } from "@splitbrain/shared/format.js";
import { printNote, showStatus } from "./terminal.js";

/** The milliseconds between two lines in a file, a pipe or the log of a CI system. */
const PAUSE = 5_000;

/** On a terminal this is one line that changes. Elsewhere it is a new line every few seconds. */
export class Progress {
  readonly #isTerminal = process.stderr.isTTY && !process.env.CI;
  readonly #timer = this.#isTerminal ? undefined : setInterval(() => printNote([this.line]), PAUSE);
  line = "";

  /** Starts to report progress, with `line` as the first text. Call `end` to stop. */
  constructor(line: string) {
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

/** Formats the progress: `40 of 100 runs, 2 failed, about 30 s left`. `took` is the time so far in milliseconds. */
export function progressLine(done: number, total: number, failed: number, took: number): string {
  const left = (took / done) * (total - done);
  return [
    `${done.toLocaleString("en")} of ${count(total, "run")}`,
    ...(failed > 0 ? [`${failed.toLocaleString("en")} failed`] : []),
    ...(done > 0 && done < total ? [`about ${duration(left / 1000)} left`] : []),
  ].join(", ");
}

/** Formats seconds roughly, in the unit that suits them: `45 s`, `12 min`, `2 h`. */
const duration = (seconds: number): string =>
  seconds < 90
    ? `${Math.ceil(seconds)} s`
    : seconds < 5400
      ? `${Math.round(seconds / 60)} min`
      : `${Math.round(seconds / 3600)} h`;
