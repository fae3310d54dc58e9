// The calls and types that a drawing needs.

import init, { EngineError, Playground, type Step } from "splitbrain";
import { expect, test } from "vitest";
import { type Simulation, simulate } from "./simulation.js";

await init();

/** Takes steps one by one, and returns them with all since step `seen`. */
function takeSteps(run: Simulation, count: number, seen = run.frame().moment.step): Step[] {
  for (let i = 0; i < count; i++) run.step();
  return run.stepsSince(seen);
}

test("each step of a put has its event, its sentence, its changes and its messages", async () => {
  using run = await simulate("title A\nservers 3\nfire S1 election\nuntil S1 leads\nput C1 x 1");
  const steps = takeSteps(run, 25);

  const appended = steps.find(({ received }) => received?.kind === "request");
  expect(appended).toMatchObject({ event: "message", node: 0, sent: [], text: expect.stringContaining("put x 1") });
  expect(appended?.changes).not.toEqual([]);
  const saved = steps.find(({ cause }) => cause === appended?.number);
  expect(saved?.event).toBe("write");
  expect(saved?.sent.map(({ kind, to }) => `${kind} ${to}`)).toEqual(["entries 1", "entries 2"]);
});

test("an isolated leader is seen to send heartbeats, which are lost", async () => {
  using run = await simulate("title A\nservers 3\nfire S1 election\nuntil S1 leads\nisolate S1");
  const heartbeat = takeSteps(run, 8).find(({ timer }) => timer === "heartbeat");
  expect(heartbeat?.lost).toMatchObject([1, 2].map((to) => ({ from: 0, to, kind: "heartbeat", loss: "cut" })));
  expect(heartbeat?.sent).toEqual(heartbeat?.lost);
});

test.each([1, 2, 3])("every message that is sent is received, lost or still in flight, with seed %i", async (seed) => {
  using run = await simulate({ servers: 5, workers: 0, loss: 100, duplication: 100, seed });
  const onMessage = (verb: string) => `until a message to S1 is on its way\n${verb} the message to S1`;
  const faults = [...["drop", "corrupt", "duplicate"].map(onMessage), "crash S2", "isolate S3", "heal", "restart S2"];
  const steps: Step[] = [];
  for (const fault of faults) {
    run.do(fault);
    steps.push(...takeSteps(run, 100, steps.length));
  }

  const ended = steps.flatMap(({ received, lost }) => (received ? [received, ...lost] : lost));
  const inFlight = run.frame().flights.filter(({ lost }) => !lost);
  const ids = (messages: { id: number }[]) => messages.map(({ id }) => id).sort();
  expect(ids([...ended, ...inFlight])).toEqual(ids(steps.flatMap(({ sent }) => sent)));
  const reasons = new Set(ended.flatMap(({ loss }) => loss ?? []));
  expect([...reasons].sort()).toEqual(["corrupt", "cut", "dropped", "random", "receiver-down"]);
});

test("the sentence of a job's retry timer says that it retries only if it sends something", async () => {
  using run = await simulate({ servers: 0, clients: 0, workers: 2, loss: 100 });
  run.submit({ app: "word-count", reduceTasks: 1, inputs: [{ name: "a", text: "to be" }] });
  const timeouts = takeSteps(run, 300).filter(({ timer }) => timer === "retry");
  const saysRetry = timeouts.map(({ text }) => text.includes("so it retries"));
  expect(saysRetry).toEqual(timeouts.map(({ sent }) => sent.length > 0));
  expect(new Set(saysRetry).size).toBe(2);
});

test("by hand, a frame has every message of a concurrent load", async () => {
  using run = await simulate("title A\nuntil a leader\nconcurrent C1 40 puts\nwait 1 ms");
  const requests = () => run.frame().flights.filter(({ kind }) => kind === "request");
  expect(requests().length).toBeLessThan(40);
  run.do("by-hand on");
  expect(requests()).toHaveLength(40);
});

/** Wraps a value as Vue does: each object inside is a proxy too. */
function reactive<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  return new Proxy(value, { get: (target, name) => reactive(Reflect.get(target, name)) });
}

test("proxies give the same run as plain data", () => {
  const fingerprintWith = (wrap: typeof reactive) => {
    using run = Playground.open(wrap({ servers: 3, latency: [1000, 2000] }));
    run.act({ do: "partition", groups: wrap([["S1"], ["S2", "S3"]]) });
    run.submit(wrap({ app: "word-count", reduceTasks: 1, inputs: [{ name: "a", text: "to be" }] }));
    run.runUntil(500_000);
    return run.fingerprint();
  };
  expect(fingerprintWith(reactive)).toBe(fingerprintWith((value) => value));
});

test("a proxy that is not plain data is refused", () => {
  const cycle: Record<string, unknown> = {};
  cycle.again = cycle;
  const { proxy: revoked, revoke } = Proxy.revocable({}, {});
  revoke();
  for (const config of [reactive(cycle), new Proxy(cycle, {}), reactive({ seed: () => 1 }), revoked])
    expect(() => Playground.open(config as object)).toThrow(EngineError);
});

test("EngineError is the class of the errors of every module", async () => {
  using run = await simulate();
  expect(() => Playground.open({ servers: -1 })).toThrow(EngineError);
  expect(() => run.act({ do: "restart", node: "S1" })).toThrow(EngineError);
  await expect(simulate({ protocol: "no-such-protocol" })).rejects.toBeInstanceOf(EngineError);
  expect(new EngineError("refused", "")).not.toBeInstanceOf(class extends EngineError {});
  for (const other of [new Error(), null, "refused"]) expect(other).not.toBeInstanceOf(EngineError);
});

test("a step is explained as data, also after the run has gone on", async () => {
  using run = await simulate("title A\nservers 3\nby-hand on\nfire S1 S2 election");
  run.do("deliver the vote request from S1 to S2");
  const { step } = run.frame().moment;
  const explanation = run.explain(step);
  expect(explanation.fields[0]).toEqual({ name: "term", value: 1 });
  expect(explanation.checks.map(({ code, outcome }) => `${code} ${outcome}`)).toEqual([
    "request-term passed",
    "vote-free failed",
    "log-up-to-date not-reached",
  ]);

  run.do("by-hand off\nwait 20 s");
  expect(run.explain(step)).toEqual(explanation);
  expect(run.explainSteps(step).map((one) => one.step - step)).toEqual([...Array(500).keys()]);
  expect(run.explainSteps(step, step - 1)).toEqual([]);
  for (const wrong of [0, 10 ** 9, -1, 1.5]) expect(() => run.explain(wrong)).toThrow(EngineError);
});
