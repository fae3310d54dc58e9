import type { Action, ClientOperation, Config, NodeId } from "@splitbrain/shared/internal/engine.js";
import init, { Playground } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { Outbox } from "../src/features/key-value/outbox.js";
import { parseInput } from "../src/model/console-command.js";
import { PLACES } from "../src/model/places.js";

await init();

/** A service that has a leader, with the outbox of a console. */
class Service {
  readonly run: Playground;
  readonly outbox = new Outbox(this);
  readonly remarks: string[] = [];

  constructor(config: Partial<Config>) {
    this.run = Playground.open(config);
    this.run.runUntil(1_000_000, 10_000);
  }

  get view() {
    const { run } = this;
    return { opened: 1, config: run.config(), frame: run.frame(), operations: run.operationsWith(20, {}) };
  }

  /** The operations, oldest first. */
  get operations(): ClientOperation[] {
    return this.view.operations.reverse();
  }

  async act(action: Action): Promise<boolean> {
    this.run.act(action);
    return true;
  }

  remark(text: string): void {
    this.remarks.push(text);
  }

  /** Without a name, returns the first client or user. */
  idOf(name?: string): NodeId {
    return this.run.frame().nodes.findIndex((node) => (name ? node.name === name : /^[CU]1$/.test(node.name)));
  }

  async type(text: string): Promise<void> {
    const line = parseInput(text, ["C1", "C2", "U1", "U2"], this.run.config().service);
    if (!("requests" in line)) throw new Error(`“${text}” has no requests.`);
    await this.outbox.send(line.requests.map(({ client, operation }) => ({ client: this.idOf(client), operation })));
  }

  /** Plays two seconds, and flushes the outbox often, as the console does. */
  async play(): Promise<void> {
    const start = this.run.frame().moment.at;
    for (let at = start; at < start + 2_000_000; at += 5_000) {
      this.run.runUntil(at, 10_000);
      await this.outbox.flush();
    }
  }
}

test.each([
  [PLACES.kv.config, 'put g "a b"; cas g "a b" bye; get g', ['put g "a b": ok', 'cas g "a b" bye: ok', "get g: value"]],
  [
    PLACES.shards.config,
    "SET x 1; x=2; DEL x",
    ["get x: missing", "put x 1 at 0: ok", "get x: value", "put x 2 at 1: ok", "get x: value", 'put x "" at 2: ok'],
  ],
])("line %# is carried out in order, with the versions that it needs", async (config, text, transcript) => {
  const service = new Service(config);
  await service.type(text);
  await service.play();
  expect(service.operations.map((operation) => `${operation.text}: ${operation.returned?.kind}`)).toEqual(transcript);
});

test.each([
  ["a line", PLACES.kv.config, "C1 put y 1; put y 2; C2 get y"],
  ["a block", PLACES.kv.config, "C1 put y 1\nC2 put y 2\nC1 get y"],
  ["a line with locks", { ...PLACES.kv.config, service: "versions" }, "C1 lock l; C2 y=2; C1 unlock l; C2 get y"],
  ["a line of shards", PLACES.shards.config, "U1 put y 1 at 0; put y 2 at 1; U2 get y"],
] as const)("the commands of %s run one after the other, also across clients", async (_, config, text) => {
  const service = new Service(config);
  await service.type(text);
  await service.play();

  const { operations } = service;
  const overlapping = operations
    .slice(1)
    .filter((operation, i) => operation.called.step < (operations[i]?.returned?.step ?? Infinity));
  expect(overlapping).toEqual([]);
  expect(operations.at(-1)).toMatchObject({ text: "get y", returned: { reply: expect.stringMatching(/^2/) } });
});

test("commands that are sent separately overlap", async () => {
  const service = new Service(PLACES.kv.config);
  await service.type("C1 put y 2");
  await service.type("C2 get y");
  expect(service.operations.map(({ returned }) => returned)).toEqual([null, null]);
});

test("a line waits for a paused client", async () => {
  const service = new Service(PLACES.kv.config);
  await service.type("C1 put y 2; C2 get y");
  service.run.act({ do: "pause", node: service.idOf("C1") });
  await service.play();
  expect(service.operations).toMatchObject([{ text: "put y 2", returned: null }]);

  service.run.act({ do: "resume", node: service.idOf("C1") });
  await service.play();
  expect(service.operations.map(({ returned }) => returned?.reply)).toEqual(["ok", "2"]);
});

test.each(["C1", "C2"])("if %s crashes in the middle of a line, a notice names what was not sent", async (name) => {
  const service = new Service(PLACES.kv.config);
  await service.type("C1 put y 2; C2 get y; C1 get z");
  service.run.act({ do: "crash", node: service.idOf(name) });
  await service.play();
  expect(service.remarks).toEqual(["“get y” and 1 later command were not sent."]);
  expect([service.outbox.unsent, service.operations.length]).toEqual([[], 1]);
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
