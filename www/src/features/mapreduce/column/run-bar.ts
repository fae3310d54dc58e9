// The buttons that run a job, with its progress. They stay in sight while the column scrolls.

import { count, span } from "@splitbrain/shared/format.js";
import { withTotals } from "@splitbrain/shared/jobs/chain.js";
import { readsInWords, readsOf } from "@splitbrain/shared/jobs/reads.js";
import { html, nothing } from "lit";
import type { Job, Task } from "splitbrain";
import type { Connection } from "../../../engine/connection.js";
import { countDone, keyOf, repetitions } from "../../../model/jobs.js";
import { isClaiming, isInCharge, type View } from "../../../model/view.js";
import { breakdownOf, isUnderWay } from "../cluster.js";
import { downloadOutput } from "../records/download.js";
import { SEQUENTIAL_RUN } from "../records/words.js";
import { cancelJob, runDraft, runToEnd } from "../run.js";
import { jobStateOf } from "../state.js";

/** `latest` is the job as the picture has it. `showMe` leads to the demonstrations. */
export function drawRunBar(connection: Connection, view: View, latest: Job | null, showMe: () => void) {
  const job = view.frame.job && (latest ?? view.frame.job);
  const { kind } = jobStateOf(connection).submission;
  const isPreparing = kind === "preparing";
  // The column's view can be some frames old, and the earlier job's result must not pass for that of the new one.
  const isStale = isPreparing || keyOf(view) !== keyOf(connection.view ?? view);
  const isRunning = isUnderWay(view) || awaitsStandby(view);
  const isEarlier = !isStale && jobStateOf(connection).changedSince(job) !== null;
  const title = isRunning ? "Cancel this job, and start the one above" : "Submit the job to the coordinator";
  return html`<div class="bar ${job && !isRunning && !isEarlier ? "ended" : ""}">
    <div class="buttons">
      <button class="primary" title=${title} aria-disabled=${isPreparing} @click=${() => void runDraft(connection)}
        >${(job || isRunning) && !isEarlier ? "Run again" : "Run"}</button>
      ${isRunning && !connection.busy ? drawRunning(connection, view) : nothing}
      ${
        job?.phase === "done" && !isStale
          ? html`<button title="Save the output as a text file" @click=${() => void downloadOutput(connection)}>Download output</button>`
          : nothing
      }
      ${
        job || isRunning || isPreparing || connection.story
          ? nothing
          : html`<button title="Go to the demonstrations: a crash, a straggler, a combiner and more"
              @click=${showMe}>Show me… <span aria-hidden="true">↓</span></button>`
      }
      ${isPreparing && !job ? html`<span class="fine" role="status">Getting ready…</span>` : nothing}
    </div>
    ${job ? drawProgress(job) : nothing}
    ${isEarlier && kind === "none" ? html`<p class="fine hold" role="note">The earlier job is still shown. Click Run.</p>` : nothing}
  </div>
  ${job && !(isEarlier && job.phase === "done") ? html`<div class="phase">${isStale ? html`<p>Getting ready…</p>` : drawPhase(job)}</div>` : nothing}`;
}

const drawRunning = (connection: Connection, view: View) =>
  html`<button title="Skip ahead to the result" ?disabled=${breakdownOf(view) !== null}
    @click=${() => void runToEnd(connection)}>Run to the end</button>
    <button title="Cancel this job. “my run” brings it back" @click=${() => void cancelJob(connection)}>Cancel</button>`;

function drawProgress(job: Job) {
  const { maps, reduces, reissued, backups, lost } = job;
  const bar = (name: string, tasks: readonly Task[]) =>
    html`<progress max=${Math.max(1, tasks.length)} .value=${countDone(tasks)} aria-label="${name} tasks done"></progress>`;
  const tasks = `${countDone(maps)} of ${maps.length} maps and ${countDone(reduces)} of ${reduces.length} reduces done`;
  return html`<div class="progress" role="group" aria-label="Tasks: ${tasks}, ${reissued} reassigned, ${backups} backups, ${lost} lost">
    ${bar("map", maps)}${bar("reduce", reduces)}</div>`;
}

function drawPhase({ phase, loaded, maps, reduces, equal }: Job) {
  if (phase === "loading") return html`<p>Storing the input: ${loaded} of ${maps.length} splits</p>`;
  if (phase === "failed") return html`<p class="hold">The job has failed.</p>`;
  if (equal === null)
    return html`<span>Map: ${countDone(maps)} of ${maps.length}</span><span>Reduce: ${countDone(reduces)} of ${reduces.length}</span>`;
  return equal
    ? html`<p class="good" role="status" title=${SEQUENTIAL_RUN}>✓ The output equals the sequential run's.</p>`
    : html`<p class="broken" role="status" title=${SEQUENTIAL_RUN}>✕ The output differs from the sequential run's.</p>`;
}

/** While nobody is in charge, no coordinator reports the job. */
const awaitsStandby = ({ frame, flow }: View): boolean =>
  !isInCharge(frame) && flow?.job?.control === "waiting" && flow.job.doneAt === null;

/** Draws what the job waits for, or what it has cost. */
export function drawNotes(view: View) {
  const notes = [waitOf(view), ...resultsOf(view)].filter(Boolean);
  return notes.length > 0 ? html`<p class="fine notes" role="note">${notes.join(" ")}</p>` : nothing;
}

function waitOf(view: View): string | null {
  const breakdown = (isUnderWay(view) || awaitsStandby(view)) && breakdownOf(view);
  if (breakdown) return `The job is stuck because ${breakdown}. Fix that and it will continue, or run it again.`;
  if (isClaiming(view.frame))
    return "The job gets its number when the coordinator has put it into the servers' log. Until then a crash loses it.";
  return awaitsStandby(view)
    ? "No coordinator is in charge. The standby takes over after two to three seconds, and continues from the servers' log (§3.3)."
    : null;
}

function resultsOf({ frame, flow }: View): (string | false)[] {
  const job = frame.job && withTotals(frame.job, flow?.job?.chain);
  if (!job || job.doneAt === null) return [];
  const { pairsEmitted = 0, pairsCombined = null } = flow?.job ?? {};
  const reads = flow && !flow.job?.chain && readsOf(flow.maps);
  return [
    job.phase === "done" && `${[`Done in ${span(job.doneAt - job.submittedAt)}`, ...repetitions(job)].join(", ")}.`,
    !!reads && `Reads of the input: ${readsInWords(reads)}.`,
    pairsCombined !== null &&
      pairsCombined < pairsEmitted &&
      `The combiner saved ${(pairsEmitted - pairsCombined).toLocaleString("en")} of ${count(pairsEmitted, "pair")}.`,
    job.unportable &&
      "The program reached a limit of memory or stack, or was not run here. From then on the run may differ on another machine.",
  ];
}
