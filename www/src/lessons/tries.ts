// Something to try on a run whose story is over.

import type { Action, Frame } from "splitbrain";
import { isOver } from "../model/jobs.js";
import { nameIn } from "../model/view.js";

export interface Try {
  /** What to try, as an instruction. */
  readonly text: string;
  readonly actions: Action[];
}

/** Returns what would be most interesting at a moment; null if there is nothing to do it to. */
export function nextTry(frame: Frame): Try | null {
  const down = frame.nodes.filter((node) => node.status === "down");
  const busy = frame.nodes.find((node) => node.worker && node.status === "up" && node.worker.task !== null);
  if (busy && !isOver(frame.job)) return { text: `Crash ${busy.name}, which is at work`, actions: [crash(busy.id)] };
  if (frame.links.length > 0) return { text: "Heal the network and see who follows whom", actions: [{ do: "heal" }] };
  if (frame.leader !== null && down.length === 0)
    return {
      text: `Crash ${nameIn(frame, frame.leader)}, the leader, and see who leads next`,
      actions: [crash(frame.leader)],
    };
  const [first] = down;
  if (first)
    return { text: `Restart ${first.name} and see how it catches up`, actions: [{ do: "restart", node: first.id }] };
  const other = frame.nodes.find((node) => node.status === "up");
  return other ? { text: `Crash ${other.name} and see what the others do`, actions: [crash(other.id)] } : null;
}

const crash = (node: number): Action => ({ do: "crash", node });
