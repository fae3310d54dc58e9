// The events of the space-time diagram, from a worker that goes through the run again.

import type { CausalChain, Diagram, DiagramDescription } from "@splitbrain/shared/internal/engine.js";
import type { RunPosition } from "../model/narration.js";
import { ExtrasWorker, prepare, type RunWithConsent } from "./extras.js";
import type { Remote } from "./worker/contract.js";

export class DiagramWorker {
  readonly #worker = new ExtrasWorker();
  #diagram: Remote<Diagram> | null = null;

  /**
   * Replays a run for a limited real time, and returns the diagram's data so far. Call it again until `seen` is not
   * null. `run` is the run to replay, or null if it has not changed. `to` is the moment at which the replay ends.
   * In the result, `seen` has the events between `from` and `until` (microseconds), `reached` is the time replayed so
   * far, `outages` are the times when nodes were down, and `words` are the names of the kinds of event.
   */
  async read({ run, to, from, until }: { run: RunWithConsent | null; to: RunPosition; from: number; until: number }) {
    const { splitbrain } = this.#worker;
    if (run) {
      const texts = await prepare(splitbrain, run);
      // An existing diagram takes the changed run. The first run opens a new one.
      await this.#diagram?.follow(run.script, texts, run.programs);
      this.#diagram ??= await splitbrain.Diagram.open(run.script, texts, run.programs);
    }
    const diagram = this.#diagram;
    if (!diagram) throw new Error("No run is open.");
    // `advance` replays a limited number of steps, and returns true once it has reached `to`.
    const events = (await diagram.advance(to.at, to.step)) ? diagram.between(from, until) : null;
    const [seen, reached, outages, words] = await Promise.all([
      events,
      diagram.until(),
      diagram.outages(),
      diagram.protocolWords(),
    ]);
    return { seen, reached, outages, words };
  }

  /**
   * Describes a step or, with `to`, the undelivered message that the step sent to that node. Returns null if no run is
   * open or there is no such event.
   */
  async describe(step: number, to: number | null): Promise<DiagramDescription | null> {
    return this.#diagram?.describe(step, to) ?? null;
  }

  /**
   * Returns what led to the violation of a protocol's property; null if it has held in the part of the run that is
   * replayed.
   */
  async causalChain(property: string): Promise<CausalChain | null> {
    return this.#diagram?.causalChain(property) ?? null;
  }

  /** Ends the worker. The next call of `read` must bring the run. */
  discard(): void {
    this.#worker.engine.discard();
    this.#diagram = null;
  }
}
