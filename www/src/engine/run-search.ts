// The base of all searches for a counterexample: the loop over time slices, guided search in several workers, and
// shrinking.

import { count } from "@splitbrain/shared/format.js";
import type { Config } from "@splitbrain/shared/internal/engine.js";
import type {
  GuidedCounterexample,
  GuidedSearchProgress,
  Playground,
  SmallRun,
} from "@splitbrain/shared/internal/extras.js";
import { protocolIn } from "@splitbrain/shared/saved-run.js";
import { addFaults, type FaultCount } from "@splitbrain/shared/search-verdict.js";
import { realClock } from "./clock.js";
import type { Connection } from "./connection.js";
import { type Progress, Search, type WorkerPool } from "./search.js";
import type { Extras, Remote } from "./worker/contract.js";

/** How long a worker searches between two reports, in milliseconds. */
export const SLICE_MS = 200;

export type Counterexample = GuidedCounterexample;

/** A counterexample after shrinking. `before` is the number of actions that it had at first. */
export type Shrunk = SmallRun & { readonly before: number };

/** The sum of what the workers of a guided search have reported. */
export interface GuidedTotals {
  tried: number;
  /** The number of runs that exceeded the step limit. */
  givenUp: number;
  /** For a protocol: the number of runs that went outside an assumption, and the injected faults. */
  discarded: number;
  faults: readonly FaultCount[];
  found: Counterexample | null;
}

/** Returns a key that changes with a protocol's code and its number of nodes; undefined without a protocol. */
const protocolKey = (protocol: Config["protocol"] | null) =>
  protocol ? `${protocol.nodes} ${protocol.script.code}` : undefined;

export abstract class RunSearch<Result> extends Search {
  result: Result | null = null;
  /** Whether the user has cancelled the shrinker, which is finishing its last slice. */
  isStopping = false;

  #isShrinking = false;
  #searchedKey: string | undefined;

  /**
   * Forgets the search if the open run has another protocol, because a result holds only for the code that was
   * searched.
   */
  follow({ view }: Connection): void {
    const key = protocolKey(view?.config.protocol);
    if (!view || key === this.#searchedKey) return;
    this.#searchedKey = key;
    this.forget();
  }

  forget(): void {
    this.#isShrinking = this.isStopping = false;
    this.result = this.problem = null;
    super.cancel();
  }

  /**
   * Stops, and keeps the result so far. The shrinker finishes its slice first, because its worker has the smallest run.
   */
  override cancel(): void {
    if (!this.#isShrinking) super.cancel();
    this.isStopping = this.#isShrinking;
    this.redraw();
  }

  /** Sets the result to `initial`, and runs `task`, which searches `savedRun`. */
  protected async start(savedRun: string, initial: Result | null, task: (workers: WorkerPool) => Promise<unknown>) {
    this.#searchedKey = protocolKey(protocolIn(savedRun));
    this.#isShrinking = this.isStopping = false;
    this.result = initial;
    await this.work(task);
  }

  /**
   * Advances a search of the extras until it is done. `onSlice` records each report, and returns the progress to show,
   * or null to stop.
   */
  protected async advance<Report extends { readonly done: boolean }>(
    search: { advance(milliseconds: number): Promise<Report> },
    onSlice: (report: Report) => Progress | null,
  ): Promise<void> {
    for (;;) {
      const report = await search.advance(SLICE_MS);
      const progress = onSlice(report);
      if (report.done || !progress) return;
      this.report(progress);
    }
  }

  /**
   * Starts a guided search in each worker, each with its own seed, and adds their reports to `totals`. `progress`
   * returns null to stop.
   */
  protected searchGuided(
    workers: WorkerPool,
    open: (extras: Extras) => Promise<Remote<Playground>>,
    totals: GuidedTotals,
    progress: () => Progress | null,
  ): Promise<void>[] {
    const latest: GuidedSearchProgress[] = [];
    return workers.map(async (extras, i) => {
      await this.advance(await new extras.GuidedSearch(await open(extras), i + 1), (report) => {
        const { found, done } = report;
        latest[i] = report;
        for (const key of ["tried", "givenUp", "discarded"] as const)
          totals[key] = latest.reduce((sum, one) => sum + (one[key] ?? 0), 0);
        totals.faults = latest.reduce<FaultCount[]>((sum, one) => addFaults(sum, one.faults), []);
        // With `done`, the violation is visible outside the servers. It replaces one that concerns only their internal
        // state.
        if (done || !totals.found) totals.found = found;
        return progress();
      });
    });
  }

  /**
   * Shrinks a counterexample until no smaller run is left, the user cancels, or `maxMs` have passed. `prefix` begins
   * each progress text.
   */
  protected async shrink(
    extras: Extras,
    { script, property }: Omit<Counterexample, "why">,
    { prefix = "", maxMs = Number.POSITIVE_INFINITY } = {},
  ): Promise<Shrunk> {
    this.#isShrinking = true;
    this.report({ words: `${prefix}Replaying the run…` });
    // No consent is needed, because a run with a protocol is open only if its code may run.
    if (protocolIn(script)) await extras.allowPrograms();
    const shrinker = await new extras.Shrinker(script, property);
    const until = realClock.now() + maxMs;
    const before = await shrinker.acts();
    do {
      const [acts, tried] = await Promise.all([shrinker.acts(), shrinker.tried()]);
      this.report({ words: `${prefix}${count(before, "action")} → ${acts}, after ${count(tried, "smaller run")}` });
    } while (!this.isStopping && realClock.now() < until && (await shrinker.advanceFor(SLICE_MS)));
    const shrunk = { ...(await shrinker.result()), before };
    await shrinker.free();
    this.#isShrinking = false;
    return shrunk;
  }
}
