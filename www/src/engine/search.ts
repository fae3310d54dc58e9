// Workers that share one long piece of work: one for each core.

import { Engine } from "./watchdog.js";

export class Crew {
  #engines: readonly Engine[] = [];
  #turn = 0;

  /**
   * Starts up to `most` workers for this work and ends them when it is done. Resolves to false if another work or `stop` ended it before.
   * Rejects with the error of a worker.
   */
  async work(
    most: number,
    task: (engines: readonly Engine[], isOver: () => boolean) => Promise<unknown>,
  ): Promise<boolean> {
    this.stop();
    const turn = this.#turn;
    const isOver = () => turn !== this.#turn;
    const count = Math.max(1, Math.min(most, navigator.hardwareConcurrency || 2));
    const engines = Array.from({ length: count }, () => new Engine());
    this.#engines = engines;
    try {
      await task(engines, isOver);
    } catch (error) {
      if (!isOver()) throw error;
    } finally {
      for (const engine of engines) engine.end();
    }
    return !isOver();
  }

  /** Ends the work. */
  stop(): void {
    this.#turn++;
    for (const engine of this.#engines) engine.end();
    this.#engines = [];
  }
}
