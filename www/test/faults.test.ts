// The faults and repairs, against the real engine.

import { inWords } from "@splitbrain/shared/format.js";
import type { Action, Config } from "@splitbrain/shared/internal/engine.js";
import init, { Playground } from "@splitbrain/shared/internal/extras.js";
import { expect, test } from "vitest";
import { rulesInRun } from "../src/features/analysis/rules/rules-in-run.js";
import { Commands } from "../src/features/raft/command.js";
import { faultsOf, mainSystemOf } from "../src/model/fault-table.js";
import { heal, networkInWords, repairAll, restart } from "../src/model/repairs.js";

await init();

const RAFT = { servers: 5, clients: 2, workers: 0 };
const JOB = { servers: 1, clients: 0, workers: 4 };
const SHARDS = {
  servers: 1,
  clients: 0,
  workers: 0,
  service: "versions",
  others: { replica: 9, controller: 2, user: 2 },
} as const;

function open(config: Partial<Config>) {
  const run = Playground.open(config);
  const view = () => ({ frame: run.frame(), config: run.config(), rules: run.rules(), opened: 1 });
  const wait = (span: number) => run.runUntil(run.frame().moment.at + span, 60_000);
  const act = (effect: unknown) => {
    expect(effect).toBeInstanceOf(Array);
    for (const action of effect as Action[]) run.act(action);
  };
  const servers = () => run.frame().nodes.flatMap(({ server }) => server ?? []);
  wait(1_500_000);
  return { run, view, wait, act, servers };
}

test.each([
  [RAFT, ["Crash the leader", "Cut off the leader"], /worker|group/],
  [JOB, ["Crash a worker", "Slow one down"], /leader|follower|reply/],
  [SHARDS, ["Crash a group's leader", "Cut off a group"], /follower|worker/],
])("%o has its own faults, which the engine accepts and “Repair all” undoes", (config, inBar, foreign) => {
  const { view } = open(config);
  expect(faultsOf(view(), mainSystemOf(view().frame)).map(({ label }) => label)).toEqual(inBar);
  for (const { label, effect } of faultsOf(view())) {
    expect(label).not.toMatch(foreign);
    if (typeof effect === "string") continue;
    const cluster = open(config);
    cluster.act(effect);
    cluster.act(repairAll(cluster.view()).effect);
    expect([restart(cluster.view()).effect, heal(cluster.view()).effect], label).toEqual([null, null]);
  }
});

test.each([
  [RAFT, ["raft", "kv"]],
  [{ ...JOB, coordinator: "replicated" as const }, ["mapreduce", "kv"]],
  [SHARDS, ["shards"]],
  [{ servers: 0, clients: 0, workers: 0, others: { participant: 2 } }, ["two-phase-commit"]],
])("in %o the headline and the timeline name a switched rule as its switch does", (config, systems) => {
  const { run, act } = open(config);
  const rules = run.rules().filter(({ system }) => systems.includes(system));
  expect(rules.length).toBeGreaterThan(1);
  for (const { name } of rules) {
    act([{ do: "rule", rule: name, on: false }]);
    expect(run.marks(0).at(-1)?.label).toBe(`The rule “${inWords(name)}” is off`);
    act([{ do: "rule", rule: name, on: true }]);
    expect(run.frame().headline).toBe(`The rule “${inWords(name)}” is on again.`);
  }
});

test.each([
  ["reliable", ""],
  ["unreliable", "Links are slow or unreliable"],
  ["reordering", "Links are slow or unreliable"],
])("the %s network of a lab test has the warning “%s”, and none once it is reliable", (mode, warning) => {
  const { view, act } = open({ servers: 3, clients: 0, workers: 0, host: "tester", latency: [0, 2_000] });
  act([{ do: "network", mode }]);
  expect(networkInWords(view().frame)).toBe(warning);
  act([{ do: "network", mode: "reliable" }]);
  expect(networkInWords(view().frame)).toBe("");
});

test("Heal also ends the loss of messages", () => {
  const { view, act } = open(RAFT);
  act(faultsOf(view()).find(({ label }) => label === "Drop 20% of messages")?.effect);
  expect(networkInWords(view().frame)).toBe("Links are slow or unreliable");
  act(heal(view()).effect);
  expect(networkInWords(view().frame)).toBe("");
});

test.each<Partial<Config>>([{}, { service: "versions" }, { clients: 0, host: "tester" }])(
  "%o takes a command",
  (config) => {
    const { act, view, wait, servers } = open({ ...RAFT, servers: 3, ...config });
    act(new Commands().next(view()));
    wait(500_000);
    expect(servers().map(({ commitIndex }) => commitIndex)).toEqual([1, 1, 1]);
  },
);

/** Returns the value that a click on “Send a command” writes. */
function writtenBy(command: Action[] | string): unknown {
  const [action] = command as Action[];
  return action?.do === "start" ? action.command : action && "value" in action && action.value;
}

test.each<Partial<Config>>([{}, { service: "versions" }, { clients: 0, host: "tester" }])(
  "in %o each click writes a value of its own, however far the earlier commands have come",
  (config) => {
    const { act, view, wait } = open({ ...RAFT, ...config });
    const commands = new Commands();
    const stale = view();
    const values = [0, 0, 5_000, 20_000, 500_000, 0].map((pause, click) => {
      // The second click comes before the page has the frame after the first.
      const command = commands.next(click < 2 ? stale : view());
      act(command);
      wait(pause);
      return writtenBy(command);
    });
    expect(values).toEqual(["1", "2", "3", "4", "5", "6"]);
    // The page may be reloaded while a command is under way.
    expect(writtenBy(new Commands().next(view()))).toBe("7");
    expect(writtenBy(commands.next({ ...stale, opened: 2 }))).toBe("1");
  },
);

test.each([
  [RAFT, ["Raft", "Key/value service"]],
  [JOB, ["MapReduce"]],
  [SHARDS, ["Sharded service", "Raft", "Key/value service"]],
  [{ ...JOB, without: ["one-vote-a-term"] }, ["Raft", "MapReduce"]],
])("%o lists the rules of %o", (config, systems) => {
  expect([...new Set(rulesInRun(open(config).view()).map(({ protocol }) => protocol))]).toEqual(systems);
});
