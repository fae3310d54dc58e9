// Merges the steps and marks of the worker's incremental answers into the lists that the page has already.

import type { ToldStep } from "splitbrain";
import type { Flow, FlowTask, FlowUpdate } from "splitbrain/extras";
import type { View } from "../model/view.js";
import type { Answer } from "./worker/contract.js";

export const MAX_STEPS = 1500;

/**
 * Appends new steps to those of the old view, and returns the last `MAX_STEPS`. Old steps of another branch, or before
 * a gap, are dropped.
 */
export function joinSteps(old: Pick<View, "frame" | "steps"> | null, added: NonNullable<Answer["steps"]>): ToldStep[] {
  const isSameBranch = old !== null && old.frame.moment.branch === added.branch;
  const kept = isSameBranch ? old.steps.filter((step) => step.number <= added.after) : [];
  // The engine remembers only the last steps of a long way. If some are missing in between, the older ones are dropped:
  // the list must have no gap.
  const first = added.list[0]?.number ?? added.after + 1;
  const joined = kept.at(-1)?.number === first - 1 ? [...kept, ...added.list] : added.list;
  return joined.slice(-MAX_STEPS);
}

/** Returns the old view's marks before index `added.from`, followed by the new marks. */
export function joinMarks(old: View | null, added: NonNullable<Answer["marks"]>): View["marks"] {
  if (added.from === 0) return added.list;
  if (added.list.length === 0) return old?.marks ?? [];
  return [...(old?.marks.slice(0, added.from) ?? []), ...added.list];
}

/**
 * Applies an update to the flow that the page has. What has not changed keeps its identity, so that panels can skip it.
 */
export function joinFlow(old: Flow | null, { isWhole, flow }: FlowUpdate): Flow | null {
  if (isWhole || old === null) return isWhole ? flow : null;
  const joinTasks = (all: FlowTask[], changed: FlowTask[]) => {
    const joined = changed.length > 0 ? [...all] : all;
    for (const task of changed) joined[task.number] = task;
    return joined;
  };
  return {
    ...flow,
    splits: flow.splits.length > 0 ? flow.splits : old.splits,
    matrix: flow.matrix.length > 0 ? flow.matrix : old.matrix,
    maps: joinTasks(old.maps, flow.maps),
    reduces: joinTasks(old.reduces, flow.reduces),
  };
}
