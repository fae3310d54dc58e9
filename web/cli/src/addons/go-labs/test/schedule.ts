// Decides the order of the runs, and estimates how long the remaining ones take.

import { count } from "@splitbrain/shared/format.js";
import { duration } from "../../../io/progress.js";
import type { Run, Test } from "../tests.js";
import type { Seeds } from "./options.js";

/** The runs of one test that have ended, and their real milliseconds in all. */
interface Cost {
  readonly runs: number;
  readonly time: number;
}

interface TimeLeft {
  readonly milliseconds: number;
  /**
   * False while a test has not ended once. Tests differ in cost by a factor of 30, so the figure is a guess until then.
   */
  readonly isMeasured: boolean;
}

/** A run in progress that has taken far longer than expected. */
interface Overdue {
  readonly run: Run;
  readonly milliseconds: number;
  /** Whether it has failed, and is being repeated to explain that. */
  readonly hasFailed: boolean;
}

/** A run is overdue after this multiple of its expected time, but not before `MIN_OVERDUE_MS`. */
const OVERDUE_FACTOR = 3;
const MIN_OVERDUE_MS = 10_000;

export class Schedule implements Iterable<Run> {
  readonly total: number;
  done = 0;
  failed = 0;
  readonly #queue: Iterator<Run>;
  readonly #costs = new Map<Test, Cost>();
  /** When each run in progress began. */
  readonly #begun = new Map<Run, number>();
  /** The runs in progress that have failed already. */
  readonly #failing = new Set<Run>();

  /** `failedLastTime` has at most one run of a test. `now` returns the real time in milliseconds. */
  constructor(
    readonly tests: readonly Test[],
    readonly seeds: Seeds,
    readonly failedLastTime: readonly Run[],
    private readonly workers: number,
    private readonly now = () => performance.now(),
  ) {
    this.total = tests.length * (seeds.to - seeds.from + 1);
    this.#queue = inOrder(tests, seeds, failedLastTime);
  }

  /** Hands out the runs that have not begun. A run begins when it is handed out. */
  *[Symbol.iterator](): Generator<Run, undefined> {
    for (let next = this.#queue.next(); !next.done; next = this.#queue.next()) {
      this.#begun.set(next.value, this.now());
      yield next.value;
    }
  }

  /** Records that a run in progress has failed. */
  noteFailure(run: Run): void {
    this.#failing.add(run);
  }

  /** Records that a run has ended. */
  end(run: Run, hasFailed: boolean): void {
    const { runs, time } = this.#costs.get(run.test) ?? { runs: 0, time: 0 };
    this.#costs.set(run.test, { runs: runs + 1, time: time + this.now() - (this.#begun.get(run) ?? 0) });
    this.#begun.delete(run);
    this.#failing.delete(run);
    this.done++;
    if (hasFailed) this.failed++;
  }

  /** Estimates the time until the last run ends, from what each test has cost so far. A run must have ended before. */
  timeLeft(): TimeLeft {
    const runsLeft = (test: Test) => this.total / this.tests.length - (this.#costs.get(test)?.runs ?? 0);
    const work = sum(this.tests.map((test) => this.#costOf(test) * runsLeft(test)));
    const spent = sum([...this.#begun].map(([{ test }, begun]) => Math.min(this.now() - begun, this.#costOf(test))));
    return {
      milliseconds: (work - spent) / Math.max(1, Math.min(this.workers, this.total - this.done)),
      isMeasured: this.#costs.size === this.tests.length,
    };
  }

  /** Returns the oldest run that has taken far longer than expected, if there is one. */
  overdue(): Overdue | undefined {
    for (const [run, begun] of this.#begun) {
      const milliseconds = this.now() - begun;
      const allowed = Math.max(MIN_OVERDUE_MS, OVERDUE_FACTOR * this.#costOf(run.test));
      if (milliseconds > allowed) return { run, milliseconds, hasFailed: this.#failing.has(run) };
    }
    return undefined;
  }

  /** Returns the expected milliseconds of a run: the mean of its test, or else that of the other tests, or else 0. */
  #costOf(test: Test): number {
    const own = this.#costs.get(test);
    const costs = own ? [own] : [...this.#costs.values()];
    return sum(costs.map(({ runs, time }) => time / runs)) / Math.max(1, costs.length);
  }
}

/** Formats the progress: `40 of 100 runs, 2 failed, about 30 s left`. An overdue run replaces the estimate. */
export function progressText(schedule: Schedule): string {
  const { done, total, failed } = schedule;
  const overdue = schedule.overdue();
  const estimate = done > 0 && done < total ? [timeLeftText(schedule)] : [];
  return [
    `${done.toLocaleString("en")} of ${count(total, "run")}`,
    ...(failed > 0 ? [`${failed.toLocaleString("en")} failed`] : []),
    ...(overdue ? [overdueText(overdue)] : estimate),
  ].join(", ");
}

/** The title comes last, because a terminal cuts a long line. */
function overdueText({ run, milliseconds, hasFailed }: Overdue): string {
  const state = hasFailed ? "explaining a failure of" : "still in";
  return `after ${duration(milliseconds / 1000)} ${state} ${run.test.title}`;
}

export function timeLeftText(schedule: Schedule): string {
  const { milliseconds, isMeasured } = schedule.timeLeft();
  return `${isMeasured ? "about" : "perhaps"} ${duration(Math.max(1, milliseconds / 1000))} left`;
}

/**
 * Yields each run once: those in `failed`, then all tests with the first seed, then all with the next. The tests that
 * failed come first with each seed, because after an edit the same bug often shows with another seed. The others keep
 * the course's order, from simple to hard.
 */
function* inOrder(tests: readonly Test[], { from, to }: Seeds, failed: readonly Run[]): Generator<Run, undefined> {
  yield* failed;
  const ordered = new Set([...failed.map(({ test }) => test), ...tests]);
  for (let seed = from; seed <= to; seed++)
    for (const test of ordered) if (!failed.some((run) => run.test === test && run.seed === seed)) yield { test, seed };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
