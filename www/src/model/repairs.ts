// The ways to end faults, and the words for what is broken in the network.

import { count, list } from "@splitbrain/shared/format.js";
import type { Action, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import type { Offer } from "./fault-table.js";
import { groups } from "./partition.js";
import { displayName, nameIn, type View } from "./view.js";

type Run = Pick<View, "frame" | "config">;

const group = "Repair";

/** Returns the repair that restarts the first crashed node or, if there is none, resumes the first paused one. */
export function restart({ frame }: Pick<View, "frame">): Offer {
  const down = frame.nodes.find(({ status }) => status === "down");
  const paused = frame.nodes.find(({ status }) => status === "paused");
  if (down) {
    const effect: Action[] = [{ do: "restart", node: down.id }];
    return { group, label: `Restart ${displayName(down)}`, hint: "It comes back with what is on its disk", effect };
  }
  if (paused) {
    const effect: Action[] = [{ do: "resume", node: paused.id }];
    return { group, label: `Resume ${displayName(paused)}`, hint: "It continues where it stopped", effect };
  }
  return { group, label: "Restart", hint: "No node has crashed", effect: null };
}

/** Returns the repair that opens all links, and gives them their configured latency and fault rates again. */
export function heal(run: Run): Offer {
  const { links, qualities } = run.frame;
  const effect: Action[] = [
    ...(qualities.length > 0 ? [configuredQuality(run)] : []),
    ...(links.length > 0 ? [{ do: "heal" as const }] : []),
  ];
  return effect.length > 0
    ? { group, label: "Heal", hint: "Repairs every link", effect }
    : { group, label: "Heal", hint: "The network has no fault", effect: null };
}

/** Returns the repair that undoes all faults of the network, the nodes, their disks and their clocks. */
export function repairAll(run: Run): Offer & { readonly effect: readonly Action[] } {
  // `flush` makes lying disks honest again, and writes down what is in their caches.
  const effect: Action[] = [{ do: "heal" }, { do: "flush" }, configuredQuality(run)];
  effect.push(...run.frame.nodes.flatMap((node) => repairsOfNode(node, run)));
  return {
    group,
    label: "Repair all",
    hint: "Opens all links, starts all nodes, resets disks and the network",
    effect,
  };
}

export const RESEED: Offer = {
  group: "Run",
  label: "Continue with a new seed",
  hint: "New random numbers from this moment on",
  effect: "reseed",
};

/** Returns all repairs. */
export const repairsOf = (run: Run): Offer[] => [restart(run), heal(run), repairAll(run)];

function configuredQuality({ config: { latency, loss, duplication, reordering = 0 } }: Run): Action {
  return { do: "quality", from: null, to: null, latency, loss, duplication, reordering };
}

function repairsOfNode(
  { id: node, status, stalled, slow, drift, disk, worker }: Node,
  { config, frame }: Run,
): Action[] {
  // To set a clock back would breach a bound on its drift.
  const mayJump = !frame.protocol?.assumptions.some(({ id, breach }) => id === "drift" && !breach);
  const repairs: [isNeeded: boolean, Action][] = [
    [status === "down", { do: "restart", node }],
    [status === "paused", { do: "resume", node }],
    [stalled, { do: "unstall", node }],
    [slow > 0, { do: "slow", node, by: 0 }],
    [drift !== 0, { do: "drift", node, ppm: 0 }],
    [mayJump && Boolean(frame.protocol?.clocks[node]), { do: "clock", node, offset: 0 }],
    [(worker?.speed ?? 100) !== 100, { do: "speed", node, percent: 100 }],
    // Both are the shortest and the longest time of a write.
    [String(disk) !== String(config.diskLatency), { do: "disk", node, latency: config.diskLatency }],
  ];
  return repairs.filter(([isNeeded]) => isNeeded).map(([, action]) => action);
}

/** Names the node that all blocked links share, if there is one: `S3 is cut off from S1 and S5`. */
function linksInWords(frame: Frame): string {
  const { links, nodes } = frame;
  const hub = nodes.find(({ id }) => links.every(({ from, to }) => from === id || to === id));
  const names = (ids: NodeId[]) => list(ids.sort((a, b) => a - b).map((id) => nameIn(frame, id)));
  const receivers = names(links.filter(({ from }) => from === hub?.id).map(({ to }) => to));
  const senders = names(links.filter(({ to }) => to === hub?.id).map(({ from }) => from));
  const fate = links.every(({ state }) => state === "hold") ? "held" : "blocked";
  if (hub && receivers === senders && fate === "blocked") return `${hub.name} is cut off from ${senders}`;
  if (hub && !(receivers && senders))
    return `Messages from ${senders || hub.name} to ${receivers || hub.name} are ${fate}`;
  const pairs = new Set(links.map(({ from, to }) => [from, to].sort().join()));
  return `Messages are ${fate} on ${count(pairs.size, "link")}`;
}

/**
 * Describes the faults of the network: the partition, the stopped directions, or the unreliable links. It is empty if
 * there are none.
 */
export function networkInWords(frame: Frame): string {
  const sides = groups(frame);
  const names = (ids: readonly NodeId[]) => ids.map((id) => nameIn(frame, id)).join(" ");
  if (sides.length > 1) return `Partition: ${sides.map(names).join(" | ")}`;
  if (frame.links.length > 0) return linksInWords(frame);
  return frame.qualities.length > 0 ? "Links are slow or unreliable" : "";
}
