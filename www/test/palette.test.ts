import { expect, test } from "vitest";
import type { Findable } from "../src/app/palette/groups.js";
import { rank } from "../src/app/palette/ranking.js";
import { stemsOf } from "../src/app/palette/words.js";

const ENTRIES: Findable[] = [
  { group: "Stories", title: "A snapshot that comes late", about: "The leader crashes." },
  { group: "Lessons", title: "Snapshots", about: "A server compacts its log." },
  { group: "Lessons", title: "A server that was away too long", keywords: "snapshot-to-laggard" },
  { group: "Lessons", title: "The leader is replaced", about: "A crash, and an election time-out." },
  { group: "Places", title: "Key/value", about: "Put and get on a replicated store" },
  { group: "Places", title: "Shards" },
  { group: "Places", title: "Histories", about: "Check a file" },
  { group: "Places", title: "Museum of real bugs" },
  { group: "Protocols", title: "Multi-Paxos" },
  { group: "Protocols", title: "Paxos" },
  { group: "Tutorials", title: "Paxos in thirty lines at a time" },
  { group: "Faults and repairs", title: "Crash a follower" },
  { group: "Faults and repairs", title: "Crash the leader" },
  { group: "Rules", title: "Commit own term", about: "§5.4.2 A leader counts replicas only in its term." },
  ...Array.from({ length: 8 }, (_, i): Findable => ({ group: "Museum", title: `Exhibit ${i}`, about: "A store" })),
];

const titles = (query: string) =>
  rank(ENTRIES, query).groups.flatMap(([, entries]) => entries.map(({ title }) => title));

test.each([
  ["kv", "Key/value"],
  ["key value", "Key/value"],
  ["linearizable", "Histories"],
  ["lineariz", "Histories"],
  ["Jepsen", "Histories"],
  ["paxos", "Paxos"],
  ["museum", "Museum of real bugs"],
  ["shard", "Shards"],
  ["snapshot", "Snapshots"],
  ["snpashot", "Snapshots"],
  ["snapshit", "Snapshots"],
  ["snapshott", "Snapshots"],
  ["cr lea", "Crash the leader"],
  ["kill the leader", "Crash the leader"],
  ["leader crash", "Crash the leader"],
  ["why is the leader of 5 replaced?", "The leader is replaced"],
  ["5.4.2", "Commit own term"],
  ["timeout", "The leader is replaced"],
  ["replication", "Key/value"],
])("“%s” finds “%s” first", (query, title) => {
  expect(titles(query)[0]).toBe(title);
});

test("a word matches from its beginning", () => {
  expect([titles("axos"), titles(" "), titles("(.*")]).toEqual([[], [], []]);
});

test("a very long word finds nothing", () => {
  expect(titles("0123456789".repeat(20_000))).toEqual([]);
});

test("if no entry has every word, the matches are partial, and none of them changes the run", () => {
  expect([rank(ENTRIES, "paxos").isPartial, rank(ENTRIES, "paxos leader").isPartial]).toEqual([false, true]);
  expect(titles("paxos leader")).toContain("Paxos");
  expect(titles("paxos leader")).not.toContain("Crash the leader");
});

test.each([
  "entry entries",
  "crash crashes crashed crashing",
  "commit commits committed commitment",
  "elect elected elections",
  "persist persistent persistence",
  "linearizable linearizability linearisable linearization",
  "vote votes voting",
  "RPC RPCs",
  "timeout, time-outs, timed out",
])("“%s” are forms of one word", (forms) => {
  expect(new Set(stemsOf(forms)).size).toBe(1);
});

test("a keyword finds an entry whose title lacks the word", () => {
  expect(titles("snapshot")).toContain("A server that was away too long");
});

test("a long group is cut beside others, unless the query names it", () => {
  const exhibits = (query: string) => titles(query).filter((title) => title.startsWith("Exhibit")).length;
  expect([exhibits("store"), exhibits("museum"), exhibits("exhibit")]).toEqual([5, 8, 8]);
});
