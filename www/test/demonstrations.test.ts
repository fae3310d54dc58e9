// The demonstrations of Raft and the key/value service, staged in the real engine. `SEEDS=200` tries more runs.

import { readFile } from "node:fs/promises";
import type { Action, Config } from "splitbrain";
import init, { Playground } from "splitbrain/extras";
import { beforeAll, describe, expect, test } from "vitest";
import { repairs } from "../src/engine/demonstrations/leftovers.js";
import { OF_SERVICE } from "../src/features/key-value/demonstrations/all.js";
import { shardMove } from "../src/features/key-value/demonstrations/shard-move.js";
import { type Demonstration, type Scene, ServiceStaging } from "../src/features/key-value/demonstrations/staging.js";
import { answerTo } from "../src/features/key-value/transcript.js";
import { OF_RAFT } from "../src/features/raft/demonstrations/all.js";
import { DEFAULT_MIX, keepOpen, loaded } from "../src/model/load.js";

const { retry: lostReply, "deposed-leader": deposedLeader, "install-snapshot": snapshot } = OF_SERVICE;
const { "hand-over": handOver, replication, "split-vote": splitVote, "two-leaders": twoLeaders } = OF_RAFT;

/** Eight seeds give every size of cluster, kind of read, earlier fault and group of settings below. */
const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 8) }, (_, i) => i + 1);
const PATIENT = { timeout: 60_000 + 2_000 * SEEDS.length };
/** A slow machine draws a frame this often, in milliseconds. */
const FRAME_MS = 80;
const MAX_REAL_MS = 10_000;

beforeAll(() => init({ module_or_path: readFile(new URL("../../web/pkg/labs_bg.wasm", import.meta.url)) }));

/** Drives a run as the page does. */
class Cluster {
  readonly run: Playground;
  readonly config: Config;
  now = 0;

  constructor(changes: Partial<Config>) {
    this.run = Playground.open({ servers: 3, clients: 2, workers: 0, maxRaftState: 1_500, ...changes });
    this.config = this.run.config();
    this.play(1_000_000);
  }

  get scene(): Scene {
    return { config: this.config, frame: this.run.frame(), now: this.now, operations: this.run.operationsWith(8, {}) };
  }

  play(micros: number) {
    this.now += micros;
    while (!this.run.seek(this.now, undefined, 1_000).done);
  }

  act(...actions: Action[]) {
    for (const action of actions) this.run.act(action);
  }

  /** Plays a demonstration up to its decisive moment. */
  stage(demonstration: Demonstration, frameMs = FRAME_MS) {
    const staging = new ServiceStaging(demonstration, this.scene);
    const stops: Scene[] = [];
    for (let realMs = 0; ; realMs += frameMs) {
      const { scene } = this;
      const move = staging.next(scene, frameMs);
      if (move === null)
        return { staging, realMs, conclusion: staging.conclusion ?? "", scene, stops: [...stops, scene] };
      if ("act" in move) this.act(...move.act);
      else if ("drop" in move) this.run.dropNextReply(move.drop);
      else if ("stop" in move) stops.push(scene);
      else this.play(move.play);
    }
  }

  finish(staging: ServiceStaging) {
    this.act(...repairs(this.scene), ...staging.restore);
  }
}

const READS = ["log", "read-index", "lease", "local"] as const;

/** Returns a cluster whose size, reads, traffic and earlier faults all vary with the seed. */
function varied(seed: number, changes: Partial<Config> = {}): Cluster {
  const servers = 3 + (seed % 7);
  const cluster = new Cluster({ seed, servers, reads: READS[seed % 4] ?? "log", ...changes });
  const clients = cluster.scene.frame.nodes.filter(({ kind }) => kind === "client");
  if (seed % 3 > 0) cluster.act(...loaded(clients, 2, DEFAULT_MIX));
  cluster.play(700_000);
  const leader = cluster.scene.frame.leader ?? 0;
  const faults: Action[][] = [
    [],
    [{ do: "crash", node: leader }],
    [{ do: "isolate", node: leader }],
    [
      { do: "pause", node: 1 },
      { do: "crash", node: servers },
    ],
    [
      { do: "quality", loss: 200 },
      { do: "stall", node: 2 },
    ],
  ];
  cluster.act(...(faults[seed % faults.length] ?? []));
  cluster.play(400_000);
  return cluster;
}

const newest = ({ operations }: Scene) => operations[0] as Scene["operations"][number];

