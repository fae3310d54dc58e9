import init, {
  type Action,
  type Config,
  type JobInput,
  Playground,
  type WithNames,
} from "@splitbrain/shared/internal/engine.js";
import { expect, expectTypeOf, test, vi } from "vitest";
import { SECOND, simulate } from "./simulation.js";

vi.setConfig({ testTimeout: 60_000 });

// A value with numbers fits wherever names are allowed too.
expectTypeOf<[Action, Partial<Config>]>().toExtend<[WithNames<Action>, WithNames<Partial<Config>>]>();

const X = { client: "C1", key: "x" };
const LONG = "v".repeat(300);
const error = (code: string, message: RegExp) =>
  expect.objectContaining({ code, message: expect.stringMatching(message) });
const job = (text: string, app: JobInput["app"] = "word-count"): JobInput => ({
  app,
  reduceTasks: 1,
  inputs: [{ name: "in", text }],
});

test("replies are whole, and short only in a frame or on request", async () => {
  const run = await simulate();
  expect(run.call({ do: "get", ...X }).kind).toBe("missing");
  run.call({ do: "put", ...X, value: LONG });
  const { value, at } = run.call({ do: "get", ...X });
  expect([value, run.operations(1)[0]?.returned?.reply]).toEqual([LONG, LONG]);
  run.runFor(SECOND);
  const hasLong = (result: unknown) => JSON.stringify(result).includes(LONG);
  for (const shorten of [false, true]) {
    expect(hasLong(run.operationsWith(1, { shorten }))).toBe(!shorten);
    expect(hasLong(run.clientHistory(0, at, 9, shorten))).toBe(!shorten);
    expect(hasLong(run.stateMachines({ keys: 1, whole: !shorten }))).toBe(!shorten);
  }
  expect(hasLong(run.frame())).toBe(false);
});

test("names and fractions give the same saved run as whole numbers", async () => {
  const [named, numbered] = await Promise.all(
    [true, false].map(async (hasNames) => {
      const [first, second, client, time] = hasNames ? (["S1", "s2", "C1", 99_999.7] as const) : [0, 1, 2, 100_000];
      const run = await simulate({
        servers: 2,
        heartbeat: time,
        logs: [
          { term: 1, vote: second },
          { term: 1, vote: second },
        ],
      });
      run.runUntil(time, Infinity);
      run.act({ do: "quality", from: first, to: second, latency: [0, time] });
      run.dropNextReply({ client });
      run.call({ do: "put", client, key: "S1", value: "S2" });
      run.act({ do: "members", node: first, voters: [first, second] });
      run.act({ do: "partition", groups: [[first], [second, client]] });
      run.seek(time);
      return run.script();
    }),
  );
  expect(named).toBe(numbered);
});

