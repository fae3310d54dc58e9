// What a visitor can do in a run by hand: the moves of each node, and those of the messages that wait.

import { inWords } from "@splitbrain/shared/format.js";
import type { Action, Flight, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { timersOf } from "./toggles.js";
import { displayName, nodeOf } from "./view.js";

export interface Move {
  /** The text of its button. */
  readonly name: string;
  /** The name with the node or the message, for screen readers. */
  readonly label: string;
  readonly title: string;
  readonly action: Action;
  /** Its text where there is little room. */
  readonly short?: string;
  /** False for a move that is shown, but cannot be made now. */
  readonly isPossible?: boolean;
}

/** Two nodes, and the messages that wait between them in either direction, oldest first. */
export interface WaitingPair {
  readonly between: [NodeId, NodeId];
  readonly flights: Flight[];
}

/** The button of each timer, and what the node does when it fires. */
const TIMERS: Readonly<Record<string, readonly [name: string, effect: string]>> = {
  election: ["Timeout", "it asks the others for their votes"],
  heartbeat: ["Heartbeat", "it sends AppendEntries to every follower"],
  quorum: ["Quorum", "it steps down unless a majority has answered"],
  transfer: ["End transfer", "it stops handing over its leadership"],
  retry: ["Retry", "it sends its request again"],
  load: ["Next request", "it begins the next operation of its load"],
  lock: ["Check lock", "it asks again whether the lock is free"],
  concurrent: ["Send", "it sends or repeats one of its concurrent requests"],
  ping: ["Ping", "it pings every worker"],
  alive: ["Heartbeat", "it tells the standby that it is in charge"],
  "take-over": ["Take over", "it takes charge of the job"],
};

/** Returns a node's name as the pictures have it, such as `Storage`. */
export const shownName = (frame: Frame, id: NodeId): string => displayName(nodeOf(frame, id) as Node);

export const moveOf = (node: Node, name: string, title: string, action: Action): Move => ({
  name,
  label: `${displayName(node)}: ${name}`,
  title,
  action,
});

/** Returns a move for each timer that can fire. */
export function timerMoves(node: Node): Move[] {
  if (node.status !== "up") return [];

  const timers = new Set(timersOf(node).map(({ name }) => name));
  // The engine lists timers by deadline, which would make the buttons change places.
  return [...timers].sort().map((timer) => {
    const [name, effect] = TIMERS[timer] ?? [inWords(timer), "the clock moves to its deadline"];
    return moveOf(node, name, `${node.name}'s ${timer} timer fires: ${effect}`, { do: "fire", node: node.id, timer });
  });
}

/** Returns the move that crashes a node, or restarts it. */
export function powerMove(node: Node): Move {
  const { id, name } = node;
  return node.status === "down"
    ? moveOf(node, "Restart", `${name} boots from its disk`, { do: "restart", node: id })
    : moveOf(node, "Crash", `${name} loses everything that is not on its disk`, { do: "crash", node: id });
}

export function resumeMove(node: Node): Move | null {
  const title = `${node.name} continues where it stopped`;
  return node.status === "paused" ? moveOf(node, "Resume", title, { do: "resume", node: node.id }) : null;
}

/** Returns the moves of a server. The last one crashes or restarts it. */
export function serverMoves(frame: Frame, node: Node, takesCommands: boolean): Move[] {
  const { id, name, server } = node;
  const resume = resumeMove(node);
  const others = [...(resume ? [resume] : timerMoves(node)), powerMove(node)];
  if (!takesCommands || node.status !== "up" || server?.role !== "leader") return others;

  // The number of the move tells apart the commands that two leaders put at the same index.
  const command = `c${(frame.byHand?.moves ?? 0) + 1}`;
  const title = `${name} appends a command to its log. Nobody retries it`;
  return [moveOf(node, "Command", title, { do: "start", node: id, command }), ...others];
}

/** Returns a move for each server, to which it sends a client's open request, or else its next one. */
export function sendMoves({ nodes }: Frame, node: Node): Move[] {
  if (node.status !== "up") return [];
  const request = node.client?.pending ? "its request again" : "its next request";
  const moveTo = ({ id, name }: Node): Move => {
    const action: Action = { do: "send-to", client: node.id, to: id };
    return { ...moveOf(node, `Send to ${name}`, `${node.name} sends ${request} to ${name}`, action), short: name };
  };
  return nodes.filter(({ kind }) => kind === "server").map(moveTo);
}

export const clientMoves = (frame: Frame, node: Node): Move[] => [
  ...sendMoves(frame, node),
  ...serverMoves(frame, node, false),
];

/** Groups the messages by pair of nodes, in the order of the nodes. */
export function waitingPairs({ flights }: Frame): WaitingPair[] {
  const pairs = new Map<string, WaitingPair>();
  for (const flight of flights.toSorted((a, b) => a.id - b.id)) {
    const between: [NodeId, NodeId] = [Math.min(flight.from, flight.to), Math.max(flight.from, flight.to)];
    const pair = pairs.get(between.join()) ?? { between, flights: [] };
    pair.flights.push(flight);
    pairs.set(between.join(), pair);
  }
  return [...pairs.values()].sort((a, b) => a.between[0] - b.between[0] || a.between[1] - b.between[1]);
}

export const DELIVER_ALL: Move = {
  name: "Deliver all",
  label: "Deliver all",
  title: "Deliver every message, and the replies, until the cluster is quiet",
  action: { do: "deliver-all" },
};

export const DROP_ALL: Move = {
  name: "Drop all",
  label: "Drop all",
  title: "Every message that waits is lost",
  action: { do: "drop-all" },
};

export function pairMoves(frame: Frame, between: WaitingPair["between"]): [deliver: Move, drop: Move] {
  const nodes = between.map((id) => shownName(frame, id)).join(" and ");
  return [
    {
      name: "Deliver",
      label: `Deliver between ${nodes}`,
      title: `Deliver the messages between ${nodes}, and the replies, until none is left`,
      action: { do: "deliver-all", between },
    },
    {
      name: "Drop",
      label: `Drop between ${nodes}`,
      title: `Every message that waits between ${nodes} is lost`,
      action: { do: "drop-all", between },
    },
  ];
}

export const rpcName = ({ notation, text }: Flight): string => notation?.name ?? text;

/** Returns the fields of a message. Of one that the paper lacks, it leaves out a text that only repeats the name. */
export function messageDetails({ notation }: Flight): string[] {
  return notation?.fields.filter((field) => !field.toLowerCase().endsWith(notation.name.toLowerCase())) ?? [];
}

export function messageMoves(frame: Frame, flight: Flight): Move[] {
  const message = `${rpcName(flight)} from ${shownName(frame, flight.from)} to ${shownName(frame, flight.to)}`;
  const move = (name: string, title: string, fate: "deliver" | "drop" | "duplicate"): Move => ({
    name,
    label: `${name} ${message}`,
    title,
    action: { do: "flight", flight: flight.id, fate },
  });
  return [
    move("Deliver", "Only this message arrives. A reply to it waits", "deliver"),
    move("Drop", "This message is lost", "drop"),
    move("Duplicate", "A copy of this message waits too", "duplicate"),
  ];
}
