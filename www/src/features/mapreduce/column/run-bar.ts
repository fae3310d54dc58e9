// The buttons that run a job, below its progress and outcome. The bar grows upwards, so the buttons never move.

import { count, span } from "@splitbrain/shared/format.js";
import type { Job, Task } from "@splitbrain/shared/internal/engine.js";
import { withTotals } from "@splitbrain/shared/jobs/chain.js";
import { readsInWords, readsOf } from "@splitbrain/shared/jobs/reads.js";
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Connection } from "../../../engine/connection.js";
import { countDone, fractionDone, keyOf, repetitions } from "../../../model/jobs.js";
import { type Activity, type Busy, isInCharge, isSubmitting, type View } from "../../../model/view.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { activityOf } from "../activity.js";
import { breakdownOf, isUnderWay } from "../cluster.js";
import { inputLoaderOf } from "../input/input-loader.js";
import type { MapReduce } from "../panel.js";
import { downloadOutput } from "../records/download.js";
import { isMapOnly } from "../records/parts.js";
import { cancelJob, runDraft, runToEnd } from "../run.js";
import { JobStateController } from "../state.js";
import { runBarStyle } from "./style.js";
import "../verdict/verdict.js";

@customElement("sb-run-bar")
export class RunBar extends Panel {
  static override styles = runBarStyle;

  /** The job as the picture has it. `view` can be some frames older, and its counts would differ from the picture's. */
  @property({
    attribute: false,
    hasChanged: (job: Job | null, old?: Job | null) => fractionDone(job) !== fractionDone(old ?? null),
  })
  latest: Job | null = null;
  @property({ attribute: false }) busy: Busy | null = null;
  /** Whether the picture Program is shown, which has the whole verdict. */
  @property({ type: Boolean }) editing = false;
  /** Whether the form can be folded. The workspace hides it while this element has the attribute `folded`. */
  @property({ type: Boolean }) folds = false;

  readonly #job = new JobStateController(this);
  readonly #redraw = () => this.requestUpdate();
  #activity: Activity | null = null;

  override disconnectedCallback() {
    super.disconnectedCallback();
    inputLoaderOf(this.connection).listeners.delete(this.#redraw);
    this.#announce(null);
  }

  protected override willUpdate() {
    if (!this.isConnected) return;
    inputLoaderOf(this.connection).listeners.add(this.#redraw);
    this.toggleAttribute("folded", this.folds && !this.#job.state.isFormOpen);
    this.#announce(activityOf(this.connection));
  }

  #announce(activity: Activity | null): void {
    if (activity?.text === this.#activity?.text) return;
    this.#activity = activity;
    send(this, "sb-activity", activity);
  }

  override render() {
    const { connection, view } = this;
    const { state } = this.#job;
    const job = view.frame.job && (this.latest ?? view.frame.job);
    const isPreparing = state.submission.kind === "preparing";
    // The column's view can be some frames old, and the earlier job's result must not pass for that of the new one.
    const isStale = isPreparing || keyOf(view) !== keyOf(connection.view ?? view);
    const isRunning = isUnderWay(view) || awaitsStandby(view);
    const isEarlier = !isStale && state.form.difference !== null;
    const isUnused = !job && !isRunning && !isPreparing && !connection.story;
    const title = isRunning ? "Cancel this job, and start the one above" : "Submit the job to the coordinator";
    return html`<div class="outcome">
        ${isStale ? this.#drawWait() : this.#drawOutcome(job, isEarlier)}</div>
      ${job && !isStale ? drawProgress(job) : nothing}
      <div class="buttons">
        <button class=${isRunning && view.frame.byHand ? "" : "primary"} title=${title} aria-disabled=${isPreparing} @click=${this.#run}
          >${(job || isRunning) && !isEarlier ? "Run again" : "Run"}</button>
        ${isRunning && !this.busy ? drawRunning(connection, view) : nothing}
        ${job?.phase === "done" && !isStale ? drawDownload(connection, isEarlier) : nothing}
        ${this.folds && isUnused ? this.#drawShowMe() : nothing} ${this.folds ? this.#drawFold() : nothing}
      </div>`;
  }

  /** The job would play unseen behind the editor. A program that is refused stays there, with its error. */
  async #run(): Promise<void> {
    const wasEditing = this.editing;
    const isStarted = await runDraft(this.connection);
    if (isStarted && wasEditing) send(this, "sb-picture", "flow");
  }

  /** Says why Run is not available. A progress bar names the activity itself, so only the hint is added to that. */
  #drawWait() {
    const { text = "Getting ready…", hint = "" } = this.#activity ?? {};
    return html`<div class="phase"><p role="status">${this.busy ? hint : text}</p></div>`;
  }

  /** `isEarlier`: the user has changed the form since `job` was submitted. */
  #drawOutcome(job: Job | null, isEarlier: boolean) {
    const { view } = this;
    const { submission } = this.#job.state;
    const isOutdated = isEarlier && job?.phase === "done";
    return html`${isEarlier && submission.kind === "none" ? this.#drawEarlier() : nothing}
      ${job && !isOutdated ? this.#drawStatus(job) : nothing}
      ${"problem" in submission || isOutdated ? nothing : drawNotes(view)}`;
  }

