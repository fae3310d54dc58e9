// The search through every order of events. It has an engine of its own, so that it blocks nothing else and can be cancelled at any time.

import type { OrderLimits, OrdersProgress } from "splitbrain/extras";
import { errorText, sentence } from "../model/format.js";
import { collectionsIn } from "../model/saved.js";
import { textsOf } from "./texts.js";
import { Engine } from "./watchdog.js";

/** How long the worker goes on between two reports, in milliseconds. */
const SLICE_MS = 200;
/** A slice can take longer: the hash table of the states grows, or the run of a violation is made. */
const PATIENCE_MS = 60_000;

class Orders {
  /** The limits, and how far the search has come; null before the first search. */
  state: { readonly limits: OrderLimits; readonly progress: OrdersProgress | null } | null = null;
  isRunning = false;
  /** An error, as a sentence for the user. */
  problem: string | null = null;
  /** Called whenever any of this changed. */
  changed: () => void = () => {};

  readonly #engine = new Engine();
  #turn = 0;

  /**
   * Searches from the moment at which a run was saved, or if `quiet` from the next one at which no message is in flight. A second call
   * replaces the first.
   */
  async search(script: string, quiet: boolean, limits: OrderLimits): Promise<void> {
    this.cancel();
    const turn = this.#turn;
    this.state = { limits, progress: null };
    this.problem = null;
    this.isRunning = true;
    this.changed();
    try {
      const texts = (await textsOf(collectionsIn(script))).map(({ text }) => text);
      await this.#engine.call((host) => host.searchOrders(script, texts, quiet, limits), PATIENCE_MS);
      while (turn === this.#turn && this.isRunning) {
        const progress = await this.#engine.call((host) => host.goOnWithOrders(SLICE_MS), PATIENCE_MS);
        if (turn !== this.#turn) return;
        this.state = { limits, progress };
        this.isRunning = !progress.done;
        this.changed();
      }
    } catch (error) {
      if (turn !== this.#turn) return;
      this.problem = sentence(errorText(error));
    }
    // The memory of a search is large.
    this.#engine.discard();
    this.isRunning = false;
    this.changed();
  }

  /** Stops. What was found out so far is kept. */
  cancel(): void {
    this.#turn++;
    if (this.isRunning) this.#engine.discard();
    this.isRunning = false;
    this.changed();
  }
}

/** The only instance. It is kept when another panel is shown. */
export const orders = new Orders();
