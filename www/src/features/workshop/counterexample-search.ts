// The workshop's search for a counterexample: a guided search from time zero, followed by shrinking.

import { count } from "@splitbrain/shared/format.js";
import { type GuidedTotals, RunSearch, type Shrunk } from "../../engine/run-search.js";
import type { Extras } from "../../engine/worker/contract.js";
import { configOf } from "./trial.js";

const MAX_SEARCH_MS = 30_000;
const MAX_SHRINK_MS = 20_000;

export interface SearchResult extends Readonly<Omit<GuidedTotals, "found">> {
  /** The code that was searched, and its number of nodes. */
  readonly code: string;
  readonly nodes: number;
  readonly seconds: number;
  readonly found: Shrunk | null;
}

export class CounterexampleSearch extends RunSearch<SearchResult> {
  protected override readonly maxWorkers = 4;

  /** Searches the protocol `code` on `nodes` nodes, in place of any running search. Returns undefined if it is cancelled or fails. */
  begin(code: string, nodes: number): Promise<SearchResult | undefined> {
    this.forget();
    const began = performance.now();
    const totals: GuidedTotals = { tried: 0, givenUp: 0, found: null };
    const open = async (extras: Extras) => {
      await extras.allowPrograms();
      return extras.Playground.open(configOf(code, nodes));
    };
    return this.work(async (workers) => {
      let isOver = false;
      const searches = this.searchGuided(workers, open, totals, () => {
        const done = performance.now() - began;
        if (isOver || done >= MAX_SEARCH_MS) return null;
        return { words: `${count(totals.tried, "run")} under faults, no violation`, done, of: MAX_SEARCH_MS };
      });
      await Promise.race(searches);
      isOver = true;
      // Another worker may still find something in its last slice.
      if (!totals.found) await Promise.all(searches);
      const prefix = `“${totals.found?.property}” can be violated. `;
      const found = totals.found && (await this.shrink(workers[0], totals.found, { prefix, maxMs: MAX_SHRINK_MS }));
      this.result = { ...totals, code, nodes, seconds: (performance.now() - began) / 1000, found };
      return this.result;
    });
  }
}
