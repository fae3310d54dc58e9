// Plays the runs of the sort experiment.

import { sortRecords } from "@splitbrain/shared/jobs/sort-records.js";
import type { Playground } from "splitbrain/extras";
import { playSort, type SortKind, type SortSettings, type SortTrial, sortConfig } from "../../model/sort-trial.js";
import { loadExtras } from "./modules.js";

export interface SavedSort {
  readonly trial: SortTrial;
  /** The run, saved at its most telling moment. */
  readonly script: string;
}

export async function runSortTrial(kind: SortKind, settings: SortSettings): Promise<SavedSort> {
  const { Playground, jobBytes } = await loadExtras();
  const inputs = sortRecords().map(({ name, text }) => ({ name, text, bundled: true }));
  const run: Playground = Playground.open(sortConfig(kind, settings));
  try {
    const trial = playSort(run, kind, settings, inputs, jobBytes);
    const at = trial.startedAt + (kind === "no-backups" ? trial.duration - trial.tail : (trial.killedAfter ?? 0));
    while (!run.seek(at, undefined, 1000).done);
    return { trial, script: run.script() };
  } finally {
    run.free();
  }
}
