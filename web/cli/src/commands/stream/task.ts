// What the phases of `stream` share: the program, the output, and what happens when the program fails on a record.

import { cut } from "@splitbrain/shared/format.js";
import { UsageError } from "../../command.js";
import { printNote, writeData } from "../../io/terminal.js";
import { type Problem, problemLines, type QuotedRecord } from "../../jobs/problem.js";
import type { ProgramSource } from "../../jobs/program-source.js";
import { type Module, Program, ProgramError } from "./program.js";

/** The characters that are collected for one write. */
const BATCH = 1 << 15;
const SKIPS_REPORTED = 10;

/** The tasks of a chain print each note once. */
const noted = new Set<string>();

/** The program has failed on a record. */
export class TaskFailure extends Error {
  constructor(readonly lines: readonly string[]) {
    super(lines[0]);
  }
}

export class Task {
  readonly program: Program;
  /** The calls of combine and reduce so far. */
  calls = 0;
  #unwritten = "";
  #isOpen = true;
  #writeError: unknown;
  #skipped = 0;
  #repeatFirstCall: (() => void) | undefined;

  /** Throws `UsageError` if the program does not load, or `TaskFailure` if that happens after its first round. */
  constructor(
    private readonly source: ProgramSource,
    data: Omit<Module, "code">,
    readonly skipsBadRecords: boolean,
    private readonly output: (text: string) => boolean = writeData,
  ) {
    if (source.code === null)
      throw new UsageError(`${source.name} tests the simulated cluster, so only “splitbrain job” runs it.`);
    try {
      this.program = new Program({ code: source.code, ...data });
    } catch (error) {
      const [message = "", ...more] = this.#linesOf(error, null);
      const hasRun = data.position?.isDone || data.position?.step || data.position?.round;
      throw hasRun ? new TaskFailure([message, ...more]) : new UsageError(message, more);
    }
  }

  /** Adds text to the output. It never throws, because the program could catch that: `flush` reports a failure. */
  readonly write = (text: string): void => {
    this.#unwritten += text;
    if (this.#unwritten.length > BATCH) this.#writeOut();
  };

  /**
   * Writes what has been collected. Returns false if the reader has closed the pipe. Throws `UsageError` for any other
   * failure.
   */
  flush(): boolean {
    this.#writeOut();
    if (this.#writeError) throw this.#writeError;
    return this.#isOpen;
  }

  /** Throws `TaskFailure` for an error of the program. */
  fail(error: unknown, record: QuotedRecord): never {
    throw new TaskFailure(this.#linesOf(error, record));
  }

  /** Counts the record as skipped if bad records may be skipped, and fails otherwise. */
  skipOrFail(error: unknown, record: QuotedRecord): void {
    if (!this.skipsBadRecords) this.fail(error, record);
    this.#skip(this.#linesOf(error, record));
  }

  /** Handles a line that is not UTF-8 as a bad record. */
  skipOrRefuse(name: string, line: number, bytes: Buffer, advice: string): void {
    const message = `${name}:${line} is not UTF-8: “${cut(bytes.toString("utf8", 0, 400), 100)}”.`;
    if (!this.skipsBadRecords) throw new UsageError(`${message} ${advice}`);
    this.#skip([message]);
  }

  get hasFirstCall(): boolean {
    return this.#repeatFirstCall !== undefined;
  }

  /** Remembers a call and its answer. `finish` makes it again, to find a program that keeps state. */
  rememberCall(name: string, record: QuotedRecord, answer: string, callAgain: () => string): void {
    this.#repeatFirstCall = () => {
      try {
        this.program.checkSameAnswer(name, answer, callAgain);
      } catch (error) {
        this.fail(error, record);
      }
    };
  }

  /**
   * Ends the task, and reports its counters in Hadoop's format, in which a name cannot have a comma. `mayAdvise` is
   * false if another task of the same phase has given something, or still may.
   */
  finish(mayAdvise = true): void {
    if (!this.flush()) return;
    this.#repeatFirstCall?.();
    const advice = mayAdvise ? this.program.advice() : [];
    const notes = [...advice, ...this.program.notes].filter((note) => !noted.has(note) && noted.add(note));
    void printNote(notes.map((note) => `${this.source.name}: ${note}`));
    const counters: [string, number][] = [...this.program.counters, ["skipped-records", this.#skipped]];
    void printNote(
      counters
        .filter(([, sum]) => sum > 0)
        .map(([name, sum]) => `reporter:counter:splitbrain,${name.replaceAll(",", "%2C")},${sum}`)
        .sort(),
    );
  }

  #writeOut(): void {
    try {
      this.#isOpen &&= this.output(this.#unwritten);
    } catch (error) {
      this.#writeError = error;
      this.#isOpen = false;
    }
    this.#unwritten = "";
  }

  #skip([first, ...more]: readonly string[]): void {
    this.#skipped++;
    if (this.#skipped <= SKIPS_REPORTED) void printNote([`Skipped: ${first}`, ...more]);
    else if (this.#skipped === SKIPS_REPORTED + 1) void printNote(["Further bad records are only counted."]);
  }

  #linesOf(error: unknown, record: Problem["record"]): string[] {
    if (!(error instanceof ProgramError)) throw error;
    return problemLines(this.source, { message: error.message, line: error.line, column: error.column, record });
  }
}
