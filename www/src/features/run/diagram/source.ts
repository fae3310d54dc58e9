// The events that the diagram shows. An engine of its own goes through the run again, so that the run on the page is
// never held up.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import type {
  CausalChain,
  DiagramCounts,
  DiagramDescription,
  DiagramOutage,
} from "@splitbrain/shared/internal/extras.js";
import { clock, sleep } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { DiagramWorker } from "../../../engine/diagram.js";
import { Cancelled } from "../../../engine/watchdog.js";
import type { View } from "../../../model/view.js";
import type { TimeWindow } from "../../../ui/bar-chart/window.js";
import { lastViolated } from "./chain.js";
import { Events } from "./events.js";

/** The events around the stretch in view are fetched too: at least so much time before and after it. */
const MARGIN = 60_000;
/**
 * The engine rests for this many times as long as its last answer took, but not longer than `MAX_REST_MS` milliseconds.
 */
const REST = 3;
const MAX_REST_MS = 500;

export class Source {
  /** The events around the stretch in view; null if there are too many, or none yet. */
  events: Events | null = null;
  counts: DiagramCounts | null = null;
  outages: readonly DiagramOutage[] = [];
  /**
   * What led to the latest violation that the page has shown. It stays when the user steps back to look at the causes.
   */
  chain: CausalChain | null = null;
  /** How much of the run the diagram has gone through, from 0 to 1. */
  progress = 0;
  problem: string | null = null;

  readonly #changed: () => void;
  readonly #worker = new DiagramWorker();
  #loadedRun: string | null = null;
  /** A run with which there was a problem is not tried again. */
  #failedRun: string | null = null;
  #covered: TimeWindow & { readonly step: number } = { from: 0, to: 0, step: -1 };
  /** The property of `chain`, and the `View.opened` of its run. */
  #explained: { readonly property: string | null; readonly opened: number } = { property: null, opened: -1 };
  #isFetching = false;
  #wanted: { connection: Connection; view: View; stretch: TimeWindow } | null = null;

  /** `changed` is called when the events, the progress or the problem have changed, so that the diagram is redrawn. */
  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /**
   * Fetches the events of the time window `stretch` in the background, unless they are loaded. The newest request wins.
   */
  want(connection: Connection, view: View, stretch: TimeWindow): void {
    this.#wanted = { connection, view, stretch };
    if (!this.#isFetching) void this.#serveRequests();
  }

  get isFetching(): boolean {
    return this.#isFetching;
  }

  /** Fetches the description of a step or, with `to`, of the undelivered message that the step sent to that node. */
  describe(step: number, to: number | null): Promise<DiagramDescription | null> {
    return this.#worker.describe(step, to);
  }

  /** Stops the worker. The next request replays the run in a new one. */
  end(): void {
    this.#worker.discard();
    this.#loadedRun = null;
    this.#covered = { from: 0, to: 0, step: -1 };
  }

  /** Serves the newest request until none is left, with a pause after each. An error is stored in `problem`. */
  async #serveRequests(): Promise<void> {
    this.#isFetching = true;
    const run = this.#wanted?.connection.recorded ?? null;
    try {
      while (this.#wanted) {
        const { connection, view, stretch } = this.#wanted;
        this.#wanted = null;
        const began = clock.now();
        const hasFetched = await this.#fetchWindow(connection, view, stretch);
        if ((await this.#fetchChain(view, hasFetched)) || hasFetched) this.#changed();
        await sleep(Math.min(MAX_REST_MS, REST * (clock.now() - began)));
      }
    } catch (error) {
      // The engine is given up when the diagram is no longer shown.
      if (error instanceof Cancelled) return;
      this.problem = sentence(errorText(error));
      this.end();
      this.#failedRun = run;
      this.#changed();
    } finally {
      this.#isFetching = false;
    }
  }

  /** Updates `chain`, and returns true if it has changed. An equal chain remains the same object. */
  async #fetchChain(view: View, mayRunDiffer: boolean): Promise<boolean> {
    const isSameRun = view.opened === this.#explained.opened;
    const property = lastViolated(view) ?? (isSameRun && this.chain ? this.#explained.property : null);
    if (isSameRun && !mayRunDiffer && property === this.#explained.property) return false;
    const chain = property === null ? null : await this.#worker.causalChain(property);
    this.#explained = { property, opened: view.opened };
    if (isSameRun && JSON.stringify(chain) === JSON.stringify(this.chain)) return false;
    this.chain = chain;
    return true;
  }

  /**
   * Fetches the events of a time window with a margin into this object's fields, and returns true. Returns false if
   * they are loaded already, or if the run is missing or has failed before.
   */
  async #fetchWindow(connection: Connection, view: View, { from, to }: TimeWindow): Promise<boolean> {
    const { recorded: savedRun } = connection;
    const end = endOf(view);
    const isNew = savedRun !== this.#loadedRun;
    const { step, ...covered } = this.#covered;
    const isCovered = covered.from <= Math.max(0, from) && (covered.to >= to || covered.to >= end.at);
    if (!savedRun || savedRun === this.#failedRun || (!isNew && isCovered && step === end.step)) return false;
    // True if the user has agreed to run the JavaScript in this run.
    const programs = connection.programs === "run";
    const margin = Math.max(MARGIN, to - from);
    const withMargin = { from: Math.max(0, Math.floor(from - margin)), to: Math.ceil(to + margin) };
    // Each call replays a part of the run. Only the first call passes the saved run, and only if it is new.
    for (let run = isNew ? { script: savedRun, programs } : null; ; run = null) {
      const ask = { run, to: end, from: withMargin.from, until: withMargin.to };
      const answer = await this.#worker.read(ask);
      this.#loadedRun = savedRun;
      this.problem = null;
      this.outages = answer.outages;
      this.progress = answer.seen ? 1 : answer.reached / Math.max(1, end.at);
      if (answer.seen) {
        // `seen` has the events themselves (with a column `at`), or only their counts if there are too many.
        this.events = "at" in answer.seen ? new Events(answer.seen, answer.words) : null;
        this.counts = "at" in answer.seen ? null : answer.seen;
        this.#covered = { ...withMargin, step: end.step };
        return true;
      }
      this.#changed();
    }
  }
}

export function endOf({ branches, frame }: View): { at: number; step: number } {
  const end = branches.find(({ current }) => current)?.end;
  const { at, step } = frame.moment;
  return end && end.step > step ? { at: end.at, step: end.step } : { at, step };
}