/** What the run itself must show at each decisive moment. */
const EVIDENCE = new Map<Demonstration, (scene: Scene, conclusion: string) => void>([
  [
    lostReply,
    (scene, conclusion) => {
      const { path } = newest(scene);
      const skipped = path.find(({ kind }) => kind === "skipped");
      expect(path.map(({ kind }) => kind)).toContain("reply-lost");
      expect(conclusion).toContain(`and ${skipped?.index}, but took effect once`);
    },
  ],
  [
    deposedLeader,
    (scene, conclusion) => {
      const leaders = scene.frame.nodes.filter(({ server }) => server?.role === "leader");
      const values = leaders.map(({ server }) => server?.store.find(([key]) => key === "doc")?.[1]);
      expect(values.sort()).toEqual(["new", "old"]);
      if (scene.config.reads === "local") return expect(conclusion).toContain("answered “old” from its own store");
      expect(newest(scene)).toMatchObject({ text: "get doc", returned: null });
      expect(conclusion).toMatch(/^S\d cannot .* without a majority/);
    },
  ],
  [snapshot, (_, conclusion) => expect(conclusion).toMatch(/S\d installed/)],
]);

describe.each([...EVIDENCE.keys()])("$title", (demonstration) => {
  test("reaches its decisive moment in time from any state, and leaves a sound cluster", PATIENT, () => {
    for (const seed of SEEDS) {
      const cluster = varied(seed);
      const hadTraffic = cluster.scene.frame.nodes.map((node) => node.client?.load ?? null);
      const marksBefore = cluster.run.marks(0).length;
      const { staging, realMs, conclusion, scene } = cluster.stage(demonstration);
      EVIDENCE.get(demonstration)?.(scene, conclusion);
      if (demonstration === snapshot)
        expect(cluster.run.marks(marksBefore).findLast(({ kind }) => kind === "install")?.at).toBeGreaterThan(
          scene.now - 30_000,
        );
      expect(staging.stops).toHaveLength(demonstration.steps.length);
      expect(realMs, `seed ${seed}`).toBeLessThan(MAX_REAL_MS);

      cluster.finish(staging);
      cluster.play(3_000_000);
      const { frame } = cluster.scene;
      expect(frame.links).toEqual([]);
      // Local reads are stale by design.
      if (cluster.config.reads !== "local")
        expect([frame.verdict.broken, frame.linearizability.verdict]).toEqual([0, "linearizable"]);
      expect(frame.nodes.filter(({ status }) => status !== "up")).toEqual([]);
      expect(frame.nodes.map((node) => node.client?.load ?? null)).toEqual(hadTraffic);
    }
  });

  test("works with versions, pre-votes, a checked quorum and other timings", PATIENT, () => {
    const settings: Partial<Config>[] = [
      { service: "versions" },
      { preVote: true, checkQuorum: true },
      { spares: 1, snapshotChunk: 40, entriesPerMessage: 1, maxRaftState: null },
      { latency: [500, 1_000], heartbeat: 50_000, electionTimeout: [150_000, 300_000] },
    ];
    for (const seed of SEEDS.slice(0, SEEDS.length / 2)) {
      const { conclusion } = varied(seed, { ...settings[seed % settings.length], reads: "log" }).stage(demonstration);
      expect(conclusion).toMatch(/took effect once|stale|installed/);
    }
  });
});

test("one demonstration follows another at once, and the saved run replays them", PATIENT, () => {
  const cluster = new Cluster({});
  for (const demonstration of [
    lostReply,
    lostReply,
    deposedLeader,
    snapshot,
    deposedLeader,
    lostReply,
    snapshot,
    snapshot,
  ]) {
    const { staging, scene, conclusion } = cluster.stage(demonstration);
    EVIDENCE.get(demonstration)?.(scene, conclusion);
    cluster.finish(staging);
  }
  const replay = Playground.fromScript(cluster.run.script(), [], false);
  while (!replay.seek(cluster.now, undefined, 1_000).done);
  expect(replay.fingerprint()).toBe(cluster.run.fingerprint());
});

