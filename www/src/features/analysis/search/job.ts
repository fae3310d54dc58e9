// Gives a search in MapReduce a job. An idle cluster can violate nothing, and no search submits a job by chance.

import { tracked } from "../../../engine/clock.js";
import type { Connection } from "../../../engine/connection.js";
import { isOver } from "../../../model/jobs.js";

/** The connections in which a search is submitting a job. */
const submitting = new WeakSet<Connection>();

/** Returns true if the open cluster is there only for jobs, and has none to do. A story keeps its own run. */
export function lacksJob({ view, story }: Connection): boolean {
  if (!view || story || view.frame.worst) return false;
  return view.config.workers > 0 && view.config.clients === 0 && isOver(view.frame.job);
}

/**
 * Submits the chosen job if the cluster lacks one. Returns false if that failed, and the page then says why, or if an
 * earlier click is still submitting it.
 */
export async function ensureJob(connection: Connection): Promise<boolean> {
  if (submitting.has(connection)) return false;
  if (!lacksJob(connection)) return true;
  submitting.add(connection);
  return submitJob(connection).finally(() => submitting.delete(connection));
}

async function submitJob(connection: Connection): Promise<boolean> {
  const jobs = await tracked(import("../../mapreduce/run.js")).catch(connection.showError);
  if (!jobs) return false;

  const isSubmitted = await jobs.runDraft(connection);
  if (!isSubmitted) connection.showNotice("The search needs a job, and the chosen job was not submitted.", "error");
  return isSubmitted;
}
