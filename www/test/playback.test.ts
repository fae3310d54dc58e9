// Playback with the real engine, on a screen with 60 frames a second.

import { Playground } from "@splitbrain/shared/internal/engine.js";
import { savedMoment } from "@splitbrain/shared/saved-run.js";
import { expect, onTestFinished, test, vi } from "vitest";
import { clock } from "../src/engine/clock.js";
import type { Connection } from "../src/engine/connection.js";
import { Engine } from "../src/engine/watchdog.js";
import { runDraft } from "../src/features/mapreduce/run.js";
import { travelled } from "../src/model/geometry/flight.js";
import { DEFAULT_MIX, startLoad } from "../src/model/load.js";
import { PLACES } from "../src/model/places.js";
import { nearestSpeedLevel } from "../src/model/speed.js";
import { isSameAnswer, type View } from "../src/model/view.js";
import { advance, connect, connectTo, viewOf } from "./connection.js";
import { mockFrames } from "./frames.js";

const drawFrameAfter = mockFrames();
const calls = vi.spyOn(Engine.prototype, "call");

async function answered(connection: Connection): Promise<void> {
  while (!connection.isIdle) await new Promise((done) => setTimeout(done));
}

/** Plays for some frames of the screen, and returns the views that were shown. */
async function play(connection: Connection, frames: number, speed = 1 / 10): Promise<View[]> {
  await answered(connection);
  connection.setSpeed(nearestSpeedLevel(speed));
  connection.play();
  const shown: View[] = [];
  for (let frame = 0; frame < frames; frame++) {
    const before = connection.view;
    drawFrameAfter(1_000 / 60);
    await answered(connection);
    if (connection.view !== before) shown.push(viewOf(connection));
  }
  return shown;
}

/** Plays until the page shows a later time than the engine's, and returns that time. */
async function playPastEngine(connection: Connection): Promise<number> {
  for (let tries = 0; tries < 100; tries++) {
    const before = connection.view;
    const [view] = await play(connection, 2);
    if (view && isSameAnswer(before, view)) return view.now;
  }
  throw new Error("Every frame has called the engine.");
}

test("slow motion has 30 frames a second at its full speed, and real time has all frames", async () => {
  const connection = await connectTo("raft");
  const start = viewOf(connection).now;
  expect(await play(connection, 60)).toHaveLength(30);
  expect(viewOf(connection).now - start).toBeCloseTo(100_000, -2);
  expect(await play(connection, 60, 1)).toHaveLength(60);
});

test("`arrive` waits for the target, also when the last frame has just paused", async () => {
  const connection = await connectTo("raft");
  await answered(connection);
  const target = viewOf(connection).now + 1_000;
  connection.setSpeed(nearestSpeedLevel(1));
  connection.playTo(target);
  drawFrameAfter(1_000 / 60);
  expect(connection.playing).toBe(false);

  await connection.arrive();
  expect(viewOf(connection).now).toBe(target);
});

test("between two steps the engine is called only when a panel asks for other data", async () => {
  const connection = await connectTo("kv");
  await advance(connection, 60_000);
  calls.mockClear();
  expect(await play(connection, 60, 1 / 1000)).toHaveLength(30);
  expect(calls).not.toHaveBeenCalled();

  connection.need({}, { machines: { keys: 1 }, canWait: true });
  await play(connection, 60, 1 / 1000);
  expect(calls).toHaveBeenCalledOnce();
  expect(viewOf(connection).machines).not.toEqual([]);
});

test.for(["kv", "mapreduce"] as const)(
  "each frame of %s is the engine's, also with recorded actions",
  async (place) => {
    const connection = await connectTo(place);
    if (place === "mapreduce") await runDraft(connection);
    connection.need({}, { flow: true });
    const start = viewOf(connection).now;
    await advance(connection, 61_234);
    await connection.act({ do: "crash", node: 2 });
    await connection.seek(start);

    const shown = await play(connection, 240);
    connection.pause();
    const drawn = ({ frame: { moment, nodes, flights }, flow, now }: View) => {
      // `progress` is that of the engine's answer. Between two answers the page places a message itself.
      const placed = flights.map((flight) => ({ ...flight, progress: travelled(flight, now) }));
      return [moment, nodes, placed, flow?.maps];
    };
    for (const view of shown) {
      await connection.seek(view.now);
      expect(drawn(view)).toEqual(drawn(viewOf(connection)));
    }
  },
);

