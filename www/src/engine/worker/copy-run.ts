// Copies a run into another WebAssembly module. Modules share no memory, so each branch is replayed there.

import type { Moment, Playground } from "splitbrain";
import type { Text } from "./contract.js";

/** The real time for which a replay works before the page can cancel it. */
const SLICE_MS = 100;

/**
 * Gives `copy` the branches and the moment of `original`, which does not change. `copy` must have been opened from
 * the first branch. Yields the progress of the current replay, from 0 to 1.
 */
export function* copyRun(original: Playground, copy: Playground, texts: Text[]): Generator<number, void> {
  const { moment, dropping } = original.frame();
  for (const { id, parent, forkedAt, label, end } of original.branches()) {
    if (parent !== null) {
      // The engine forks no later than at the saved moment.
      const script = JSON.stringify({ ...JSON.parse(original.scriptOf(id)), saved: forkedAt });
      copy.switchBranch(parent);
      copy.branchAs(script, texts, label);
    }
    yield* seek(copy, end);
  }

  if (copy.frame().moment.branch !== moment.branch) copy.switchBranch(moment.branch);
  yield* seek(copy, moment);
  copy.dropNextReply(dropping);
}

function* seek(run: Playground, { at, step }: Pick<Moment, "at" | "step">): Generator<number, void> {
  for (;;) {
    const { done, thousandths } = run.seek(at, step, SLICE_MS);
    if (done) return;
    yield thousandths / 1000;
  }
}
