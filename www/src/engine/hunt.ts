// The search for a run that breaks a property, from the moment shown, in as many workers as there are cores.

import type { HuntProgress } from "splitbrain/extras";
import { errorText } from "../model/format.js";
import type { Place } from "../model/narration.js";
import { Crew } from "./search.js";
import { openRun } from "./futures.js";

/** How long a worker searches between two reports, in milliseconds. */
const SLICE_MS = 200;
/** Servers that run a user's program need much more time for a run. */
const PATIENCE_MS = 120_000;
/** Each worker needs up to 300 MB. */
const MOST_WORKERS = 4;
/** The search ends after so many runs if nothing breaks. */
export const ENOUGH = 1_000_000;

export type Find = NonNullable<HuntProgress["found"]>;

class Hunt {
  /** The moment from which it searches; null before the first search. */
  from: Place | null = null;
  tried = 0;
  found: Find | null = null;
  isRunning = false;
  problem: string | null = null;
  changed: () => void = () => {};

  readonly #crew = new Crew();

  /** Searches from the moment at which a script was saved. Resolves when it is over; a second search replaces the first. */
  async begin(script: string, place: Place, programs: boolean): Promise<void> {
    Object.assign(this, { from: place, tried: 0, found: null, problem: null, isRunning: true });
    this.changed();
    const all = this.#crew.work(MOST_WORKERS, (engines, isOver) => {
      const tried = engines.map(() => 0);
      let isDone = false;
      const search = async (engine: (typeof engines)[number], i: number) => {
        await openRun(engine, script, programs);
        await engine.call((host) => host.beginHunt(place, i + 1), PATIENCE_MS);
        while (!isDone && !isOver()) {
          const progress = await engine.call((host) => host.hunt(SLICE_MS), PATIENCE_MS);
          if (isDone || isOver()) return;
          tried[i] = progress.tried;
          this.tried = tried.reduce((sum, one) => sum + one, 0);
          if (progress.done || !this.found) this.found = progress.found;
          isDone = progress.done || this.tried >= ENOUGH;
          this.changed();
        }
      };
      return Promise.all(engines.map(search));
    });
    const isLast = await all.catch((error: unknown) => {
      this.problem = errorText(error);
      return true;
    });
    if (isLast) this.stop();
  }

  /** Stops. What was found is kept. */
  stop(): void {
    this.#crew.stop();
    this.isRunning = false;
    this.changed();
  }
}

/** The only instance. It goes on while another panel is shown. */
export const hunt = new Hunt();
