// Why a job did not start or did not finish, and what to do next. It draws nothing while all is well.

import type { Job } from "@splitbrain/shared/internal/engine.js";
import { placeOfFailure } from "@splitbrain/shared/jobs/chain.js";
import type { Language } from "@splitbrain/shared/jobs/language.js";
import { mayHaveHeader } from "@splitbrain/shared/jobs/splits.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { clock } from "../../../engine/clock.js";
import type { Problem } from "../../../model/job.js";
import { keyOf, nextStepFor } from "../../../model/jobs.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { programOfJob } from "../job-program.js";
import { isFromHeader, positionText, quoteOf, skipLabelOf } from "../problem.js";
import { LANGUAGES, suggestedLanguage } from "../program/language.js";
import { runDraft } from "../run.js";
import { JobStateController } from "../state.js";

@customElement("sb-job-problem")
export class JobProblemPanel extends Panel {
  static override styles = css`
    :host(:not([shown])) {
      display: none;
    }
    .job-problem {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 6px;
      padding: 8px 8px;
      border: 1px solid color-mix(in oklab, var(--warn), transparent 45%);
      border-radius: 8px;
      background: color-mix(in oklab, var(--warn), var(--card) 93%);
      font-size: 12px;
      line-height: 1.4;
      overflow-wrap: anywhere;
    }
    p,
    blockquote {
      margin: 0;
    }
    b {
      color: var(--warn);
    }
    blockquote {
      padding-left: 8px;
      border-left: 2px solid var(--warn);
    }
    samp {
      font: 12px var(--mono);
    }
    .row {
      gap: 6px;
    }
    .row button {
      text-align: left;
      white-space: normal;
    }
    .row:not(:has(*)) {
      display: none;
    }
  `;

  /** Whether it stands below the editor. */
  @property({ type: Boolean }) editing = false;
  /** What the live preview has found. */
  @property({ attribute: false }) previewed: Problem | null = null;
  /** The details of the failure of the job `key`; null until they have arrived. */
  @state() private failed: { readonly key: string; readonly problem: Problem | null } | null = null;

  readonly #job = new JobStateController(this);

  protected override willUpdate() {
    const key = keyOf(this.view);
    if (this.view.frame.job?.phase !== "failed" || this.failed?.key === key) return;
    this.failed = { key, problem: null };
    this.connection.jobs.problems().then(
      (answer) => {
        const isCurrent = this.connection.view !== null && keyOf(this.connection.view) === key;
        if (isCurrent) this.failed = { key, problem: answer?.failure ?? null };
      },
      // A notice says what went wrong.
      () => {},
    );
  }

  protected override updated() {
    const isShown = this.renderRoot.querySelector(".job-problem") !== null;
    const isNew = isShown && !this.hasAttribute("shown");
    this.toggleAttribute("shown", isShown);
    // In an author's page this would scroll the text that the reader is at.
    if (!isNew || this.editing || this.connection.draftScope !== "") return;
    this.#job.state.showForm(true);
    clock.beforePaint(() => this.scrollIntoView({ block: "nearest" }));
  }

  override render() {
    const { submission, source, program } = this.#job.state;
    const { job } = this.view.frame;
    const suggested = suggestedLanguage(program);
    if (suggested) return this.#drawSuggestion(suggested);
    if (submission.kind === "refused")
      return drawBox("alert", html`<p><b>The job was not started.</b> ${submission.message}</p>`);
    if (submission.kind === "invalid" || submission.kind === "tried")
      return this.#drawProblem("alert", submission.problem, submission.kind === "tried");
    if (submission.kind === "preparing") return nothing;
    // Below the editor, a failure is history as soon as the code has changed.
    if (job?.phase === "failed" && (!this.editing || job.code === null || job.code === source))
      return this.#drawFailure(job);
    if (this.previewed) return this.#drawProblem("status", this.previewed, false);
    return this.#drawAborted();
  }

