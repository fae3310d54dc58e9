// Divides the seeds of a protocol's random runs among the workers, and adds up their results. It can be continued with
// a higher limit.

import type { SearchFind } from "@splitbrain/shared/internal/extras.js";
import { addBatch, NO_RUNS, type SearchTotals } from "@splitbrain/shared/search-verdict.js";
import { realClock } from "../../../../engine/clock.js";
import { SLICE_MS } from "../../../../engine/run-search.js";
import type { WorkerPool } from "../../../../engine/search.js";

/** The protocol that a search is about. */
export interface Subject {
  readonly code: string;
  readonly nodes: number;
  readonly assumptions: readonly { readonly id: string; readonly title: string; readonly line: number }[];
  readonly properties: readonly string[];
}

/** A search ends at whichever of these it reaches first. Both count from its very beginning. */
export interface Budget {
  readonly runs: number;
  readonly milliseconds: number;
}

export class SeedSearch {
  totals: SearchTotals = NO_RUNS;
  /** The failure with the lowest seed, so that the speed of the workers does not decide which one is shown. */
  found: SearchFind | null = null;
  milliseconds = 0;

  /** The next seed of each worker. */
  readonly #next: number[] = [];

  /** `without` is the id of the assumption to drop. */
  constructor(
    private readonly subject: Subject,
    private readonly without: string | null = null,
  ) {}

  /** Returns how much of a budget is used, from 0 to 1. */
  used({ runs, milliseconds }: Budget): number {
    return this.found ? 1 : Math.min(1, Math.max(this.totals.runs / runs, this.milliseconds / milliseconds));
  }

  /** Every call needs the same number of workers. */
  async run(workers: WorkerPool, budget: Budget, onBatch: () => void): Promise<void> {
    const { subject, without } = this;
    const step = workers.length;
    await Promise.all(workers.map((extras) => extras.allowPrograms()));
    const began = realClock.now() - this.milliseconds;
    const searches = workers.map(async (extras, i) => {
      while (this.milliseconds < budget.milliseconds) {
        const from = this.#next[i] ?? i + 1;
        const count = Math.floor(((this.found?.seed ?? budget.runs) - from) / step) + 1;
        if (count <= 0) return;
        const options = { from, count, step, without, milliseconds: SLICE_MS };
        const { found, ...batch } = await extras.searchProtocol(subject.code, subject.nodes, options);
        this.#next[i] = from + batch.runs * step;
        this.milliseconds = realClock.now() - began;
        this.totals = addBatch(this.totals, batch);
        if (found && (!this.found || found.seed < this.found.seed)) this.found = found;
        onBatch();
      }
    });
    await Promise.all(searches);
  }
}
