// Begins a demonstration with an ordinary Run. It borrows the settings that it needs, and gives the user's back when it
// ends.

import type { Connection } from "../../../engine/connection.js";
import { repairs } from "../../../engine/demonstrations/leftovers.js";
import { Runner } from "../../../engine/demonstrations/runner.js";
import { clusterOf } from "../cluster.js";
import { FIRST_DRAFT } from "../job-draft.js";
import { runDraft } from "../run.js";
import { jobsIn } from "../saved-jobs.js";
import { type JobDraft, type JobState, jobStateOf } from "../state.js";
import { type Demonstration, JobStaging } from "./staging.js";

/** Another worker must be there to take a task over. */
const MIN_WORKERS = 2;

type Settings = Pick<JobDraft, "cluster" | "combine">;

export function jobRunner(connection: Connection, changed: () => void): Runner<JobStaging> {
  const state = jobStateOf(connection);
  const settings = (): Settings => ({
    cluster: connection.view ? clusterOf(state.draft, connection.view.config) : {},
    combine: state.draft.combine,
  });
  let loan: { readonly own: Settings; readonly borrowed: Settings } | null = null;

  function giveBack(): void {
    if (!loan) return;
    const { own, borrowed } = loan;
    loan = null;

    // Settings that the user has changed meanwhile stay.
    if (JSON.stringify(settings()) === JSON.stringify(borrowed)) state.change(own);
    // A new run replaces the cluster. Unless it brings a job, the draft still has the borrowed combiner.
    else if (own.combine !== borrowed.combine && jobsIn(connection.recorded ?? "").length === 0)
      state.change({ combine: own.combine });
  }

  async function prepare({ cluster, combine }: Demonstration): Promise<boolean> {
    const { view } = connection;
    if (!view) return false;
    if (connection.askedDemonstration) chooseFirstJob(state);
    const own = settings();
    const workers = Math.max(MIN_WORKERS, own.cluster.workers ?? 0);
    const borrowed = { cluster: { ...own.cluster, workers, ...cluster }, combine: combine ?? own.combine };
    const rules = view.frame.rulesOff.map((rule) => ({ do: "rule" as const, rule, on: true }));
    const actions = [...repairs(view), ...rules];
    if (actions.length > 0) await connection.act(...actions);
    state.change(borrowed);
    const isRunning = await runDraft(connection);
    loan = { own, borrowed };
    if (!isRunning) giveBack();
    return isRunning;
  }

  const runner = new Runner<JobStaging>(connection, { prepare, stage: (...all) => new JobStaging(...all) }, () => {
    if (!runner.staging) {
      giveBack();
      state.setSpotlight(null);
    }
    changed();
  });
  return runner;
}

/**
 * Chooses the small word count, because the user's last job may be broken, or too large to show its records. The menus
 * keep the user's own program and files.
 */
function chooseFirstJob(state: JobState): void {
  const { program, input, skipHeader, reduceTasks, records, combine } = FIRST_DRAFT;
  state.change({ program, input, skipHeader, reduceTasks, records, combine });
}
