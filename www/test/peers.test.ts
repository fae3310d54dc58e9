// The inspector offers the links between a node and its peers. They must be the links that messages take.

import type { Config } from "@splitbrain/shared/internal/engine.js";
import init, { acts, Playground, setProtocolInterpreter } from "@splitbrain/shared/internal/extras.js";
import initScript, { runProtocol } from "splitbrain/script";
import { expect, test } from "vitest";

await Promise.all([init(), initScript()]);
setProtocolInterpreter(runProtocol);

const GREETING = `
  start(() => send(others, "hello"));
  on("hello", () => {});
  ask("ping", (_, request) => answer(request));
  client(10, "N1", "ping");`;
const JOB = "submit";
const SHARDS = { service: "versions", others: { replica: 6, controller: 2, user: 2 } } as const;

const CLUSTERS: [string, Partial<Config>, string[]][] = [
  ["a key/value service", { clients: 2 }, ["put C1 x 1"]],
  ["MapReduce", { workers: 3 }, [JOB]],
  ["MapReduce with local files and a standby", { workers: 3, intermediate: "local", coordinator: "replicated" }, [JOB]],
  ["two-phase commit beside MapReduce", { workers: 2, others: { participant: 3 } }, ["ask manager begin", JOB]],
  ["shards", SHARDS, ["load U1 every 40 ms over 24 keys", "join 2 by K1"]],
  ["a user's protocol", { servers: 0, protocol: { nodes: 3, script: { code: GREETING } } }, []],
];

/** Runs a cluster for six seconds, does the actions after two, and returns the links that carried a message. */
function usedLinks(run: Playground, actions: readonly string[]): [number, number][] {
  const used: [number, number][] = [];
  const runUntil = (end: number) => {
    for (let frame = run.frame(); frame.moment.at < end; frame = run.frame()) {
      used.push(...frame.flights.map(({ from, to }): [number, number] => [from, to]));
      // No message is faster than 8 ms.
      run.runUntil(frame.moment.at + 7_000, 60_000);
    }
  };
  runUntil(2_000_000);
  const inputs = ["a b", "b c", "c d"].map((text) => ({ name: text, text }));
  for (const line of actions)
    if (line === JOB) run.submit({ app: "word-count", reduceTasks: 3, inputs });
    else for (const action of acts(run.script(), line)) run.act(action);
  runUntil(6_000_000);
  return used.filter(([from, to]) => from !== to);
}

test.each(CLUSTERS)("in %s, the peers are the nodes that exchange messages", (_, config, actions) => {
  const run = Playground.open({ servers: 3, clients: 0, workers: 0, seed: 1, ...config });
  const used = usedLinks(run, actions);
  const { nodes } = run.frame();
  const reported = nodes.flatMap(({ id, peers }) => peers.map((peer): [number, number] => [id, peer]));
  expect(used.filter(([from, to]) => !nodes[from]?.peers.includes(to) || !nodes[to]?.peers.includes(from))).toEqual([]);

  // A run does not use every link, but one between each two kinds that are peers.
  const kinds = (links: [number, number][]) =>
    new Set(links.map((ends) => ends.map((id) => nodes[id]?.kind).sort()).map(String));
  expect(kinds(reported)).toEqual(kinds(used));
});

test("a replica's peers are its own group, the controllers and the users", () => {
  const { nodes } = Playground.open({ servers: 3, clients: 0, workers: 0, ...SHARDS }).frame();
  const peers = nodes.find(({ name }) => name === "G2b")?.peers.map((id) => nodes[id]?.name);
  expect(peers).toEqual(["G2a", "G2c", "K1", "K2", "U1", "U2"]);
});
