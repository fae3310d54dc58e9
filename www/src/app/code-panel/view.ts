// Draws the panel `code`: the program, its input, Run and Reset with the outcome, and the figure's picture.

import { sentence } from "@splitbrain/shared/format.js";
import { describeLeftOut } from "@splitbrain/shared/jobs/findings.js";
import type { Program } from "@splitbrain/shared/jobs/language.js";
import { html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import type { EditableFile, EditableJob } from "../../features/mapreduce/editable-job.js";
import { positionText, quoteOf } from "../../features/mapreduce/problem.js";
import "../../features/mapreduce/program/editor.js";
import type { LeftOut, Problem } from "../../model/job.js";
import { textOf } from "../../ui/dom/dom.js";
import { consume } from "../../ui/dom/focus.js";
import type { Draft } from "../../ui/drafts/draft.js";
import "../../ui/drafts/status.js";
import { FigureView } from "../figure/view.js";
import type { CodePanel } from "./code-panel.js";
import { codePanelStyle } from "./style.js";

/** A longer input scrolls. */
const MAX_INPUT_ROWS = 8;

@customElement("sb-code-panel")
export class CodePanelView extends FigureView {
  static override styles = [...FigureView.styles, codePanelStyle];

  declare figure: CodePanel;

  protected override drawParts() {
    const { job } = this.figure;
    return html`${job ? this.#drawForm(job) : nothing}${this.drawStage()}`;
  }

  #drawForm(job: EditableJob) {
    const { outcome, isRunning } = this.figure;
    const { code, language } = job.program;
    return html`<div class="form ${outcome && !outcome.problem ? "" : "outdated"}">
      <sb-job-editor part="editor" .code=${live(code)} .language=${language} .problem=${outcome?.problem ?? null}
        @edit=${(event: CustomEvent<string>) => this.#edit(job.code, event.detail)} @run=${() => this.#send("run")}></sb-job-editor>
      ${this.#drawStatusOf(job.code, language === "python" ? "job.py" : "job.js")}
      <div class="files" part="panel" role="group" aria-label="Input">${job.files.map((file) => this.#drawFile(file))}</div>
      <div class="actions" part="controls">
        <button class="primary" title="Run the job (Ctrl+Enter)" aria-disabled=${isRunning} @click=${() => this.#send("run")}>Run</button>
        <button title="Bring back the original code and input" aria-disabled=${isRunning} @click=${() => this.#send("restore")}>Reset</button>
        <p role="status">${this.#drawOutcome(job)}</p>
      </div>
      ${outcome && !isRunning ? drawPrinted(outcome.printed) : nothing}
    </div>`;
  }

  #drawFile({ name, draft }: EditableFile) {
    const rows = Math.min(MAX_INPUT_ROWS, draft.text.split("\n").length);
    const onKey = (event: KeyboardEvent) => {
      // Keys typed here are not shortcuts of the author's page.
      event.stopPropagation();
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) consume(event, () => this.#send("run"));
    };
    return html`<div>
      <label>${name}<textarea rows=${rows} spellcheck="false" autocapitalize="off" .value=${live(draft.text)}
        @input=${(event: Event) => this.#edit(draft, textOf(event))} @keydown=${onKey}></textarea></label>
      ${this.#drawStatusOf(draft, name)}
    </div>`;
  }

  #drawStatusOf(draft: Draft, file: string) {
    const restore = (event: CustomEvent<string>) => {
      draft.replace(event.detail);
      this.requestUpdate();
    };
    return html`<sb-draft-status folded .draft=${draft} .file=${file} @restore=${restore}></sb-draft-status>`;
  }

  #drawOutcome({ program }: EditableJob) {
    const { outcome, isRunning } = this.figure;
    if (isRunning) return "Running…";
    if (!outcome) return "Press Run to see the result.";

    const { problem, output, leftOut } = outcome;
    if (problem) return drawProblem(problem, program);
    if (!output) return html`<b>The job did not finish.</b> ${this.connection.view?.frame.job?.failure?.message}`;
    const lines = output.map((line) => html` <samp>${line}</samp>`);
    return html`${output.length === 0 ? "The output is empty." : html`Output:${lines}`}${leftOut ? drawLeftOut(leftOut, program) : nothing}`;
  }

  #edit(draft: Draft, text: string): void {
    draft.edit(text);
    this.requestUpdate();
  }

  #send(command: "run" | "restore"): void {
    // A notice shows why a command has failed.
    if (!this.figure.isRunning) this.figure.do(command).catch(() => {});
  }
}

function drawProblem(problem: Problem, program: Program) {
  const quote = problem.record && quoteOf(problem.record);
  return html`<b>The program failed</b>${positionText(problem, program)}${sentence(problem.message)}
    ${quote ? html`<br />${quote.where}: <samp>${quote.text}</samp>` : nothing}`;
}

const drawLeftOut = (leftOut: LeftOut, program: Program) =>
  html`<br /><b>⚠ ${describeLeftOut(leftOut)}</b><br />${leftOut.first ? drawProblem(leftOut.first, program) : nothing}`;

const drawPrinted = (lines: readonly string[]) =>
  lines.length > 0
    ? html`<pre class="logs" role="group" aria-label="What the program printed" tabindex="0">${lines.join("\n")}</pre>`
    : nothing;
