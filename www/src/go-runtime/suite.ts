// Runs the tests in a student's program in virtual time: MIT's own tests, as they are. Each test gets a process of its own, so its result
// depends on the seed only, and not on the tests before it. A test that crashes does not end the others.
// A `Program` is the compiled test file, a machine is one WebAssembly instance of it, and a `Process` runs on a machine with a virtual
// clock.

import { crashOf } from "./crash.js";
import { type Listener, Process } from "./process.js";
import type { Program } from "./program.js";

export type Outcome = "passed" | "failed" | "skipped";

export interface TestResult {
  readonly name: string;
  readonly outcome: Outcome;
  /** The virtual time that the test took. */
  readonly seconds: number;
  readonly output: string;
}

export interface SuiteOptions {
  /** 32 bits, from which all chance comes. The same seed gives the same output. */
  readonly seed: number;
  /** The tests to run, in this order. */
  readonly tests: readonly string[];
  /** Receives each line of the output without its end. */
  readonly onLine?: (line: string, test: string) => void;
  /** Environment variables of the program. Many students print more if there is one. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** The most work between two pauses. A test runs all servers in one process, and some let clients call without a pause. */
const MOST_WORK = 10_000_000_000;
/**
 * Nanoseconds that a unit of work takes, about as on a real computer. In some tests clients send one command after another, and if that took no
 * time, they would send many times as many.
 */
const PACE = 0.5;
/** The virtual time after which a test has failed. The slowest of MIT's tests take about a minute. */
const TIMEOUT = "5m";

/** Runs the program with `-test.list`, and returns the names of its tests in the order of the source code. */
export function testsIn(program: Program): string[] {
  const lines: string[] = [];
  // The seed 1 is arbitrary, and the pattern `.` matches every test.
  const run = new Run(program, 1, ["-test.list", "."], {}, (line) => lines.push(line));
  while (!run.step());
  run.release();
  return lines.filter((line) => /^Test\w*$/.test(line));
}

/** A run of some tests. Call `step` until there is a result for each of them. */
export class Suite {
  readonly results: TestResult[] = [];
  readonly #program: Program;
  readonly #options: SuiteOptions;
  #run: Run | null = null;
  #output: string[] = [];

  constructor(program: Program, options: SuiteOptions) {
    this.#program = program;
    this.#options = options;
  }

  /** The name of the test that runs now or next; null after the last one. */
  get current(): string | null {
    return this.#options.tests[this.results.length] ?? null;
  }

  /** The virtual seconds that the current test has taken so far; 0 if none is running. */
  get seconds(): number {
    return this.#run?.seconds ?? 0;
  }

  /** Runs tests for about `budget` real milliseconds. Returns true if all tests are done. */
  step(budget: number): boolean {
    const end = performance.now() + budget;
    while (this.current !== null && performance.now() < end) this.#advance(this.current);
    return this.current === null;
  }

  /** Discards the current test's process and output without recording a result, and frees its memory. */
  stop(): void {
    this.#run?.release();
    this.#run = null;
    this.#output = [];
  }

  /** Takes one step of the named test, starting it if needed, and records its result when it ends. */
  #advance(name: string): void {
    const { seed, environment = {}, onLine } = this.#options;
    this.#run ??= new Run(
      this.#program,
      seed,
      ["-test.v", "-test.timeout", TIMEOUT, "-test.run", `^${name}$`],
      environment,
      (line) => {
        this.#output.push(line);
        onLine?.(line, name);
      },
    );
    if (!this.#run.step()) return;
    const { exitCode, seconds } = this.#run;
    this.results.push({ name, outcome: this.#outcome(name, exitCode), seconds, output: this.#output.join("\n") });
    this.stop();
  }

  /** Decides from the exit code and the output whether the test `name` passed, failed or was skipped. */
  #outcome(name: string, exitCode: number | null): Outcome {
    if (exitCode !== 0) return "failed";
    return this.#output.some((line) => line.startsWith(`--- SKIP: ${name} `)) ? "skipped" : "passed";
  }
}

/** One process of the test program, from its start to its exit. Its output is passed on line by line. */
class Run implements Listener {
  readonly #process: Process;
  readonly #program: Program;
  readonly #start: () => void;
  readonly #onLine: (line: string) => void;
  readonly #decoder = new TextDecoder();
  /** The start of a line whose end has not come yet. */
  #partialLine = "";
  #hasStarted = false;

  /**
   * Prepares a process on a machine that is reset to the state before any code ran (`program.birth`); the first `step` starts it.
   * `args` are its command-line arguments.
   */
  constructor(
    program: Program,
    seed: number,
    args: readonly string[],
    environment: Readonly<Record<string, string>>,
    onLine: (line: string) => void,
  ) {
    const machine = program.takeMachine();
    machine.load(program.birth);
    this.#program = program;
    this.#process = Process.create(machine, seed, this, PACE);
    this.#start = () => this.#process.start(["raft.test", ...args], environment);
    this.#onLine = onLine;
  }

  /** The process's exit code; null if it has not exited. */
  get exitCode(): number | null {
    return this.#process.exitCode;
  }

  /** The virtual seconds since the process started. */
  get seconds(): number {
    return this.#process.now / 1_000_000;
  }

  /** Runs the process until it waits again: from its start, or from its next timer. Returns true if it has exited or crashed. */
  step(): boolean {
    // Work counts the bytes of code executed in loops. A process that uses it up traps, which stops an endless loop.
    const process = this.#process;
    process.workLeft = MOST_WORK;
    try {
      this.#advance();
    } catch (error) {
      const { reason, functions } = crashOf(error, process, this.#program.names);
      this.#flushOutput([`stopped: ${reason}. It was in`, ...functions.map((name) => `    ${name}`)]);
      return true;
    }
    if (process.exitCode === null) return false;
    this.#flushOutput([]);
    return true;
  }

  /** Starts the process, or moves its clock to its next timer and wakes it. A process without a timer is told that it is deadlocked. */
  #advance(): void {
    const process = this.#process;
    if (!this.#hasStarted) {
      this.#hasStarted = true;
      this.#start();
    } else if (process.due === null) process.tellDeadlock();
    else {
      process.now = process.due;
      process.wake();
    }
  }

  /** Receives the program's output, and passes each complete line to `onLine`. */
  print(bytes: Uint8Array): void {
    const lines = (this.#partialLine + this.#decoder.decode(bytes, { stream: true })).split("\n");
    this.#partialLine = lines.pop() ?? "";
    for (const line of lines) this.#onLine(line);
  }

  /** Ignores a record for the engine, because a test runs without the cluster. */
  emit(): void {}

  /** Returns the process's WebAssembly instance to the program's pool, for reuse. */
  release(): void {
    this.#program.giveBack(this.#process.machine);
  }

  /** Ends the output: passes its unfinished last line to `onLine`, and then the lines in `more`. */
  #flushOutput(more: readonly string[]): void {
    if (this.#partialLine !== "") this.#onLine(this.#partialLine);
    this.#partialLine = "";
    for (const line of more) this.#onLine(line);
  }
}
