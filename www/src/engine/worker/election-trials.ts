// Plays trials of the experiment on election timeouts. A batch is one call, because a trial takes about a millisecond.

import type { Playground } from "splitbrain";
import { playTrial, type Trial, type TrialSettings, trialConfig } from "../../model/election-trial.js";
import { loadEngine } from "./modules.js";

export async function runElectionTrials(settings: TrialSettings, firstSeed: number, count: number): Promise<Trial[]> {
  const engine = await loadEngine();
  return Array.from({ length: count }, (_, i) => inTrial(engine.Playground, settings, firstSeed + i, (trial) => trial));
}

/** Returns a trial as a saved run, which opens at the crash. */
export async function saveElectionTrial(settings: TrialSettings, seed: number): Promise<string> {
  const engine = await loadEngine();
  return inTrial(engine.Playground, settings, seed, ({ crashedAt }, run) => {
    while (!run.seek(crashedAt, undefined, 1000).done);
    return run.script();
  });
}

function inTrial<T>(
  runs: typeof Playground,
  settings: TrialSettings,
  seed: number,
  read: (trial: Trial, run: Playground) => T,
): T {
  const run = runs.open(trialConfig(settings, seed));
  try {
    return read(playTrial(run, settings, seed), run);
  } finally {
    run.free();
  }
}
