// Folds the runs of one test into its mark. Runs count in the order of their seeds, so the mark does not depend on the
// order in which they end.

import { MACHINE_LIMITS } from "../run-all.js";
import type { Failure, Result } from "../run-test.js";
import type { Seeds } from "../test/options.js";
import type { Test } from "../tests.js";
import { type Mark, noVerdict } from "./marks.js";

/** Why a run has no verdict. */
export interface Obstacle {
  readonly cause: string;
  readonly why: string;
  readonly seed?: number;
}

/** The name in rules.csv for a failure that names no property. */
const OTHER_RULE = "a condition of the test";
export const UNSUITABLE = "unsuitable program";

export class TestRecord {
  readonly warnings = new Set<string>();
  /** The first failure of the class `course`, or else the first of the class `missed`. */
  worst: { readonly seed: number; readonly failure: Failure } | undefined;
  /**
   * False as soon as no further seed can change the mark. Seeds begin in their order, so all lower ones have begun by
   * then.
   */
  needsSeeds = true;

  /** The results that wait for that of a lower seed. */
  readonly #early = new Map<number, Result>();
  #nextSeed: number;
  #testedSeeds = 0;
  #isDecided = false;
  #isCourseUnknown = false;
  /** The first limit of the simulator. */
  #limit: Obstacle | undefined;
  /** What has ended the test without a verdict, or without the class of its failure. */
  #stop: Obstacle | undefined;
  #whySkipped: string | undefined;

  constructor(
    readonly test: Test,
    private readonly seeds: Seeds,
  ) {
    this.#nextSeed = seeds.from;
  }

  add(seed: number, result: Result): void {
    if (stopOf(result) || lacksClass(result) || this.#decides(result)) this.needsSeeds = false;
    this.#early.set(seed, result);
    for (let next = this.#early.get(this.#nextSeed); next; next = this.#early.get(this.#nextSeed)) {
      this.#early.delete(this.#nextSeed);
      if (!this.#isDecided && !this.#stop) this.#count(this.#nextSeed, next);
      this.#nextSeed++;
    }
  }

  /** Returns the mark by the runs so far. `cutOff` is the reason for seeds that have not run. */
  mark(cutOff: Obstacle): Mark {
    const test = this.test.title;
    const isComplete = this.#isDecided || (!this.#stop && this.#nextSeed > this.seeds.to);
    const obstacle = isComplete ? this.#limit : (this.#stop ?? cutOff);
    const part = obstacle && !this.#isDecided && this.#testedSeeds > 0 ? { testedSeeds: this.#testedSeeds } : {};
    if (this.worst) {
      const { seed, failure } = this.worst;
      const { cause, why, rule = OTHER_RULE } = failure;
      const unknown = this.#isCourseUnknown && !this.#isDecided ? ({ courseUnknown: true } as const) : {};
      const failed: Mark = {
        test,
        verdict: "failed",
        class: failure.class,
        cause,
        why,
        rule,
        seed,
        ...part,
        ...unknown,
      };
      return isComplete ? failed : { ...failed, unfinished: true };
    }
    if (obstacle) {
      const untested = { ...noVerdict(test, obstacle.cause, obstacle.why), ...obstacle, ...part };
      return isComplete ? { ...untested, verdict: "skipped" } : untested;
    }
    if (this.#testedSeeds > 0) return { test, verdict: "passed" };
    return { test, verdict: "skipped", ...(this.#whySkipped ? { why: this.#whySkipped } : {}) };
  }

  #count(seed: number, result: Result): void {
    const stop = stopOf(result);
    for (const warning of result.warnings ?? []) this.warnings.add(warning);
    if (stop) this.#stop = { ...stop, seed };
    else if (result.class === "limit") this.#limit ??= { ...limitOf(result), seed };
    else if (result.verdict === "skipped") this.#whySkipped ??= result.whySkipped;
    else {
      this.#testedSeeds++;
      if (result.failure?.courseUnknown) this.#isCourseUnknown = true;
      if (lacksClass(result)) this.#stop = { cause: MACHINE_LIMITS.timeout, why: result.failure?.why ?? "", seed };
      this.#isDecided = this.#decides(result);
      if (result.verdict === "failed" && result.failure && (this.#isDecided || !this.worst))
        this.worst = { seed, failure: result.failure };
    }
  }

  /**
   * After a failure of the class `missed`, another seed can still fail the course's test, unless the course has no such
   * test.
   */
  #decides({ verdict, failure }: Result): boolean {
    return verdict === "failed" && (failure?.class === "course" || this.test.isExtra === true);
  }
}

/** Returns true for a failure whose class another grading, with more time, can find. */
const lacksClass = ({ isCutShort, failure }: Result): boolean => Boolean(isCutShort && failure?.courseUnknown);

const limitOf = ({ cause = "", whySkipped = "" }: Result): Obstacle => ({ cause, why: whySkipped });

/** Returns what ends a test without a verdict: a limit of this computer, or a program that our Go file refuses. */
function stopOf(result: Result): Obstacle | undefined {
  if (result.refusal) return { cause: UNSUITABLE, why: result.refusal };
  const isOfMachine = Object.values<string | undefined>(MACHINE_LIMITS).includes(result.cause);
  return result.class === "limit" && isOfMachine ? limitOf(result) : undefined;
}
