// Shortens a chain of causes to the few lines that answer “Why?”.

import type { Step } from "@splitbrain/shared/internal/engine.js";

/** The number of steps that are kept besides the first one and its fault. */
const MAX_LATER_STEPS = 2;

/**
 * Returns the fault if there is one, the step that it led to, and the last notable steps, oldest first. `chain` is
 * newest first.
 */
export function inBrief(chain: readonly Step[]): Step[] {
  // What came before a timeout only says when its timer was set.
  const blamed = chain.findIndex(({ fault }) => fault);
  const sinceFault = blamed < 0 ? chain : chain.slice(0, blamed + 1);
  const notable = sinceFault.filter((step, i) => i === 0 || step.fault || !["quiet", "disk"].includes(step.kind));

  const [first, ...later] = notable.reverse();
  if (!first) return [];
  return [...withFault(first), ...later.slice(-MAX_LATER_STEPS)];
}

/** Returns a step, after a line of its own for the fault that led to it. */
export const withFault = (step: Step): Step[] =>
  step.fault ? [{ ...step, ...step.fault, kind: "fault" }, step] : [step];
