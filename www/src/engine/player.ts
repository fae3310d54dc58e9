// How the page goes through the time of a run: it plays, steps, seeks, and runs ahead.
// The base class `Turns` provides: `exclusive(label, work)`, which runs one piece of work with the engine at a time; `ask(withPanels)`, the
// request for the data that the page lacks; and `take(answer, now)`, which shows the engine's answer. A mark is a notable event, such as an
// election.

import type { Remote } from "comlink";
import type { Micros } from "splitbrain";
import { calmPace, nearby, paced, type SlowStretch, slowStretches } from "../model/pace.js";
import { DEFAULT_NOTCH, LONGEST_FRAME_MS, nearestNotch, virtualFor } from "../model/speed.js";
import type { View } from "../model/view.js";
import { SLOW_MS, Turns } from "./call-queue.js";
import type { Answer, Ask, WorkerHost } from "./worker/contract.js";

/** The run in the engine's worker. */
export type Run = Remote<WorkerHost>["run"];

/** The real time of a call while playing. It leaves time to draw within an animation frame. */
const FRAME_BUDGET_MS = 9;
/** The real time of a call while seeking. */
const SEEK_BUDGET_MS = 40;
/** The real time of a call while running ahead, when the page is drawn less often. */
const AHEAD_BUDGET_MS = 100;
/** While playing, panels are refreshed this often. */
const PANELS_EVERY_MS = 120;
/** The same while running ahead. */
const AHEAD_PANELS_EVERY_MS = 400;
/** The limits for the virtual time of a call while running ahead, in microseconds. */
const SHORTEST_STRIDE = 10_000;
const LONGEST_STRIDE = 320_000;
/** Playing to a moment becomes faster and faster. After this much real time it has twice its speed. */
const TWICE_AS_FAST_MS = 6_000;
/** The time-out for opening a run or a job, which may have to read megabytes. */
export const LONG_CALL_MS = 60_000;

/** The part of `Connection` that moves through time. */
export abstract class Player extends Turns {
  /** The speed, as its number in the list of speeds in `view-model/speed.ts`. */
  notch = DEFAULT_NOTCH;
  /** Returns further stretches of time in which automatic speed is slow, besides those around marks. The protocol editor sets it. */
  followed: (view: View) => SlowStretch[] = () => [];
  /** Whether the user has given up what is under way. */
  protected cancelled = false;
  /** The time of the newest request to seek. */
  #seekingTo: number | null = null;
  #animationFrame = 0;
  /** The moment at which playing stops. */
  #target: { at: Micros; step: number | undefined; since: number } | null = null;
  #lastTick = 0;
  /** When the panels were last refreshed. */
  #panelsRefreshedAt = 0;

  /** Starts playback: the run advances in every animation frame until it is paused. */
  play(): void {
    if (this.playing) return;
    this.playing = true;
    // This removes the notice that is shown, unless it is an error.
    this.dropInfo();
    this.#lastTick = performance.now();
    this.#animationFrame = requestAnimationFrame(this.#onAnimationFrame);
    this.changed();
  }

  /** Plays to a moment and pauses there. Playback speeds up over time; `headStartMs` gives that a head start in real milliseconds. */
  playTo(at: Micros, step?: number, headStartMs = 0): void {
    this.#target = { at, step, since: performance.now() - headStartMs };
    this.play();
  }

  /** Whether the run is playing without a target moment at which it stops. */
  get playsOn(): boolean {
    return this.playing && this.#target === null;
  }

  /** Pauses, and jumps to the target moment of `playTo`, if there is one. */
  async arrive(): Promise<void> {
    const target = this.#target;
    this.pause();
    if (target) await this.seek(target.at, target.step);
  }

  /** Stops playback, forgets the target of `playTo`, and refreshes the panels for the moment reached. */
  override pause(): void {
    this.#target = null;
    if (!this.playing) return;
    this.halt();
    this.changed();
    void this.refresh();
  }

