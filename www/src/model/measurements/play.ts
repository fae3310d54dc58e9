// Plays a run of any experiment. The same set-up and seed always give the same run, so no run is kept: it is played
// again to be opened.

import { errorText, inWords } from "@splitbrain/shared/format.js";
import type * as Extras from "@splitbrain/shared/internal/extras.js";
import { isTrap } from "@splitbrain/shared/trap.js";
import { playElection } from "./election.js";
import { jobConfig, playJob } from "./job.js";
import { playFailover, playService } from "./service.js";
import type { Measurement, Outcome, Setup } from "./setup.js";

/**
 * Plays a run, and returns its figures. A set-up that the engine refuses is a failed run, because the other points
 * of its curve may be valid.
 */
export function measure(engine: typeof Extras, setup: Setup, seed: number): Measurement {
  try {
    return play(engine, setup, seed, (outcome, run) => {
      const { worst } = run.frame();
      return worst ? { seed, failure: `“${inWords(worst.name)}” was violated` } : { seed, ...outcome };
    });
  } catch (error) {
    if (isTrap(error)) throw error;
    return { seed, failure: errorText(error) };
  }
}

/** Plays a run, and returns it as a saved run. */
export function record(engine: typeof Extras, setup: Setup, seed: number): string {
  return play(engine, setup, seed, ({ opensAt }, run) => {
    if (opensAt !== undefined) run.seek(opensAt);
    return run.script();
  });
}

/** Plays a new run, and returns what `read` makes of it before it is freed. */
function play<T>(
  engine: typeof Extras,
  setup: Setup,
  seed: number,
  read: (outcome: Outcome, run: Extras.Playground) => T,
): T {
  const config = setup.kind === "job" ? jobConfig(engine, setup) : setup.config;
  const run = engine.Playground.open({ ...config, seed });
  let hasTrapped = false;
  try {
    // The nodes boot in the first steps.
    run.runUntil(1);
    return read(outcomeOf(engine, run, setup), run);
  } catch (error) {
    hasTrapped = isTrap(error);
    throw error;
  } finally {
    // After a trap `free` throws another error, which would hide the trap.
    if (!hasTrapped) run.free();
  }
}

function outcomeOf(engine: typeof Extras, run: Extras.Playground, setup: Setup): Outcome {
  switch (setup.kind) {
    case "election":
      return playElection(run, setup);
    case "service":
      return setup.hasFailover ? playFailover(run, setup) : playService(run, setup);
    case "job":
      return playJob(engine, run, setup);
  }
}
