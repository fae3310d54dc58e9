// Each part of the page declares what it needs, and the connection asks the engine for that and no more.

import type { ReactiveController } from "lit";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Connection } from "../src/engine/connection.js";
import type { Need } from "../src/engine/needs.js";
import { ViewStore } from "../src/engine/view-store.js";
import { ShownNeed } from "../src/ui/shown-need.js";
import { advance, connectTo, viewOf } from "./connection.js";

/** Stands for an element that is in the page. */
function panel(connection: Connection, need: Need) {
  const host = {
    connection,
    isConnected: true,
    addController(_: ReactiveController) {},
    removeController() {},
    requestUpdate() {},
    updateComplete: Promise.resolve(true),
  };
  const controller = new ShownNeed(host, need);
  const open = () => {
    host.isConnected = true;
    controller.hostConnected();
  };
  const close = () => {
    host.isConnected = false;
    controller.hostDisconnected();
  };
  open();
  return { open, close, declare: (next: Need) => controller.declare(next) };
}

/** Returns a connection whose run has had ten puts. */
async function afterPuts(): Promise<Connection> {
  const connection = await connectTo("kv");
  const client = viewOf(connection).frame.nodes.find(({ kind }) => kind === "client")?.id ?? 0;
  for (const key of "abcdefghij") {
    await connection.act({ do: "put", client, key, value: "1" });
    await advance(connection, 300_000);
  }
  return connection;
}

/** Waits for the refreshes that the connection has begun by itself. */
const answered = (connection: Connection) => connection.arrive();

function spyOnAnswers() {
  const take = vi.spyOn(ViewStore.prototype, "take");
  onTestFinished(() => take.mockRestore());
  return () => take.mock.calls.map(([answer]) => answer);
}

test("a panel gets its data while it is open, and only then", async () => {
  const connection = await afterPuts();
  const stores = panel(connection, { machines: { keys: 3 } });
  await answered(connection);
  expect(viewOf(connection).machines[0]?.keys).toHaveLength(3);

  stores.close();
  stores.declare({ machines: { keys: 2 } });
  await advance(connection, 1_000);
  expect(viewOf(connection).machines).toEqual([]);

  stores.open();
  await answered(connection);
  expect(viewOf(connection).machines[0]?.keys).toHaveLength(2);
});

test("two needs merge, and each outlasts the other", async () => {
  const connection = await afterPuts();
  const picture = panel(connection, { operations: 7, machines: { keys: 3 } });
  panel(connection, { operations: 2, storeSearch: { keys: 9, prefix: "j" } });
  await answered(connection);
  expect(viewOf(connection).operations).toHaveLength(7);
  expect(viewOf(connection).machines[0]?.keys).toHaveLength(3);
  expect(viewOf(connection).storeSearch?.[0]?.keys).toMatchObject([{ key: "j" }]);

  picture.close();
  await advance(connection, 1_000);
  expect(viewOf(connection).operations).toHaveLength(2);
  expect(viewOf(connection).storeSearch?.[0]?.keys).toMatchObject([{ key: "j" }]);
});

test("the logs are shown where the last part wants them, until that part closes", async () => {
  const connection = await afterPuts();
  const first = panel(connection, { logsFrom: 2 });
  const second = panel(connection, { logsFrom: 5 });
  await answered(connection);
  expect(viewOf(connection).logs).toMatchObject({ from: 5, followsEnd: false });

  second.close();
  await answered(connection);
  expect(viewOf(connection).logs.from).toBe(2);

  first.close();
  await answered(connection);
  expect(viewOf(connection).logs.followsEnd).toBe(true);
});

test("a reply to an earlier need neither brings that need back nor hides a newer one", async () => {
  const connection = await afterPuts();
  const { request: ask } = ViewStore.prototype;
  const old = panel(connection, { operations: 7, logsFrom: 2 });
  const asking = vi.spyOn(ViewStore.prototype, "request").mockImplementationOnce(function (this: ViewStore, whole) {
    const request = ask.call(this, whole);
    old.close();
    panel(connection, { machines: { keys: 1 } });
    return request;
  });
  onTestFinished(() => asking.mockRestore());

  await answered(connection);
  expect(viewOf(connection).logs.from).toBe(2);
  await answered(connection);
  expect(viewOf(connection)).toMatchObject({ operations: [], logs: { followsEnd: true } });
  expect(viewOf(connection).machines[0]?.keys).toHaveLength(1);
});

test("a need that the view already meets costs no call", async () => {
  const connection = await afterPuts();
  panel(connection, { operations: 7 });
  await answered(connection);

  const answers = spyOnAnswers();
  panel(connection, { operations: 3 }).close();
  await answered(connection);
  expect(answers()).toEqual([]);
});

test("a query cannot be assigned", async () => {
  const connection = await connectTo("kv");
  expect(() => {
    // @ts-expect-error: its fields are read-only.
    connection.needed.flow = true;
  }).toThrow(TypeError);
});

test("descriptions and the configuration are sent once, and the view still follows the run", async () => {
  const connection = await connectTo("raft");
  const before = viewOf(connection);
  const answers = spyOnAnswers();
  await connection.act({ do: "rule", rule: "one-vote-a-term", on: false });
  await advance(connection, 1_000_000);
  await connection.refresh();

  const sent = JSON.stringify(answers());
  const texts = [...before.rules, ...before.checks].map(({ sentence }) => sentence);
  expect(texts.filter((text) => sent.includes(text))).toEqual([]);
  expect(viewOf(connection).config).toBe(before.config);
  expect(viewOf(connection).rules.flatMap(({ name, on }) => (on ? [] : name))).toEqual(["one-vote-a-term"]);

  await connection.seek(0);
  expect(viewOf(connection).rules).toEqual(before.rules);

  await connection.open({ ...before.config, servers: 0, clients: 0, workers: 2 });
  expect(viewOf(connection).config.workers).toBe(2);
  expect(viewOf(connection).checks.every(({ citation }) => citation.startsWith("MapReduce"))).toBe(true);
});

test("an action counts as a change of the run although the configuration is not sent again, and playing does not", async () => {
  const connection = await connectTo("raft");
  const before = viewOf(connection);
  await advance(connection, 300_000);
  expect(viewOf(connection).changes).toBe(before.changes);

  await connection.act({ do: "crash", node: 0 });
  expect(viewOf(connection).config).toBe(before.config);
  expect(viewOf(connection).changes).toBeGreaterThan(before.changes);
});
