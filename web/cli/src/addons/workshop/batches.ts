// Divides the seeds of a search into batches, and sums their results in the order of the seeds. So the lowest failing
// seed wins, and neither the number of workers nor their speed changes the result.

import type { SearchBatch } from "@splitbrain/shared/internal/extras.js";
import { addBatch, NO_RUNS, type SearchTotals } from "@splitbrain/shared/search-verdict.js";
import type { NoAnswer } from "../worker-pool.js";
import type { Seeds } from "./options.js";
import type { Refusal } from "./worker.js";

/** Small, because a failure is reported only when the batches before it are done. */
const BATCH_SIZE = 10;

export type BatchAnswer = SearchBatch | Refusal | NoAnswer;

export class Batches {
  /** The sum of the batches up to the first one that has no answer yet. */
  totals: SearchTotals = NO_RUNS;
  /** The earliest batch so far that has failed or could not be run. */
  last: { readonly seeds: Seeds; readonly answer: BatchAnswer } | null = null;
  /** The first seed of the next batch to add. */
  #next: number;
  readonly #waiting = new Map<number, BatchAnswer>();

  constructor(private readonly seeds: Seeds) {
    this.#next = seeds.from;
  }

  /** Yields the batches that can still change the result. */
  *[Symbol.iterator](): Generator<Seeds> {
    const { from, step, count } = this.seeds;
    for (let done = 0; done < count && !this.last; done += BATCH_SIZE)
      yield { from: from + done * step, step, count: Math.min(BATCH_SIZE, count - done) };
  }

  /** Whether all batches before `last` are done, so that no later answer matters. */
  get isDecided(): boolean {
    return this.last !== null && this.#next > this.last.seeds.from;
  }

  record(seeds: Seeds, answer: BatchAnswer): void {
    const hasPassed = "runs" in answer && !answer.found;
    if (!hasPassed && (!this.last || seeds.from < this.last.seeds.from)) this.last = { seeds, answer };
    this.#waiting.set(seeds.from, answer);
    while (!this.isDecided) {
      const next = this.#waiting.get(this.#next);
      if (!next) return;
      if ("runs" in next) this.totals = addBatch(this.totals, next);
      this.#waiting.delete(this.#next);
      this.#next += BATCH_SIZE * this.seeds.step;
    }
  }
}