test.each([
  ["duplicate-detection", lostReply, "took effect twice: a get returns “aa”, which is not linearizable."],
  ["reads-through-the-log", deposedLeader, "had committed “new”, which is not linearizable."],
])("without %s the same demonstration violates linearizability", PATIENT, (rule, demonstration, ending) => {
  for (const seed of SEEDS.slice(0, SEEDS.length / 2)) {
    const cluster = varied(seed);
    cluster.act({ do: "rule", rule, on: false });
    const { conclusion, scene, realMs } = cluster.stage(demonstration);
    expect(conclusion).toContain(ending);
    expect(scene.frame.linearizability.verdict).toBe("violated");
    expect(realMs, `seed ${seed}`).toBeLessThan(MAX_REAL_MS);
  }
});

describe("with a rule off that the demonstration is not about", () => {
  function stageWithout(rule: string, demonstration: Demonstration) {
    const cluster = new Cluster({ servers: 5 });
    cluster.act({ do: "rule", rule, on: false });
    return cluster.stage(demonstration);
  }

  test.each([
    ["majority-to-win", OF_RAFT.election, "a property was violated"],
    ["random-election-timeout", OF_RAFT.election, "it needs random election timeouts"],
    ["heartbeats-checked", OF_RAFT["log-repair"], "a property was violated"],
    ["log-consistency-check", OF_RAFT["log-repair"], "a property was violated"],
    ["majority-to-commit", OF_SERVICE["no-majority"], "a property was violated"],
    ["sessions-in-snapshot", OF_SERVICE.maxraftstate, "a property was violated"],
    ["ask-last-leader", OF_SERVICE["wrong-leader"], "clients that remember the leader"],
    ["answer-after-apply", lostReply, "before it applied the write"],
  ])("it ends with the reason, if its sentences need %s", (rule, demonstration, reason) => {
    expect(() => stageWithout(rule, demonstration)).toThrow(reason);
  });

  test("a commit without a majority ends before the line about the majority", () => {
    const { conclusion, stops } = stageWithout("majority-to-commit", replication);
    expect(conclusion).toContain("without waiting for a majority");
    expect(stops).toHaveLength(3);
  });

  test("a retry with a new number is described as one", () => {
    expect(stageWithout("retry-keeps-number", lostReply).staging.stops[2]?.sentence).toContain("with a new number");
  });
});

describe("Raft", () => {
  const leaders = ({ frame }: Scene) => frame.nodes.filter(({ server }) => server?.role === "leader");

  test.each([
    [replication, /committed “put x \d+.*” at index \d+ once \d of \d servers/],
    [twoLeaders, /cannot commit x=/],
    [splitVote, /^Nobody got \d votes .* Random timeouts broke the tie/],
    [handOver, /took over from/],
  ])("demonstration %# concludes from any state, and violates nothing", PATIENT, (demonstration, expected) => {
    for (const seed of SEEDS) {
      const cluster = varied(seed, { reads: seed % 4 === 1 ? "lease" : "log", noOp: seed % 2 === 0 });
      const { staging, conclusion, realMs } = cluster.stage(demonstration);
      expect(conclusion, `seed ${seed}`).toMatch(expected);
      expect(staging.stops).toHaveLength(demonstration.steps.length);
      expect(realMs, `seed ${seed}`).toBeLessThan(MAX_REAL_MS);
      cluster.finish(staging);
      cluster.play(2_000_000);
      expect([leaders(cluster.scene).length, cluster.scene.frame.verdict.broken]).toEqual([1, 0]);
    }
  });

  test("the vote splits after a change of members too", () => {
    const cluster = new Cluster({ servers: 5, spares: 1 });
    cluster.act({ do: "members", node: cluster.scene.frame.leader ?? 0, voters: [0, 1, 2, 3, 4, 5] });
    cluster.play(1_000_000);
    expect(cluster.stage(splitVote).conclusion).toContain("Nobody got 4 votes");
  });

  test("the split vote offers to switch off the rule of one vote per term", () => {
    expect(splitVote.rule?.(new Cluster({}).config)).toBe("one-vote-a-term");
  });

  test("two leaders hold different values at one index, until the network heals", () => {
    const cluster = new Cluster({ servers: 5 });
    const values = () => new Set(cluster.run.logs(2, 1).map(({ entries }) => entries[0]?.text));
    const { staging, scene } = cluster.stage(twoLeaders);
    expect([leaders(scene).length, values()]).toEqual([2, new Set(["put x 2", "put x 3"])]);
    cluster.finish(staging);
    cluster.play(1_000_000);
    expect(values()).toEqual(new Set(["put x 3"]));
  });

  test.each([
    ["one-vote-a-term", splitVote, /and S\d each won term \d, because servers voted for several candidates/],
    ["random-election-timeout", splitVote, /split the vote again/],
    ["majority-to-commit", twoLeaders, /one committed write will be lost/],
  ])("without %s the conclusion says what went wrong", PATIENT, (rule, demonstration, expected) => {
    for (const seed of SEEDS) {
      const cluster = new Cluster({ servers: 5, seed });
      cluster.act({ do: "rule", rule, on: false });
      expect(cluster.stage(demonstration).conclusion, `seed ${seed}`).toMatch(expected);
    }
  });
});

