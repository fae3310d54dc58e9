// What the pictures of our lessons show: the votes, the key, and the state under a takeaway. The lessons run in the
// real engine.

import type { Flight, Node } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test } from "vitest";
import { contentsOf } from "../src/features/key-value/picture/contents.js";
import { pairCells, withRepeatsCounted } from "../src/features/mapreduce/flow/cells.js";
import { overlap } from "../src/model/geometry/geometry.js";
import { layout } from "../src/model/geometry/layout.js";
import { keyOf } from "../src/model/key.js";
import { marksOfFlights } from "../src/model/marks.js";
import { isRemoved } from "../src/model/members.js";
import { prominenceOf, subjectsOf } from "../src/model/spotlight.js";
import { isAboutVotes, voteInWords } from "../src/model/votes.js";
import { viewOf } from "./connection.js";
import { start } from "./reader.js";

async function stopOfTakeaway(name: string): Promise<number> {
  const { tab } = await start(`#story=${name}`);
  const { stops, takeawayStop } = tab.workspace.story ?? expect.unreachable();
  return takeawayStop ? stops.indexOf(takeawayStop) + 1 : stops.length;
}

async function open(name: string, stop: number | "takeaway") {
  const { tab, connection } = await start(
    `#story=${name}&stop=${stop === "takeaway" ? await stopOfTakeaway(name) : stop}`,
  );
  connection.need({}, { flow: true });
  await connection.refresh();

  const view = viewOf(connection);
  const { spotlight } = tab.workspace;
  const { nodes } = view.frame;
  const servers = nodes.filter(({ kind }) => kind === "server");
  return {
    view,
    spotlight,
    servers,
    votes: servers.map((node) => voteInWords(view.frame, node, !!spotlight?.isAsking)),
    featured: nodes.filter((node) => prominenceOf(spotlight, node, nodes) === "featured").map(({ name }) => name),
    messages: subjectsOf(spotlight, "message").map(({ kind, from, to }) => `${kind} S${from + 1} S${to + 1}`),
  };
}

const termOf = ({ server }: Node): number => server?.term ?? 0;

describe("votes", () => {
  test("S3 has voted for S1, and both of its replies have a name", async () => {
    const { votes, messages } = await open("raft/one-vote", 2);
    expect(votes).toEqual(["voted for S1", "voted for S2", "voted for S1"]);
    expect(messages).toEqual(["vote S3 S1", "refused vote S3 S2"]);
  });

  test("a forgotten vote is missing beside the leader that it has elected", async () => {
    const { votes } = await open("raft/persistence-rule-off", "takeaway");
    expect(votes).toEqual(["voted for S1", "voted for S2", "no vote"]);
  });

  test("a crashed server has the vote on its disk", async () => {
    const { view, servers } = await open("raft/election", 3);
    const crashed = servers.find(({ status }) => status === "down") ?? expect.unreachable();
    expect(voteInWords(view.frame, crashed, false)).toBe("voted for S3");
  });

  test("no vote answers the open question whether S3 still knows its vote", async () => {
    expect((await open("raft/one-vote", 3)).votes).toEqual([null, null, null]);
  });

  test.for([
    ["raft/election", true],
    ["raft/election-restriction", true],
    ["raft/rejoin", false],
    ["kv/retry", false],
  ] as const)("%s shows votes: %s", async ([name, showsVotes]) => {
    const { view, spotlight } = await open(name, 1);
    expect(isAboutVotes(spotlight)).toBe(showsVotes);
    expect(contentsOf(view, spotlight, false).simplified?.hasVotes).toBe(showsVotes);
  });

  test.for([
    [661, 322],
    [927, 300],
    [354, 270],
    [354, 400],
  ] as const)("in a ring of %i × %i, each server has room for its vote", ([width, height]) => {
    for (const servers of [3, 4, 5]) {
      const { labels = [] } = layout(width, height, { servers, clients: 0, votes: true });
      const votes = labels.flatMap(({ vote }) => vote ?? []);
      expect(votes).toHaveLength(servers);
      expect(votes.filter((one) => votes.some((other) => other !== one && overlap(one, other)))).toEqual([]);
    }
  });
});

