// Rebuilds the branches of a suspended run. A first visit has none, so this is loaded on demand.

import { allProgramsIn, readRun } from "@splitbrain/shared/saved-run.js";
import { type CallQueue, LONG_CALL_MS, type Run } from "./call-queue.js";
import type { Player } from "./player.js";
import type { SuspendedRun } from "./session-run.js";
import { textsIn } from "./texts.js";
import type { ViewStore } from "./view-store.js";

/**
 * Replays each branch to its end, and goes to the saved moment. Call it within a task of the queue, with the first
 * branch loaded.
 */
export async function replay(
  suspended: SuspendedRun,
  queue: CallQueue,
  store: ViewStore,
  player: Player,
): Promise<void> {
  store.isRebuilding = true;
  try {
    await rebuild(suspended, queue, store, player);
  } finally {
    store.isRebuilding = false;
  }
}

async function rebuild(suspended: SuspendedRun, queue: CallQueue, store: ViewStore, player: Player): Promise<void> {
  const { branches = [], dropping } = suspended;
  const change = async (act: (run: Run) => Promise<unknown>) => {
    const answer = await queue.after(act, store.request(true), LONG_CALL_MS, true);
    return store.keep(answer);
  };
  // After Cancel nothing is replayed, but the branches still get their actions.
  const seek = async ({ at, step }: Pick<SuspendedRun, "at" | "step">) => {
    if (!queue.cancelled) await player.seekNow(at, step, "Replaying your run");
  };

  queue.cancelled = false;
  for (const [i, { parent, forkedAt, label, end, leftAt, script = suspended.script }] of branches.entries()) {
    if (i > 0) {
      // The engine forks no later than at the saved moment.
      const json = JSON.stringify({ ...readRun(script), saved: forkedAt });
      if (suspended.programs === "run") await queue.loadInterpreters(allProgramsIn(script));
      const texts = await textsIn(script);
      await change(async (run) => {
        await run.switchBranch(parent ?? 0);
        return run.branchAs(json, texts, label);
      });
    }
    await seek(end);
    if (leftAt) store.leftAt.set(i, leftAt);
  }

  if (branches.length > 1) {
    const current = branches.findIndex((branch) => branch.current);
    await change((run) => run.switchBranch(current));
  }
  await seek(suspended);
  if (dropping) await change((run) => run.dropNextReply(dropping));
}
