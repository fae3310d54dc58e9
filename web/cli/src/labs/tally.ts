// Counts the results of one test over all seeds.

import type { Failure, Result } from "./run-test.js";
import type { Test } from "./tests.js";

/** A failure as it is reported. What was kept of the run is in a file by now. */
export interface Reported extends Pick<Failure, "why" | "at"> {
  readonly seed: number;
  readonly file: string | null;
}

export class Tally {
  readonly failures: Reported[] = [];
  passed = 0;
  skipped = 0;
  /** The reason for the first run that was skipped. */
  whySkipped: string | undefined;
  /** The seeds of the runs that failed as a correct Raft can fail too. */
  readonly unlucky: number[] = [];
  #sums: readonly number[] = [];

  constructor(readonly test: Test) {}

  /** The number of runs counted so far, whatever their verdict. */
  get runs(): number {
    return this.passed + this.skipped + this.unlucky.length + this.failures.length;
  }

  /** The averages of the figures (seconds, servers, requests, bytes, commands) over the runs that passed. */
  get figures(): readonly number[] {
    return this.#sums.map((sum) => sum / this.passed);
  }

  /** Counts the result of one run. `file` is the path at which a failed run was saved. */
  add(seed: number, { verdict, figures, failure, whySkipped }: Result, file: string | null): void {
    if (verdict === "passed") {
      this.passed++;
      this.#sums = figures.map((figure, i) => figure + (this.#sums[i] ?? 0));
    } else if (verdict === "skipped") this.skipped++;
    else if (verdict === "unlucky") this.unlucky.push(seed);
    else if (failure !== null) this.failures.push({ seed, at: failure.at, why: failure.why, file });
    this.whySkipped ??= whySkipped;
    // Workers finish in any order.
    this.failures.sort((a, b) => a.seed - b.seed);
  }
}
