// Moves through the time of a run: plays, steps, seeks and runs ahead.

import type { Micros } from "@splitbrain/shared/internal/engine.js";
import { hasEnded, paceOfJob } from "../model/job-pace.js";
import { isSamePhase, workDone } from "../model/jobs.js";
import { isAtMemoryLimit, MAX_MEMORY_BYTES, MEMORY_LIMIT_NOTICE } from "../model/memory-limit.js";
import { basePace, paced, QUICK, SLOW, type SlowStretch, stretchesOf } from "../model/pace.js";
import { ReadingTime } from "../model/reading-time.js";
import {
  DEFAULT_SPEED_LEVEL,
  MAX_FRAME_MS,
  MIN_FRAME_MS,
  nearestSpeedLevel,
  speedOf,
  virtualFor,
} from "../model/speed.js";
import { hasConcurrentRequests, type View } from "../model/view.js";
import { type CallQueue, LONG_CALL_MS } from "./call-queue.js";
import { clock, realClock } from "./clock.js";
import type { Notices } from "./notices.js";
import type { ViewStore } from "./view-store.js";
import type { Progress } from "./worker/contract.js";

/** The real time of a call while playing. It leaves time to draw within an animation frame. */
const FRAME_BUDGET_MS = 9;
/** The real time of a call while seeking. */
const SEEK_BUDGET_MS = 40;
/** The real time of a call while running ahead, when the page is drawn less often. */
const AHEAD_BUDGET_MS = 100;
/** While playing, panels are refreshed this often. */
const PANELS_EVERY_MS = 120;
/** While running ahead, the page is drawn this often. */
const AHEAD_DRAWN_EVERY_MS = 250;
/** A longer seek gets a progress bar. */
const BUSY_AFTER_MS = 200;
/** The limits for the virtual time of a call while running ahead, in microseconds. */
const MIN_STRIDE = 10_000;
const MAX_STRIDE = 320_000;
/** A job counts as stalled if it has finished nothing for this share of the run's time, or for so many microseconds. */
const STALL_SHARE = 1 / 20;
const MAX_STALL = 10_000_000;
/** Playing to a moment becomes faster and faster. After this much real time it has twice its speed. */
const TWICE_AS_FAST_MS = 6_000;
/** The least virtual microseconds for a real millisecond on the way to a moment. A message then travels for a second. */
const MIN_TRANSITION_SPEED = (SLOW / 2) * 1_000;
/**
 * Playing stops this many microseconds after a violation of Figure 3, so that the votes in flight arrive and all
 * leaders show.
 */
const AFTER_VIOLATION = 20_000;

/**
 * Sets the pace of a figure. It gets a whole view in each animation frame, and returns the
 * virtual microseconds to play, or null to leave the pace to the player.
 */
export type PaceController = (view: View) => Micros | null;

/** The speed of playing to a moment, in real milliseconds. */
export interface PlaybackTiming {
  /** Playback speeds up over time. It begins as if it had played for so long. */
  readonly headStartMs?: number;
  /** Automatic speed makes the way last about so long at least, unless it is too short to show any motion. */
  readonly minMs?: number;
}

/** Starts playback, unless the user has paused, stepped or gone to another moment since it was deferred. */
export interface DeferredPlayback {
  play(): void;
  playTo(at: Micros, step?: number): void;
}

export class Player {
  playing = false;
  paceController: PaceController | null = null;
  /** Whether the run slows down by itself where something happens. Else it has a fixed speed. */
  auto = true;
  /** The speed, as a position of the speed slider; 0 is the slowest. */
  speedLevel = DEFAULT_SPEED_LEVEL;
  /** The time of the newest request to seek. */
  #seekingTo: number | null = null;
  #animationFrame = 0;
  /** How often the user has stopped playback. */
  #pauses = 0;
  /** The moment at which playing stops. */
  #target: { at: Micros; step: number | undefined; since: number; maxPace?: number } | null = null;
  /** Whether playing has met a job that had not ended. It rests at the end of that job. */
  #awaitsJob = false;
  /** Whether Figure 3 held in the last animation frame of this playback. */
  #wasSafe = false;
  readonly #reading = new ReadingTime();
  #lastTick = 0;
  #panelsRefreshedAt = 0;
  #lastRefresh: Promise<void> = Promise.resolve();

