import type { Action } from "splitbrain";
import init, { Playground } from "splitbrain/extras";
import { expect, test } from "vitest";
import { Outbox } from "../src/features/key-value/outbox.js";
import { parseLine } from "../src/model/console-command.js";
import { PLACES } from "../src/model/places.js";

await init();

test.each([
  [PLACES.kv.config, 'put g "a b"; cas g "a b" bye; get g', ['put g "a b": ok', 'cas g "a b" bye: ok', "get g: value"]],
  [
    PLACES.shards.config,
    "SET x 1; x=2; DEL x",
    ["get x: missing", "put x 1 at 0: ok", "get x: value", "put x 2 at 1: ok", "get x: value", 'put x "" at 2: ok'],
  ],
])("line %# is carried out in order, with the versions that it needs", async (config, text, transcript) => {
  const run = Playground.open(config);
  const outbox = new Outbox({
    get view() {
      return { opened: 1, config: run.config(), frame: run.frame(), operations: run.operationsWith(9, {}) };
    },
    async act(action: Action) {
      run.act(action);
      return true;
    },
  });
  run.runUntil(1_000_000, 10_000);
  const client = run.frame().nodes.find(({ name }) => /^[CU]1$/.test(name))?.id ?? 0;
  const line = parseLine(text, [], run.config().service);
  await outbox.send("requests" in line ? line.requests.map(({ operation }) => ({ client, operation })) : []);
  for (let at = 1_020_000; at < 3_000_000; at += 20_000) {
    run.runUntil(at, 10_000);
    await outbox.flush();
  }
  expect(
    run
      .operationsWith(9, {})
      .map((way) => `${way.text}: ${way.returned?.kind}`)
      .reverse(),
  ).toEqual(transcript);
});

test.each([
  ["a lesson's task", () => Promise.resolve(false)],
  ["the engine", () => Promise.reject(new Error("refused"))],
])("an operation that %s refuses is dropped, with the later ones of its client", async (_, act) => {
  const run = Playground.open(PLACES.kv.config);
  const outbox = new Outbox({ view: { opened: 1, config: run.config(), frame: run.frame(), operations: [] }, act });
  const client = run.frame().nodes.findIndex(({ name }) => name === "C1");

  const isSent = await outbox.send([
    { client, operation: { do: "get", key: "x" } },
    { client, operation: { do: "get", key: "y" } },
  ]);
  expect(isSent).toBe(false);
  expect(outbox.unsent).toEqual([]);
  expect(outbox.lastSent).toBeNull();
});