test("a call gets its own reply behind a queue, a load and a timeout", async () => {
  const run = await simulate();
  for (const client of ["C1", "C2"]) run.act({ do: "load", client, every: 0, keys: 2, writes: 500 });
  const mine = { client: "C1", key: "mine" };
  run.act({ do: "isolate", node: "C1" });
  expect(() => run.call({ do: "put", ...mine, value: "a" }, SECOND)).toThrow(error("timeout", /C1's put/));
  run.act({ do: "get", ...mine });
  run.act({ do: "append", ...mine, value: "b" });
  run.act({ do: "heal" });
  expect(run.call({ do: "get", ...mine }).value).toBe("ab");
});

test.each([
  ["C1", {}],
  ["U1", { servers: 1, clients: 0, workers: 0, others: { replica: 3, controller: 1, user: 1 } }],
])("%s gets a value apart from its version, and can call right after a restart", async (client, config) => {
  const run = await simulate({ ...config, service: "versions" });
  for (const version of [0, 1]) run.act({ do: "put-at", client, key: "x", value: "", version });
  expect(run.call({ do: "get", client, key: "x" })).toMatchObject({ value: "", version: 2 });
  for (const fault of ["crash", "restart"] as const) run.act({ do: fault, node: client });
  expect(run.call({ do: "get", client, key: "y" }).kind).toBe("missing");
});

test.each(["crash", "pause", "isolate"] as const)("after `%s`, the old leader does not count", async (fault) => {
  const run = await simulate({ servers: 3 });
  const old = run.untilLeader();
  run.act({ do: fault, node: old });
  expect(run.untilLeader()).not.toBe(old);
  run.act({ do: fault, node: run.untilLeader() });
  expect(() => run.untilLeader(2 * SECOND)).toThrow(error("timeout", /leader/));
});

test("a wait takes no step after its deadline", async () => {
  const run = await simulate({ servers: 3, clients: 0, workers: 0, seed: 1 });
  expect(() => run.untilLeader(10_000)).toThrow(error("timeout", /at 0.01 s/));
  expect(() => run.until(() => false, 10_000)).toThrow(error("timeout", /at 0.02 s/));
  expect(run.frame().nodes.map(({ server }) => server?.role)).toEqual(["follower", "follower", "follower"]);
});

test("a wait ends if no step follows", async () => {
  const run = await simulate({ servers: 1, clients: 0, workers: 0 });
  expect(run.until(({ leader }) => leader !== null).leader).toBe(0);
  run.act({ do: "crash", node: "S1" });
  expect(() => run.untilLeader(Infinity)).toThrow(error("timeout", /leader/));
});

test.each(["plain", "replicated"] as const)(
  "each job of a %s coordinator has its own output or failure",
  async (coordinator) => {
    const run = await simulate({ coordinator });
    expect(run.runJob(job("a a")).files[0]?.text).toBe("a 2\n");
    expect((run as unknown as Playground).file("store", "job-1/mr-out-0", 0, 9)).toBe("a 2\n");
    const code = "function map() {\n throw new Error('oops'); }";
    expect(() => run.runJob(job("a", { module: { code } }))).toThrow(error("job-failed", /line 2.*oops/));
    expect(run.runJob(job("b")).files[0]?.text).toBe("b 1\n");
    for (const node of ["W1", "W2", "W3", "W4"]) run.act({ do: "crash", node });
    expect(() => run.runJob(job("c"), SECOND)).toThrow(error("timeout", /the job/));
    expect(() => run.runJob(job("d"))).toThrow(error("refused", /still running/));
  },
);

test("a job returns in the step in which it ends", async () => {
  const [waited, stepped] = await Promise.all([simulate(), simulate()]);
  waited.runJob(job("a a"));
  stepped.submit(job("a a"));
  stepped.until((frame) => frame.job?.phase === "done");
  expect(waited.frame().moment).toEqual(stepped.frame().moment);
});

test("a call gives the client its operation at once", async () => {
  const run = await simulate();
  run.call({ do: "get", ...X });
  expect(JSON.parse(run.script()).acts).toMatchObject([{ at: 0 }]);
});

test("each first mistake is told with its remedy", async () => {
  expect(() => Playground.open({})).toThrow(/await init\(\)/);
  await init();
  expect(() => Playground.open({ servers: 0, workers: 2 })).toThrow(/clients: 0/);
  expect(() => Playground.runLocally(job("a", { script: { code: "" } }))).toThrow(/setInterpreter/);
  expect(() => Playground.runLocally(job("a", { module: { code: "" } }))).toThrow(/setInterpreter/);
  const protocol = { servers: 0, clients: 0, workers: 0, protocol: { nodes: 1, script: { code: "" } } };
  expect(() => Playground.open(protocol)).toThrow(/setProtocolInterpreter/);
  const saved = JSON.parse(Playground.open({}).script());
  const savedProtocol = JSON.stringify({ ...saved, config: { ...saved.config, ...protocol } });
  expect(() => Playground.fromScript(savedProtocol, [], true)).toThrow(/setProtocolInterpreter/);
  expect((await simulate(protocol)).frame().nodes[0]?.name).toBe("N1");

  const run = await simulate({ servers: 2, clients: 1, workers: 0 });
  expect(() => run.call({ do: "get", ...X, client: 0 })).toThrow(error("refused", /C1 \(node 2\)/));
  expect(() => run.call({ do: "get", ...X, client: "C2" })).toThrow(
    error("invalid-argument", /did you mean `C1` or `S2`\?$/),
  );
  // @ts-expect-error
  expect(() => run.call({ do: "heal" })).toThrow(error("invalid-argument", /pass it to `act`/));
  expect(() => run.untilLeader(NaN)).toThrow(error("invalid-argument", /microseconds/));
  run.act({ do: "pause", node: "C1" });
  expect(() => run.call({ do: "get", ...X })).toThrow(error("refused", /resume/));
});

test("a job in Python says which call it needs", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 1 });
  expect(() => run.runJob(job("a", { module: { code: "import sys\nprint(sys.stdin.read())" } }))).toThrow(
    /enablePython/,
  );
  const code = "print(input())";
  expect(() => run.runJob(job("a", { module: { code, language: "python" } }))).toThrow(/enablePython/);
  expect(() => run.runJob(job("a", { module: { code, language: "javascript" } }))).toThrow(/^(?!.*enablePython)/);
});

test("an error of a running job in JavaScript does not mention Python", async () => {
  const run = await simulate({ servers: 0, clients: 0, workers: 1 });
  const code = `if (previous.counters.lines > 0) throw Error("late");
    export const steps = [{ map() { count("lines"); }, rounds: 2 }];`;
  expect(() => run.runJob(job("a", { module: { code } }))).toThrow(/late(?!.*enablePython)/);
});