  /** `followed` returns further stretches of time in which automatic speed is slow, besides those around marks. */
  constructor(
    private readonly queue: CallQueue,
    private readonly store: ViewStore,
    private readonly notices: Notices,
    private readonly followed: (view: View) => SlowStretch[],
    private readonly changed: () => void,
  ) {}

  /** Starts playback: the run advances in animation frames until it is paused. Does nothing in a run by hand. */
  play(): void {
    if (this.playing || this.#isByHand) return;
    this.playing = true;
    this.#awaitsJob = false;
    this.#wasSafe = !this.store.view?.frame.worst?.isInFigure3;
    this.notices.dropInfo();
    this.#lastTick = clock.now();
    this.#animationFrame = clock.requestFrame(this.#onAnimationFrame);
    this.changed();
  }

  /** Plays to a moment and pauses there. */
  playTo(at: Micros, step?: number, { headStartMs = 0, minMs }: PlaybackTiming = {}): void {
    const distance = at - (this.store.view?.now ?? 0);
    const maxPace = minMs && Math.max(distance / minMs, MIN_TRANSITION_SPEED);
    this.#target = { at, step, since: clock.now() - headStartMs, maxPace };
    this.play();
  }

  /** Whether only the visitor moves the run. A story and a figure still play the moves that they have recorded. */
  get #isByHand(): boolean {
    return Boolean(this.store.view?.frame.byHand) && !this.#target && !this.paceController;
  }

  /** Whether the run is playing without a target moment at which it stops. */
  get playsOn(): boolean {
    return this.playing && this.#target === null;
  }

  /** Pauses, and jumps to the target moment of `playTo`, if there is one. Resolves when the view shows the moment. */
  async arrive(): Promise<void> {
    const target = this.#target;
    this.autoPause();
    if (target) await this.seek(target.at, target.step);
    // The last frame of playback may have paused already, with its seek to the target still in the queue.
    else await this.queue.settled();
  }

  /** Returns a way to play after an `await`. Call this before the first one, when the user asks for the work. */
  deferPlayback(): DeferredPlayback {
    const pausesBefore = this.#pauses;
    const isWanted = () => this.#pauses === pausesBefore;
    return {
      play: () => {
        if (isWanted()) this.play();
      },
      playTo: (at, step) => {
        if (isWanted()) this.playTo(at, step);
      },
    };
  }

  /** Stops playback for the user, which also cancels all deferred playback. */
  pause(): void {
    this.#pauses++;
    this.autoPause();
  }

  /**
   * Stops playback for a reason of the page's own, such as the end of a job. It forgets the target of `playTo`, and
   * refreshes the panels for the moment reached.
   */
  autoPause(): void {
    this.#target = null;
    if (!this.playing) return;
    this.halt();
    this.changed();
    void this.refresh();
  }

