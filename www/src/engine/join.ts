// Merges the steps and marks of the worker's incremental answers into the lists that the page has already.

import type { ToldStep } from "splitbrain";
import type { View } from "../model/view.js";
import type { Answer } from "./worker/contract.js";

export const MAX_STEPS = 1500;

/** Appends new steps to those of the old view, and returns the last `MAX_STEPS`. Old steps of another branch, or before a gap, are dropped. */
export function joinSteps(old: Pick<View, "frame" | "steps"> | null, added: NonNullable<Answer["steps"]>): ToldStep[] {
  const isSameBranch = old !== null && old.frame.moment.branch === added.branch;
  const kept = isSameBranch ? old.steps.filter((step) => step.number <= added.after) : [];
  // The engine remembers only the last steps of a long way. If some are missing in between, the older ones are dropped: the list must have
  // no gap.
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
