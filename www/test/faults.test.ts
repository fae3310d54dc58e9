// The faults, repairs and things to try, against the real engine.

import type { Action, Config } from "splitbrain";
import init, { Playground } from "splitbrain/extras";
import { expect, test } from "vitest";
import { rulesInRun } from "../src/features/raft/rules-in-run.js";
import { TRIES } from "../src/features/raft/tries.js";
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
  const view = () => ({ frame: run.frame(), config: run.config(), rules: run.rules() });
  const wait = (span: number) => run.runUntil(run.frame().moment.at + span, 60_000);
  const act = (effect: unknown) => {
    expect(effect).toBeInstanceOf(Array);
    for (const action of effect as Action[]) run.act(action);
  };
  const tries = (label: string) => act(TRIES.find((one) => one.label === label)?.actions(view()));
  const servers = () => run.frame().nodes.flatMap(({ server }) => server ?? []);
  wait(1_500_000);
  return { run, view, wait, act, tries, servers };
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

test("Heal also ends the loss of messages", () => {
  const { view, act } = open(RAFT);
  act(faultsOf(view()).find(({ label }) => label === "Drop 20% of messages")?.effect);
  expect(networkInWords(view().frame)).toBe("Links are slow or unreliable");
  act(heal(view()).effect);
  expect(networkInWords(view().frame)).toBe("");
});

test.each([3, 4, 5, 9])("each thing to try does what its label says, with %i servers", (count) => {
  for (let seed = 1; seed <= 5; seed++) {
    const config = { ...RAFT, servers: count, seed };
    const first = open(config);
    first.tries("Replicate a command");
    first.wait(500_000);
    expect(first.servers().map(({ commitIndex }) => commitIndex)).toEqual(Array(count).fill(1));
    const old = first.view().frame.leader;
    first.tries("Hand over leadership");
    first.wait(200_000);
    expect([null, old]).not.toContain(first.view().frame.leader);
    first.tries("Make two leaders");
    first.wait(3_000_000);
    expect(first.servers().filter(({ role }) => role === "leader")).toHaveLength(2);

    const second = open(config);
    const term = second.servers()[0]?.term ?? 0;
    second.tries("Split the vote");
    second.wait(250_000);
    expect(second.servers().filter((one) => one.term !== term + 1 || one.role === "leader")).toEqual([]);
  }
});

test("a tester's cluster, which has no clients, replicates a command too", () => {
  const { tries, wait, servers } = open({ servers: 3, clients: 0, workers: 0, host: "tester" });
  tries("Replicate a command");
  wait(500_000);
  expect(servers().map(({ commitIndex }) => commitIndex)).toEqual([1, 1, 1]);
});

test.each([
  [RAFT, ["Raft", "Key/value service"]],
  [JOB, ["MapReduce"]],
  [SHARDS, ["Sharded service", "Raft", "Key/value service"]],
  [{ ...JOB, without: ["one-vote-a-term"] }, ["Raft", "MapReduce"]],
])("%o lists the rules of %o", (config, systems) => {
  expect([...new Set(rulesInRun(open(config).view()).map(({ protocol }) => protocol))]).toEqual(systems);
});
