// Runs the three sorts in a worker, and keeps their results while the user watches one of them.

import { encode, PREFIX } from "@splitbrain/shared/link.js";
import { Search } from "../../../engine/search.js";
import { SORT_KINDS, type SortKind, type SortSettings, type SortTrial } from "../../../model/sort-trial.js";
import { RUNS } from "./results.js";

export interface Result extends SortTrial {
  /** The URL fragment of the run. */
  readonly link: string;
}

export class SortTrials extends Search {
  settings: SortSettings = { seed: 1, stragglerSpeed: 10 };
  results: Partial<Record<SortKind, Result>> = {};

  /** Runs all three again, since runs with different settings would not be comparable. */
  async run(changes: Partial<SortSettings> = {}): Promise<void> {
    const settings = { ...this.settings, ...changes };
    const results: typeof this.results = {};
    this.settings = settings;
    this.results = results;
    await this.work(async ([worker]) => {
      for (const [done, kind] of SORT_KINDS.entries()) {
        this.report({ words: `Sorting: ${RUNS[kind].title.toLowerCase()}`, done, of: SORT_KINDS.length });
        const { trial, script } = await worker.runSortTrial(kind, settings);
        results[kind] = { ...trial, link: PREFIX + (await encode(script)) };
      }
    });
  }

  /** The duration of each run; null until all have ended. */
  get durations(): Record<SortKind, number> | null {
    const { normal, "no-backups": plain, killed } = this.results;
    if (!normal || !plain || !killed) return null;
    return { normal: normal.duration, "no-backups": plain.duration, killed: killed.duration };
  }
}
