import { expect, test } from "vitest";
import { course } from "../build/course.js";
import { ruleStories } from "../build/rule-stories.js";
import { ALIASES, SETTING_ALIASES } from "../src/app/palette/vocabulary.js";
import { EXPERIMENTS } from "../src/features/analysis/experiment/presets/all.js";
import { ANSWERS } from "../src/features/lessons/answers.js";
import { DEMONSTRATIONS } from "../src/model/demonstrations.js";
import { LABS } from "../src/model/labs.js";
import type { PlaceId } from "../src/model/places.js";
import { connectTo, viewOf } from "./connection.js";
import { search } from "./search.js";

/** Returns each result as its address, or else as its group and title. */
async function found(phrase: string, place?: PlaceId): Promise<string[]> {
  const { results } = await search(phrase, place);
  return results.map(({ address, group, title }) => address ?? `${group}: ${title}`);
}

const first = async (phrase: string, place?: PlaceId) => (await found(phrase, place))[0];

test.each([
  ["maxraftstate", "#kv/show/maxraftstate"],
  ["CondInstallSnapshot", "#kv/show/stale-snapshot"],
  ["wrong leader", "#kv/show/wrong-leader"],
  ["json", "#mapreduce/show/intermediate-files"],
  ["2C", "#raft/show/reboot"],
  ["InstallSnapshot", "#kv/show/install-snapshot"],
  ["lab 3", "#learn/lab-3"],
  ["practice", "#raft/practice"],
  ["atomic rename", "#mapreduce/show/atomic-rename"],
  ["when do reduce tasks start", "#learn/questions/mapreduce/reduce-after-maps"],
  ["are four servers better than three", "#learn/questions/raft/no-majority"],
  ["up to date logs", "#raft/logs"],
  ["rank the logs", "#raft/logs"],
  ["who can win", "#raft/logs"],
  ["which entries are safe", "#raft/logs"],
  ["one server vs five", "#learn/questions/kv/one-or-five"],
  ["link delay", "#learn/questions/raft/two-candidates"],
  ["bully algorithm", "#learn/questions/raft/highest-id"],
  ["partition leader in majority", "#learn/questions/raft/followers-cut-off"],
  ["duplicate get old value", "#learn/questions/kv/repeated-get"],
  ["do reads scale with servers", "#learn/questions/kv/reads-at-the-leader"],
  ["slow disk leader", "#learn/questions/raft/slow-disk"],
  ["figure 7 logs", "#raft/logs"],
  ["more servers faster writes", "#experiment/servers"],
  ["response time", "#experiment/servers"],
  ["partitioned follower rejoins", "#learn/questions/raft/pre-vote"],
  ["slow follower", "#experiment/slow-follower"],
  ["is this linearizable", "#kv/show/linearizability"],
  ["duplicate table", "#kv/show/retry"],
  ["cluster size", "Settings: Servers"],
  ["read throughput", "#experiment/reads"],
  ["counted twice", "#story=without/first-completion-wins"],
  ["coordinator only counts reports", "#story=without/first-completion-wins"],
  ["two workers same reduce task", "#story=without/atomic-rename"],
  ["InstallSnapshot discards log", "#story=without/keep-tail-after-snapshot"],
  ["put returns at once", "#story=without/put-waits-for-answer"],
  ["leader answers get from its store", "#story=without/reads-through-the-log"],
  ["side effect", "#story=mapreduce/side-effect"],
  ["draw a history", "#histories/bars"],
  ["uncommitted entries in memory", "#raft/show/reboot"],
  ["Part 3C", "#raft/show/reboot"],
  ["6.824", "#learn/labs"],
  ["install snapshots", "#kv/show/install-snapshot"],
  ["sendInstallSnapshot", "#kv/show/install-snapshot"],
  ["args.PrevLogTerm", "#raft/show/log-repair"],
  ["prevlogindex", "#raft/show/log-repair"],
  ["section 5.4.1", "#story=raft/election-restriction"],
  ["stragler", "#mapreduce/show/straggler"],
  ["ErrMaybe", "#story=kv/versions"],
  ["inverted index", "#mapreduce/example/inverted-index"],
  ["nReduce", "Settings: Reduce tasks"],
  ["TestFigure8Unreliable3C", "Tests: TestFigure8Unreliable2C"],
  ["append entries rpc", "#raft/show/replication"],
  ["append x 1", "Commands: append x 1"],
  ["put name alice", "Commands: put name alice"],
])("“%s” finds %s first, in every place", async (phrase, expected) => {
  for (const place of ["home", "raft", "kv", "mapreduce", "learn"] as const)
    expect(await first(phrase, place), place).toBe(expected);
});

