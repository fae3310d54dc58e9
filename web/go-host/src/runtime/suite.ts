// Runs the tests in a student's program in virtual time: MIT's own tests, as they are. Each test gets a process of its own, so its result
// depends on the seed only, and not on the tests before it. A test that crashes does not end the others.
// A `Program` is the compiled test file, a machine is one WebAssembly instance of it, and a `Process` runs on a machine with a virtual
// clock. A test that keeps the computer busy is slowed to save work (see `workClock.ts`). If it then fails in a way that slowness can explain, it
// runs again at full speed, and that run counts.

import { crashOf } from "./crash.js";
import { type Listener, Process } from "./process.js";
import type { Program } from "./program.js";
import { isOutOfMemory, isTimedOut, isUnchecked, isWrongAtAnySpeed, placeIn, reasonIn } from "./reason.js";
import { WorkClock } from "./work-clock.js";

export { reasonIn };

export type Outcome = "passed" | "failed" | "skipped";

const OUT_OF_MEMORY = "the test needs more memory than a program has here. Run it with “go test”.";
const TOO_COSTLY = "the test computes too much to be finished here. Run it with “go test”.";

/** Returns true if a test was skipped at a limit of memory or work, which the user's code may have caused. */
export const isLimit = (whySkipped: string): boolean =>
  [OUT_OF_MEMORY, TOO_COSTLY].some((limit) => whySkipped.startsWith(limit));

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

/** Tests that measure speed, or do a fixed and large amount of work. Slowing the computer would make them fail and save nothing. */
const NEEDS_FULL_SPEED = /Speed|^TestMem/;
/** Tests of the single server's memory that make 100,000 clients. Each would take minutes, and no seed changes what it finds. */
const TOO_LARGE = /^TestMem\w+ManyClients/;
/** How many calls of an endless loop are shown. The student's own may be far below those of Go's encoder. */
const MAX_FRAMES = 100;
/** The virtual time after which a test has failed. The slowest of MIT's tests take about a minute. */
const TIMEOUT = "5m";

/** Runs the program with `-test.list`, and returns the names of its tests in the order of the source code. */
export function testsIn(program: Program): string[] {
  const lines: string[] = [];
  // The seed 1 is arbitrary, and the pattern `.` matches every test.
  const run = new Run(program, 1, ["-test.list", "."], {}, false, (line) => lines.push(line));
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
  /** Why the current test failed on the slowed computer; null in its first run. */
  #slowedFailure: string | null = null;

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
    this.#slowedFailure = null;
  }

  /** Takes one step of the named test, starting it if needed, and records its result when it ends. */
  #advance(name: string): void {
    if (TOO_LARGE.test(name)) {
      this.#say("skipped: its 100,000 clients take minutes here. Run it with “go test”.", name);
      this.#record(name, "skipped");
      return;
    }
    const { seed, environment = {} } = this.#options;
    this.#run ??= new Run(
      this.#program,
      seed,
      ["-test.v", "-test.timeout", TIMEOUT, "-test.run", `^${name}$`],
      environment,
      this.#slowedFailure === null && !NEEDS_FULL_SPEED.test(name),
      (line) => this.#say(line, name),
    );
    if (this.#run.step()) this.#finish(name, this.#run);
  }

  /** Records the result of the test `name`, whose run has ended, or prepares its second run. */
  #finish(name: string, run: Run): void {
    const output = this.#output.join("\n");
    if (maySlownessExplain(run, output)) {
      this.stop();
      this.#slowedFailure = reasonIn(output);
      this.#say("note: the test failed on a slowed computer, and runs again at full speed", name);
      return;
    }
    const obstacle = this.#obstacle(run, output);
    if (obstacle !== null) this.#say(`skipped: ${obstacle}`, name);
    this.#record(name, obstacle === null ? this.#outcome(name, run.exitCode) : "skipped");
  }

  /** Adds the result of the test `name`, and makes room for the next test. */
  #record(name: string, outcome: Outcome): void {
    this.results.push({ name, outcome, seconds: this.seconds, output: this.#output.join("\n") });
    this.stop();
  }

  /** Returns the limit of ours that has ended a run, as a sentence; null if there is none. Such a run says nothing about the program. */
  #obstacle(run: Run, output: string): string | null {
    if (run.exitCode === 0)
      return isUnchecked(output)
        ? "the test's check of linearizability ran out of time. All its other checks passed."
        : null;
    if (isOutOfMemory(output)) return OUT_OF_MEMORY;
    if (!run.workClock.isTooCostly) return null;
    const slowed = this.#slowedFailure === null ? "" : ` On a slowed computer it ended with: ${this.#slowedFailure}`;
    return TOO_COSTLY + slowed;
  }

  /** Decides from the exit code and the output whether the test `name` passed, failed or was skipped. */
  #outcome(name: string, exitCode: number | null): Outcome {
    if (exitCode !== 0) return "failed";
    return this.#output.some((line) => line.startsWith(`--- SKIP: ${name} `)) ? "skipped" : "passed";
  }

  /** Adds a line to the output of the test `name`. */
  #say(line: string, name: string): void {
    this.#output.push(line);
    this.#options.onLine?.(line, name);
  }
}

