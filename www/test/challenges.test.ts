// The challenges, tested by the real WebAssembly modules. With SEEDS=200 every solution takes each level that many
// times, which needs minutes.

import { readFile } from "node:fs/promises";
import initExtras, * as wasm from "@splitbrain/shared/internal/extras.js";
import initScript, { runProtocol } from "splitbrain/script";
import { beforeAll, describe, expect, test } from "vitest";
import type { Extras } from "../src/engine/worker/contract.js";
import {
  CHALLENGES,
  type Challenge,
  challengeNamed,
  examined,
  type Level,
} from "../src/features/addons/workshop/challenges/challenges.js";
import { goalsOf, passes, refusal, savedRunOf, testLevel } from "../src/features/addons/workshop/challenges/checker.js";
import { underSameExam, withoutExam } from "../src/features/addons/workshop/challenges/exam.js";

const extras = wasm as unknown as Extras;
const SEEDS = Number(process.env.SEEDS ?? 0);
const LONG_TIMEOUT = { timeout: 120_000 + 3_000 * SEEDS };

beforeAll(async () => {
  const file = (name: string) => ({ module_or_path: readFile(new URL(`../../web/pkg/${name}`, import.meta.url)) });
  await Promise.all([initExtras(file("labs_bg.wasm")), initScript(file("script_bg.wasm"))]);
  wasm.setProtocolInterpreter(runProtocol);
});

function find(name: string, levelName: string): [Challenge, Level] {
  const challenge = challengeNamed(name);
  const level = challenge?.levels.find((one) => one.name === levelName);
  if (!challenge || !level) throw new Error(`There is no level ${levelName} of ${name}.`);
  return [challenge, level];
}

/** Returns the code with each text of `changes` replaced by the one after it. */
function changed(code: string, ...changes: string[]): string {
  const [from, to = "", ...more] = changes;
  if (from === undefined) return code;
  expect(code.split(from), from).toHaveLength(2);
  return changed(code.replace(from, to), ...more);
}

/**
 * Returns what the checker says about a level: "passed", the broken rule with its reason, or the goals that were
 * missed.
 */
async function text(challenge: Challenge, level: Level, code: string): Promise<string> {
  const verdict = await testLevel(extras, challenge, level, code);
  if (passes(level, verdict)) return "passed";
  if (verdict.violation) return `${verdict.violation.rule}: ${verdict.violation.why}`;
  const missed = goalsOf(level, verdict).filter(({ isMet }) => !isMet);
  return missed.map(({ figure, reached }) => `${figure} ${reached?.value}`).join(", ");
}

describe.each(CHALLENGES)("$title", LONG_TIMEOUT, (challenge) => {
  test("the solution passes every level", async () => {
    expect(await refusal(extras, challenge, challenge.solution)).toBeNull();
    for (const level of challenge.levels) {
      expect(await text(challenge, { ...level, runs: SEEDS || level.runs }, challenge.solution), level.name).toBe(
        "passed",
      );
    }
  });
});

test.each([
  ["echo", "One node", /asked to echo 42, and answered "hello"/],
  ["unique-ids", "Three nodes", /N\d gave \d to r\d+, and N\d gave it to r\d+/],
  ["broadcast", "Five nodes", /In the end N\d read \[.*\] and lacks \d+/],
  ["counter", "Three nodes", /In the end N\d read \d+, but the adds that were answered make \d+/],
  ["log", "Three nodes", /At offset 0 of "\w", N\d told of \d+ and N\d of \d+/],
  ["transactions", "Three nodes", /In the end (N\d has no value|x0 is)/],
])("the starter of %s loads, and fails at %s", LONG_TIMEOUT, async (name, levelName, sentence) => {
  const [challenge, level] = find(name, levelName);
  expect(await refusal(extras, challenge, challenge.starter)).toBeNull();
  expect(await text(challenge, level, challenge.starter)).toMatch(sentence);
});

