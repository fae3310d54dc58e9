// Shortens a chain of causes to the few lines that answer “Why?”.

import type { ToldStep } from "splitbrain";

/** The number of steps that are kept besides the first one and its fault. */
const MAX_LATER_STEPS = 2;

/** Returns the fault if there is one, the step that it led to, and the last notable steps, oldest first. `chain` is newest first. */
export function inBrief(chain: readonly ToldStep[]): ToldStep[] {
  const blamed = chain.find(({ fault }) => fault);
  // What came before a timeout only says when its timer was set.
  const [first, ...later] = chain
    .slice(0, blamed && chain.indexOf(blamed) + 1)
    .filter((step, i) => i === 0 || step.fault || !["quiet", "disk"].includes(step.kind))
    .reverse();
  if (!first) return [];
  return [...withFault(first), ...later.slice(-MAX_LATER_STEPS)];
}

export const withFault = (step: ToldStep): ToldStep[] =>
  step.fault ? [{ ...step, ...step.fault, kind: "fault" }, step] : [step];
