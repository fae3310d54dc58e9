// A run by hand, with the page's own moves and player, and the real engine.

import type { Flight, Frame } from "@splitbrain/shared/internal/engine.js";
import { expect, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import { listedAs } from "../src/engine/stories.js";
import { openStory } from "../src/features/lessons/contents.js";
import { whyNoServer } from "../src/features/raft/add-server.js";
import {
  DELIVER_ALL,
  DROP_ALL,
  type Move,
  messageMoves,
  pairMoves,
  serverMoves,
  waitingPairs,
} from "../src/model/by-hand.js";
import { drawnFlights } from "../src/model/geometry/queues.js";
import { changedFields, isNewEntry } from "../src/model/last-move.js";
import { connect, connectTo, viewOf } from "./connection.js";
import { rest } from "./demonstrating.js";

const frameOf = (connection: Connection): Frame => viewOf(connection).frame;

function movesIn(frame: Frame): Move[] {
  const servers = frame.nodes.filter(({ kind }) => kind === "server");
  return [
    DELIVER_ALL,
    DROP_ALL,
    ...servers.flatMap((node) => serverMoves(frame, node, true)),
    ...waitingPairs(frame).flatMap(({ between }) => pairMoves(frame, between)),
    ...frame.flights.flatMap((flight) => messageMoves(frame, flight)),
  ];
}

async function make(connection: Connection, ...labels: string[]): Promise<void> {
  for (const label of labels) {
    const move = movesIn(frameOf(connection)).find((one) => one.label === label);
    if (!move) throw new Error(`There is no move “${label}”.`);
    await connection.act(move.action);
  }
}

/** Returns a run by hand in which S1 has won term 1, in two moves. */
async function withLeader(): Promise<Connection> {
  const connection = await connectTo("raft");
  await connection.seek(20_000);
  await connection.act({ do: "by-hand", on: true });
  await make(connection, "S1: Timeout", "Deliver all");
  return connection;
}

test("nothing plays until the switch is turned off", async () => {
  const connection = await withLeader();
  for (const start of [connection.play, () => connection.endNarration(), connection.toggle]) {
    start();
    expect(connection.playing).toBe(false);
  }
  expect(connection.notice?.text).toContain("Turn off “By hand”");

  await connection.act({ do: "by-hand", on: false });
  connection.play();
  expect(connection.playing).toBe(true);
});

test("playback from an earlier moment replays the moves, and stops after the last one", async () => {
  const connection = await withLeader();
  const { step } = frameOf(connection).moment;
  await connection.seek(10_000);
  connection.play();
  await rest(connection, 100, 500);
  expect([connection.playing, frameOf(connection).moment.step]).toEqual([false, step]);
});

test("a step is a whole move, also if the key repeats faster than the engine answers", async () => {
  const connection = await withLeader();
  const { nodes } = frameOf(connection);
  await Promise.all([1, 2, 3].map(connection.stepBack));
  expect(frameOf(connection)).toMatchObject({ leader: null, byHand: { moves: 0, undo: null } });
  await Promise.all([1, 2, 3].map(connection.step));
  expect(frameOf(connection)).toMatchObject({ nodes, byHand: { moves: 2, redo: null } });
});

test("a deposed leader takes a command too, and only the last move is marked", async () => {
  const connection = await withLeader();
  await make(connection, "S2: Timeout");
  expect(changedFields(frameOf(connection), 1)).toContain("currentTerm 1 → 2");

  await make(connection, "Deliver between S2 and S3", "Deliver between S2 and S4", "S2: Command", "S1: Command");
  const { frame, logs } = viewOf(connection);
  expect(logs.rows.flatMap(({ entries }) => entries.map(({ text }) => text))).toEqual(["c7", "c6"]);
  expect([isNewEntry(frame, 0, 1), isNewEntry(frame, 1, 1)]).toEqual([true, false]);
});

test("the engine accepts every move that is offered, and Undo takes it back", async () => {
  const connection = await withLeader();
  await connection.act({ do: "pause", node: 3 }, { do: "transfer", node: 0, to: 1 });
  await make(connection, "Drop all", "S1: End transfer", "S5: Crash", "S1: Heartbeat");
  const before = frameOf(connection);
  for (const { label, action } of movesIn(before)) {
    await connection.act(action);
    await connection.stepBack();
    expect(frameOf(connection).nodes, label).toEqual(before.nodes);
  }
});

test("a pair lists both directions, and the picture gives each message that it draws a place of its own", async () => {
  const connection = await withLeader();
  await make(connection, ...Array<string>(8).fill("S1: Heartbeat"));
  for (let replies = 0; replies < 8; replies++) {
    const frame = frameOf(connection);
    expect(waitingPairs(frame).map(({ flights }) => flights.length)).toEqual([8, 8, 8, 8]);

    const drawn = drawnFlights(frame).filter(({ from, to }) => from === 1 || to === 1);
    const distanceFromLeader = ({ from, legFrom }: Flight): number => (from === 0 ? legFrom : 1000 - legFrom);
    expect(drawn.map(distanceFromLeader).sort()).toEqual([170, 390, 610, 830]);
    await make(connection, "Deliver AppendEntries from S1 to S2");
  }
});

test("moves by hand are not replayed with another server", async () => {
  const connection = await withLeader();
  await make(connection, "S1: Command", "Deliver all");
  expect(whyNoServer(connection, viewOf(connection))).toContain("spare servers");
});

test("a story plays its own moves, and then leaves the run to the reader", async () => {
  vi.stubGlobal("document", { querySelector: () => null });
  const connection = connect();
  const lines = ["title A", "servers 3", "by-hand on", "> Before.", "fire S1 election", "deliver-all", "> After."];
  await openStory(connection, listedAs(lines.join("\n")));
  const isShown = (): boolean | undefined => connection.story?.isShown(viewOf(connection));
  expect(isShown()).toBe(false);

  connection.toggle();
  await rest(connection);
  expect([isShown(), frameOf(connection).leader]).toEqual([true, 0]);
  await connection.stepBack();
  expect([isShown(), frameOf(connection).leader]).toEqual([true, null]);
});
