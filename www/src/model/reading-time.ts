// At automatic speed the picture waits for the headline. The headline always describes the moment shown, so the run
// slows down to leave time for reading it.

import type { Mark, Micros } from "@splitbrain/shared/internal/engine.js";
import type { View } from "./view.js";

/** About 270 words a minute. */
const MS_PER_CHARACTER = 40;
export const MIN_READING_MS = 1_500;
const MAX_READING_MS = 3_500;
/** The time for a sentence that was shown before, so that a repeating event does not stall the run. */
const REPEATED_READING_MS = 600;
/** The engine tells an event for at least 50 ms (`MIN_EVENT_TIME`), unless another event follows. */
const EVENT_TIME: Micros = 45_000;
/** The kinds of mark that get no headline of their own. */
const QUIET: readonly Mark["kind"][] = ["term", "role", "achievement"];

export class ReadingTime {
  #sentence = "";
  #totalMs = 0;
  #leftMs = 0;
  /** The sentences that were shown since the run was last changed, without their numbers. */
  readonly #known = new Set<string>();
  #changes = 0;

  /**
   * Counts `realMs` of reading, and returns the most virtual time that may pass meanwhile. The limit spreads the
   * sentence's virtual time over its reading time, so the picture slows down and does not freeze.
   */
  advance(view: View, realMs: number): Micros {
    if (view.frame.headline !== this.#sentence) this.#begin(view);
    const leftMs = this.#leftMs;
    this.#leftMs -= realMs;
    if (leftMs <= 0) return Number.POSITIVE_INFINITY;

    const untilNotable = (nextNotableAt(view) - 1 - view.now) * Math.min(1, realMs / leftMs);
    const isEvent = view.frame.headlineKind !== "state";
    return Math.floor(isEvent ? Math.min(untilNotable, (EVENT_TIME * realMs) / this.#totalMs) : untilNotable);
  }

  #begin({ changes, frame: { headline } }: View): void {
    if (changes !== this.#changes) this.#known.clear();
    const wording = headline.replace(/\d+/g, "");
    const firstTimeMs = Math.min(MAX_READING_MS, Math.max(MIN_READING_MS, headline.length * MS_PER_CHARACTER));
    this.#totalMs = this.#known.has(wording) ? REPEATED_READING_MS : firstTimeMs;
    this.#leftMs = this.#totalMs;
    this.#sentence = headline;
    this.#changes = changes;
    this.#known.add(wording);
  }
}

/** Returns the time of the next foreseen event that may replace the headline; infinity if there is none. */
function nextNotableAt({ ahead, frame, now }: View): Micros {
  // A job, shards and a load commit too often for a headline.
  const isBusy = frame.job !== null || frame.shards !== null || frame.nodes.some(({ client }) => client?.load);
  const isNotable = ({ kind, at }: Mark) => at > now && !QUIET.includes(kind) && !(isBusy && kind === "commit");
  return ahead?.marks.find(isNotable)?.at ?? Number.POSITIVE_INFINITY;
}
