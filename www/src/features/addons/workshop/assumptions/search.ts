// Finds the assumptions that a protocol needs: it searches with all of them, and then without each in turn.

import type { Violation } from "@splitbrain/shared/internal/engine.js";
import { savedMoment } from "@splitbrain/shared/saved-run.js";
import {
  ALL_ASSUMPTIONS,
  cannotTell,
  type Verdict,
  verdictOfFailure,
  verdictWithoutFailure,
} from "@splitbrain/shared/search-verdict.js";
import { openRun } from "../../../../engine/extras.js";
import { RunSearch, type Shrunk } from "../../../../engine/run-search.js";
import type { Progress, WorkerPool } from "../../../../engine/search.js";
import { type Budget, SeedSearch, type Subject } from "../search/seed-search.js";

/** Most counterexamples come early. So every row gets this budget, before any row gets its full one. */
const FIRST_PASS: Budget = { runs: 100, milliseconds: 1_000 };
const FULL_PASS: Budget = { runs: 1_000, milliseconds: 20_000 };
/** “Search longer” multiplies the budget by this. */
const LONGER = 4;
const MAX_SHRINK_MS = 10_000;

export class AssumptionRow {
  readonly seeds: SeedSearch;
  shrunk: Shrunk | null = null;
  /** The violation in the shrunk run, with the breach before it. */
  violation: Violation | null = null;

  /** `dropped` is null in the row that keeps all assumptions. */
  constructor(
    private readonly subject: Subject,
    readonly dropped: Subject["assumptions"][number] | null,
  ) {
    this.seeds = new SeedSearch(subject, dropped?.id);
  }

  get heading(): string {
    return this.dropped ? `Without “${this.dropped.title}”` : ALL_ASSUMPTIONS;
  }

  /** Null until the row is searched. */
  get verdict(): Verdict | null {
    const { totals, found } = this.seeds;
    if (this.shrunk) return verdictOfFailure(this.dropped?.id ?? null, this.shrunk.breached);
    if (found) return cannotTell("a run has failed, but is not shrunk yet");
    return totals.runs > 0 ? verdictWithoutFailure(totals, this.subject.properties.length) : null;
  }
}

export interface AssumptionsResult extends Subject {
  readonly rows: readonly AssumptionRow[];
  /** The budget of each row. */
  budget: Budget;
  isComplete: boolean;
}

/**
 * Returns the row whose counterexample keeps all assumptions. With one, the other rows say nothing about what is
 * needed.
 */
export const brokenRow = ({ rows }: AssumptionsResult) => rows.find(({ verdict }) => verdict?.kind === "broken");

export class AssumptionsSearch extends RunSearch<AssumptionsResult> {
  protected override readonly maxWorkers = 4;
  #row: AssumptionRow | null = null;

  get activeRow(): AssumptionRow | null {
    return this.isRunning ? this.#row : null;
  }

  begin(subject: Subject): Promise<void> {
    this.forget();
    const rows = [null, ...subject.assumptions].map((dropped) => new AssumptionRow(subject, dropped));
    this.result = { ...subject, rows, budget: FULL_PASS, isComplete: false };
    return this.resume();
  }

  /** Continues a cancelled search, or a complete one with a larger budget. */
  async resume(): Promise<void> {
    const needs = this.result;
    if (!needs || needs.assumptions.length === 0 || needs.properties.length === 0) return this.redraw();
    const { runs, milliseconds } = needs.budget;
    if (needs.isComplete) needs.budget = { runs: runs * LONGER, milliseconds: milliseconds * LONGER };
    needs.isComplete = this.isStopping = false;
    await this.work(async (workers) => {
      for (const budget of [FIRST_PASS, needs.budget])
        for (const row of needs.rows) {
          if (this.isStopping) return;
          if (!row.shrunk && !brokenRow(needs)) await this.#search(workers, row, budget);
        }
      needs.isComplete = true;
    });
  }

  async #search(workers: WorkerPool, row: AssumptionRow, budget: Budget): Promise<void> {
    this.#row = row;
    await row.seeds.run(workers, budget, () => this.report({ words: `${row.heading}…` }));
    const { found } = row.seeds;
    if (!found) return;
    row.shrunk = await this.shrink(workers[0], found, { prefix: "Shrinking: ", maxMs: MAX_SHRINK_MS });
    const { script } = row.shrunk;
    const place = savedMoment(script);
    if (!place) return;
    const run = await openRun(workers[0], { script, programs: true, place });
    row.violation = (await run.checks()).find(({ name }) => name === found.property)?.violation ?? null;
    await run.free();
  }

  /** The bar is that of the whole table, also while one row is being shrunk. */
  protected override report(progress: Progress | null): void {
    const { rows = [], budget = FULL_PASS } = this.result ?? {};
    const done = rows.reduce((sum, { seeds }) => sum + seeds.used(budget), 0);
    super.report(progress && { ...progress, done, of: rows.length });
  }
}
