// A job by hand, with the page's own buttons and the real engine.

import { expect, test } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import type { Cluster } from "../src/features/mapreduce/cluster.js";
import { attemptLines, attemptsInWords } from "../src/features/mapreduce/flow/attempts.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { jobStateOf } from "../src/features/mapreduce/state.js";
import type { Move } from "../src/model/by-hand.js";
import { boxMoves, jobNodeMoves } from "../src/model/job-moves.js";
import { connectTo, viewOf } from "./connection.js";

async function withJob(cluster: Partial<Cluster> = {}): Promise<Connection> {
  const connection = await connectTo("mapreduce");
  connection.need({}, { flow: true });
  await connection.act({ do: "by-hand", on: true });
  jobStateOf(connection).change({ cluster });
  expect(await runDraft(connection)).toBe(true);
  return connection;
}

function movesIn(connection: Connection, movesOf: typeof boxMoves = boxMoves): Move[] {
  const view = viewOf(connection);
  const nodes = view.frame.nodes.filter(({ kind }) => kind !== "server");
  return nodes.flatMap((node) =>
    movesOf(view, node).flatMap((move) => (move && move.isPossible !== false ? move : [])),
  );
}

async function make(connection: Connection, ...labels: string[]): Promise<void> {
  for (const label of labels) {
    const move = movesIn(connection).find((one) => one.label === label);
    if (!move) throw new Error(`There is no move “${label}”.`);
    await connection.act(move.action);
  }
}

function attemptsAtFirstMap(connection: Connection): string {
  const view = viewOf(connection);
  return attemptsInWords(attemptLines(view, view.flow?.maps[0] ?? null));
}

test("a map that has run twice shows both attempts, and the job ends with the right output", async () => {
  const connection = await withJob();
  await make(connection, "W1: Ask for a task", "Coordinator: Time out map 0", "W2: Ask for a task");
  await make(connection, "W2: Finish map 0", "W1: Finish map 0");
  expect(attemptsAtFirstMap(connection)).toBe("W1 report ignored, W2 committed");

  await runToEnd(connection);
  expect(viewOf(connection).frame.job).toMatchObject({ phase: "done", equal: true });
});

test("the button of a timeout says which older attempts time out too", async () => {
  const connection = await withJob();
  await make(connection, "W2: Ask for a task", "W1: Ask for a task");
  const titles = movesIn(connection).flatMap(({ action, title }) => (action.do === "time-out-task" ? title : []));
  expect(titles).toEqual([
    "Time passes until the coordinator gives up on map 1 on W1. Older attempts time out too: map 0",
    "Time passes until the coordinator gives up on map 0 on W2",
  ]);
});

test("the switch stays on for another cluster, in which a finished map runs again", async () => {
  const connection = await withJob({ mapReduce: "paper" });
  await make(connection, "W1: Ask for a map", "W1: Finish map 0", "W1: Crash", "Coordinator: Time out W1");
  expect(attemptsAtFirstMap(connection)).toBe("W1 output lost, waits for a worker");
});

test.for<Partial<Cluster>>([{}, { mapReduce: "paper" }, { coordinator: "replicated" }])(
  "with %o, the menus offer every move that the engine does, and no other",
  async (cluster) => {
    const connection = await withJob(cluster);
    for (let round = 0; round < 25; round++) {
      const ofJob = movesIn(connection, jobNodeMoves).filter(({ isPossible }) => isPossible);
      const offered = new Set(ofJob.map(({ action }) => JSON.stringify(action)));
      const possible = viewOf(connection).frame.byHand?.jobMoves ?? [];
      expect(offered).toEqual(new Set(possible.map((action) => JSON.stringify(action))));
      const next = possible[(round * 7) % possible.length];
      if (next) await connection.act(next);
    }
  },
);
