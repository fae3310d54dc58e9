// Runs the Go tests in a student's program, unchanged, in virtual time. Each test gets its own process, so its result depends only on the
// seed, and a crash does not end the others. `verdict.ts` decides how often a test runs, and what its runs mean.

import { crashOf } from "./crash.js";
import { type Listener, Process } from "./process.js";
import type { Program } from "./program.js";
import { labFrameIn } from "./reason.js";
import { type Attempt, type TestResult, verdictOf } from "./verdict.js";
import { FULL_PACE, type Pace, WorkClock } from "./work-clock.js";

export type { TestResult };

/** How many calls of an endless loop are shown. The student's own may be far below those of Go's encoder. */
const MAX_FRAMES = 100;
/** The virtual time after which a test has failed. The slowest of MIT's tests take about a minute. */
const TIMEOUT = "5m";

/** Runs the program with `-test.list`, and returns the names of its tests in the order of the source code. */
export function testsIn(program: Program): string[] {
  // The seed 1 is arbitrary, and the pattern `.` matches every test.
  return new Run(program, 1, ["-test.list", "."], FULL_PACE).lines.filter((line) => /^Test\w*$/.test(line));
}

/** Runs the Go test `name`. All random numbers come from the 32-bit `seed`, so the same seed gives the same output. */
export function runGoTest(program: Program, name: string, seed: number): TestResult {
  const args = ["-test.v", "-test.timeout", TIMEOUT, "-test.run", `^${name}$`];
  return verdictOf(name, (pace) => new Run(program, seed, args, pace));
}

/** One process of the test program, from its start to its exit. */
class Run implements Attempt, Listener {
  readonly lines: string[] = [];
  readonly workClock: WorkClock;
  readonly exitCode: number | null;
  readonly seconds: number;
  /** Why the process has trapped, if it has. */
  readonly trap: string | undefined;
  readonly #decoder = new TextDecoder();
  /** The start of a line whose end has not come yet. */
  #partialLine = "";

  /** Runs the program with the command-line arguments `args`. */
  constructor(program: Program, seed: number, args: readonly string[], pace: Pace) {
    const machine = program.takeMachine();
    machine.load(program.initialMemory);
    this.workClock = new WorkClock(machine, pace);
    const process = Process.create(machine, seed, this, this.workClock);
    let trapLines: string[] = [];
    try {
      process.start(["raft.test", ...args]);
      while (process.exitCode === null) advance(process);
    } catch (error) {
      trapLines = this.#describeTrap(error, process, program);
    }
    if (this.#partialLine !== "") this.lines.push(this.#partialLine);
    this.lines.push(...trapLines);
    this.trap = trapLines[0];
    this.exitCode = process.exitCode;
    this.seconds = process.now / 1_000_000;
    program.giveBack(machine);
  }

  get output(): string {
    return this.lines.join("\n");
  }

  print(bytes: Uint8Array): void {
    const lines = (this.#partialLine + this.#decoder.decode(bytes, { stream: true })).split("\n");
    this.#partialLine = lines.pop() ?? "";
    for (const line of lines) this.lines.push(line);
  }

  /** Ignores a record for the engine, because a test runs without the cluster. */
  emit(): void {}

  /** Returns the lines that say why and where the process has trapped. The work clock makes it trap in an endless loop. */
  #describeTrap(error: unknown, process: Process, program: Program): string[] {
    const { isSpent, reason, functions } = crashOf(error, process, program.names);
    if (isSpent && this.workClock.isTooCostly) return [];
    const trace = isSpent ? program.lines?.trace(process.machine, MAX_FRAMES) : undefined;
    if (trace) return [`stopped: a loop never waits${labFrameIn(trace)}`, ...trace.split("\n")];
    return [`stopped: ${reason}. It was in`, ...functions.map((name) => `    ${name}`)];
  }
}

/** Moves the clock to the process's next timer, and wakes it. A process without a timer is deadlocked. */
function advance(process: Process): void {
  if (process.due === null) process.reportDeadlock();
  else {
    process.now = process.due;
    process.wake();
  }
}