  /** Stops playback without redrawing the page. */
  halt(): void {
    this.playing = false;
    clock.cancelFrame(this.#animationFrame);
  }

  setSpeed(speedLevel: number): void {
    this.auto = false;
    this.speedLevel = speedLevel;
    this.changed();
  }

  /**
   * Switches automatic speed on or off. Automatic speed slows down near notable events. Without it, the current speed
   * is kept.
   */
  setAuto(auto: boolean): void {
    this.auto = auto;
    this.changed();
  }

  /** Returns the virtual microseconds to play in `realMs`. At automatic speed it also moves the speed slider. */
  #virtualTimeFor(realMs: number, view: View): number {
    // Among many concurrent requests no single event is worth slowing down for.
    const isSteady = hasConcurrentRequests(view.frame);
    if (this.auto && isSteady) this.speedLevel = nearestSpeedLevel(QUICK);
    if (!this.auto || isSteady) return virtualFor(realMs, this.speedLevel);
    const job = paceOfJob(view);
    const stretches = [...stretchesOf(view, job !== null), ...this.followed(view), ...(job?.stretches ?? [])];
    // Playback slows down near each of the stretches, and also near the target.
    const target = this.#target;
    if (target) stretches.push({ from: target.at, to: target.at });
    const frameMs = Math.min(realMs, MAX_FRAME_MS);
    const usual = paced(view.now, frameMs, stretches, job?.base ?? basePace(view.frame));
    // A story on its way to a target, and a figure, stop for their own sentences.
    const limit =
      target || this.paceController
        ? frameMs * (target?.maxPace ?? Number.POSITIVE_INFINITY)
        : this.#reading.advance(view, frameMs);
    const virtualMicros = Math.min(usual, limit);
    this.speedLevel = nearestSpeedLevel(virtualMicros / frameMs / 1_000);
    return virtualMicros;
  }

  /** Advances the run for one animation frame. `at` is the frame's timestamp in real milliseconds. */
  readonly #onAnimationFrame = (at: number): void => {
    if (!this.playing) return;
    this.#animationFrame = clock.requestFrame(this.#onAnimationFrame);
    if (this.#isSlowMotion && at - this.#lastTick < MIN_FRAME_MS) return;
    // The frame is skipped while the engine has other work.
    if (this.queue.waiting > 0 || this.store.view === null) {
      this.#lastTick = at;
      return;
    }
    // Playback that began before the switch was turned on replays the moves, and ends after the last one.
    const { byHand, moment, end } = this.store.view.frame;
    if (this.#isByHand && !byHand?.redo && moment.step >= end.step) {
      this.autoPause();
      return;
    }
    this.#stopAtViolation(this.store.view);
    const directed = this.paceController?.(this.store.view) ?? null;
    if (directed !== null) {
      this.#lastTick = at;
      const to = this.store.view.now + directed;
      if (directed > 0 && !this.#showWithoutEngine(to, true)) this.#advance(to, true);
      return;
    }
    const target = this.#target;
    if (!target && this.#hasJobJustEnded(this.store.view)) {
      this.autoPause();
      return;
    }
    const speedUp = target ? 1 + ((at - target.since) / TWICE_AS_FAST_MS) ** 2 : 1;
    const virtualMicros = Math.round(this.#virtualTimeFor(Math.max(1, at - this.#lastTick), this.store.view) * speedUp);
    // An event that must be shown slowly may come at any time, so automatic speed goes no further than the page has
    // looked ahead.
    const limit =
      this.auto && !hasConcurrentRequests(this.store.view.frame)
        ? (this.store.view.ahead?.until ?? this.store.view.now)
        : Number.POSITIVE_INFINITY;
    const to = Math.min(this.store.view.now + virtualMicros, limit);
    this.#lastTick = at;
    if (target && to >= target.at) {
      this.autoPause();
      void this.seek(target.at, target.step);
      return;
    }
    const withPanels = at - this.#panelsRefreshedAt >= PANELS_EVERY_MS;
    if (this.#showWithoutEngine(to, withPanels)) return;
    this.#advance(to, this.#panelsAreDue(at));
  };

  /** Whether half of the screen's frames are enough. A director chooses its own rate, and under load the engine does. */
  get #isSlowMotion(): boolean {
    const { view } = this.store;
    return speedOf(this.speedLevel) < 1 && !this.paceController && !(view && hasConcurrentRequests(view.frame));
  }

  /** Shows the time `to` and returns true, unless the engine has something new to report by then. */
  #showWithoutEngine(to: Micros, withPanels: boolean): boolean {
    const { queue, store } = this;
    if (queue.waiting > 0 || !store.canShow(to) || (withPanels && store.arePanelsStale)) return false;
    queue.pendingSeek = to;
    store.showAt(to);
    return true;
  }

  /** Makes a new violation of Figure 3 the target. A story or a figure stops where it has planned to. */
  #stopAtViolation({ frame: { worst } }: View): void {
    if (worst?.isInFigure3 && this.#wasSafe && !this.paceController)
      this.#target ??= { at: worst.at + AFTER_VIOLATION, step: undefined, since: clock.now() };
    this.#wasSafe = !worst?.isInFigure3;
  }

  /** A run with clients has more to show after a job, unless the job is its picture. */
  #hasJobJustEnded(view: View): boolean {
    if (!view.frame.job || (view.config.clients > 0 && !view.flow)) return false;
    this.#awaitsJob ||= !hasEnded(view);
    return this.#awaitsJob && hasEnded(view);
  }