  /** Stops playback without redrawing the page. */
  protected halt(): void {
    this.playing = false;
    cancelAnimationFrame(this.#animationFrame);
  }

  /** Switches to a fixed speed. `notch` is the position of the speed slider; 0 is the slowest. */
  setSpeed(notch: number): void {
    this.auto = false;
    this.notch = notch;
    this.changed();
  }

  /** Switches automatic speed on or off. Automatic speed slows down near notable events. Without it, the current speed is kept. */
  setAuto(auto: boolean): void {
    this.auto = auto;
    this.changed();
  }

  /** Returns the virtual microseconds to play in `realMs`. At automatic speed it also moves the speed slider. */
  #virtualTimeFor(realMs: number, view: View): number {
    if (!this.auto) return virtualFor(realMs, this.notch);
    const { now, ahead } = view;
    // The marks of the recent past, and those that the engine foresees (`ahead`).
    const marks = [...nearby(view.marks, now), ...(ahead?.marks.filter(({ at }) => at > now) ?? [])];
    const stretches = [...slowStretches(marks), ...this.followed(view)];
    // Playback slows down near each of the stretches, and also near the target.
    const target = this.#target;
    if (target) stretches.push({ from: target.at, to: target.at });
    const frameMs = Math.min(realMs, LONGEST_FRAME_MS);
    // `calmPace` is the speed outside the slow stretches. It is higher during a large MapReduce job.
    const virtualMicros = paced(now, frameMs, stretches, calmPace(view.frame.job));
    this.notch = nearestNotch(virtualMicros / frameMs / 1_000);
    return virtualMicros;
  }

  /** Advances the run for one animation frame. `at` is the frame's timestamp in real milliseconds. */
  readonly #onAnimationFrame = (at: number): void => {
    if (!this.playing) return;
    this.#animationFrame = requestAnimationFrame(this.#onAnimationFrame);
    // The frame is skipped while the engine has other work.
    if (this.waiting > 0 || this.view === null) {
      this.#lastTick = at;
      return;
    }
    const target = this.#target;
    const speedUp = target ? 1 + ((at - target.since) / TWICE_AS_FAST_MS) ** 2 : 1;
    const virtualMicros = Math.round(this.#virtualTimeFor(Math.max(1, at - this.#lastTick), this.view) * speedUp);
    // An event that must be shown slowly may come at any time, so automatic speed goes no further than the page has looked ahead.
    const limit = this.auto ? (this.view.ahead?.until ?? this.view.now) : Number.POSITIVE_INFINITY;
    const to = Math.min(this.view.now + virtualMicros, limit);
    this.#lastTick = at;
    if (target && to >= target.at) {
      this.pause();
      void this.seek(target.at, target.step);
      return;
    }
    const withPanels = this.#panelsAreDue(at);
    void this.exclusive("running", async () => {
      const answer = await this.engine.call(
        (host) => host.seek(to, undefined, FRAME_BUDGET_MS, this.ask(withPanels)),
        this.patience,
      );
      this.take(answer, answer.done ? to : answer.frame.moment.at);
    });
  };

  /** Pauses, and runs the next event of the simulation. */
  step(): Promise<void> {
    this.pause();
    return this.exclusive("stepping", async () => {
      // The view keeps the nodes as they were before this step, and `undefined` shows the time of the step itself.
      const before = this.view?.frame.nodes ?? null;
      this.take(await this.after((run) => run.step(), this.ask(true), this.patience), undefined, before);
    });
  }

  /** Pauses, and goes back by one event of the simulation. */
  stepBack(): Promise<void> {
    this.pause();
    return this.exclusive("stepping back", async () => {
      this.take(await this.after((run) => run.stepBack(), this.ask(true), LONG_CALL_MS));
    });
  }

  /** Pauses and goes to a moment of this branch. */
  goTo(at: Micros, step?: number): void {
    this.pause();
    void this.seek(at, step);
  }

