// What several demonstrations do to the cluster: calm it, write a key, and replace its leader.

import { count } from "@splitbrain/shared/format.js";
import type { NodeId, Way } from "splitbrain";
import { repairs } from "../../../engine/demonstrations/leftovers.js";
import { CannotStage, type Script } from "../../../engine/demonstrations/staging.js";
import { positionOf } from "../../../engine/demonstrations/stops.js";
import type { Operation } from "../../../model/console-command.js";
import { concurrentLoads, startLoad } from "../../../model/load.js";
import type { ServiceStaging } from "./staging.js";

interface Cast {
  readonly leader: NodeId;
  /** In the order in which a client asks them when the leader is silent. */
  readonly followers: readonly [NodeId, ...NodeId[]];
  readonly clients: readonly [NodeId, ...NodeId[]];
}

/**
 * Repairs earlier faults, suspends the steady traffic, and waits until all servers follow one leader and all clients
 * are idle.
 */
export function* calm(staging: ServiceStaging, clientsNeeded = 1): Script<Cast> {
  const { config, frame } = staging.scene;
  const clients = frame.nodes.filter(({ kind }) => kind === "client");
  if (config.program || config.host === "tester")
    throw new CannotStage("these servers do not run the built-in service");
  if (clients.length < clientsNeeded)
    throw new CannotStage(`it needs ${count(clientsNeeded, "client")}. Start a new run with more of them`);
  if (frame.members.voters.length < 3)
    throw new CannotStage(
      "it needs 3 servers, so that a majority is left when one fails. Start a new run with more of them",
    );

  // Other operations would crowd the picture, and commit entries that must stay uncommitted.
  const loaded = clients.flatMap((node) => (node.client?.load ? [{ node, load: node.client.load }] : []));
  staging.restore.push(...loaded.map(({ node, load }) => startLoad(node, load)), ...concurrentLoads(clients));
  yield* staging.act(
    ...repairs(staging.scene),
    ...clients.filter((node) => node.loaded).map(({ id }) => ({ do: "quiet" as const, client: id })),
  );

  const leader = yield* staging.until(
    () => settledLeader(staging),
    "the servers did not agree on a leader and its log",
    "fast",
  );
  const ids = clients.map(({ id }) => id);
  yield* staging.until(
    () => ids.every((id) => staging.node(id).client?.pending === null && !staging.node(id).client?.concurrent),
    "an earlier operation got no answer",
    "fast",
  );
  // A replay skips these preparations.
  if (staging.stops.length === 0) staging.beginning = positionOf(staging.scene);

  const { voters } = staging.scene.frame.members;
  const followers = [...voters.filter((id) => id > leader), ...voters.filter((id) => id < leader)];
  return { leader, followers, clients: ids } as unknown as Cast;
}

/**
 * Switches a rule off once all servers have applied the same entries. Else some would apply an earlier entry with it,
 * and some without.
 */
export function* switchOff(staging: ServiceStaging, rule: string): Script {
  yield* calm(staging);
  yield* applyEverywhere(staging);
  yield* staging.act({ do: "rule", rule, on: false });
}

/** Waits until all running members have applied the same entries. */
export function* applyEverywhere(staging: ServiceStaging): Script {
  const applied = () => staging.scene.frame.members.voters.flatMap((id) => staging.node(id).server?.lastApplied ?? []);
  yield* staging.until(() => new Set(applied()).size === 1, "a server stayed behind", "brisk");
}

export const sizeOf = ({ scene }: ServiceStaging): number => scene.frame.members.voters.length;
export const majorityOf = (staging: ServiceStaging): number => Math.floor(sizeOf(staging) / 2) + 1;

/** Separates these nodes from all others. */
export function cutOff(staging: ServiceStaging, nodes: NodeId[]): Script {
  const others = staging.scene.frame.nodes.map(({ id }) => id).filter((id) => !nodes.includes(id));
  return staging.act({ do: "partition", groups: [nodes, others] });
}

/** Returns the leader if every member has its term and its whole log. */
function settledLeader(staging: ServiceStaging): NodeId | null {
  const { leader, members } = staging.scene.frame;
  const server = leader === null ? undefined : staging.node(leader).server;
  if (leader === null || !server || members.next || !members.voters.includes(leader)) return null;
  const hasCaughtUp = (id: NodeId) =>
    staging.node(id).server?.term === server.term &&
    (id === leader || server.progress.some(({ peer, matchIndex }) => peer === id && matchIndex === server.lastIndex));
  return members.voters.every(hasCaughtUp) ? leader : null;
}

/** Returns the value and the version of a key, on the server that has applied the most. */
export function stored(staging: ServiceStaging, key: string): { value: string; version: number } {
  const servers = staging.scene.frame.nodes.flatMap((node) => node.server ?? []);
  const [ahead] = servers.sort((a, b) => b.lastApplied - a.lastApplied);
  const [, value = "", version = 0] = ahead?.store.find(([name]) => name === key) ?? [];
  return { value, version };
}

/** Returns a put in the form that the run's service takes. */
export const put = (staging: ServiceStaging, key: string, value: string): Operation =>
  staging.scene.config.service === "versions"
    ? { do: "put-at", key, value, version: stored(staging, key).version }
    : { do: "put", key, value };

/** Sends an operation, and waits for its answer. */
export function* complete(
  staging: ServiceStaging,
  client: NodeId,
  operation: Operation,
): Script<Way & { reply: string }> {
  const way = yield* staging.send(client, operation);
  const { reply } = yield* staging.until(() => way().returned, `“${way().text}” got no answer`, "brisk");
  return { ...way(), reply };
}

/** Waits until one of the `followers` of a leader that is cut off has replaced it, and returns the new leader. */
export function* elect(staging: ServiceStaging, followers: readonly NodeId[]): Script<NodeId> {
  const { preVote, checkQuorum, reads } = staging.scene.config;
  const lastIndex = (id: NodeId) => staging.node(id).server?.lastIndex ?? 0;
  const successor = followers.reduce((best, id) => (lastIndex(id) > lastIndex(best) ? id : best));
  // With these settings, servers refuse their votes until they have missed the leader for a while.
  const mustWait = preVote || checkQuorum || reads === "lease";
  if (!mustWait && staging.node(successor).timers.some(({ name }) => name === "election"))
    yield* staging.act({ do: "fire", node: successor, timer: "election" });
  return yield* staging.until(
    () => followers.find((id) => staging.node(id).server?.role === "leader"),
    "the other servers elected no leader",
  );
}

/** Returns the end of a conclusion: the verdict of the checker, if it is negative. */
export const verdict = ({ scene }: ServiceStaging): string =>
  scene.frame.linearizability.verdict === "violated" ? ", which is not linearizable." : ".";
