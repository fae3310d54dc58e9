// Faults in a job, in the real engine: "Crash a worker" when other clicks come just before or after it, and a crash of
// the coordinator.

import { expect, test } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { attemptLines } from "../src/features/mapreduce/flow/attempts.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { tally } from "../src/features/mapreduce/summary/figures.js";
import { injectWorkerFault } from "../src/features/mapreduce/worker-faults.js";
import { hintOf } from "../src/model/headline.js";
import { advance, connectTo, viewOf } from "./connection.js";

async function connectToJobs(): Promise<Connection> {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  await connection.refresh();
  return connection;
}

const crash = (connection: Connection) => injectWorkerFault("crash-worker", connection);
const crashed = (connection: Connection) => viewOf(connection).frame.nodes.filter(({ status }) => status === "down");

test("a crash just before Run to the end hits a task, and the run stops at the job's end", async () => {
  const connection = await connectToJobs();
  await runDraft(connection);
  await Promise.all([crash(connection), runToEnd(connection)]);

  expect(viewOf(connection).frame.job).toMatchObject({ phase: "done", reissued: 1 });
  expect(connection.playing).toBe(false);
});

test("a crash just after Run to the end does not happen, and the notice says so", async () => {
  const connection = await connectToJobs();
  await runDraft(connection);
  await Promise.all([runToEnd(connection), crash(connection)]);

  expect(crashed(connection)).toEqual([]);
  expect(connection.notice?.text).toContain("The job ended before");
});

test("a crash just after Run waits for that job", async () => {
  const connection = await connectToJobs();
  await Promise.all([runDraft(connection), crash(connection)]);

  expect(crashed(connection)).toHaveLength(1);
  expect(hintOf(viewOf(connection))).toMatch(/waiting for map \d/);
  expect(connection.notice).toBeNull();
  expect(connection.playing).toBe(true);
});

test("a crash that waits for Run does not happen if Run is cancelled", async () => {
  const connection = await connectToJobs();
  const clicks = [runDraft(connection), crash(connection)];
  connection.cancel();
  await Promise.all(clicks);

  expect(crashed(connection)).toEqual([]);
});

test.each([
  { when: "with its job", move: runToEnd },
  { when: "at a rewind to before it", move: (connection: Connection) => connection.seek(1) },
])("the notice that a crash has started a job ends $when", async ({ move }) => {
  const connection = await connectToJobs();
  await crash(connection);
  await connection.refresh();
  expect(connection.notice).not.toBeNull();

  await move(connection);
  expect(connection.notice).toBeNull();
});

test("no task of a job that was lost with its coordinator is shown as assigned or running", async () => {
  const connection = await connectToJobs();
  await runDraft(connection);
  const maps = () => viewOf(connection).flow?.maps ?? [];
  while (tally(maps()).running < 3) await advance(connection, 5_000);
  const node = viewOf(connection).frame.nodes.findIndex(({ kind }) => kind === "coordinator");
  await connection.act({ do: "crash", node }, { do: "restart", node });
  await advance(connection, 3_000_000);

  expect(tally(maps())).toMatchObject({ running: 0, abandoned: 3 });
  const lines = maps().flatMap((task) => attemptLines(viewOf(connection), task));
  expect(lines.map(({ text }) => text)).toEqual(["abandoned", "abandoned", "abandoned"]);
});
