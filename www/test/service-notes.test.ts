// What the pictures say about clients and servers, in runs of the real engine.

import { expect, test } from "vitest";
import { sidesOfClients } from "../src/model/partition.js";
import { reachInWords } from "../src/model/service/evidence.js";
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

test("a search for the leader names each server, counts as the client does, and outlasts the reply", async () => {
  const connection = await connectTo("raft");
  connection.askedOperations = 1;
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
  const { leader, nodes } = viewOf(connection).frame;
  const attempt = nodes[client]?.client?.pending?.attempt;
  await advance(connection, 100_000);
  expect(search()[0]).toMatchObject({ server: old, result: "no answer" });
  expect(search().map(({ result }) => result)).toContain("not the leader");
  expect(search()).toContainEqual({ server: leader, attempt, result: "replied", hasFailed: false });

  expect(searchOf(viewOf(connection).operations[0], old, viewOf(connection).now)).toEqual([]);
  await advance(connection, 2_000_000);
  expect(search()).toEqual([]);
});
