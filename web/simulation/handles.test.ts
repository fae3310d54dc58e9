// What `step` and `act` return, and where the handle of an operation leads.

import type { OperationHandle, StepResult } from "splitbrain";
import { expect, test } from "vitest";
import { type Operation, SECOND, type Simulation, simulate } from "./simulation.js";

const SMALL = { servers: 3, clients: 2, workers: 0 };
const GET = { do: "get", client: "C1", key: "x" } as const;
const put = (value: string) => ({ do: "put", client: "C1", key: "x", value }) as const;

function ask(run: Simulation, operation: Operation): OperationHandle {
  return run.act(operation).operation ?? expect.unreachable("the action has no handle");
}

const stateOf = (run: Simulation, handle: OperationHandle) => run.operation(handle)?.state;

test("a step and an action return their moment and exactly the steps that they took", async () => {
  using run = await simulate(SMALL);
  const calls: (() => StepResult)[] = [
    () => run.step(),
    () => run.act({ do: "link", from: "S1", to: "others", state: "cut" }),
    () => run.act({ do: "heal" }),
    () => run.act({ do: "by-hand", on: true }),
    () => run.act({ do: "fire", node: "S1", timer: "election" }),
    () => run.act({ do: "deliver-all" }),
  ];
  const counts = calls.map((call) => {
    const before = run.frame().moment.step;
    const { steps, operation, ...moment } = call();
    expect(moment).toEqual(run.frame().moment);
    expect(steps).toEqual(run.stepsSince(before));
    expect(operation).toBeNull();
    return steps.length;
  });
  expect(counts.slice(0, 3)).toEqual([1, 4, 1]);
  expect(counts.at(-1)).toBeGreaterThan(4);
});

test("equal operations that wait for each other get their own replies, however many there are", async () => {
  using run = await simulate({ ...SMALL, loss: 50 });
  const gets = Array.from({ length: 200 }, (_, i) => {
    ask(run, put(`${i}`));
    return ask(run, GET);
  });
  expect(gets.map((get) => run.operation(get))).toEqual(
    gets.map(() => ({ state: "queued", id: null, returned: null })),
  );

  run.runFor(200 * SECOND);
  expect(gets.map((get) => run.operation(get)?.returned?.value)).toEqual(gets.map((_, i) => `${i}`));
});

test("the get with which a client takes a lock is not the get that waits behind it", async () => {
  using run = await simulate({ ...SMALL, service: "versions" });
  ask(run, { ...GET, key: "other" });
  run.act({ do: "lock", client: "C1", key: "x" });
  const get = ask(run, GET);
  run.runFor(5 * SECOND);
  expect(run.operation(get)).toMatchObject({ id: { number: 4 }, returned: { kind: "value", version: 1 } });
});

test.each([
  ["a load", "load C1 every 1 ms over 1 keys"],
  ["retries under new numbers", "rule retry-keeps-number off"],
])("an operation's id is that of the records, with %s", async (_, line) => {
  using run = await simulate(SMALL);
  run.do(`${line}\nwait 100 ms`);
  const handles = [ask(run, put("first")), ask(run, put("second"))];
  run.runFor(SECOND);

  const asked = run.operationsWith(0, { asked: 2 }).reverse();
  const expected = asked.map(({ client, incarnation, number, returned }) => ({
    state: "returned",
    id: { client, incarnation, number },
    returned,
  }));
  expect(asked.map(({ text }) => text)).toEqual(["put x first", "put x second"]);
  expect(handles.map((handle) => run.operation(handle))).toEqual(expected);
});

test("a crash abandons only its client's operations, and they never get a later reply", async () => {
  using run = await simulate(SMALL);
  run.untilLeader();
  const [sent, queued, other] = [ask(run, put("1")), ask(run, put("2")), ask(run, { ...GET, client: "C2" })];
  run.do("crash C1\nrestart C1\nwait 1 s");
  const later = ask(run, put("3"));
  run.runFor(SECOND);

  expect(run.operation(sent)).toEqual({
    state: "abandoned",
    id: { client: 3, incarnation: 1, number: 1 },
    returned: null,
  });
  expect(run.operation(queued)).toEqual({ state: "abandoned", id: null, returned: null });
  expect(run.operation(later)).toMatchObject({ state: "returned", id: { incarnation: 2, number: 1 } });
  expect(stateOf(run, other)).toBe("returned");
});

test("a handle follows the run back in time, and does not lead to another branch's action in the same step", async () => {
  using run = await simulate(SMALL);
  run.untilLeader();
  const shared = ask(run, put("shared"));
  const first = ask(run, put("first"));
  run.runFor(SECOND);
  const askedAt = run.stepsSince(first.step - 1)[0]?.at ?? 0;

  run.seek(askedAt, first.step);
  expect([stateOf(run, shared), stateOf(run, first)]).toEqual(["pending", "queued"]);
  run.stepBack();
  expect(run.operation(first)).toBeNull();

  const second = ask(run, put("second"));
  run.runFor(SECOND);
  expect(second.step).toBe(first.step);
  expect([shared, first, second].map((handle) => stateOf(run, handle))).toEqual(["returned", undefined, "returned"]);
  expect(run.operation({ branch: 7, step: first.step })).toBeNull();
});

test("a step that plays a recorded operation again returns its handle", async () => {
  using run = await simulate(SMALL);
  run.untilLeader();
  const handle = ask(run, GET);
  run.stepBack();
  expect(run.step().operation).toEqual(handle);
});

test("a user of the sharded service has handles too", async () => {
  using run = await simulate("title A\nservers 1\nclients 0\nservice versions\nreplicas 3\ncontrollers 1\nusers 1");
  const client = run.frame().nodes.find(({ kind }) => kind === "user")?.name ?? "";
  const write = ask(run, { do: "put-at", client, key: "new", value: "1", version: 0 });
  expect(run.call({ do: "get", client, key: "new" }).value).toBe("1");
  expect(run.operation(write)?.returned?.kind).toBe("ok");
});
