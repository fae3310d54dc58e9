// Plays a figure's range by its pacing. It directs the connection's player, so Play and Pause are those of any cluster.

import { clock } from "../../engine/clock.js";
import type { Connection } from "../../engine/connection.js";
import { MIN_FRAME_MS } from "../../model/speed.js";
import type { Pacing } from "./pacing.js";
import type { Moment } from "./range.js";

/** A loop shows its end for this long. */
const REST_MS = 3_000;
/** A longer gap between two animation frames is a pause, and does not count as playback. */
const MAX_FRAME_MS = 200;
/** The time for which the engine may compute in one animation frame. */
const BUDGET_MS = 12;
/** The queries that a picture needs beside the frame are answered at this interval. */
const PANELS_EVERY_MS = 100;

export class Playback {
  /** The position, in real milliseconds. */
  ms: number;
  #stopAt: number | null = null;
  /** The factor by which playback is faster than its pacing. */
  #speed = 1;
  #tickedAt = 0;
  #panelsAt = 0;
  /** The moment that is shown completely, with its panels, and need not be sought again. */
  #shown: Moment | null = null;

  /** The run must be at the end of the range. */
  constructor(
    private readonly connection: Connection,
    readonly pacing: Pacing,
    private readonly loops: () => boolean,
  ) {
    this.ms = pacing.duration;
    connection.setAuto(false);
    connection.setPaceController(this.#tick);
  }

  get isAtEnd(): boolean {
    return this.ms >= this.pacing.duration;
  }

  get isInTransition(): boolean {
    return this.connection.playing && this.#stopAt !== null;
  }

  /** The position that `playTo` is on its way to, or else the present one. */
  get destination(): number {
    return (this.connection.playing ? this.#stopAt : null) ?? this.ms;
  }

  /** Plays to the end. At the end it starts again. */
  play(): void {
    if (this.isAtEnd) this.ms = 0;
    this.#start(null, 1);
  }

  /** Plays to a later position within `maxMs`. The reader has asked to go on, so the time for reading is skipped. */
  playTo(stopAt: number, maxMs: number): void {
    const { at } = this.pacing.momentAt(this.ms);
    this.ms = Math.min(stopAt, this.pacing.msAt({ at: at + 1 }));
    this.#start(stopAt, Math.max(1, (stopAt - this.ms) / maxMs));
  }

  #start(stopAt: number | null, speed: number): void {
    this.#stopAt = stopAt;
    this.#speed = speed;
    this.#shown = null;
    this.#tickedAt = clock.now();
    if (this.pacing.duration > 0) this.connection.play();
  }

  /** Pauses at a position. */
  seek(ms: number, { at, step }: Moment = this.pacing.momentAt(ms)): Promise<void> {
    this.ms = ms;
    this.connection.pause();
    return this.connection.seek(at, step);
  }

  /** Leaves the pace to the player again. */
  release(): void {
    this.connection.setPaceController(null);
    this.connection.setAuto(true);
  }

  /**
   * Advances the playback by one animation frame. It seeks by itself and returns 0 as the player's pace, because the
   * player can only advance by a time, and a stop may lie between two steps with the same time.
   */
  readonly #tick = (): number => {
    const now = clock.now();
    if (now - this.#tickedAt < MIN_FRAME_MS) return 0;
    const { duration } = this.pacing;
    this.ms += this.#speed * Math.min(MAX_FRAME_MS, now - this.#tickedAt);
    this.#tickedAt = now;

    const stopAt = this.#stopAt ?? (this.loops() ? Number.POSITIVE_INFINITY : duration);
    if (this.ms >= stopAt) void this.seek(stopAt);
    else if (this.ms >= duration + REST_MS) this.ms = 0;
    else void this.#show(this.pacing.momentAt(this.ms), now);
    return 0;
  };

  async #show(moment: Moment, now: number): Promise<void> {
    if (moment === this.#shown) return;
    const withPanels = now - this.#panelsAt >= PANELS_EVERY_MS;
    if (withPanels) this.#panelsAt = now;

    const budget = clock.frameBudget(BUDGET_MS);
    const hasArrived = await this.connection.seekWithin("playing", budget, moment.at, moment.step, withPanels);
    this.#shown = hasArrived && withPanels ? moment : null;
  }
}
