// The search for a run that breaks a claim of a protocol: many runs under faults from time zero, and then the first broken one made small.
// A protocol is a program that the user wrote for the nodes, and a claim is a property that it says must hold. A worker searches in
// slices of `SLICE_MS`, and reports its progress between them.

import { count } from "@splitbrain/shared/format.js";
import type { HuntFind, SmallRun } from "splitbrain/extras";
import { Search, SLICE_MS } from "../../engine/search.js";
import type { Extras } from "../../engine/worker/contract.js";
import { configOf } from "./trial.js";

/** The search ends after so many milliseconds if nothing breaks. */
const HUNT_MS = 30_000;
/** After so many milliseconds the smallest run so far is taken. */
const SHRINK_MS = 20_000;

/** How a search has ended. */
export interface Outcome {
  /** The code that was searched, and its number of nodes. */
  readonly code: string;
  readonly nodes: number;
  readonly tried: number;
  /** The number of runs among those that were too long to be judged to their end. */
  readonly givenUp: number;
  readonly seconds: number;
  /** The broken claim and its small run; null if nothing broke. */
  readonly found: (SmallRun & { readonly claim: string }) | null;
}

export class Breaking extends Search {
  outcome: Outcome | null = null;
  /** Whether the visitor has asked for the smallest run so far. */
  isStopping = false;

  protected override readonly mostWorkers = 4;
  #isShrinking = false;

  /**
   * Searches for a run of the protocol `code` on `nodes` nodes that breaks a claim, in place of any running search. The `crew` of web
   * workers searches in parallel. Returns undefined if the search was cancelled or has failed.
   */
  begin(code: string, nodes: number): Promise<Outcome | undefined> {
    this.forget();
    const began = performance.now();
    return this.work(async (crew) => {
      const hunting = { code, nodes, tried: 0, givenUp: 0, until: began + HUNT_MS, isOver: false };
      const hunts = crew.map((extras, i) => this.#hunt(extras, hunting, i + 1));
      const first = await Promise.race(hunts);
      hunting.isOver = true;
      // Another worker may still find something in its last slice.
      const find = first ?? (await Promise.all(hunts)).find(Boolean);
      const found = find ? await this.#shrink(crew[0], find) : null;
      const { tried, givenUp } = hunting;
      this.outcome = { code, nodes, tried, givenUp, seconds: (performance.now() - began) / 1000, found };
      return this.outcome;
    });
  }

  /** Stops the search. Once a run is found, the smallest one so far is kept. */
  override cancel(): void {
    if (!this.#isShrinking) super.cancel();
    this.isStopping = this.#isShrinking;
    this.redraw();
  }

  /** Stops the search, and drops its result. */
  forget(): void {
    this.#isShrinking = this.isStopping = false;
    this.outcome = this.problem = null;
    super.cancel();
  }

  /**
   * Tries runs in one worker (`extras`), and adds their number to `hunting`. Returns a run that breaks a claim; null if the search ends
   * without one from this worker.
   */
  async #hunt(extras: Extras, hunting: Hunting, seed: number): Promise<HuntFind | null> {
    // Loads the JavaScript interpreter into the worker, which cannot run a protocol without it.
    await extras.allowPrograms();
    const hunt = await new extras.Hunt(await extras.Playground.open(configOf(hunting.code, hunting.nodes)), seed);
    for (let counted = { tried: 0, givenUp: 0 }; ; ) {
      // The counts are this worker's totals so far. `done` is true once it has found a run that ends the search.
      const { tried, givenUp, found, done } = await hunt.advance(SLICE_MS);
      hunting.tried += tried - counted.tried;
      hunting.givenUp += givenUp - counted.givenUp;
      counted = { tried, givenUp };
      const left = hunting.until - performance.now();
      if (done || hunting.isOver || left <= 0) return found;
      this.report({
        words: `${count(hunting.tried, "run")} under faults, none broken`,
        done: HUNT_MS - left,
        of: HUNT_MS,
      });
    }
  }

  /** Reduces a found run to fewer actions that still break its claim. Ends early after `SHRINK_MS`, or when the visitor stops it. */
  async #shrink(extras: Extras, { property: claim, script }: HuntFind): Promise<Outcome["found"]> {
    this.#isShrinking = true;
    this.report({ words: `“${claim}” can break. Making the run small…` });
    // Loads the JavaScript interpreter into the worker, which cannot run a protocol without it.
    await extras.allowPrograms();
    const smaller = await new extras.Smaller(script, claim);
    const until = performance.now() + SHRINK_MS;
    // `advanceFor` returns false when no smaller run is left to try.
    while (!this.isStopping && performance.now() < until && (await smaller.advanceFor(SLICE_MS)))
      this.report({ words: `“${claim}” can break. Making the run small: ${count(await smaller.acts(), "act")}` });
    return { ...(await smaller.result()), claim };
  }
}

/** What the workers of a search share. */
interface Hunting {
  readonly code: string;
  readonly nodes: number;
  /** When the search ends, on the clock of `performance.now`. */
  readonly until: number;
  tried: number;
  givenUp: number;
  isOver: boolean;
}
