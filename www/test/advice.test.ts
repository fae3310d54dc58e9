// What the page tells the visitor to try must come true with its own buttons.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test } from "vitest";
import { changeOf } from "../src/features/key-value/groups.js";
import { Outbox } from "../src/features/key-value/outbox.js";
import { stepsOf } from "../src/features/mapreduce/follow/steps.js";
import { runDraft, runToEnd } from "../src/features/mapreduce/run.js";
import { injectWorkerFault } from "../src/features/mapreduce/worker-faults.js";
import type { ADVICE } from "../src/features/raft/advice.js";
import { parseLine } from "../src/model/console-command.js";
import type { FlowJob, Lineage } from "../src/model/job.js";
import { Buttons, SECOND } from "./buttons.js";

const RUNS = [1, 2, 3].flatMap((seed) => [3, 5].map((servers) => ({ seed, servers })));

/** For each rule: does what its advice says, and returns whether the promised result came. */
const FOLLOW: Record<keyof typeof ADVICE, (lab: Buttons) => Promise<boolean>> = {
  async "one-vote-a-term"(lab) {
    const candidates = lab.followers.slice(0, 2);
    for (const follower of candidates) await lab.clickOn(follower, "Fire election timer");
    await lab.wait(SECOND);
    // Two majorities share a server, which has voted for both.
    return lab.view.checks.some(({ name, violation }) => name === "election-safety" && violation);
  },

  async "election-restriction"(lab) {
    const [follower = lab.leader] = lab.followers;
    await lab.clickOn(follower, "Cut off");
    await lab.sendCommand();
    await lab.until(({ frame }) => frame.committed > 0);
    await lab.wait(lab.view.config.seed * SECOND);
    await lab.click("Heal");
    await lab.clickOn(follower, "Fire election timer");
    await lab.wait(0.2 * SECOND);
    return lab.view.frame.leader === follower.id && lab.logs[follower.id]?.length === 0;
  },

  async "random-election-timeout"(lab) {
    await lab.wait(0.2 * SECOND);
    const followers = lab.followers;
    await lab.click("Crash the leader");
    await lab.wait(lab.view.config.electionTimeout[0] + 0.05 * SECOND);
    return followers.every(({ id }) => lab.node(id).server?.role === "candidate");
  },

  async "majority-to-commit"(lab) {
    const old = lab.leader;
    await lab.click("Cut off the leader");
    await lab.sendCommand();
    await lab.wait(SECOND);
    return [old, lab.leader].every(({ id }) => lab.node(id).server?.commitIndex === 1) && old.id !== lab.leader.id;
  },
};

describe.each(Object.entries(FOLLOW))("the advice for %s", (rule, follow) => {
  test.each(RUNS)("comes true in %o", async (config) => {
    const lab = await Buttons.at("raft", config);
    await lab.connection.act({ do: "rule", rule, on: false });
    expect(await follow(lab)).toBe(true);
  });

  test("does not while the rule is on", async () => {
    expect(await follow(await Buttons.at("raft"))).toBe(false);
  });
});

const expectHint = (lab: Buttons, words: string): void => expect(lab.view.frame.hint).toContain(words);

describe("“Try this” in Raft", () => {
  test.each([3, 5])("crashing the leader of %d servers causes an election", async (servers) => {
    const lab = await Buttons.at("raft", { servers });
    const old = lab.leader;
    expectHint(lab, `Try this: crash ${old.name}, the leader, and watch an election. Or send a command.`);
    await lab.sendCommand();
    await lab.wait(5 * SECOND);
    expect(lab.view.frame.committed).toBe(1);

    expectHint(lab, `Try this: crash ${old.name}, the leader, and watch an election.`);
    await lab.click("Crash the leader");
    await lab.wait(5 * SECOND);
    expect(lab.leader.server?.term).toBeGreaterThan(old.server?.term ?? 0);
  });

  test("a single server commits a command", async () => {
    const lab = await Buttons.at("raft", { servers: 1 });
    expectHint(lab, "Try this: send a command, and watch it commit.");
    await lab.sendCommand();
    await lab.wait(SECOND);
    expect(lab.view.frame.committed).toBe(1);
  });

  test.each(["Crash the leader", "Crash a follower"])("two servers commit, until “%s”", async (fault) => {
    const lab = await Buttons.at("raft", { servers: 2 });
    expectHint(lab, "Try this: send a command. A crash of either server would stop the cluster.");
    await lab.sendCommand();
    await lab.wait(SECOND);
    await lab.click(fault);
    await lab.sendCommand();
    await lab.wait(10 * SECOND);
    expect(lab.view.frame.committed).toBe(1);
  });
});