  /** Takes the place of the syntax error, which would not name the cause. */
  #drawSuggestion(suggested: Language) {
    const { state } = this.#job;
    const { code, language } = state.program;
    const accept = () => {
      state.editProgram(code, suggested);
      this.dispatchEvent(new CustomEvent("switched"));
    };
    return drawBox(
      "alert",
      html`<p><b>This looks like ${LANGUAGES[suggested]},</b> but the program's language is ${LANGUAGES[language]}.</p>
        <div class="row"><button class="primary" title="Run this code as ${LANGUAGES[suggested]} from now on"
          @click=${accept}>Switch to ${LANGUAGES[suggested]}</button></div>`,
    );
  }

  #drawProblem(role: string, problem: Problem, mayRunAnyway: boolean) {
    const anyway = () => void runDraft(this.connection, { anyway: true, toEnd: this.editing });
    return drawBox(
      role,
      html`<p><b>The program failed</b>${positionText(problem, this.#job.state.program)}${problem.message}</p>${drawQuote(problem)}
        <div class="row">${this.#drawSkipHeader(problem)}${this.#drawEdit()}
          ${mayRunAnyway ? html`<button title="See what the cluster does when a task fails" @click=${anyway}>Run it anyway</button>` : nothing}</div>`,
    );
  }

  #drawFailure(job: Job) {
    const { failure } = job;
    if (!failure) return nothing;
    const { state } = this.#job;
    const problem = this.failed?.problem ?? null;
    const isRefused = this.connection.programs === "refuse";
    const canSkip = (failure.kind === "thrown" || failure.kind === "wrong") && !state.draft.skipBadRecords;
    const skip = () => {
      state.change({ skipBadRecords: true });
      void runDraft(this.connection, { toEnd: this.editing });
    };
    // The details also have the cause, and its line.
    const explained = problem ?? failure;
    const place = placeOfFailure(job, this.view.flow?.job?.chain);
    // Only the details of the failure tell whether skipping drops a whole key.
    const skipButton =
      problem &&
      html`<button title="Run again, and leave out each record on which map fails, and each key on which reduce fails (§4.6)"
      @click=${skip}>${skipLabelOf(problem)}</button>`;
    return drawBox(
      "alert",
      html`<p><b>The job failed</b> in ${place}${positionText(explained, programOfJob(job))}${explained.message}</p>${problem && drawQuote(problem)}
        <p class="soft">${nextStepFor(job, isRefused)}</p>
        <div class="row">${problem && this.#drawSkipHeader(problem)}${job.code === null || isRefused ? nothing : this.#drawEdit()}
          ${canSkip ? skipButton : nothing}</div>`,
    );
  }

  #drawEdit() {
    if (this.editing) return nothing;
    return html`<button title="Open the editor at the line that failed" @click=${() => send(this, "sb-picture", "program")}>Edit the program</button>`;
  }

  #drawSkipHeader({ record, nextPasses }: Problem) {
    const { state } = this.#job;
    if (!record || state.draft.input !== "own") return nothing;
    // A program that also fails on the next record has a mistake of its own.
    if (nextPasses === false) return nothing;
    const files = state.inputFiles.filter((file) => mayHaveHeader(file) && !file.skipsHeader);
    if (!isFromHeader(record, files)) return nothing;
    return html`<button class=${nextPasses ? "primary" : ""} title="This record is the header row. Skip it in each table"
      @click=${() => state.skipLikelyHeaders()}>Skip the header</button>`;
  }

  #drawAborted() {
    const { flow, config, frame } = this.view;
    const hasDied = frame.nodes.some(({ coordinator }) => coordinator?.role !== "standby" && coordinator?.lostJob);
    const isAborted = flow?.job?.control === "aborted" && flow.job.doneAt === null;
    if (frame.job || !(hasDied || isAborted)) return nothing;
    const why =
      config.coordinator === "replicated"
        ? html`<p>Another coordinator took over while the input was being stored, and only the previous one had it. Run the job again.</p>`
        : html`<blockquote>“Our current implementation aborts the MapReduce computation if the master fails.” <span class="soft">§3.3</span></blockquote>
          <p class="soft">Run the job again. With a replicated coordinator, under Cluster, it survives such a crash.</p>`;
    return drawBox("alert", html`<p><b>The job died with its coordinator.</b></p>${why}`);
  }
}

const drawBox = (role: string, content: unknown) => html`<div class="job-problem small" role=${role}>${content}</div>`;

function drawQuote({ record }: Problem) {
  if (!record) return nothing;
  const { where, text } = quoteOf(record);
  return html`<blockquote><span class="soft">${where}:</span> <samp>${text}</samp></blockquote>`;
}
