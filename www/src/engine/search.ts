// Long work in workers of its own, with progress, cancelling and errors. It goes on while another panel is shown.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import type { ReactiveControllerHost } from "lit";
import { ExtrasWorker } from "./extras.js";
import { EngineLost } from "./watchdog.js";
import type { Extras } from "./worker/contract.js";

export type WorkerPool = readonly [Extras, ...Extras[]];

/** How far a search has come: as text, and as numbers if its end is known. */
export interface Progress {
  readonly words: string;
  readonly done?: number;
  readonly of?: number;
}

/** A subclass has the results as fields, and a method that fills them inside `work`. */
export abstract class Search {
  /** The progress; null unless the search is running. */
  progress: Progress | null = null;
  /** The error that ended the last work, as a sentence for the user. */
  problem: string | null = null;

  /** The maximum number of workers. There are never more than cores. */
  protected readonly maxWorkers: number = 1;
  /** The timeout of a call in milliseconds. It is long, because a user's Raft is much slower than the built-in one. */
  protected readonly timeoutMs: number = 120_000;
  /** Whether the workers and their objects stay for the next work. Otherwise they end, which frees all their memory. */
  protected readonly keepsWorkers: boolean = false;

  #workers: readonly ExtrasWorker[] | null = null;
  readonly #elements = new Set<ReactiveControllerHost>();

  get isRunning(): boolean {
    return this.progress !== null;
  }

  /** Registers an element to be redrawn after each change of the search, as long as the element is in the page. */
  redraws(element: ReactiveControllerHost): void {
    element.addController({
      hostConnected: () => this.#elements.add(element),
      hostDisconnected: () => this.#elements.delete(element),
    });
  }

  /** Stops at once. The results so far are kept. */
  cancel(): void {
    this.#endWorkers();
    this.report(null);
  }

  /**
   * Cancels any running task, and runs `task` on the workers. Never rejects: an error is stored in `problem`, and the
   * result is then undefined. A task need not check for cancellation: its workers are terminated then, so every call to
   * them throws.
   */
  protected async work<T>(task: (workers: WorkerPool) => Promise<T>): Promise<T | undefined> {
    if (this.isRunning) this.#endWorkers();
    const length = Math.min(this.maxWorkers, navigator.hardwareConcurrency || 2);
    const workers =
      this.#workers ?? Array.from({ length }, () => new ExtrasWorker(this.timeoutMs, { showsProgress: true }));
    this.#workers = workers;
    this.problem = null;
    this.report({ words: "Starting…" });
    let isEngineLost = false;
    try {
      return await task(workers.map(({ extras }) => extras) as [Extras, ...Extras[]]);
    } catch (error) {
      isEngineLost = error instanceof EngineLost;
      // If the workers were replaced, this task was cancelled, and must not change the state any more.
      if (workers === this.#workers) this.problem = this.explain(error);
      return undefined;
    } finally {
      if (workers === this.#workers) {
        if (isEngineLost || !this.keepsWorkers) this.#endWorkers();
        this.report(null);
      }
    }
  }

  protected report(progress: Progress | null): void {
    this.progress = progress;
    this.redraw();
  }

  redraw(): void {
    for (const element of this.#elements) element.requestUpdate();
  }

  protected explain(error: unknown): string {
    const why = errorText(error);
    return error instanceof EngineLost ? `The engine stopped: ${why}. Try again.` : sentence(why);
  }

  /** Terminates the workers, so that their calls under way throw. The next work starts new ones. */
  #endWorkers(): void {
    for (const { engine } of this.#workers ?? []) engine.end();
    this.#workers = null;
  }
}
