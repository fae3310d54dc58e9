// The faults that the page offers for a whole run, as one table. The fault bar, its menu and the command palette all
// list them from here.

import type { Action, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { membershipOf } from "./members.js";
import { cutOffSite, sitesOf } from "./sites.js";
import { nameIn, type View } from "./view.js";

/** What a place is about. It decides which faults get a button of their own. */
export type System = "raft" | "kv" | "shards" | "mapreduce" | "protocol";

/** Actions on the cluster, or the name of an effect that first needs a dialog, a wait or a random number. */
export type Effect = readonly Action[] | "partition" | "mid-write" | "next-reply" | "reseed" | WorkerFault;
export type WorkerFault = "crash-worker" | "slow-worker";

/** A fault or a repair, as it is offered at one moment. */
export interface Offer {
  readonly label: string;
  readonly hint: string;
  /** The heading under which a menu lists it. */
  readonly group: string;
  /** Null if it is not possible at this moment. */
  readonly effect: Effect | null;
  /** Whether the menu lists it only under “All faults”. */
  readonly isRare?: boolean;
}

interface Fault {
  readonly label: string;
  readonly hint: string;
  /** Whether the run has the nodes that this fault is about. */
  readonly applies: (frame: Frame) => boolean;
  readonly effect: (frame: Frame) => Effect | null;
  /** The systems in whose fault bar it has a button. */
  readonly inBar?: readonly System[];
  readonly isRare?: boolean;
}

/** The menu names so many nodes of a protocol. The inspector has the faults of the others. */
const MAX_NAMED_NODES = 3;

/** Returns true for a Raft server and for a node of a user's protocol. */
export const isPeer = ({ kind }: Node) => kind === "server" || kind === "node";

const has = (kind: string) => (frame: Frame) => frame.nodes.some((node) => node.kind === kind);
const hasPeers = (least: number) => (frame: Frame) => frame.nodes.filter(isPeer).length >= least;
/** The servers of a sharded service only store its configurations, and a job's lone server does nothing. */
const hasRaft = (frame: Frame) =>
  has("server")(frame) && !frame.shards && (hasPeers(2)(frame) || !has("worker")(frame));
const hasFollowers = (frame: Frame) => hasRaft(frame) && hasPeers(2)(frame);
const hasShards = (frame: Frame) => !!frame.shards;
/** By hand, a write is finished within its move. */
const canCrashInWrite = (frame: Frame) => !frame.byHand && (hasRaft(frame) || has("node")(frame));
/** By hand, a reply waits in the list, and is dropped there. */
const canAwaitReply = (frame: Frame) => !frame.byHand && hasRaft(frame) && has("client")(frame);
const always = () => true;

type Find = (frame: Frame) => NodeId | null | undefined;
const running = (frame: Frame, kind: string) =>
  frame.nodes.filter((node) => node.kind === kind && node.status === "up");
const leader: Find = (frame) => frame.leader;
/** Spare servers are left out, because they do not vote. */
const follower: Find = (frame) =>
  running(frame, "server").findLast(({ id }) => id !== frame.leader && membershipOf(frame, id) !== "spare")?.id;
/** A worker with a task is preferred, because an idle one loses nothing. */
const busiest = (workers: readonly Node[]) => (workers.find(({ worker }) => worker?.task) ?? workers[0])?.id;
const worker: Find = (frame) => busiest(running(frame, "worker"));
const fastWorker: Find = (frame) => busiest(running(frame, "worker").filter(({ worker }) => worker?.speed === 100));
const firstRunning =
  (kind: string): Find =>
  (frame) =>
    running(frame, kind)[0]?.id;

/** The replicas of the groups that serve a shard. */
const servingGroups = ({ shards }: Frame) =>
  shards?.groups.filter(({ group }) => shards.current.owners.includes(group)).map(({ replicas }) => replicas) ?? [];
const groupLeader: Find = (frame) =>
  servingGroups(frame)
    .flat()
    .find((id) => frame.nodes[id]?.status === "up" && frame.nodes[id].shown?.role === "leader");

/** Returns the effect that applies `action` to the node that `find` chooses. */
const on = (find: Find, action: (node: NodeId) => Action) => (frame: Frame) => {
  const node = find(frame) ?? null;
  return node === null ? null : [action(node)];
};
const to = (find: Find, verb: "crash" | "isolate" | "pause" | "stall" | "lie" | "wipe") =>
  on(find, (node) => ({ do: verb, node }));

const ifAny = (find: Find, effect: Effect) => (frame: Frame) => (find(frame) === undefined ? null : effect);

const onLinksOfLeader = (action: (leader: NodeId, other: NodeId) => Action) => (frame: Frame) => {
  const { leader } = frame;
  const others = frame.nodes.filter((node) => isPeer(node) && node.id !== leader);
  return leader === null ? null : others.map((other) => action(leader, other.id));
};

const deafenLeader = onLinksOfLeader((leader, from) => ({ do: "link", from, to: leader, state: "cut" }));

const holdMessagesOfLeader = onLinksOfLeader((leader, to) => ({ do: "link", from: leader, to, state: "hold" }));

const onEveryLink = (change: object) => (): Action[] => [{ do: "quality", from: null, to: null, ...change }];

function crashAll({ nodes }: Frame): Action[] | null {
  const up = nodes.filter((node) => isPeer(node) && node.status !== "down");
  return up.length > 0 ? up.map(({ id }) => ({ do: "crash", node: id })) : null;
}

/** Returns the actions that split the servers into two sides, with one server that reaches both. */
function bridge({ nodes }: Frame): Action[] {
  const ids = nodes.filter(isPeer).map(({ id }) => id);
  const half = Math.ceil(ids.length / 2) - 1;
  // The server `ids[half]` is in no group, and a partition leaves its links alone. So `heal` first opens links that
  // were cut before.
  return [{ do: "heal" }, { do: "partition", groups: [ids.slice(0, half), ids.slice(half + 1)] }];
}

function cutOffGroup(frame: Frame): Action[] | null {
  const [group] = servingGroups(frame);
  const others = frame.nodes.map(({ id }) => id).filter((id) => !group?.includes(id));
  return group ? [{ do: "partition", groups: [group, others] }] : null;
}

const fault = (
  label: string,
  hint: string,
  applies: Fault["applies"],
  effect: Fault["effect"],
  ...inBar: System[]
): Fault => ({ label, hint, applies, effect, inBar });

const rare = (...all: Parameters<typeof fault>): Fault => ({ ...fault(...all), isRare: true });

/**
 * Returns a fault for each of the first nodes of a protocol. They name nodes, because the page knows of no leader
 * there.
 */
const perNode = (frame: Frame, verb: string, hint: string, action: "crash" | "isolate"): Fault[] =>
  frame.nodes
    .filter(({ kind }) => kind === "node")
    .slice(0, MAX_NAMED_NODES)
    .map(({ id, name, status }, i) => ({
      ...fault(`${verb} ${name}`, hint, always, () => (status === "up" ? [{ do: action, node: id }] : null)),
      inBar: i === 0 ? ["protocol"] : [],
    }));

const STOPS = "It stops immediately, but keeps its disk";
const CUTS = "Cuts all its links";

// biome-ignore format: a row for each fault reads as a table.
const table = (frame: Frame): Record<string, readonly Fault[]> => ({
  Crash: [
    fault("Crash the leader", STOPS, hasRaft, to(leader, "crash"), "raft", "kv"),
    fault("Crash a follower", STOPS, hasFollowers, to(follower, "crash")),
    ...perNode(frame, "Crash", "It loses its memory, but keeps its disk", "crash"),
    fault("Crash a group's leader", STOPS, hasShards, to(groupLeader, "crash"), "shards"),
    fault("Crash the controller", "A change of groups stays unfinished", hasShards, to(firstRunning("controller"), "crash")),
    rare("Crash the store's leader", "The store keeps the configurations", hasShards, to(leader, "crash")),
    fault("Crash the manager", STOPS, has("manager"), to(firstRunning("manager"), "crash"), "protocol"),
    fault("Crash a participant", STOPS, has("participant"), to(firstRunning("participant"), "crash"), "protocol"),
    rare("Crash in mid-write", "Waits for the next write to a disk", canCrashInWrite, () => "mid-write"),
    rare("Crash every server", "All of them at the same moment", hasFollowers, crashAll),
    rare("Crash every node", "All of them at the same moment", has("node"), crashAll),
    rare("Pause the leader", "It does nothing until you resume it", hasRaft, to(leader, "pause")),
  ],
  Job: [
    fault("Crash a worker", "It stops in the middle of a task. If no job runs, one is started", has("worker"), ifAny(worker, "crash-worker"), "mapreduce"),
    fault("Slow one down", "A worker becomes a straggler. If no job runs, one is started", has("worker"), ifAny(fastWorker, "slow-worker"), "mapreduce"),
    fault("Cut off a worker", "It keeps working, but cannot report back", has("worker"), to(worker, "isolate")),
    rare("Pause a worker", "It does nothing until you resume it", has("worker"), to(worker, "pause")),
    fault("Crash the coordinator", STOPS, has("coordinator"), to(firstRunning("coordinator"), "crash")),
  ],
  Links: [
    fault("Cut off the leader", CUTS, hasRaft, to(leader, "isolate"), "raft"),
    ...perNode(frame, "Cut off", CUTS, "isolate"),
    ...sitesOf(frame).map((site) => fault(`Cut off ${site}`, "Its nodes reach only each other", always, () => cutOffSite(frame, site))),
    fault("Cut off a group", "Its replicas reach only each other", hasShards, cutOffGroup, "shards"),
    fault("Partition…", "Choose the sides, or drag a line through the ring", hasPeers(2), () => "partition"),
    rare("Build a bridge", "Only one node reaches both sides", (one) => hasPeers(3)(one) && !one.shards, bridge),
    rare("Deafen the leader", "It can send, but not receive", hasFollowers, deafenLeader),
    rare("Hold the leader's messages", "They wait until you heal the network", hasFollowers, holdMessagesOfLeader),
  ],
  Messages: [
    fault("Drop the next reply", "The client then sends its request again", canAwaitReply, () => "next-reply", "kv"),
    fault("Drop 20% of messages", "On every link", always, onEveryLink({ loss: 200 })),
    rare("Duplicate 20% of messages", "On every link", always, onEveryLink({ duplication: 200 })),
    rare("Reorder 20% of messages", "They arrive up to 2 s late, after newer ones", always, onEveryLink({ reordering: 200 })),
    fault("Slow network", "Every message takes 40 to 120 ms", always, onEveryLink({ latency: [40_000, 120_000] })),
  ],
  "Disks and clocks": [
    rare("Stall the leader's disk", "Its writes do not complete", hasRaft, to(leader, "stall")),
    rare("Slow the leader's disk", "Every write takes 100 to 200 ms", hasRaft, on(leader, (node) => ({ do: "disk", node, latency: [100_000, 200_000] }))),
    rare("Make a follower's disk lie", "It acknowledges writes before they are durable", hasFollowers, to(follower, "lie")),
    rare("Wipe a follower's disk", "It crashes, and its disk is erased", hasFollowers, to(follower, "wipe")),
    rare("Speed up a follower's clock", "It runs twice as fast", hasFollowers, on(follower, (node) => ({ do: "drift", node, ppm: 1_000_000 }))),
  ],
});

/**
 * Returns the faults that apply to a run. With `system`, returns only those that have a button in that system's fault
 * bar.
 */
export function faultsOf({ frame }: Pick<View, "frame">, system?: System): Offer[] {
  return Object.entries(table(frame)).flatMap(([group, faults]) =>
    faults
      .filter(({ inBar, applies }) => (!system || inBar?.includes(system)) && applies(frame))
      .map(({ label, hint, effect, isRare }) => {
        const found = effect(frame);
        return {
          label,
          group,
          isRare,
          effect: found,
          hint: found === null ? "Not possible right now" : named(frame, found, hint),
        };
      }),
  );
}

/** Begins a hint with the name of the node that the effect hits, if that is a single one. */
function named(frame: Frame, effect: Effect, hint: string): string {
  const only = typeof effect !== "string" && effect.length === 1 ? effect[0] : undefined;
  return only && "node" in only && !frame.protocol ? `${nameIn(frame, only.node)}. ${hint}` : hint;
}

/** Returns the system that a run is mainly about. */
export function mainSystemOf(frame: Frame): System {
  if (frame.protocol) return "protocol";
  if (frame.shards) return "shards";
  return hasRaft(frame) ? "raft" : has("worker")(frame) ? "mapreduce" : "protocol";
}
