// The run that is being made smaller, in a worker of its own.

import type { SmallRun } from "splitbrain/extras";
import { Engine } from "../engine/watchdog.js";
import { errorText } from "../model/format.js";

/** How long the worker searches between two reports. */
const BUDGET_MS = 150;
/** A single candidate of a long run may take some seconds. */
const PATIENCE_MS = 120_000;

/** What is known about one run. */
export interface Progress {
  /** The name of the broken property. */
  readonly property: string;
  /** The number of acts at first, and in the smallest run so far. */
  readonly before: number | null;
  readonly acts: number | null;
  readonly tried: number;
  /** The smallest run, after the end. */
  readonly found: SmallRun | null;
  readonly problem: string | null;
}

class Shrinking {
  progress: Progress | null = null;
  /** Called after each change. There is an element beside every broken property. */
  readonly watchers = new Set<() => void>();
  #engine: Engine | null = null;
  #isEnough = false;

  get isRunning(): boolean {
    return this.#engine !== null;
  }

  /** Makes the run in this script smaller. */
  async begin(script: string, property: string): Promise<void> {
    if (this.#engine) return;
    const engine = new Engine();
    this.#engine = engine;
    this.#isEnough = false;
    this.progress = { property, before: null, acts: null, tried: 0, found: null, problem: null };
    this.#changed();
    try {
      const before = await engine.call((host) => host.beginSmaller(script, property), PATIENCE_MS);
      this.#tell({ before, acts: before });
      for (let done = false; !done && !this.#isEnough; ) {
        const { acts, tried, done: isLast } = await engine.call((host) => host.makeSmaller(BUDGET_MS), PATIENCE_MS);
        done = isLast;
        this.#tell({ acts, tried });
      }
      const found = await engine.call((host) => host.smallest(), PATIENCE_MS);
      this.#tell({ found });
    } catch (error) {
      this.#tell({ problem: errorText(error) });
    } finally {
      engine.end();
      this.#engine = null;
      this.#changed();
    }
  }

  /** Ends the search. The smallest run so far is kept. */
  stop(): void {
    this.#isEnough = true;
    this.#changed();
  }

  get isStopping(): boolean {
    return this.isRunning && this.#isEnough;
  }

  #changed() {
    for (const changed of this.watchers) changed();
  }

  #tell(news: Partial<Progress>) {
    if (this.progress) this.progress = { ...this.progress, ...news };
    this.#changed();
  }
}

/** The only instance. It goes on while another panel is shown. */
export const shrinking = new Shrinking();
