// What Compare offers for a MapReduce job while its run has only one branch.

import { html, nothing } from "lit";
import type { Connection } from "../../../engine/connection.js";
import type { WorkerFault } from "../../../model/fault-table.js";
import type { FlowJob } from "../../../model/job.js";
import { hasJob, type View } from "../../../model/view.js";
import { injectWorkerFault } from "../../mapreduce/worker-faults.js";

export const showsJob = (view: View): boolean => hasJob(view) || (view.config.workers > 0 && view.config.servers === 0);

/** A fault in the past starts a branch. */
async function replayWith(fault: WorkerFault, connection: Connection, job: FlowJob): Promise<void> {
  try {
    connection.pause();
    const playback = connection.deferPlayback();
    await connection.seek(job.submittedAt + 1);
    await injectWorkerFault(fault, connection);
    playback.play();
  } catch {
    // A notice says what went wrong.
  }
}

export function drawJobEmptyState(connection: Connection, { flow }: View) {
  const job = flow?.job;
  const offer = (fault: WorkerFault, done: FlowJob, label: string) =>
    html`<button @click=${() => void replayWith(fault, connection, done)}>${label}</button>`;
  return html`<div class="empty">
    <p>Compare shows one job with and without a fault. ${job ? "Rewind" : "Run a job, rewind it"} on the timeline, and inject a fault.
      The run then has two branches, and they play here side by side.</p>
    ${
      job?.phase === "done" && !connection.story
        ? html`<p class="row">${offer("crash-worker", job, "Replay it with a crash")} ${offer("slow-worker", job, "Replay it with a straggler")}</p>`
        : nothing
    }
  </div>`;
}
