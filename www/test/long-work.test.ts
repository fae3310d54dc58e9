// Long seeks and large jobs are drawn seldom, and the view is whole nevertheless. The tests count views, and the real
// clock advances only with the calls to the engine.

import { Playground } from "@splitbrain/shared/internal/engine.js";
import { afterEach, expect, test, vi } from "vitest";
import { realClock } from "../src/engine/clock.js";
import type { Connection } from "../src/engine/connection.js";
import { ViewStore } from "../src/engine/view-store.js";
import { runToEnd } from "../src/features/mapreduce/run.js";
import { advance, connectTo, viewOf } from "./connection.js";

/** The longest stride of running ahead, in microseconds. */
const STRIDE = 320_000;

afterEach(() => void vi.restoreAllMocks());

/** Makes the engine advance by at most 100 virtual ms in each slice of a seek, and calls `afterSlice`. */
function slowDownSeeks(afterSlice: (slices: number) => void = () => {}): void {
  const { seek } = Playground.prototype;
  let slices = 0;
  vi.spyOn(realClock, "now").mockImplementation(() => slices * 50);
  vi.spyOn(Playground.prototype, "seek").mockImplementation(function (this: Playground, at) {
    const to = Math.min(at, this.frame().moment.at + 100_000);
    const progress = seek.call(this, to);
    afterSlice(++slices);
    return { ...progress, done: to === at };
  });
}

const countViews = () => vi.spyOn(ViewStore.prototype, "takeUnseen");
const engineFrame = async (connection: Connection) => {
  const run = Playground.fromScript(await connection.savedRun(), [], false);
  const { at, step } = viewOf(connection).frame.moment;
  run.seek(at, step);
  return run.frame();
};

test("a seek of 300 slices makes a dozen views at most, and misses no mark", async () => {
  const connection = await connectTo("raft");
  const { now, frame } = viewOf(connection);
  await connection.act({ do: "crash", node: frame.leader ?? 0 });
  slowDownSeeks();
  const views = countViews();

  await connection.seek(now + 30_000_000);
  expect(views.mock.calls.length).toBeLessThanOrEqual(12);
  expect(viewOf(connection).now).toBe(now + 30_000_000);

  const { marks } = viewOf(connection);
  await connection.openSavedRun(await connection.savedRun());
  expect(viewOf(connection).marks).toEqual(marks);
});

test("after Cancel the view shows the moment that the engine has reached", async () => {
  const connection = await connectTo("raft");
  const { now } = viewOf(connection);
  slowDownSeeks((slices) => slices === 50 && connection.cancel());

  await connection.seek(now + 30_000_000);
  expect(viewOf(connection).now).toBe(now + 50 * 100_000);
  expect(connection.busy).toBeNull();
});

async function startJob(files: number): Promise<Connection> {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  const inputs = Array.from({ length: files }, (_, file) => ({ name: `${file}.txt`, text: "one short line" }));
  await connection.submit({ app: "word-count", reduceTasks: 2, inputs });
  return connection;
}

test("running a job of a hundred strides to its end makes twenty views at most, and stops in its last stride", async () => {
  vi.spyOn(realClock, "now").mockReturnValue(0);
  const connection = await startJob(700);
  const views = countViews();
  await runToEnd(connection);

  const { frame, flow, now } = viewOf(connection);
  expect(frame.job?.equal).toBe(true);
  expect(now).toBeGreaterThan(100 * STRIDE);
  expect(now - (flow?.job?.doneAt ?? 0)).toBeLessThanOrEqual(STRIDE);
  expect(views.mock.calls.length).toBeLessThanOrEqual(20);
});

test("an answer has only the tasks that have changed, and the view has all, also after going back", async () => {
  const connection = await startJob(60);
  await advance(connection, 1_000_000);
  const views = countViews();

  for (const span of [200_000, 0, -500_000]) {
    await advance(connection, span);
    expect(views.mock.lastCall?.[0].frame.job?.maps).toEqual([]);
    expect(viewOf(connection).frame.job).toEqual((await engineFrame(connection)).job);
  }
  expect(new Set(viewOf(connection).frame.job?.maps.map(({ state }) => state)).size).toBe(3);
});