describe("“Try this” in Key/value", () => {
  /** Sends a line from the console, and waits until nothing is left to do. Returns the last operation. */
  async function type(lab: Buttons, text: string) {
    const { frame, config } = lab.view;
    const client = frame.nodes.find(({ kind }) => kind === "client")?.id ?? 0;
    const line = parseLine(text, [], config.service);
    const requests = "requests" in line ? line.requests : [];
    const outbox = new Outbox(lab.connection);
    await outbox.send(requests.map(({ operation }) => ({ client, operation })));
    await lab.wait(5 * SECOND);
    await outbox.flush();
    await lab.wait(5 * SECOND);
    return lab.view.operations[0];
  }

  async function afterFirstPut(config: Partial<Config>): Promise<Buttons> {
    const lab = await Buttons.at("kv", config);
    lab.connection.need({}, { operations: 10 });
    expectHint(lab, "Try this: put a key, and follow it through the logs into the stores.");
    await type(lab, "put x a");
    for (const { entries } of lab.view.logs.rows)
      expect(entries.at(-1)).toMatchObject({ key: "x", outcome: "executed" });
    return lab;
  }

  test.each([1, 2])("an append whose reply is dropped takes effect once, with seed %d", async (seed) => {
    const lab = await afterFirstPut({ seed });
    expectHint(lab, "Try this: drop the next reply, then append to a key. The retry takes effect once.");
    await lab.click("Drop the next reply");
    expect((await type(lab, "append x b"))?.attempts.length).toBeGreaterThan(1);
    expect((await type(lab, "get x"))?.returned).toMatchObject({ reply: expect.stringMatching(/\bab\b/) });
  });

  test.each([1, 2])("with versions, a put whose reply is dropped ends with “maybe”, with seed %d", async (seed) => {
    const lab = await afterFirstPut({ seed, service: "versions" });
    expectHint(lab, "The client cannot tell if its put took effect.");
    await lab.click("Drop the next reply");
    expect((await type(lab, "put x b at 1"))?.returned).toMatchObject({ kind: "maybe" });
  });
});

describe("“Try this” in Shards", () => {
  const ownersOf = (lab: Buttons): number => new Set(lab.view.frame.shards?.current.owners).size;

  /** Clicks the first button Join or Leave. */
  async function change(lab: Buttons, verb: "join" | "leave"): Promise<void> {
    const { frame } = lab.view;
    const offered = frame.shards?.groups.flatMap(({ group }) => changeOf(frame, group) ?? []) ?? [];
    await lab.connection.act(...offered.filter((action) => action.do === verb).slice(0, 1));
  }

  test("groups join and leave, and their shards move", async () => {
    const lab = await Buttons.at("shards");
    for (const owners of [2, 3]) {
      expectHint(lab, "Try this: let another group join, and watch the shards move.");
      await change(lab, "join");
      await lab.wait(10 * SECOND);
      expect(ownersOf(lab)).toBe(owners);
    }
    expectHint(lab, "Try this: let a group leave, and watch its shards move.");
    await change(lab, "leave");
    await lab.wait(10 * SECOND);
    expect(ownersOf(lab)).toBe(2);
  });

  test("a crash of the controller leaves the change unfinished", async () => {
    const lab = await Buttons.at("shards");
    await change(lab, "join");
    await lab.until(({ frame }) => frame.hint.includes("Try this: crash the controller halfway through."));
    await lab.click("Crash the controller");
    await lab.wait(5 * SECOND);
    expectHint(lab, "No controller is working on this change.");
  });

  test("the only group replaces its crashed leader", async () => {
    const lab = await Buttons.at("shards", { others: { replica: 3, controller: 1, user: 1 } });
    const leaders = () =>
      lab.view.frame.nodes.filter(({ status, shown }) => status === "up" && shown?.role === "leader");
    const [old] = leaders();
    expectHint(lab, "Try this: crash the group's leader.");
    await lab.click("Crash a group's leader");
    await lab.wait(5 * SECOND);
    expect(leaders().map(({ id }) => id === old?.id)).toEqual([false]);
  });
});

describe("“Try this” in MapReduce", () => {
  async function runJob(workers: number, hint: string): Promise<Buttons> {
    const lab = await Buttons.at("mapreduce", { workers });
    lab.connection.need({}, { flow: true });
    expectHint(lab, hint);
    await runDraft(lab.connection);
    return lab;
  }

  test.each([2, 4])("the task of a crashed worker is reassigned, among %d workers", async (workers) => {
    const lab = await runJob(workers, "Try this: run a job, and crash a worker while it has a task.");
    await lab.connection.actWhen("", ({ frame }) => (frame.hint.startsWith("Try this: crash a busy") ? [] : null), 400);
    expectHint(lab, "Try this: crash a busy worker, and watch its task get reassigned.");
    await injectWorkerFault("crash-worker", lab.connection);
    await runToEnd(lab.connection);
    expect(lab.view.frame.job).toMatchObject({ phase: "done", reissued: 1 });
  });

  test("a single worker runs a job, whose keys can then be followed", async () => {
    const lab = await runJob(1, "Try this: run a job.");
    await runToEnd(lab.connection);
    await lab.wait(5 * SECOND);
    expectHint(lab, "Try this: follow a key from its input lines to its output line.");
    const lineage = (await lab.connection.jobs.lineage("the")) as Lineage;
    const steps = stepsOf(lineage, lab.view.flow?.job as FlowJob, lab.view);
    const lines = steps.map(({ rows }) => rows?.[0]?.parts.join(""));
    expect([lines[0], lines.at(-1)]).toEqual([expect.stringMatching(/the/i), expect.stringMatching(/^the\s\d+$/)]);
  });
});