  #drawEarlier() {
    const show = () => {
      // The pressed button goes away.
      this.renderRoot.querySelector<HTMLElement>(".buttons button")?.focus();
      this.#job.state.form.showJobOfRun();
    };
    return html`<p class="fine warn" role="note">The earlier job is still shown. Click Run, or <button class="link"
      title="Put the earlier job into the form. Your changes are set aside" @click=${show}>edit that job</button>.</p>`;
  }

  #drawStatus(job: Job) {
    const { connection, view } = this;
    if (job.phase !== "done" || job.equal === null) return html`<div class="phase">${drawPhase(job)}</div>`;
    // On a phone, an opened part of the job needs the room.
    const isBrief = this.editing || (this.folds && this.#job.state.opened !== null);
    return html`<sb-job-verdict ?brief=${isBrief} .connection=${connection} .view=${view}></sb-job-verdict>`;
  }

  get #form(): MapReduce | null {
    return this.parentElement?.querySelector("sb-mapreduce") ?? null;
  }

  #drawShowMe() {
    const go = () => this.#form?.goToDemonstrations();
    return html`<button title="Go to the demonstrations: a crash, a straggler, a combiner and more"
      @click=${go}>Show me…</button>`;
  }

  #drawFold() {
    const { state } = this.#job;
    const { isFormOpen } = state;
    const toggle = () => (isFormOpen ? state.showForm(false) : this.#form?.unfold());
    return html`<button title="The program, the input, the cluster and the followed key" aria-expanded=${isFormOpen}
      @click=${toggle}>Edit job <span aria-hidden="true">${isFormOpen ? "▾" : "▴"}</span></button>`;
  }
}

const drawDownload = (connection: Connection, isEarlier: boolean) =>
  html`<button title="Save the output as a text file" @click=${() => void downloadOutput(connection)}
    >${isEarlier ? "Download earlier output" : "Download output"}</button>`;

const drawRunning = (connection: Connection, view: View) =>
  html`<button title="${view.frame.byHand ? "Turn off “By hand”, and skip" : "Skip"} ahead to the result" ?disabled=${breakdownOf(view) !== null}
    @click=${() => void runToEnd(connection)}>Run to the end</button>
    <button title="Cancel this job. “my run” brings it back" @click=${() => void cancelJob(connection)}>Cancel</button>`;

function drawProgress(job: Job) {
  const { maps, reduces, reissued, backups, lost } = job;
  const bar = (name: string, tasks: readonly Task[]) =>
    html`<progress max=${Math.max(1, tasks.length)} .value=${countDone(tasks)} aria-label="${name} tasks done"></progress>`;
  const reducesDone = isMapOnly(job) ? "" : ` and ${countDone(reduces)} of ${reduces.length} reduces`;
  const tasks = `${countDone(maps)} of ${maps.length} maps${reducesDone} done`;
  return html`<div class="progress" role="group" aria-label="Tasks: ${tasks}, ${reissued} timed out, ${backups} backups, ${lost} lost">
    ${bar("map", maps)}${isMapOnly(job) ? nothing : bar("reduce", reduces)}</div>`;
}

function drawPhase({ phase, loaded, maps, reduces }: Job) {
  if (phase === "loading") return html`<p>Storing the input: ${loaded} of ${maps.length} splits</p>`;
  if (phase === "failed") return html`<p class="warn">The job has failed.</p>`;
  return html`<span>Map: ${countDone(maps)} of ${maps.length}</span>
    ${isMapOnly({ reduces }) ? nothing : html`<span>Reduce: ${countDone(reduces)} of ${reduces.length}</span>`}`;
}

/** While nobody is in charge, no coordinator reports the job. */
const awaitsStandby = ({ frame, flow }: View): boolean =>
  !isInCharge(frame) && flow?.job?.control === "waiting" && flow.job.doneAt === null;

/** Draws what the job waits for, or what it has cost. */
function drawNotes(view: View) {
  const wait = waitOf(view);
  const results = resultsOf(view).filter(Boolean).join(" ");
  return html`${wait ? html`<p class="fine" role="note">${wait}</p>` : nothing}
    ${results ? html`<p class="fine results" role="note">${results}</p>` : nothing}`;
}

function waitOf(view: View): string | null {
  const breakdown = (isUnderWay(view) || awaitsStandby(view)) && breakdownOf(view);
  if (breakdown) return `The job is stuck because ${breakdown}. Fix that and it will continue, or run it again.`;
  if (isSubmitting(view.frame))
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
