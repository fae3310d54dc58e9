// Watches one run of a Go test for the first known message of failure, and for the random values that the test makes.

import type { Message } from "./finding.js";
import { isKnownFailure } from "./messages.js";
import { RandomStrings } from "./random-strings.js";

/** The first line of a message from `t.Fatal` or `t.Error`. Its further lines are indented. */
const FROM_TESTING = /^ {4}[\w.-]+\.go:\d+: (.*)/;
const INDENT = " ".repeat(8);
/** The first line of a message from the testers' own `Fatalf`, or from the one `log.Fatalf` that compares values. */
const FROM_TESTER = /^(?:Fatal: |[\d/]{10} [\d:.]+ (?=get wrong value))(.*)/;
/** A message that compares two values has three more lines. */
const COMPARISON_LINES = 4;
const CRASH = /^(panic: (?!test timed out)|fatal error: )/;

export class Observer {
  readonly strings = new RandomStrings();
  #failure: { readonly lines: string[]; readonly at: number; readonly isIndented: boolean } | null = null;
  /** Whether the next line may belong to the message. */
  #isOpen = false;
  #hasCrashed = false;

  /** The first known message of failure; null if there is none, or if a process has crashed before it. */
  get failure(): Message | null {
    return this.#failure && { text: this.#failure.lines.join("\n"), at: this.#failure.at };
  }

  /** Whether a process has crashed. Then the crash explains all that follows. */
  get hasCrashed(): boolean {
    return this.#hasCrashed;
  }

  /**
   * Takes a line that was printed at the virtual time `at`, in microseconds. Returns true if the first known failure
   * begins with it.
   */
  read(line: string, at: number): boolean {
    if (this.#failure) {
      const { lines, isIndented } = this.#failure;
      this.#isOpen &&= isIndented ? line.startsWith(INDENT) : lines.length < COMPARISON_LINES;
      if (this.#isOpen) lines.push(isIndented ? line.slice(INDENT.length) : line);
      return false;
    }
    this.#hasCrashed ||= CRASH.test(line);
    const indented = FROM_TESTING.exec(line)?.[1];
    const text = indented ?? FROM_TESTER.exec(line)?.[1];
    if (this.#hasCrashed || text === undefined || !isKnownFailure(text)) return false;
    this.#failure = { lines: [text], at, isIndented: indented !== undefined };
    this.#isOpen = indented !== undefined || text.endsWith(":");
    return true;
  }
}