  #advance(to: Micros, withPanels: boolean): void {
    if (this.#stopsAtMemoryLimit(to)) return;
    const usualBudget = this.#isSlowMotion ? 2 * FRAME_BUDGET_MS : FRAME_BUDGET_MS;
    // Under load the engine is the limit, and drawing more often would only slow the run down.
    const { view } = this.store;
    const budget = clock.frameBudget(view && hasConcurrentRequests(view.frame) ? SEEK_BUDGET_MS : usualBudget);
    // This seek passes the time shown anyway.
    this.queue.pendingSeek = null;
    void this.queue.exclusive("running", () => this.#runTowards(to, budget, withPanels ? "all" : "picture"));
  }

  /** Runs forward for at most `budgetMs`, unless the engine has to replay the run. Returns true if it has arrived. */
  async #runTowards(to: Micros, budgetMs: number, draws: "all" | "picture" | "nothing"): Promise<boolean> {
    const before = this.store.view?.frame.moment.step ?? 0;
    const answer = await this.queue.engine.call(
      (host) => host.seek(to, undefined, budgetMs, this.store.request(draws === "all")),
      this.queue.timeout,
    );
    const now = answer.done ? to : answer.frame.moment.at;
    if (draws === "nothing") this.store.takeUnseen(answer, now);
    else this.store.take(answer, now);
    if (answer.done || answer.frame.moment.step >= before) return answer.done;

    // The checkers need an entry that they have forgotten, so the engine has gone back to the beginning.
    const wasSafe = this.#wasSafe;
    await this.seekNow(to, undefined, "Checking the run from its start");
    this.#wasSafe = wasSafe;
    if (this.queue.cancelled) this.autoPause();
    return !this.queue.cancelled;
  }

