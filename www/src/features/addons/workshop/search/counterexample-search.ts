// The workshop's search for a counterexample: random runs from time zero under the protocol's assumptions, followed by
// shrinking.

import { count } from "@splitbrain/shared/format.js";
import type { SearchTotals } from "@splitbrain/shared/search-verdict.js";
import { realClock } from "../../../../engine/clock.js";
import { RunSearch, type Shrunk } from "../../../../engine/run-search.js";
import { type Budget, SeedSearch, type Subject } from "./seed-search.js";

const BUDGET: Budget = { runs: 100_000, milliseconds: 30_000 };
const MAX_SHRINK_MS = 20_000;

export interface SearchResult extends Subject {
  /** The row of the table of assumptions, if the result comes from there. */
  readonly heading?: string;
  readonly totals: SearchTotals;
  readonly seconds: number;
  readonly found: Shrunk | null;
}

export class CounterexampleSearch extends RunSearch<SearchResult> {
  protected override readonly maxWorkers = 4;

  /** Searches in place of any running search. Returns the counterexample, if there is one. */
  begin(subject: Subject): Promise<Shrunk | undefined> {
    this.forget();
    const began = realClock.now();
    const seeds = new SeedSearch(subject);
    const resultWith = (found: Shrunk | null) => ({
      ...subject,
      totals: seeds.totals,
      seconds: (realClock.now() - began) / 1000,
      found,
    });
    return this.work(async (workers) => {
      await seeds.run(workers, BUDGET, () => {
        // This is what a cancelled search reports.
        this.result = seeds.found ? null : resultWith(null);
        const words = `${count(seeds.totals.runs, "run")} under faults, ${seeds.found ? "a" : "no"} violation`;
        this.report({ words, done: seeds.used(BUDGET), of: 1 });
      });
      if (!seeds.found) return undefined;
      const prefix = `“${seeds.found.property}” can be violated. `;
      const found = await this.shrink(workers[0], seeds.found, { prefix, maxMs: MAX_SHRINK_MS });
      this.result = resultWith(found);
      return found;
    });
  }
}