/** Returns true if a run has failed, and might not have failed on a computer that was never slowed. */
function maySlownessExplain({ exitCode, seconds, workClock }: Run, output: string): boolean {
  if (exitCode === 0 || workClock.slowedAt === null || workClock.isTooCostly || isWrongAtAnySpeed(output)) return false;
  // A test that has got nowhere in its last minute, at full speed, is stuck.
  return !(isTimedOut(output) && seconds - workClock.slowedAt / 1e9 > 60);
}

/** One process of the test program, from its start to its exit. Its output is passed on line by line. */
class Run implements Listener {
  readonly workClock: WorkClock;
  readonly #process: Process;
  readonly #program: Program;
  readonly #start: () => void;
  readonly #onLine: (line: string) => void;
  readonly #decoder = new TextDecoder();
  /** The start of a line whose end has not come yet. */
  #partialLine = "";
  #hasStarted = false;

  /**
   * Prepares a process on a machine that is reset to the state before any code ran (`program.initialMemory`); the first `step` starts it.
   * `args` are its command-line arguments. With `maySlow` the computer is slowed while the process keeps it busy.
   */
  constructor(
    program: Program,
    seed: number,
    args: readonly string[],
    environment: Readonly<Record<string, string>>,
    maySlow: boolean,
    onLine: (line: string) => void,
  ) {
    const machine = program.takeMachine();
    machine.load(program.initialMemory);
    this.#program = program;
    this.workClock = new WorkClock(machine, maySlow);
    this.#process = Process.create(machine, seed, this, this.workClock);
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
    const process = this.#process;
    try {
      this.#advance();
    } catch (error) {
      this.#flushOutput(this.#describeTrap(error));
      return true;
    }
    if (process.exitCode === null) return false;
    this.#flushOutput([]);
    return true;
  }

  /** Returns the lines that say why and where the process has trapped. The pace makes it trap in an endless loop. */
  #describeTrap(error: unknown): string[] {
    const { isSpent, reason, functions } = crashOf(error, this.#process, this.#program.names);
    if (isSpent && this.workClock.isTooCostly) return [];
    const trace = isSpent ? this.#program.lines?.trace(this.#process.machine, MAX_FRAMES) : undefined;
    if (trace) return [`stopped: a loop never waits${placeIn(trace)}`, ...trace.split("\n")];
    return [`stopped: ${reason}. It was in`, ...functions.map((name) => `    ${name}`)];
  }

  /** Starts the process, or moves its clock to its next timer and wakes it. A process without a timer is told that it is deadlocked. */
  #advance(): void {
    const process = this.#process;
    if (!this.#hasStarted) {
      this.#hasStarted = true;
      this.#start();
    } else if (process.due === null) process.reportDeadlock();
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
