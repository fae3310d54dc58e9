// The one button beside the cluster of the home page.

import type { Action, Frame } from "splitbrain";
import type { Offer } from "./fault-table.js";
import { partOf } from "./members.js";
import { repairAll } from "./repairs.js";
import type { View } from "./view.js";

export interface HomeAction extends Pick<Offer, "label" | "hint"> {
  /** Empty while an election is under way. */
  readonly effect: readonly Action[];
}

/** Crashing the leader also restarts the servers that are down, so that a majority is left after any number of presses. */
export function homeAction(view: Pick<View, "frame" | "config">): HomeAction {
  const { leader, nodes } = view.frame;
  const label = "Crash the leader";
  if (leader === null)
    return mayBeStuck(view.frame) ? repairAll(view) : { label, hint: "Wait for the election", effect: [] };

  const restarts = nodes
    .filter(({ status }) => status === "down")
    .map(({ id }): Action => ({ do: "restart", node: id }));
  return {
    label,
    hint: "The others elect a new one. A server that crashed before comes back",
    effect: [...restarts, { do: "crash", node: leader }],
  };
}

/** The home page shows the run of the place Raft, with any fault that was injected there. */
function mayBeStuck(frame: Frame): boolean {
  const members = frame.nodes.filter(({ id, kind }) => kind === "server" && partOf(frame, id) !== "spare");
  const working = members.filter(({ status, stalled }) => status === "up" && !stalled);
  return working.length <= members.length / 2 || frame.links.length > 0 || frame.qualities.length > 0;
}
