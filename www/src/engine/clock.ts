// The page's one source of real time: timers, animation frames and readings. The run's virtual time is the engine's.
//
// A test replaces `clock` before the page loads (tests/page/support/test-clock.ts). It can then hold the page still,
// advance it frame by frame, and ask whether any work is pending.

import { imported } from "./load-error.js";

export type Timer = ReturnType<typeof setTimeout>;

export interface Clock {
  /** Returns the milliseconds since the page began to load. */
  now(): number;
  /** Calls `task` after `ms` milliseconds. */
  after(ms: number, task: () => void): Timer;
  cancel(timer: Timer | undefined): void;
  /** Calls `task` in the next frame of an animation, with the time of that frame. The result is never 0. */
  requestFrame(task: (at: number) => void): number;
  cancelFrame(request: number): void;
  /**
   * Calls `task` before the next paint, when the elements have drawn themselves. Unlike `requestFrame`, it needs no
   * time to pass.
   */
  beforePaint(task: () => void): void;
  /**
   * Returns how long the engine may compute for one frame, if `ms` keeps the animation smooth. A held clock waits for
   * the whole frame.
   */
  frameBudget(ms: number): number;
  /**
   * Marks `work` as pending until it settles. `isLong` returns true while the user sees its progress and can act
   * meanwhile.
   */
  track<T>(work: Promise<T>, isLong?: () => boolean): Promise<T>;
}

/**
 * The browser's clock, which no test holds. Use it only to measure or limit real work, as the timeout of an engine call
 * does.
 */
export const realClock: Clock = {
  now: () => performance.now(),
  after: (ms, task) => setTimeout(task, ms),
  cancel: (timer) => clearTimeout(timer),
  requestFrame: (task) => requestAnimationFrame(task),
  cancelFrame: (request) => cancelAnimationFrame(request),
  beforePaint: (task) => void requestAnimationFrame(task),
  frameBudget: (ms) => ms,
  track: (work) => work,
};

const testClock = (globalThis as { splitbrainClock?: Partial<Clock> }).splitbrainClock;

export const clock: Clock = { ...realClock, ...testClock };

/** Marks a dynamic import as pending until it settles. If it fails, the error is a `LoadError` that names the cause. */
export const tracked = <T>(module: Promise<T>): Promise<T> => clock.track(imported(module));

/** Resolves after `ms` milliseconds. With 0 it only lets the browser handle input and paint. */
export const sleep = (ms: number): Promise<void> => new Promise((done) => clock.after(ms, done));

/** Resolves before the next paint, when the elements have drawn themselves. */
export const beforePaint = (): Promise<void> => new Promise((done) => clock.beforePaint(done));

/** Returns the date and time in milliseconds since 1970, for what is stored. */
export const dateNow = (): number => Date.now();
