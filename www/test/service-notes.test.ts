// What the pictures say about clients and servers, in runs of the real engine.

import { expect, test } from "vitest";
import { sidesOfClients } from "../src/model/partition.js";
import { isNearSnapshot, reachInWords } from "../src/model/service/evidence.js";
import { searchOf } from "../src/model/service/notes.js";
import { advance, connectTo, runUntil, viewOf } from "./connection.js";

test("a client has a side only if the partition gives it one", async () => {
  const connection = await connectTo("kv");
  await connection.act({
    do: "partition",
    groups: [
      [1, 3],
      [0, 2],
    ],
  });
  const { frame } = viewOf(connection);
  expect([...sidesOfClients(frame)]).toEqual([[3, [1]]]);
  expect([3, 4].map((client) => reachInWords(frame, client))).toEqual(["reaches only S2", ""]);
});

test("a search for the leader names each server that was asked in vain, and outlasts the reply", async () => {
  const connection = await connectTo("raft");
  connection.need({}, { askedOperations: 1 });
  const client = 5;
  const search = () =>
    searchOf(viewOf(connection).operations[0], viewOf(connection).frame.leader, viewOf(connection).now);
  await runUntil(connection, ({ frame }) => frame.leader !== null);
  const old = viewOf(connection).frame.leader as number;
  await connection.act({ do: "put", client, key: "x", value: "1" });
  await advance(connection, 500_000);
  expect(search()).toEqual([]);

  await connection.act({ do: "crash", node: old }, { do: "put", client, key: "x", value: "2" });
  expect(search()).toEqual([]);
  while (!viewOf(connection).operations[0]?.committed) await advance(connection, 2_000);
  const { leader } = viewOf(connection).frame;
  await advance(connection, 100_000);
  expect(search()[0]).toMatchObject({ server: old, result: "no answer" });
  expect(search().map(({ result }) => result)).toContain("not the leader");
  expect(search().map(({ server }) => server)).not.toContain(leader);

  const follower = search().find(({ result }) => result === "not the leader")?.server ?? null;
  const afterItsElection = searchOf(viewOf(connection).operations[0], follower, viewOf(connection).now);
  expect(afterItsElection.map(({ server }) => server)).not.toContain(follower);
  await advance(connection, 2_000_000);
  expect(search()).toEqual([]);
});

test("the size of a log matters only near maxraftstate", async () => {
  const connection = await connectTo("kv");
  expect(isNearSnapshot(viewOf(connection).frame)).toBe(false);
  await connection.act({ do: "max-raft-state", bytes: 256 });
  expect(isNearSnapshot(viewOf(connection).frame)).toBe(true);
});