  /** Goes to a moment of this branch. A request without `step` is skipped if a newer request for another time is waiting. */
  seek(at: Micros, step?: number): Promise<void> {
    this.#seekingTo = at;
    return this.exclusive("seeking", async () => {
      if (step === undefined && this.#seekingTo !== at) return;
      await this.seekNow(at, step, "Seeking");
    });
  }

  /**
   * Goes to a moment. After 200 ms it shows a progress bar named `label`, and the user can cancel. Call it only within `exclusive`. That
   * method of `Turns` lets only one piece of work use the engine at a time.
   */
  protected async seekNow(at: Micros, step: number | undefined, label: string): Promise<void> {
    this.cancelled = false;
    const started = performance.now();
    for (;;) {
      const answer = await this.engine.call(
        (host) => host.seek(at, step, SEEK_BUDGET_MS, this.ask(true)),
        LONG_CALL_MS,
      );
      this.take(answer, answer.done ? Math.max(at, answer.frame.moment.at) : undefined);
      if (answer.done || this.cancelled) break;
      if (performance.now() - started > 200) this.setBusy({ label, fraction: answer.fraction });
    }
    this.setBusy(null);
  }

  /**
   * Pauses playback, then runs as fast as possible until `goal` holds, for at most `within` microseconds of virtual time. It can be
   * cancelled. The progress bar shows `label` and the result of `progress`, from 0 to 1.
   */
  runUntil(
    label: string,
    goal: (view: View) => boolean,
    within: Micros,
    progress: (view: View) => number,
  ): Promise<void> {
    this.pause();
    return this.exclusive("running ahead", async () => {
      this.cancelled = false;
      const end = (this.view?.now ?? 0) + within;
      let stride = SHORTEST_STRIDE;
      while (this.view !== null && !goal(this.view) && this.view.now < end && !this.cancelled) {
        const started = performance.now();
        const to: Micros = Math.min(end, this.view.now + stride);
        const answer = await this.engine.call(
          (host) =>
            host.seek(to, undefined, AHEAD_BUDGET_MS, this.ask(this.#panelsAreDue(started, AHEAD_PANELS_EVERY_MS))),
          this.patience,
        );
        this.take(answer, answer.done ? to : answer.frame.moment.at);
        // Longer strides need fewer calls; shorter ones stop nearer to the goal.
        stride = answer.done ? Math.min(LONGEST_STRIDE, stride * 2) : Math.max(SHORTEST_STRIDE, stride / 2);
        this.setBusy({ label, fraction: progress(this.view) });
      }
      this.setBusy(null);
      const { now } = this.view ?? { now: 0 };
      this.take(await this.engine.call((host) => host.look(this.ask(true))), now);
    });
  }

  /** Stops a seek or a run ahead. */
  cancel(): void {
    this.cancelled = true;
    // A user program cannot be interrupted, so its engine is stopped. The run is then restored in a new one.
    // `interprets` is true if user programs may run, and `silence` is how long the current call has taken.
    if (this.engine.interprets && this.engine.silence > SLOW_MS) this.engine.giveUp();
  }

  /** The time-out of an engine call in milliseconds: long if user programs may run, else undefined for the default. */
  protected get patience(): number | undefined {
    return this.engine.interprets ? LONG_CALL_MS : undefined;
  }

  /** Fetches the data of all panels for the moment shown, and updates the view. */
  refresh(): Promise<void> {
    return this.exclusive("looking", async () => {
      if (this.view !== null) this.take(await this.engine.call((host) => host.look(this.ask(true))), this.view.now);
    });
  }

  /** Calls `act` on the run, then fetches the data in `ask`. `patience`: time-out in ms. `changed`: also fetch the changed script. */
  protected after(act: (run: Run) => Promise<unknown>, ask: Ask, patience?: number, changed = false): Promise<Answer> {
    return this.engine.call(async (host) => {
      await act(host.run);
      return host.look(ask, changed);
    }, patience);
  }

  /**
   * Returns true if the panels were last refreshed at least `every` ms before the real time `at`. If so, records `at` as their last
   * refresh.
   */
  #panelsAreDue(at: number, every = PANELS_EVERY_MS): boolean {
    if (at - this.#panelsRefreshedAt < every) return false;
    this.#panelsRefreshedAt = at;
    return true;
  }
}