const FORGETS = ["disk({", "memory({"];
const NO_GOSSIP = ["start(() => after(", "start(() => void ("];
const ID = /`.*`/.exec(challengeNamed("unique-ids")?.solution ?? "")?.[0] ?? "";
const STAMP = "(Math.floor(store.clock / nodes.length) + 1) * nodes.length + nodes.indexOf(me)";
/** The usual counter that merges, with one total for each node. */
const TOTALS = [
  "counter.adds[request] = amount",
  "counter.adds[me] = (counter.adds[me] ?? 0) + amount",
  "Object.assign(counter.adds, adds)",
  "{ for (const node in adds) counter.adds[node] = Math.max(adds[node], counter.adds[node] ?? 0); }",
];

/** A challenge, what was done to its solution, the level, what the checker must say, and the changes. */
const VARIANTS: [string, string, string, RegExp, string[]][] = [
  ["echo", "no answer", "One node", /16 of 16 requests never got an answer/, ["answer(request, value)", "{}"]],
  ["echo", "a throw", "One node", /no node fails: N1 crashed: line 3/, ["request, value)", "request, value.a.b)"]],
  ["unique-ids", "a count in memory", "Crashes", /no id is given twice: (N\d) gave "\1-\d+"/, FORGETS],
  ["unique-ids", "ids from the clock", "Three nodes", /no id is given twice/, [ID, "me + now()"]],
  ["unique-ids", "the request's name", "Three nodes", /there is one client/, [ID, "me + request"]],
  ["unique-ids", "numbers that interleave", "Crashes", /^passed/, [ID, "ids.given * 3 + nodes.indexOf(me) - 2"]],
  ["broadcast", "sending once", "A bad network", /reaches every node: .* lacks \d+/, NO_GOSSIP],
  ["broadcast", "numbers in memory", "Crashes", /reaches every node: .* lacks \d+/, FORGETS],
  ["broadcast", "copies kept", "A bad network", /has \d+ twice/, ["learn([number])", "heard.numbers.push(number)"]],
  ["broadcast", "gossip alone", "Fast", /^medianSpread \d+, longestSpread/, ['send(others, "news", [number]);', ""]],
  ["counter", "a total for each node", "A split network", /^passed/, TOTALS],
  ["counter", "a total for each node", "Lost answers", /N\d read \d+, but all adds so far make only \d+/, TOTALS],
  ["counter", "adds in memory", "Crashes", /but the adds that were answered make/, FORGETS],
  [
    "counter",
    "sending once",
    "A split network",
    /but the adds that were answered make/,
    [...NO_GOSSIP, "= amount;", '= amount; send(others, "adds", { [request]: amount });'],
  ],
  [
    "log",
    "a send that is appended again",
    "A bad network",
    /stands in "\w" at offset \d+ and at/,
    ["known >= 0", "false"],
  ],
  [
    "log",
    "requests passed on to all",
    "Thrifty",
    /^messages [23]\.\d+$/,
    ["request }) {", "request }, from) {", "else send(ownerOf(value.key),", "else if (!from) send(others,"],
  ],
  ["log", "logs in memory", "Crashes", /At offset \d+ of|lacks \d+ at offset/, FORGETS],
  [
    "log",
    "a commit that goes back",
    "One node",
    /had answered a commit of \d+/,
    ["Math.max(offset, store.committed[key] ?? 0)", "offset"],
  ],
  ["log", "a poll from the beginning", "One node", /begins too early/, [".slice(from)", ""]],
  [
    "log",
    "a poll with holes",
    "One node",
    /skips \d+ at offset/,
    [".slice(from)", ".slice(from).filter(([at]) => at !== 2)"],
  ],
  ["log", "a poll without the last entry", "One node", /no entry is lost/, [".slice(from)", ".slice(from, -1)"]],
  [
    "transactions",
    "the last to arrive wins",
    "Three nodes",
    /In the end \w+ is \d+ at N\d, but \d+ at N\d/,
    [...NO_GOSSIP, "cell.stamp > (store.cells[key]?.stamp ?? 0)", "true"],
  ],
  [
    "transactions",
    "each write sent at once",
    "Three nodes",
    /it was seen half done/,
    ["    return [kind", '    if (kind === "w") send(others, "cells", written);\n    return [kind'],
  ],
  [
    "transactions",
    "the higher node wins",
    "Three nodes",
    /fit into one order: .*read \w+ from r\d+/,
    [STAMP, "1 + nodes.indexOf(me) + now() / 1e6"],
  ],
  ["transactions", "sending once", "A split network", /In the end/, NO_GOSSIP],
  [
    "transactions",
    "stamps from the time",
    "Crashes and loss",
    /^passed/,
    [STAMP, "Math.max(now() * 3 + nodes.indexOf(me), store.clock + 3)"],
  ],
];

