// Runs the Go tests in a student's program, unchanged, in virtual time. Each test gets its own process, so its result depends only on the
// seed, and a crash does not end the others. A test that keeps the computer busy is slowed to save work (see `work-clock.ts`). If it then
// fails in a way that slowness can explain, it runs again at full speed, and that run counts.

import { crashOf } from "./crash.js";
import { type Listener, Process } from "./process.js";
import type { Program } from "./program.js";
import { isOutOfMemory, isTimedOut, isUnchecked, isWrongAtAnySpeed, labFrameIn, oneLine, reasonIn } from "./reason.js";
import { WorkClock } from "./work-clock.js";

export type Outcome = "passed" | "failed" | "skipped";

/** Why the host skips a test. */
const SKIP_REASONS = {
  clients: "its 100,000 clients take minutes here. Run it with “go test”.",
  unchecked: "the test's check of linearizability ran out of time. All its other checks passed.",
  memory: "the test needs more memory than a program has here. Run it with “go test”.",
  work: "the test computes too much to be finished here. Run it with “go test”.",
};

type Skip = keyof typeof SKIP_REASONS;

export interface TestResult {
  readonly name: string;
  readonly outcome: Outcome;
  /** The virtual time that the test took. */
  readonly seconds: number;
  readonly output: string;
  /** One line that says why the test has failed or was skipped; empty if it has passed. */
  readonly reason: string;
  /** Whether it was skipped at a limit of memory or work, which the user's code may have caused. */
  readonly reachedLimit: boolean;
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
  // The seed 1 is arbitrary, and the pattern `.` matches every test.
  return new Run(program, 1, ["-test.list", "."], false).lines.filter((line) => /^Test\w*$/.test(line));
}

/** Runs the Go test `name`. All random numbers come from the 32-bit `seed`, so the same seed gives the same output. */
export function runGoTest(program: Program, name: string, seed: number): TestResult {
  if (TOO_LARGE.test(name)) return skipped(name, "clients", { lines: [], seconds: 0 });
  const args = ["-test.v", "-test.timeout", TIMEOUT, "-test.run", `^${name}$`];
  let run = new Run(program, seed, args, !NEEDS_FULL_SPEED.test(name));
  const slowedFailure = maySlownessExplain(run) ? reasonIn(run.output, run.trap) : null;
  if (slowedFailure !== null) {
    run = new Run(program, seed, args, false);
    run.lines.unshift("note: the test failed on a slowed computer, and runs again at full speed");
  }
  const skip = skipOf(run);
  const remark =
    skip === "work" && slowedFailure !== null ? ` On a slowed computer it ended with: ${slowedFailure}` : "";
  if (skip !== null) return skipped(name, skip, run, remark);
  const { exitCode, lines, seconds, output, trap } = run;
  const isSkipped = lines.some((line) => line.startsWith(`--- SKIP: ${name} `));
  const outcome = exitCode !== 0 ? "failed" : isSkipped ? "skipped" : "passed";
  const reason = outcome === "passed" ? "" : reasonIn(output, trap);
  return { name, outcome, seconds, output, reason, reachedLimit: false };
}

function skipped(
  name: string,
  skip: Skip,
  { lines, seconds }: Pick<Run, "lines" | "seconds">,
  remark = "",
): TestResult {
  const reason = SKIP_REASONS[skip] + remark;
  const output = [...lines, `skipped: ${reason}`].join("\n");
  const reachedLimit = skip === "memory" || skip === "work";
  return { name, outcome: "skipped", seconds, output, reason: oneLine(reason), reachedLimit };
}

/** Returns the limit of ours that has ended a run; null if there is none. Such a run says nothing about the program. */
function skipOf({ exitCode, output, workClock }: Run): Skip | null {
  if (exitCode === 0) return isUnchecked(output) ? "unchecked" : null;
  if (isOutOfMemory(output)) return "memory";
  return workClock.isTooCostly ? "work" : null;
}

/** Returns true if a run has failed, and might not have failed on a computer that was never slowed. */
function maySlownessExplain({ exitCode, seconds, workClock, output, trap }: Run): boolean {
  if (exitCode === 0 || workClock.slowedAt === null || workClock.isTooCostly) return false;
  if (isWrongAtAnySpeed(output, trap !== undefined)) return false;
  // A test that has got nowhere in its last minute, at full speed, is stuck.
  return !(isTimedOut(output) && seconds - workClock.slowedAt / 1e9 > 60);
}

/** One process of the test program, from its start to its exit. */
class Run implements Listener {
  readonly lines: string[] = [];
  readonly workClock: WorkClock;
  readonly exitCode: number | null;
  readonly seconds: number;
  /** Why the process has trapped, if it has. */
  readonly trap: string | undefined;
  readonly #decoder = new TextDecoder();
  /** The start of a line whose end has not come yet. */
  #partialLine = "";

  /** Runs the program with the command-line arguments `args`. With `maySlow` the computer is slowed while the process keeps it busy. */
  constructor(program: Program, seed: number, args: readonly string[], maySlow: boolean) {
    const machine = program.takeMachine();
    machine.load(program.initialMemory);
    this.workClock = new WorkClock(machine, maySlow);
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
