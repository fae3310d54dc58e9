// The page's clock: the browser's for a user, and the one that the tests in a browser hold.

import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { FRAME_MS, installClock, type TestClock } from "../../tests/page/support/test-clock.js";

/** Loads the page's module anew, so that it sees the clock that is installed now. */
function pageClock() {
  vi.resetModules();
  return import("../src/engine/clock.js");
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("a user's page runs on the browser's timers, and tracking changes nothing", async () => {
  const { clock } = await pageClock();
  vi.useFakeTimers();
  const fired: string[] = [];
  clock.after(20, () => fired.push("kept"));
  clock.cancel(clock.after(10, () => fired.push("cancelled")));
  vi.advanceTimersByTime(19);
  expect(fired).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(fired).toEqual(["kept"]);

  const work = Promise.resolve();
  expect(clock.track(work)).toBe(work);
  expect(clock.frameBudget(9)).toBe(9);
});

describe("a held clock", () => {
  let held: TestClock;
  let page: Awaited<ReturnType<typeof pageClock>>;

  beforeEach(async () => {
    vi.stubGlobal("top", globalThis.self);
    vi.stubGlobal("requestAnimationFrame", setImmediate);
    // The clock replaces or changes these, so it gets copies.
    vi.stubGlobal("splitbrainClock", undefined);
    vi.stubGlobal("fetch", () => new Promise((done) => setTimeout(done, 20)));
    for (const name of ["Response", "Blob", "ReadableStreamDefaultReader"]) vi.stubGlobal(name, class {});
    installClock({ isHeld: true, frameMs: FRAME_MS });
    held = globalThis.splitbrainClock as TestClock;
    page = await pageClock();
  });

  /** Starts an animation that calls `draw` in every frame. */
  function animate(draw: (at: number) => void) {
    page.clock.requestFrame((at) => {
      animate(draw);
      draw(at);
    });
  }

  test("stands still until it is advanced, and then gives frames of one length", async () => {
    const frames: number[] = [];
    animate((at) => frames.push(at));
    page.clock.cancelFrame(page.clock.requestFrame(() => frames.push(-1)));
    await held.idle();
    expect([page.clock.now(), frames]).toEqual([0, []]);
    await held.advance(3);
    expect([page.clock.now(), frames]).toEqual([300, [100, 200, 300]]);
  });

  test("fires timers in their order and at their time, except a cancelled one", async () => {
    const fired: number[] = [];
    const note = () => fired.push(page.clock.now());
    animate(() => {});
    for (const ms of [150, 30, 250]) page.clock.after(ms, note);
    page.clock.cancel(page.clock.after(40, note));
    await held.advance(2);
    expect(fired).toEqual([30, 150]);
  });

  test("goes straight to the next timer, and no further, while nothing is animated", async () => {
    const fired: number[] = [];
    for (const ms of [4_000, 4_001]) page.clock.after(ms, () => fired.push(ms));
    await held.advance(8);
    expect([page.clock.now(), fired]).toEqual([4_000, [4_000]]);
  });

  test("finishes the work of a frame before the next one begins", async () => {
    const events: string[] = [];
    animate(async (at) => {
      events.push(`frame ${at}`);
      await fetch("");
      events.push("answer");
    });
    await held.advance(2);
    expect(events).toEqual(["frame 100", "answer", "frame 200", "answer"]);
  });

  test("is idle only after a whole chain of downloads, due timers and paints", async () => {
    const steps = [() => fetch(""), () => page.sleep(0), page.beforePaint, () => fetch("")];
    let done = 0;
    void (async () => {
      for (const step of steps) await step().then(() => done++);
    })();
    await held.idle();
    expect([done, page.clock.now()]).toEqual([steps.length, 0]);
  });

  test("is ready during long work, but idle only after it", async () => {
    let finish = () => {};
    const search = new Promise<void>((done) => {
      finish = done;
    });
    void page.clock.track(search, () => true);
    const onIdle = vi.fn();
    const idle = held.idle().then(onIdle);
    expect(await held.ready()).toBe(false);
    expect(onIdle).not.toHaveBeenCalled();
    finish();
    await idle;
    expect(await held.ready()).toBe(true);
  });

  test("passes on the failure of tracked work, which is then no longer pending", async () => {
    await expect(page.tracked(Promise.reject(new Error("offline")))).rejects.toThrow("offline");
    expect(await held.ready()).toBe(true);
  });
});
