// The actions behind the keys c, i and t, which depend on the state of the node.

import type { Action, Frame, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { stateOf } from "./network.js";
import { nodeOf, ringOf } from "./view.js";

/**
 * Returns the actions of the keys c (crash or restart), i (isolate or reconnect) and t (fire a timer) for a node. A
 * list is empty if the key does nothing now.
 */
export function toggles(frame: Frame, id: NodeId): { crash: Action[]; isolate: Action[]; fire: Action[] } {
  const node = nodeOf(frame, id);
  if (!node) return { crash: [], isolate: [], fire: [] };
  const [timer] = timersOf(node);
  return {
    // The client of a user's protocol (`caller`) cannot crash, because the properties need all its requests and
    // answers.
    crash: node.kind === "caller" ? [] : [{ do: node.status === "down" ? "restart" : "crash", node: id }],
    isolate: isolated(frame, id) ? openAround(frame, id) : [{ do: "isolate", node: id }],
    fire: timer && node.status === "up" ? [{ do: "fire", node: id, timer: timer.name }] : [],
  };
}

/** Why one of these keys does nothing to a node at this moment, as a sentence; null if it does something. */
export function whyNothing(frame: Frame, id: NodeId, key: keyof ReturnType<typeof toggles>): string | null {
  const node = nodeOf(frame, id);
  if (!node) return "This node is not in the run that is shown.";
  if (toggles(frame, id)[key].length > 0) return null;
  const { name, status, kind } = node;
  if (key === "crash") return "The client cannot crash: the properties need all its requests and answers.";
  if (status === "down") return `${name} has crashed, so none of its timers runs. Restart it first.`;
  if (status === "paused") return `${name} is paused, so its timers stand still. Resume it first.`;
  return kind === "server"
    ? `${name} has just started, and its election timer does not run yet. Play on for a moment.`
    : `${name} waits for nothing at this moment, so it has no timer that could run out.`;
}

/**
 * Returns the timers of a node that a user can fire, the election timer first. Internal timers are left out: `tick` in
 * the client of a user's protocol (kind `caller`), `wake` in a user's own Raft, and `saved`, the end of a disk write.
 * The nodes of a user's protocol (kind `node`) keep all timers.
 */
export const timersOf = ({ timers, kind }: Node): Node["timers"] =>
  timers
    .filter(({ name }) => kind === "node" || ![kind === "caller" ? "tick" : "wake", "saved"].includes(name))
    .sort((a, b) => Number(b.name === "election") - Number(a.name === "election"));

/** Whether all links between a server and the other servers are cut, in both directions. */
export function isolated(frame: Frame, id: NodeId): boolean {
  const others = ringOf(frame).filter((node) => node.id !== id);
  return (
    others.length > 0 &&
    others.every((other) => stateOf(frame, id, other.id) === "cut" && stateOf(frame, other.id, id) === "cut")
  );
}

const openAround = (frame: Frame, id: NodeId): Action[] =>
  frame.links
    .filter((link) => link.from === id || link.to === id)
    .map((link) => ({ do: "link", from: link.from, to: link.to, state: "open" }));