describe("the stops of the labs' items", () => {
  const servers = ({ frame }: Scene) => frame.nodes.flatMap(({ server }) => server ?? []);
  const roles = (scene: Scene) => servers(scene).map(({ role }) => role);
  const crashed = ({ frame }: Scene) => frame.nodes.findIndex(({ status }) => status === "down");
  const replies = ({ operations }: Scene) => operations.map(({ returned }) => returned?.reply);

  /** What the run itself must show. `at` returns the scene at a stop, counted from 1. */
  const CLAIMS = new Map<Demonstration, (at: (stop: number) => Scene) => void>([
    [
      OF_RAFT.election,
      (at) => {
        expect(at(1).frame.flights.map(({ from }) => from)).toContain(at(1).frame.leader);
        expect(new Set(roles(at(2)))).toEqual(new Set(["follower"]));
        expect(roles(at(3))).toContain("candidate");
        expect(roles(at(4))).toContain("leader");
      },
    ],
    [
      OF_RAFT["log-repair"],
      (at) => {
        const id = crashed(at(1));
        const lastTerm = (stop: number) => at(stop).frame.nodes[id]?.server?.lastTerm ?? 0;
        const guess = (stop: number) =>
          servers(at(stop))
            .flatMap(({ progress }) => progress)
            .find(({ peer }) => peer === id)?.nextIndex ?? 0;
        expect(newest(at(2)).committed).not.toBeNull();
        expect(newest(at(1)).logged.map(({ node }) => node)).toEqual([id]);
        expect(at(4).frame.flights.map(({ from }) => from)).toContain(id);
        expect(guess(5)).toBeLessThan(guess(3));
        expect(lastTerm(5)).toBe(lastTerm(3));
        expect(lastTerm(6)).toBeGreaterThan(lastTerm(5));
      },
    ],
    [
      OF_RAFT.reboot,
      (at) => {
        const [before, after, last] = [1, 3, 4].map((stop) => at(stop).frame.nodes[crashed(at(2))]?.server);
        expect(after).toMatchObject({
          term: before?.term,
          votedFor: before?.votedFor,
          lastIndex: before?.lastIndex,
          commitIndex: before?.base,
        });
        expect(last?.store).toEqual(before?.store);
      },
    ],
    [
      OF_SERVICE.operations,
      (at) => {
        expect(newest(at(1)).committed).toBeNull();
        expect(newest(at(2)).applied).toHaveLength(at(2).config.servers);
        expect(replies(at(4))[0]).toBe("ab");
      },
    ],
    [
      OF_SERVICE["wrong-leader"],
      (at) => {
        const asked = newest(at(4)).attempts.map(({ node }) => at(4).frame.nodes[node]?.server?.role ?? "crashed");
        expect(asked).toEqual(["crashed", "follower", "leader"]);
        const reply = at(3).frame.flights.find(({ to }) => to === newest(at(3)).client);
        expect(reply?.arrivesAt).toBe(at(3).now + 1);
      },
    ],
    [
      OF_SERVICE["no-majority"],
      (at) => {
        expect(newest(at(3))).toMatchObject({ committed: null, returned: null });
        expect(replies(at(4))[0]).toBe("ok");
      },
    ],
    [
      OF_SERVICE.linearizability,
      (at) => {
        const [one, other] = at(2).operations;
        expect(one?.called.at).toBeLessThan(other?.returned?.at ?? 0);
        expect(replies(at(3))[0]).toBe("2");
      },
    ],
    [
      OF_SERVICE.maxraftstate,
      (at) => {
        const [first, full, last] = [1, 2, 3].map((stop) => at(stop).frame.nodes[at(1).frame.leader ?? 0]?.server);
        expect(full?.base).toBe(first?.base);
        expect(last?.base).toBeGreaterThan(full?.base ?? 0);
        expect(last?.stateBytes).toBeLessThan(full?.stateBytes ?? 0);
      },
    ],
    [
      OF_SERVICE["stale-snapshot"],
      (at) => {
        const [refusal] = servers(at(4))
          .flatMap(({ staleSnapshot }) => staleSnapshot ?? [])
          .filter(({ step }) => step > at(3).frame.moment.step);
        expect(refusal?.applied).toBe((refusal?.index ?? 0) + 2);
      },
    ],
  ]);

  test.each([...CLAIMS.keys()])(
    "$title shows what it says, from any state and at any frame rate",
    PATIENT,
    (demonstration) => {
      for (const seed of SEEDS) {
        const cluster = varied(seed, { reads: seed % 4 === 1 ? "lease" : "log", noOp: seed % 3 === 0 });
        const { staging, stops } = cluster.stage(demonstration, seed % 2 === 0 ? 30 : 200);
        expect(stops).toHaveLength(demonstration.steps.length);
        CLAIMS.get(demonstration)?.((stop) => stops[stop - 1] as Scene);

        cluster.finish(staging);
        cluster.play(2_000_000);
        const { frame } = cluster.scene;
        expect([frame.verdict.broken, crashed(cluster.scene), frame.maxRaftState]).toEqual([0, -1, 1_500]);
      }
    },
  );
});

