// The repairs before and after a demonstration, and the faults that it leaves behind when the user interrupts it.

import type { Action, Frame, NodeId } from "splitbrain";
import { heal, networkInWords, repairAll } from "../../model/repairs.js";
import type { Scene } from "./staging.js";

/** Returns only the repairs that the network and the nodes need, because each action is a mark on the timeline. */
export function repairs(scene: Scene): Action[] {
  const [ofNetwork, all] = [heal(scene), repairAll(scene)].map(({ effect }) => (Array.isArray(effect) ? effect : []));
  return [...(ofNetwork ?? []), ...(all ?? []).filter((action) => "node" in action)];
}

export interface Leftovers {
  readonly title: string;
  readonly hasPartition: boolean;
  readonly crashed: readonly NodeId[];
}

/**
 * `frame` is the last one before the user's action. A demonstration begins with repairs, so all faults in it are its
 * own.
 */
export const leftoversOf = (title: string, { links, nodes }: Frame): Leftovers => ({
  title,
  hasPartition: links.length > 0,
  crashed: nodes.filter(({ status }) => status === "down").map(({ id }) => id),
});

/** Returns those of the faults that `frame` still has, each with its repair. */
export function remaining({ hasPartition, crashed }: Leftovers, frame: Frame): { text: string; repair: Action }[] {
  const faults = frame.nodes
    .filter(({ id, status }) => status === "down" && crashed.includes(id))
    .map(({ id, name }) => ({ text: `${name} is still down.`, repair: { do: "restart", node: id } as Action }));
  if (hasPartition && frame.links.length > 0)
    faults.unshift({ text: `The network is still cut. ${networkInWords(frame)}.`, repair: { do: "heal" } });
  return faults;
}
