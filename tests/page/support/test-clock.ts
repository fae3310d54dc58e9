// The clock that a test gives the page in place of www/src/engine/clock.ts. It runs in the page; `held-clock.ts` drives it
// from Node.

import type { Clock, Timer } from "../../../www/src/engine/clock.js";

export interface TestClock extends Partial<Clock> {
  /** Whether all work counts as long, so that a test can act in the middle of it. */
  isSlow: boolean;
  /** Resolves when nothing is pending: no engine call, import, download, due timer or paint. */
  idle(): Promise<void>;
  /** Resolves when nothing but long work is pending. Returns true if there is no long work either. */
  ready(): Promise<boolean>;
  /** Lets so many frames pass, or the time until the next timer if nothing is animated. Ends like `ready`. */
  advance(frames: number): Promise<boolean>;
}

declare global {
  var splitbrainClock: TestClock | undefined;
}

/**
 * The length of a frame in milliseconds. The page counts no frame as longer, so a run needs the fewest frames with this
 * length.
 */
export const FRAME_MS = 100;

/**
 * Installs the clock. Unless `isHeld`, time passes as usual and only the pending work is counted.
 * This is an init script, so it can use nothing outside itself.
 */
export function installClock({ isHeld, frameMs }: { isHeld: boolean; frameMs: number }): void {
  // A test advances only the top frame.
  if (globalThis.top !== globalThis.self) return;

  // ── Pending work ──

  const pending = new Set<{ isLong: () => boolean }>();
  let shortWorkBegun = 0;
  /**
   * Whether the page has requested a frame in real time. A run that plays begins work in each, and is never idle for
   * long.
   */
  let isAnimating = false;
  let onWorkEnded: (() => void)[] = [];

  function track<T>(promise: Promise<T>, showsProgress?: () => boolean): Promise<T> {
    const work = { isLong: () => clock.isSlow || Boolean(showsProgress?.()) };
    pending.add(work);
    if (!work.isLong()) shortWorkBegun++;
    return promise.finally(() => {
      pending.delete(work);
      for (const wake of onWorkEnded) wake();
      onWorkEnded = [];
    });
  }

  /** Tracks the calls of a browser's asynchronous methods. */
  function trackCalls(owner: object, ...names: string[]) {
    for (const name of names) {
      const method = Reflect.get(owner, name);
      Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
        return track(Reflect.apply(method, this, args) as Promise<unknown>);
      });
    }
  }

  const realSleep = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));
  const realFrame = () => new Promise<void>((done) => requestAnimationFrame(() => done()));

  /** Resolves after all microtasks, and so after all updates of Lit's elements. A timer would take 4 ms. */
  const nextTask = () =>
    new Promise<void>((done) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        done();
      };
      port2.postMessage(null);
    });

  async function finishWork(withLong: boolean) {
    await nextTask();
    while ([...pending].some((work) => withLong || !work.isLong())) {
      // Work can also become long, which no event reports.
      await Promise.race([new Promise<void>((wake) => onWorkEnded.push(wake)), realSleep(frameMs)]);
      await nextTask();
    }
  }

  /** Finishes the work, and paints. An element that learns its size in that paint may begin more work. */
  async function finishAndPaint(withLong: boolean) {
    let begunBefore: number;
    do {
      await finishWork(withLong);
      begunBefore = shortWorkBegun;
      isAnimating = false;
      await realFrame();
      await finishWork(withLong);
    } while (shortWorkBegun !== begunBefore && !isAnimating);
  }

  // ── Held time ──

  let now = 0;
  let lastId = 0;
  const timers = new Map<number, { at: number; task: () => void }>();
  const frameTasks = new Map<number, (at: number) => void>();

  function after(ms: number, task: () => void): Timer {
    const id = ++lastId;
    timers.set(id, { at: now + ms, task });
    if (ms <= 0) void track(realSleep(0).then(() => fire(id)));
    return id as unknown as Timer;
  }

  function fire(id: number) {
    const timer = timers.get(id);
    timers.delete(id);
    if (timer) run(timer.task);
  }

  /** An error of a task is the page's uncaught error, as with the browser's timers. */
  function run(task: () => void) {
    try {
      task();
    } catch (error) {
      reportError(error);
    }
  }

  const nextTimer = () => [...timers].sort(([, a], [, b]) => a.at - b.at)[0];

  /** Fires the timers up to `end` in their order, each with the work that it begins. */
  async function passTimeTo(end: number) {
    for (let next = nextTimer(); next && next[1].at <= end; next = nextTimer()) {
      const [id, { at }] = next;
      now = Math.max(now, at);
      fire(id);
      await finishWork(false);
    }
    now = end;
  }

  async function passFrame() {
    await passTimeTo(now + frameMs);
    for (const [id, task] of [...frameTasks]) if (frameTasks.delete(id)) run(() => task(now));
    await finishWork(false);
  }

  /**
   * Keeps all of Lit's elements from updating until the returned function is called. Drawing is most of what a frame
   * costs.
   */
  function postponeDrawing(): () => void {
    let base = globalThis.customElements?.get("sb-workspace")?.prototype;
    while (base && !Object.hasOwn(base, "scheduleUpdate")) base = Object.getPrototypeOf(base);
    if (!base) return () => {};

    const { scheduleUpdate } = base;
    let release = () => {};
    const released = new Promise<void>((done) => {
      release = done;
    });
    base.scheduleUpdate = function () {
      return released.then(() => scheduleUpdate.call(this));
    };
    return () => {
      base.scheduleUpdate = scheduleUpdate;
      release();
    };
  }

  async function advance(frames: number) {
    await finishWork(false);
    const timer = nextTimer();
    if (pending.size > 0 || (frameTasks.size === 0 && !timer)) {
      // The test waits for something that takes real time, so the page's time must not run ahead of that.
      await realSleep(frameMs);
      await passFrame();
    } else if (timer && frameTasks.size === 0) {
      await passTimeTo(timer[1].at);
    } else {
      const draw = postponeDrawing();
      for (let frame = 0; frame < frames && frameTasks.size > 0; frame++) await passFrame();
      draw();
    }
    return clock.ready();
  }

  const heldTime: Partial<Clock> = {
    now: () => now,
    after,
    cancel: (timer) => void timers.delete(Number(timer)),
    requestFrame(task) {
      frameTasks.set(++lastId, task);
      return lastId;
    },
    cancelFrame: (request) => void frameTasks.delete(request),
    // With the usual few milliseconds, a busy machine would get less far in a frame than an idle one.
    frameBudget: () => 5_000,
  };

  const realTime: Partial<Clock> = {
    requestFrame(task) {
      isAnimating = true;
      return requestAnimationFrame(task);
    },
  };

  const clock: TestClock = {
    ...(isHeld ? heldTime : realTime),
    track,
    beforePaint: (task) => void track(realFrame().then(() => run(task))),
    isSlow: false,
    idle: () => finishAndPaint(true),
    ready: () => finishAndPaint(false).then(() => pending.size === 0),
    advance,
  };
  globalThis.splitbrainClock = clock;

  trackCalls(globalThis, "fetch");
  trackCalls(Response.prototype, "arrayBuffer", "blob", "json", "text");
  trackCalls(Blob.prototype, "arrayBuffer", "text");
  trackCalls(ReadableStreamDefaultReader.prototype, "read");
}