test("the lost reply appends to x, unless x has another value", () => {
  const cluster = new Cluster({});
  const first = cluster.stage(lostReply);
  expect(newest(first.scene).text).toBe("append x a");
  cluster.finish(first.staging);
  cluster.act({ do: "put", client: newest(first.scene).client, key: "x", value: "1" });
  cluster.play(2_000_000);
  expect(newest(cluster.stage(lostReply).scene).text).toBe("append y a");
});

test("a cluster that is too small is refused with the reason", () => {
  expect(() => new Cluster({ servers: 2 }).stage(snapshot)).toThrow("it needs 3 servers");
  expect(() => new Cluster({ clients: 1 }).stage(deposedLeader)).toThrow("it needs 2 clients");
  expect(() => new Cluster({ loss: 1000 }).stage(lostReply)).toThrow("did not agree on a leader");
});

test("groups join until all are members, and then one leaves", PATIENT, () => {
  const cluster = new Cluster({
    servers: 1,
    clients: 0,
    service: "versions",
    others: { replica: 9, controller: 2, user: 2 },
  });
  for (const expected of [
    "Group 2 joined and took over 6 shards",
    "Group 3 joined",
    "Group 3 left and handed over 4 shards",
  ]) {
    const { conclusion, realMs, scene } = cluster.stage(shardMove);
    expect(conclusion).toContain(expected);
    expect(scene.frame.shards?.next).toBeNull();
    expect(realMs).toBeLessThan(MAX_REAL_MS);
  }
});

test("the console says what an operation waits for, and how many attempts it took", () => {
  const cluster = new Cluster({});
  const printed = () => answerTo(newest(cluster.scene), cluster.scene);
  cluster.stage(lostReply);
  expect(printed()).toBe("waiting: the reply is on its way");
  cluster.play(100_000);
  expect(printed()).toBe("ok, after 3 attempts");
  cluster.stage(deposedLeader);
  expect(printed()).toMatch(/^waiting: S\d needs a majority$/);
  cluster.act({ do: "crash", node: newest(cluster.scene).client });
  expect(printed()).toBe("no answer: C1 crashed");
});

describe.each(["one-data-centre", "three-regions"] as const)("in %s, with concurrent requests", (preset) => {
  test.each([lostReply, deposedLeader, snapshot])(
    "$title is shown, and the requests come back",
    PATIENT,
    (demonstration) => {
      const cluster = new Cluster({
        ...Playground.preset(preset),
        batching: true,
        parallelWrite: true,
        maxRaftState: null,
      });
      cluster.play(2_000_000);
      cluster.act(keepOpen(4, { requests: 10, writes: 1000 }));
      cluster.play(20_000);
      const { staging, scene, realMs } = cluster.stage(demonstration);
      expect(staging.stops).toHaveLength(demonstration.steps.length);
      expect(realMs).toBeLessThan(2 * MAX_REAL_MS);
      expect(scene.frame.nodes[4]?.client?.concurrent).toBeUndefined();
      cluster.finish(staging);
      expect(cluster.scene.frame.nodes[4]?.client?.concurrent?.requests).toBe(10);
    },
  );
});