test.each(VARIANTS)("%s with %s, at %s: %s", LONG_TIMEOUT, async (name, _, levelName, sentence, changes) => {
  const [challenge, level] = find(name, levelName);
  expect(await text(challenge, level, changed(challenge.solution, ...changes))).toMatch(sentence);
});

test("the visitor's own requests, properties and names do not disturb the exam", LONG_TIMEOUT, async () => {
  const [challenge, level] = find("counter", "Three nodes");
  const own = `
    client(10, "N1", "add", "many");
    always("never", () => false);
    eventually("every request is answered", () => true);
    const exam = [], level = 1, note = 2; // the last line has no end`;
  expect(await text(challenge, level, challenge.solution + own)).toBe("passed");
  expect(await text(challenge, level, challenge.starter + own)).toMatch(/In the end/);
});

test("a request of the visitor in a watched run is not taken for one of the last reads", LONG_TIMEOUT, async () => {
  const [challenge, level] = find("counter", "Three nodes");
  const savedRun = JSON.parse(await savedRunOf(extras, challenge, level, challenge.solution, 1));
  const run = wasm.Playground.open(savedRun.config);
  for (let i = 0; i < 6; i++) run.act({ do: "request", node: 0, what: "read", value: "null" });
  while (!run.seek(20_000_000, undefined, 1000).done);
  expect(run.checks().flatMap(({ violation }) => violation ?? [])).toEqual([]);
});

test("code that cannot take the exam is refused with its own line, or with what it lacks", LONG_TIMEOUT, async () => {
  const [challenge] = find("unique-ids", "Three nodes");
  const refused = (code: string) => refusal(extras, challenge, code);
  expect(await refused("\n\nlet given = 0;")).toMatch(/^Line 3: given is a variable/);
  expect(await refused("")).toBe('The exam needs ask("generate", …)');
  expect(await refused(`assume({ crashes: 0 });\n${challenge.solution}`)).toMatch(/^Line 1: .* remove assume/);
  const [counter] = find("counter", "Three nodes");
  expect(await refusal(extras, counter, 'ask("add", () => {});')).toBe('The exam needs ask("read", …)');
  const hides = 'const next = ((n) => () => ++n)(0);\nask("generate", (_, request) => answer(request, next()));';
  expect(await refused(hides)).toMatch(/^Line 2: /);
});

test("a run that the engine gives up does not pass", LONG_TIMEOUT, async () => {
  const [challenge, level] = find("echo", "A bad day");
  const busy = 'start(() => after(1, "spin")); timer("spin", () => after(1, "spin"));';
  expect(await text(challenge, { ...level, nodes: 25 }, challenge.solution + busy)).toMatch(
    /given up after 100,0\d\d steps/,
  );
});

test(
  "a failed run opens at the answer that broke the rule, and takes other code under the same exam",
  LONG_TIMEOUT,
  async () => {
    const [challenge, level] = find("unique-ids", "Crashes");
    const code = changed(challenge.solution, ...FORGETS);
    const { violation } = await testLevel(extras, challenge, level, code);
    const savedRun = await savedRunOf(extras, challenge, level, code, violation?.seed ?? 0);
    const { config, saved } = JSON.parse(savedRun);
    const run = wasm.Playground.fromScript(savedRun, [], true);
    while (!run.seek(saved.at, saved.step, 1000).done);
    const broken = run.checks().flatMap(({ violation }) => violation ?? []);
    expect(broken).toMatchObject([{ step: saved.step, why: expect.stringMatching(/gave it to/) }]);
    expect(saved.at).toBeLessThan(10_000_000);

    const protocol = config.protocol.script.code;
    expect(withoutExam(protocol)).toBe(code);
    expect(underSameExam("other", protocol)).toBe(examined("other", challenge, level, true));
    expect(underSameExam("other", code)).toBe("other");
  },
);
