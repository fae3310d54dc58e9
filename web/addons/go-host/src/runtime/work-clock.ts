// How much virtual time the work of a test takes. “Work” counts the bytes of code executed in loops, and a “turn” is
// the work after which a goroutine yields to others.
//
// In many tests clients send one request after another for a fixed time. At the speed of a real computer that costs
// minutes here. So a test has an allowance of work for each virtual second, and while it is used up the computer is
// “slowed”: the clients get fewer requests done. A test that has been slowed for long may have more servers than the
// allowance can feed, so then the allowance grows.

import type { Guessing } from "./busy-waits.js";
import type { Machine } from "./machine.js";
import { TURN } from "./preemption.js";

const SECOND = 1_000_000_000;

/**
 * Nanoseconds that a unit of work takes at full speed, about as in a native program. WebAssembly needs two or three
 * times as long.
 */
const FULL_SPEED = 0.1;
/** The work that is allowed for each virtual second, enough for about 500 RPCs, and the most that can be saved up. */
const ALLOWANCE = 800_000_000;
const MAX_SAVED_WORK = ALLOWANCE / 2;
/**
 * After the computer has been slowed for the first of these times, the allowance grows by `ALLOWANCE` in each span of
 * the second.
 */
const GROWS_AFTER = 15 * SECOND;
const GROWS_IN = 4 * SECOND;

/**
 * Go looks at the clock whenever a goroutine yields. So many turns without a look are a loop that cannot be
 * interrupted.
 */
const MAX_TURNS = 25_000;
/** A goroutine that has not waited for this long is in an endless loop. The course's tests allow two minutes. */
const MAX_LOOP_NANOS = 125 * SECOND;
/** The work after which a test is given up: one or two minutes of a real processor. */
const MAX_TEST_WORK = 400_000_000_000;
/** The passes after which a loop that polls is taken for a busy wait. */
const POLLING_PASSES = 2_000_000;

/** How fast the computer is in one run of a test. */
export interface Pace {
  /** Whether the computer is slowed while the test keeps it busy. */
  readonly maySlow: boolean;
  /** Whether a loop that polls for very long is parked although it might end by itself. */
  readonly mayGuess: boolean;
  /** Nanoseconds that a unit of work takes while the computer is not slowed. */
  readonly nanosPerWork: number;
  /** The work after which the run is given up. */
  readonly maxWork: number;
}

/** The pace that distorts nothing. */
export const FULL_PACE: Pace = { maySlow: false, mayGuess: false, nanosPerWork: FULL_SPEED, maxWork: MAX_TEST_WORK };

export class WorkClock {
  /** The virtual time in nanoseconds at which the computer was last slowed; null if it never was. */
  slowedAt: number | null = null;
  /** The machine of the process that runs. */
  #machine: Machine | null = null;
  readonly #pace: Pace;
  /** All work so far, and what is saved of the allowance. */
  #total = 0;
  #saved = MAX_SAVED_WORK;
  /** The time and the machine's counters at the last look at the clock. */
  #last = { now: 0, work: TURN, turns: MAX_TURNS };
  /** The nanoseconds by which the computer has been slowed, without those of a loop that never waits. */
  #slowedFor = 0;
  /** The last time at which no goroutine was known to run without waiting. */
  #idleAt = 0;
  /** That time for the other machines. */
  readonly #othersIdleAt = new Map<Machine, number>();

  constructor(pace: Pace) {
    this.#pace = pace;
  }

  /** When a process of the test takes a loop for a busy wait. A loop that it does not park still gets turns. */
  get guessing(): Guessing {
    return { pollingPasses: this.#pace.mayGuess ? POLLING_PASSES : Infinity, atLastWork: false };
  }

  /** All work so far. */
  get total(): number {
    return this.#total;
  }

  /**
   * Gives the processor to a machine. The processes of a test share one allowance, and each goes on with the turn of
   * the one before.
   */
  switchTo(machine: Machine): void {
    const before = this.#machine;
    if (before !== null) this.#othersIdleAt.set(before, this.#idleAt);
    this.#idleAt = this.#othersIdleAt.get(machine) ?? 0;
    // A machine that has no turns was just loaded, or its process has ended.
    const { work, turns } = before?.turns ? before : this.#last;
    machine.work = work;
    machine.turns = turns;
    this.#machine = machine;
  }

  /** Whether the test has done too much work to go on. It gets no more turns, and so traps. */
  get isTooCostly(): boolean {
    return this.#total > this.#pace.maxWork;
  }

  /**
   * Returns the nanoseconds that the work since the last look at the clock has taken, and renews the turns. `now` is
   * the time without them.
   */
  timeOfWork(now: number): number {
    const machine = this.#machine;
    if (machine === null) throw new Error("a process must get the processor before it runs");
    const { work, turns } = machine;
    const done = (this.#last.turns - turns) * TURN + this.#last.work - work;
    this.#total += done;
    if (!machine.hasRunner) this.#idleAt = now;
    else if (now - this.#idleAt > MAX_LOOP_NANOS) machine.stopRunner();
    const time = Math.floor(Math.max(done * this.#pace.nanosPerWork, this.#timeToAccrue(done, now)));
    this.#last = { now, work, turns: this.isTooCostly ? 0 : MAX_TURNS };
    if (turns !== this.#last.turns) machine.turns = this.#last.turns;
    return time;
  }

  /**
   * Takes the work `done` from what is saved of the allowance. Returns the nanoseconds in which the missing part is
   * earned.
   */
  #timeToAccrue(done: number, now: number): number {
    if (!this.#pace.maySlow) return 0;
    const perNanosecond = (ALLOWANCE / SECOND) * (1 + Math.max(0, this.#slowedFor - GROWS_AFTER) / GROWS_IN);
    this.#saved = Math.min(MAX_SAVED_WORK, this.#saved + (now - this.#last.now) * perNanosecond) - done;
    if (this.#saved >= 0) return 0;
    const time = -this.#saved / perNanosecond;
    this.slowedAt = now;
    // A loop that never waits uses whole turns, and would use up any allowance.
    const isLoop = now - this.#idleAt > SECOND && done > TURN / 2;
    if (!isLoop) this.#slowedFor += time;
    return time;
  }
}
