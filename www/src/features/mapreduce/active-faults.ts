// The actions that give a new run the faults that are in force in another one.

import type { Action, Frame, Node } from "@splitbrain/shared/internal/engine.js";
import { actionsIn, type SavedAction } from "@splitbrain/shared/saved-run.js";
import type { View } from "../../model/view.js";

/** Returns the speeds of the slow workers in `before`, for the workers with the same names in `after`. */
export function slowWorkersIn(before: Frame, after: Frame): Action[] {
  return before.nodes.flatMap(({ name, worker }): Action[] => {
    const node = after.nodes.find((one) => one.name === name)?.id;
    return worker && worker.speed !== 100 && node !== undefined ? [{ do: "speed", node, percent: worker.speed }] : [];
  });
}

/** Returns the other faults at the moment shown, for a run with the same nodes. `savedRun` belongs to `view`. */
export function activeFaultsIn(view: View, savedRun: string | null): Action[] {
  const past = actionsIn(savedRun).filter(({ after }) => after < view.frame.moment.step);
  const ofNodes = view.frame.nodes.flatMap((node) => faultsOfNode(node, view));
  return [...faultsOfNetwork(past.map(({ act }) => act)), ...ofNodes];
}

/** The user's own actions are repeated, because one of them can stand for a thousand links. */
function faultsOfNetwork(actions: readonly SavedAction[]): Action[] {
  const sinceHeal = actions.slice(actions.findLastIndex((action) => action.do === "heal") + 1);
  const cuts = sinceHeal.filter((one) => one.do === "link" || one.do === "partition" || one.do === "isolate");
  const qualities = actions.filter((one) => one.do === "quality" || one.do === "network");
  return [...qualities, ...cuts];
}

function faultsOfNode({ id: node, status, stalled, slow, drift, disk }: Node, { config }: View): Action[] {
  const faults: [isInForce: boolean, Action][] = [
    [slow > 0, { do: "slow", node, by: slow }],
    [drift !== 0, { do: "drift", node, ppm: drift }],
    [String(disk) !== String(config.diskLatency), { do: "disk", node, latency: disk }],
    [stalled, { do: "stall", node }],
    [status === "paused", { do: "pause", node }],
    [status === "down", { do: "crash", node }],
  ];
  return faults.filter(([isInForce]) => isInForce).map(([, action]) => action);
}
