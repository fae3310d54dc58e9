import { beforeEach, expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { runDraft } from "../src/features/mapreduce/run.js";
import { keepOpen } from "../src/model/load.js";
import { MAX_MEMORY_BYTES, MEMORY_LIMIT_NOTICE } from "../src/model/memory-limit.js";
import { advance, connectTo, viewOf } from "./connection.js";

const memoryBytes = vi.hoisted(() => vi.fn<() => number>());
vi.mock("../src/engine/worker/modules.js", async (original) => ({ ...(await original<object>()), memoryBytes }));
beforeEach(() => void memoryBytes.mockReturnValue(0));

/** Returns a run under load that has just reached the limit. */
async function fullRun(workers = 0): Promise<Connection> {
  const connection = await connectTo("kv");
  await connection.open({ ...viewOf(connection).config, workers });
  await connection.act(keepOpen(viewOf(connection).config.servers, { requests: 2, writes: 1000 }));
  await advance(connection, 200_000);
  memoryBytes.mockReturnValue(MAX_MEMORY_BYTES);
  await connection.refresh();
  return connection;
}

test.for<[string, (connection: Connection) => Promise<unknown>]>([
  ["a seek", (connection) => advance(connection, 1e6)],
  [
    "running ahead",
    (connection) =>
      connection.runUntil(
        "Running",
        () => false,
        1e6,
        () => 0,
      ),
  ],
  [
    "a figure's playback",
    (connection) => expect(connection.seekWithin("playing", 9, 9e6, undefined, true)).rejects.toThrow(),
  ],
])("%s stops at the limit, and says why", async ([, goOn]) => {
  const connection = await fullRun();
  const { end } = viewOf(connection).frame;
  await goOn(connection);
  expect(viewOf(connection).frame.end).toEqual(end);
  expect(connection.notice?.text).toBe(MEMORY_LIMIT_NOTICE);
  expect(connection.playing).toBe(false);
});

test("a run at the limit can be rewound and replayed, and its saved run opens whole", async () => {
  const connection = await fullRun();
  await advance(connection, 1e6);
  const { moment } = viewOf(connection).frame;
  const saved = await connection.savedRun();

  await connection.seek(0);
  expect(connection.notice).toBeNull();
  await connection.seek(moment.at);
  expect(viewOf(connection).frame.moment).toEqual(moment);

  await connection.openSavedRun(saved);
  expect(viewOf(connection).frame).toMatchObject({ moment, mismatch: null });
});

test("the run after a large one gets a new worker, and the run after a small one does not", async () => {
  const connection = await fullRun();
  const startWorker = vi.spyOn(globalThis, "Worker");
  memoryBytes.mockReturnValue(0);
  await connection.open(viewOf(connection).config);
  expect(startWorker).toHaveBeenCalledOnce();
  await connection.open(viewOf(connection).config);
  expect(startWorker).toHaveBeenCalledOnce();
});

test("a job runs to its verdict above the limit", async () => {
  memoryBytes.mockReturnValue(2 * MAX_MEMORY_BYTES);
  const connection = await connectTo("mapreduce");
  await runDraft(connection, { toEnd: true });
  await connection.refresh();
  expect(viewOf(connection).frame.job).toMatchObject({ phase: "done", equal: true });
});

test("workers do not lift the limit from a run under load", async () => {
  const connection = await fullRun(2);
  await advance(connection, 1e6);
  expect(connection.notice?.text).toBe(MEMORY_LIMIT_NOTICE);
});
