// Keeps the answer to a query about a job up to date while time moves. At most one query is under way.

import type { ReactiveControllerHost } from "lit";
import { clock, type Timer } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { flowKeyOf } from "../../../model/jobs.js";
import type { View } from "../../../model/view.js";

type Host = ReactiveControllerHost & { readonly connection: Connection; readonly view: View };

/**
 * While the run plays, a query waits this long after the last one, and at least `PAUSE_FACTOR` times as long as that
 * took.
 */
const MIN_PAUSE_MS = 300;
const PAUSE_FACTOR = 4;

export class Answer<T> {
  /** The latest answer about the subject; null if there is none yet. */
  value: T | null = null;
  /** Whether the last query failed. A notice has said why. */
  hasFailed = false;
  #subject = "";
  #asked: { readonly question: string; readonly version: string } | null = null;
  #isAsking = false;
  #pausedUntil = 0;
  #timer: Timer | undefined;

  constructor(private readonly host: Host) {}

  /**
   * Asks again if that is needed; call it before each drawing. Another `subject` or job drops the answer at once. With
   * other `options`, or at another moment, the answer stays until the new one is there, so that nothing flickers.
   */
  update(subject: unknown, options: unknown, ask: () => Promise<T | null>): void {
    const { view, connection } = this.host;
    const job = view.flow?.job;
    const about = JSON.stringify([flowKeyOf(view), subject]);
    if (about !== this.#subject) {
      this.#subject = about;
      this.#asked = null;
      this.value = null;
      this.hasFailed = false;
    }
    if (!job || this.#isAsking) return;
    const question = JSON.stringify(options);
    const version = job.version;
    if (this.#asked?.question === question) {
      if (this.#asked.version === version) return;
      const pause = this.#pausedUntil - clock.now();
      if (connection.playing && pause > 0) {
        clock.cancel(this.#timer);
        this.#timer = clock.after(pause, () => this.host.requestUpdate());
        return;
      }
    }
    this.#asked = { question, version };
    void this.#fetch(ask);
  }

  async #fetch(ask: () => Promise<T | null>): Promise<void> {
    const subject = this.#subject;
    const began = clock.now();
    this.#isAsking = true;
    const answer = await ask().catch(() => undefined);
    this.#isAsking = false;
    this.#pausedUntil = clock.now() + Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (clock.now() - began));
    if (subject === this.#subject) {
      this.value = answer ?? null;
      this.hasFailed = answer === undefined;
    }
    this.host.requestUpdate();
  }
}