describe("the key", () => {
  test("lists each drawn mark once, in its own order", () => {
    expect(keyOf(["term uncommitted", "", "committed", "term"], false)).toEqual(["committed", "uncommitted", "term"]);
  });

  test("does not say what is committed while a question is open", () => {
    expect(keyOf(["term uncommitted", "committed commit-line"], true)).toEqual(["term"]);
  });

  test("explains a dot only if a message is drawn as one", () => {
    const flights = [{ letter: "V", reply: false }] as Flight[];
    expect([marksOfFlights(flights, true), marksOfFlights(flights, false)]).toEqual(["lettered", "message"]);
  });
});

test("equal pairs are counted, so that a small file hides none", () => {
  const pairs = ["water", "milk", "water", "water"].map((key) => ({ key, value: "1" }));
  const counted = withRepeatsCounted(pairCells([...pairs, { key: "water", value: "2" }], null));
  expect(counted.map(({ text, value }) => `${text} ${value}`)).toEqual(["water 1 ×3", "milk 1", "water 2"]);
});

describe("a takeaway stands over", () => {
  test("the loss in Figure 8: three of five servers have lost the entry from term 2", async () => {
    const { rows } = (await open("raft/figure-8-d", "takeaway")).view.logs;
    expect(rows.map(({ entries }) => entries.map(({ term }) => term))).toEqual(Array(5).fill([1, 3]));
    const lost = rows.map((row) => row.lost?.entries.map(({ text }) => text).join());
    expect(lost).toEqual(["put x 2", "put x 2", "put x 2", undefined, undefined]);
  });

  test("a leader that stays although a removed server asks for votes in a later term", async () => {
    const { view, servers, messages } = await open("raft/members-disruptive", "takeaway");
    const leader = servers.find(({ id }) => id === view.frame.leader) ?? expect.unreachable();
    const removed = servers.filter(({ id }) => isRemoved(view, id));
    expect(removed.map(({ name }) => name)).toEqual(["S4"]);
    expect(Math.max(...removed.map(termOf))).toBeGreaterThan(termOf(leader));
    expect(messages).toContain(`vote request S4 ${leader.name}`);
  });

  test("a follower that has just ignored a snapshot", async () => {
    const { servers, messages } = await open("raft/snapshot-stale", "takeaway");
    expect(servers[2]?.server?.staleSnapshot).toMatchObject({ index: 3, applied: 5 });
    expect(messages).toEqual(["snapshot S1 S3"]);
  });

  test("a standby that has the finished tasks from the Raft servers, and not from Storage", async () => {
    const { view, featured } = await open("mapreduce/standby", "takeaway");
    expect(featured).toEqual(["S1", "S2", "S3", "standby"]);
    expect(view.flow?.job).toMatchObject({ control: "running", mapsDone: 2 });
  });

  test("a finished job, and not the one that its task begins with", async () => {
    expect((await open("mapreduce/one-word", "takeaway")).view.flow?.job?.phase).toBe("done");
  });

  test("a read that a leader has answered under its lease, without an entry", async () => {
    const { view } = await open("raft/lease", "takeaway");
    expect([view.frame.leader, view.logs.longest]).toEqual([0, 1]);
  });
});

test.for([
  ["raft/one-vote", 4, 1],
  ["raft/split-vote", 3, 0],
] as const)("after %s, the headline does not call a deposed leader elected", async ([name, stop, candidate]) => {
  const { connection } = await start(`#story=${name}&stop=${stop}`);
  const { leader } = viewOf(connection).frame;
  expect(viewOf(connection).frame.headline).toContain("it leads term");

  await connection.act({ do: "fire", node: candidate, timer: "election" });
  while (viewOf(connection).frame.leader === leader) await connection.step();
  expect(viewOf(connection).frame.headline).not.toContain("it leads term");
});