test("the panels get the last step before a quiet time", async () => {
  const connection = await connectTo("raft");
  const shown = await play(connection, 240);
  const quiet = shown.filter(({ frame }, i) => frame.moment.step === shown[i - 5]?.frame.moment.step);
  expect(quiet).not.toEqual([]);
  for (const { steps, frame } of quiet) expect(steps.at(-1)?.number).toBe(frame.moment.step);
});

test("an action, a save, a reload and a pause happen at the time shown", async () => {
  const connection = await connectTo("raft");
  const actedAt = await playPastEngine(connection);
  await connection.act({ do: "crash", node: 0 });
  expect(viewOf(connection).steps.at(-1)?.at).toBe(actedAt);

  const savedAt = await playPastEngine(connection);
  expect(connection.suspend()?.at).toBe(savedAt);
  expect(savedMoment(await connection.savedRun())?.at).toBe(savedAt);

  const pausedAt = await playPastEngine(connection);
  connection.pause();
  await answered(connection);
  expect(viewOf(connection).frame.moment.at).toBe(pausedAt);
});

test("the headline follows the time in a cluster without any event", async () => {
  const connection = await connectTo("raft");
  for (const { id } of viewOf(connection).frame.nodes) await connection.act({ do: "crash", node: id });
  await advance(connection, 10_000_000);
  const { headline } = viewOf(connection).frame;
  await play(connection, 120, 1);
  expect(viewOf(connection).frame.headline).not.toBe(headline);
});

test("MapReduce plays only once it has a job", async () => {
  const connection = connect();
  await connection.start(PLACES.mapreduce.config);
  expect(connection.playing).toBe(false);
  await runDraft(connection);
  expect(connection.playing).toBe(true);
});

/** Returns a connection at the step before the checkers need an entry that they have forgotten. */
async function beforeReplay(): Promise<Connection> {
  const connection = connect();
  await connection.start({ ...PLACES.kv.config, servers: 3, clients: 2, seed: 42 });
  connection.pause();
  const clients = viewOf(connection).frame.nodes.filter(({ client }) => client);
  await connection.act(...clients.map((client) => startLoad(client, DEFAULT_MIX)));
  await advance(connection, 200_000_000);
  for (const node of [0, 1, 2])
    for (const fault of ["wipe", "restart"] as const) await connection.act({ do: fault, node });

  const run = Playground.fromScript(await connection.savedRun(), [], false);
  const { now, frame } = viewOf(connection);
  run.seek(now, frame.moment.step);
  const { until } = run.ahead(now + 200_000_000);
  expect(until).toBeLessThan(now + 200_000_000);
  await connection.seek(until - 1);
  return connection;
}

test("automatic speed plays through the replay for a forgotten entry, which keeps its budget", async () => {
  const connection = await beforeReplay();
  const start = viewOf(connection).now;
  vi.mocked(clock.frameBudget).mockReturnValue(0);
  onTestFinished(() => void vi.mocked(clock.frameBudget).mockReturnValue(10_000));
  calls.mockClear();

  connection.setAuto(true);
  connection.play();
  for (let frame = 0; frame < 20; frame++) {
    drawFrameAfter(1_000 / 60);
    await answered(connection);
  }
  const answers = await Promise.all(calls.mock.results.map(({ value }) => value));
  expect(answers.some((answer) => answer?.frame?.moment.at < start / 2)).toBe(true);
  expect(viewOf(connection).now).toBeGreaterThan(start + 1);
  expect(connection.playing).toBe(true);
});
