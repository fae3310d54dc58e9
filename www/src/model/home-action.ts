// The one button beside the cluster of the home page.

import type { Action, Frame } from "@splitbrain/shared/internal/engine.js";
import type { Offer } from "./fault-table.js";
import { membershipOf } from "./members.js";
import type { View } from "./view.js";

export interface HomeAction extends Pick<Offer, "label" | "hint"> {
  /** Empty while an election is under way. The code of the repairs is not in the first load, so they are only named. */
  readonly effect: readonly Action[] | "repair";
}

/** Crashing the leader also restarts the servers that are down, so that a majority is left after any number of presses. */
export function homeAction(view: Pick<View, "frame">): HomeAction {
  const { leader, nodes } = view.frame;
  const label = "Crash the leader";
  if (leader === null && mayBeStuck(view.frame))
    return { label: "Repair all", hint: "Faults may keep the cluster from electing a leader", effect: "repair" };
  if (leader === null) return { label, hint: "Wait for the election", effect: [] };

  const restarts = nodes
    .filter(({ status }) => status === "down")
    .map(({ id }): Action => ({ do: "restart", node: id }));
  return {
    label,
    hint: "The others elect a new one. A server that crashed before comes back",
    effect: [...restarts, { do: "crash", node: leader }],
  };
}

/** Returns true if faults may keep the cluster from electing a leader. The home page has those of the place Raft. */
export function mayBeStuck(frame: Frame): boolean {
  const members = frame.nodes.filter(({ id, kind }) => kind === "server" && membershipOf(frame, id) !== "spare");
  const working = members.filter(({ status, stalled }) => status === "up" && !stalled);
  return working.length <= members.length / 2 || frame.links.length > 0 || frame.qualities.length > 0;
}