  /**
   * Returns true, and pauses with a notice, if the memory limit forbids going on to a moment. A moment with a `step`
   * was reached before, so it is always allowed: a saved run must open whole.
   */
  #stopsAtMemoryLimit(at: Micros, step?: number): boolean {
    const { view } = this.store;
    if (!view || step !== undefined || at <= view.now || !isAtMemoryLimit(view)) return false;
    this.autoPause();
    this.notices.showWhile(MEMORY_LIMIT_NOTICE, isAtMemoryLimit);
    return true;
  }

  /** Takes one step. By hand, it redoes one move. */
  step(): Promise<void> {
    this.pause();
    return this.queue.exclusive("stepping", async () => {
      if (this.#isByHand) return this.#seekMove("redo");
      // The view keeps the nodes as they were before this step, and `undefined` shows the time of the step itself.
      const before = this.store.view?.frame.nodes ?? null;
      this.store.take(
        await this.queue.after((run) => run.step(), this.store.request(true), this.queue.timeout),
        undefined,
        before,
      );
    });
  }

  /** Takes one step back. By hand, it undoes one move. */
  stepBack(): Promise<void> {
    this.pause();
    return this.queue.exclusive("stepping back", async () => {
      if (this.#isByHand) return this.#seekMove("undo");
      const answer = await this.queue.after((run) => run.stepBack(), this.store.request(true), LONG_CALL_MS);
      // With `before` the headline tells this step. The nodes before it are not known, so nothing is marked as changed.
      this.store.take(answer, undefined, answer.frame.nodes);
    });
  }

  async #seekMove(direction: "undo" | "redo"): Promise<void> {
    const moment = this.store.view?.frame.byHand?.[direction];
    if (moment) await this.seekNow(moment.at, moment.step, "Seeking");
  }

  goTo(at: Micros, step?: number): void {
    this.pause();
    void this.seek(at, step);
  }

  /**
   * Goes to a moment of this branch. A request without `step` is skipped if a newer request for another time is
   * waiting.
   */
  seek(at: Micros, step?: number): Promise<void> {
    this.#seekingTo = at;
    return this.queue.exclusive("seeking", async () => {
      if (step === undefined && this.#seekingTo !== at) return;
      await this.seekNow(at, step, "Seeking");
    });
  }

  /**
   * Within a task of the queue: goes to a moment. If that takes long, it shows a progress bar named `label`, and the user can
   * cancel.
   */
  async seekNow(at: Micros, step: number | undefined, label: string): Promise<void> {
    this.queue.cancelled = false;
    // A jump past a violation must not be pulled back to it.
    this.#wasSafe = false;
    const started = realClock.now();
    const showProgress = ({ fraction }: Progress) => {
      if (realClock.now() - started > BUSY_AFTER_MS) this.notices.setBusy({ label, fraction });
    };

    let unseenMs = 0;
    while (!this.#stopsAtMemoryLimit(at, step)) {
      if (unseenMs > 0) await this.#seekUnseen(at, step, unseenMs, showProgress);
      const answer = await this.queue.engine.call((host) => {
        const request = this.store.request(true);
        return this.queue.cancelled ? host.read(request) : host.seek(at, step, SEEK_BUDGET_MS, request);
      }, LONG_CALL_MS);
      const hasArrived = answer.done && !this.queue.cancelled;
      this.store.take(answer, hasArrived ? Math.max(at, answer.frame.moment.at) : undefined);
      if (answer.done || this.queue.cancelled) break;

      showProgress(answer);
      // A longer run takes longer to draw, so it is drawn only whenever the seek has lasted twice as long.
      unseenMs = realClock.now() - started;
    }
    this.notices.setBusy(null);
  }

  /** Moves the engine, but not the view, towards a moment for about `ms`. It stops early if the view must be checked. */
  async #seekUnseen(at: Micros, step: number | undefined, ms: number, report: (progress: Progress) => void) {
    const until = realClock.now() + ms;
    while (realClock.now() < until && !this.queue.cancelled) {
      const progress = await this.queue.engine.call((host) => host.seekUnseen(at, step, AHEAD_BUDGET_MS), LONG_CALL_MS);
      if (progress.done || progress.memoryBytes >= MAX_MEMORY_BYTES) return;
      report(progress);
    }
  }

  /**
   * Moves towards a moment for at most `budgetMs` of real time. Returns true if it has arrived. Rejects at the memory
   * limit, so that the caller does not try again for ever.
   */
  seekWithin(
    label: string,
    budgetMs: number,
    at: Micros,
    step: number | undefined,
    withPanels: boolean,
  ): Promise<boolean> {
    if (this.playing && step === undefined && this.#showWithoutEngine(at, withPanels)) return Promise.resolve(true);
    return this.queue.exclusive(label, async () => {
      if (this.#stopsAtMemoryLimit(at, step)) throw new Error(MEMORY_LIMIT_NOTICE);
      const answer = await this.queue.engine.call(
        (host) => host.seek(at, step, budgetMs, this.store.request(withPanels)),
        LONG_CALL_MS,
      );
      this.store.take(answer, answer.done ? at : answer.frame.moment.at);
      return answer.done;
    });
  }

  /**
   * Pauses playback, then runs as fast as possible until `goal` holds, for at most `within` microseconds of virtual
   * time. It can be cancelled. The progress bar shows `label` and the result of `progress`, from 0 to 1.
   *
   * A view of a job costs more the more tasks it has. With `byPhase`, `goal` gets one only now and then, and when the job
   * enters another phase or stalls.
   */
  runUntil(
    label: string,
    goal: (view: View) => boolean,
    within: Micros,
    progress: (view: View) => number,
    { byPhase = false } = {},
  ): Promise<void> {
    this.autoPause();
    return this.queue.exclusive("running ahead", async () => {
      this.queue.cancelled = false;
      const end = (this.store.view?.now ?? 0) + within;
      let stride = MIN_STRIDE;
      let drawnAt = Number.NEGATIVE_INFINITY;
      while (this.store.view !== null && !goal(this.store.view) && this.store.view.now < end && !this.queue.cancelled) {
        let to: Micros = Math.min(end, this.store.view.now + stride);
        if (this.#stopsAtMemoryLimit(to)) break;
        const drawingIsDue = () => realClock.now() - drawnAt >= AHEAD_DRAWN_EVERY_MS;
        if (byPhase) to = await this.#skipWithinPhase(to, stride, end, drawingIsDue);
        const isDrawn = drawingIsDue();
        const hasArrived = await this.#runTowards(to, AHEAD_BUDGET_MS, isDrawn ? "all" : "nothing");
        // Longer strides need fewer calls; shorter ones stop nearer to the goal.
        stride = hasArrived ? Math.min(MAX_STRIDE, stride * 2) : Math.max(MIN_STRIDE, stride / 2);
        if (!isDrawn) continue;
        this.notices.setBusy({ label, fraction: progress(this.store.view) });
        drawnAt = realClock.now();
      }
      this.notices.setBusy(null);
      const { now } = this.store.view ?? { now: 0 };
      this.store.take(
        await this.queue.engine.call((host) => host.read(this.store.request(true)), this.queue.timeout),
        now,
      );
    });
  }

  /**
   * Moves the engine, but not the view, to the time `to`, and then in strides until the job enters another phase or
   * stalls. Returns the time to go to next, which is at most `end`.
   */
  async #skipWithinPhase(to: Micros, stride: Micros, end: Micros, mustStop: () => boolean): Promise<Micros> {
    const { queue } = this;
    const readProgress = () => queue.engine.call((host) => host.jobs.progress(), queue.timeout);
    let before = await readProgress();
    let advancedAt = to - stride;
    for (let at = to; ; at = Math.min(end, at + stride)) {
      if (at >= end || queue.cancelled || mustStop()) return at;
      const { done } = await queue.engine.call(
        (host) => host.seekUnseen(at, undefined, AHEAD_BUDGET_MS),
        queue.timeout,
      );
      const after = await readProgress();
      if (!done || !before || !after || !isSamePhase(before, after)) return at;

      if (workDone(after) > workDone(before)) advancedAt = at;
      else if (at - advancedAt >= Math.min(at * STALL_SHARE, MAX_STALL)) return at;
      before = after;
    }
  }

  /** Fetches the data of all panels for the moment shown, and updates the view. */
  refresh(): Promise<void> {
    // Panels may ask in every frame of a long replay. One refresh after it serves them all.
    if (this.queue.lastWaiting === this.#lastRefresh) return this.#lastRefresh;
    this.#lastRefresh = this.queue.exclusive("looking", async () => {
      const { view } = this.store;
      if (view === null) return;
      this.store.take(
        await this.queue.engine.call((host) => host.read(this.store.request(true)), this.queue.timeout),
        view.now,
        view.before,
      );
    });
    return this.#lastRefresh;
  }

  /** Returns true, and records a refresh, if the panels are to be refreshed at the real time `at`. */
  #panelsAreDue(at: number): boolean {
    if (at - this.#panelsRefreshedAt < PANELS_EVERY_MS) return false;
    this.#panelsRefreshedAt = at;
    return true;
  }
}