test.each([
  ["intermediate Map output", "#mapreduce/show/intermediate-files"],
  ["mr-out-X", "#mapreduce/show/map-and-reduce"],
  ["reduces can't start until the last map has finished", "#story=mapreduce/reduce-after-maps"],
  ["crashed workers", "#mapreduce/show/worker-crash"],
  ["re-issue the task to a different worker", "#mapreduce/show/task-timeout"],
  ["wait for ten seconds", "#mapreduce/show/task-timeout"],
  ["partially written files", "#mapreduce/show/atomic-rename"],
  ["os.Rename", "#mapreduce/show/atomic-rename"],
  ["ioutil.TempFile", "#mapreduce/show/atomic-rename"],
  ["Map and Reduce functions", "#mapreduce/show/map-and-reduce"],
  ["RequestVoteArgs", "#raft/show/election"],
  ["resets the election timeout", "#raft/show/election"],
  ["heartbeat intervals", "Settings: Heartbeat every, ms"],
  ["split vote", "#raft/show/split-vote"],
  ["advancing the commitIndex", "#raft/show/replication"],
  ["election restriction", "#story=raft/election-restriction"],
  ["rejoin of partitioned leader", "#raft/show/two-leaders"],
  ["leader backs up quickly over incorrect follower logs", "#raft/show/log-repair"],
  ["no agreement if too many followers disconnect", "#kv/show/no-majority"],
  ["append new log entries", "#raft/show/replication"],
  ["strong consistency", "#kv/show/linearizability"],
  ["Clerk.Append()", "#kv/show/operations"],
  ["searching for the leader", "#kv/show/wrong-leader"],
  ["uniquely identify client operations", "#kv/show/retry"],
  ["executing the request twice", "#kv/show/retry"],
  ["no progress in minority", "#kv/show/no-majority"],
  ["optimization for read-only operations", "#story=raft/read-index"],
  ["rebooting server", "#raft/show/reboot"],
  ["discard log entries that precede the snapshot", "#kv/show/maxraftstate"],
  ["falls far behind the leader", "#kv/show/install-snapshot"],
])("“%s”, from the labs' handouts, finds %s first", async (phrase, expected) => {
  expect(await first(phrase)).toBe(expected);
});

test("every lab item, demonstration, common question and experiment is first for its own title", async () => {
  const demonstrations = Object.entries(DEMONSTRATIONS).flatMap(([place, titles]) =>
    Object.entries(titles).map(([name, title]) => ({ title, address: `#${place}/show/${name}` })),
  );
  const all = [
    ...LABS.flatMap(({ items }) => items),
    ...demonstrations,
    ...ANSWERS.map(({ question, story }) => ({ title: question, address: `#learn/questions/${story}` })),
    ...[...EXPERIMENTS].map(([name, { title }]) => ({ title, address: `#experiment/${name}` })),
  ];
  for (const { title, address } of all) expect.soft(await first(title), title).toBe(address);
});

test("the story of every rule is found by the rule's name and sentence, and by its title and conclusion", async () => {
  const { rules } = viewOf(await connectTo("raft"));
  for (const { rule, text } of ruleStories()) {
    const sentence = rules.find(({ name }) => name === rule)?.sentence;
    for (const phrase of [rule, sentence, /^title (.+)/m.exec(text)?.[1], /^take (.+)/m.exec(text)?.[1]])
      expect.soft(await found(phrase ?? ""), phrase).toContain(`#story=without/${rule}`);
  }
});

test("every story is found by its title, also one that Learn does not list", async () => {
  for (const { name, title } of course().stories) expect.soft(await found(title), title).toContain(`#story=${name}`);
});

test("an address has one entry, and every alias belongs to an entry", async () => {
  const { entries } = await search("");
  const addresses = entries.flatMap(({ address }) => address ?? []);
  const aliases = entries.map((entry) => entry.aliases);
  expect(addresses).toEqual([...new Set(addresses)]);
  expect(Object.keys(ALIASES).filter((address) => !addresses.includes(address))).toEqual([]);
  expect(Object.values(SETTING_ALIASES).filter((names) => !aliases.includes(names))).toEqual([]);
});

test("the present place decides between two meanings", async () => {
  expect([await first("3A", "raft"), await first("3A", "kv")]).toEqual(["#raft/show/election", "#kv/show/operations"]);
});

test("a rule's switch follows its explanation, unless the phrase asks for the switch", async () => {
  expect(await found("keep tail after snapshot")).toEqual([
    "#story=without/keep-tail-after-snapshot",
    "Rules: Keep tail after snapshot",
    "#story=museum/late-snapshot",
  ]);
  expect(await first("switch off atomic rename")).toBe("Rules: Atomic rename");
});

test("a sentence finds its subject as a partial match", async () => {
  const { results, isPartial } = await search("how do I stop people from seeing partially written files?");
  expect([results[0]?.address, isPartial]).toEqual(["#mapreduce/show/atomic-rename", true]);
});

test.each(["zebra", "asdf qwer", "how to bake a cake", "purple monkey time", "(.*"])(
  "“%s” finds nothing",
  async (phrase) => {
    expect(await found(phrase)).toEqual([]);
  },
);

test("MIT's tests are downloaded only for a phrase about tests", async () => {
  const { entries } = await search("latest snapshot");
  expect(entries.filter(({ group }) => group === "Tests")).toEqual([]);
});

test("a teacher finds Present, homework and exercises", async () => {
  expect(await first("lecture", "raft")).toMatch(/: Present$/);
  expect(await first("homework", "raft")).toBe("#learn/write");
  expect(await first("quiz", "raft")).toBe("#raft/practice");
});
