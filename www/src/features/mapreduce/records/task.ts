// One task: its attempts and why each ended, what it read and wrote, its counters, and the records that it skipped.

import { bytes, count, cut, sentence } from "@splitbrain/shared/format.js";
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { FlowAttempt, FlowTask, Problem, TaskReport } from "../../../model/job.js";
import { displayName, nameIn, nodeOf } from "../../../model/view.js";
import { Answer } from "./answer.js";
import { PartView } from "./part-view.js";
import { isMapOnly, temporaryName } from "./parts.js";
import { drawCounters, drawKey } from "./pieces.js";
import { linesOf, outcomeOf, readInWords, timesOf } from "./words.js";

const MAX_QUOTE_LENGTH = 200;
const WHY_ONCE =
  "Nothing is counted twice. An attempt writes temporary files, and renames them when they are complete. " +
  "Only renamed files are read, and every attempt uses the same final names.";

@customElement("sb-job-task")
export class JobTask extends PartView {
  @property({ attribute: false }) task!: FlowTask;
  readonly #details = new Answer<TaskReport>(this);

  protected override willUpdate() {
    const { phase, number, counted } = this.task;
    this.#details.update([phase, number], counted, () => this.connection.jobs.task({ phase, number }));
  }

  override render() {
    const { task } = this;
    const details = this.#details.value;
    const whyNoAttempts =
      task.state === "idle"
        ? "This task has not been assigned yet."
        : "For a job this large, only the latest attempts are kept.";
    return html`<h3>Attempts</h3>
      ${
        task.attempts.length === 0
          ? html`<p class="soft">${whyNoAttempts}</p>`
          : html`<table class="attempts" aria-label="Attempts"><tbody>${task.attempts.map((attempt) => this.#drawAttempt(attempt))}</tbody></table>`
      }
      ${task.attempts.length > 1 && this.view.frame.rulesOff.length === 0 ? html`<p class="soft">${WHY_ONCE}</p>` : nothing}
      ${task.phase === "map" ? this.#drawMap() : this.#drawReduce()}
      <p>See ${this.drawLink({ kind: "function", phase: task.phase, index: task.number })} with these records.</p>
      ${details && details.skippedCount > 0 ? this.#drawSkipped(details) : nothing}
      ${details && details.counters.length > 0 ? html`<h3>Counters</h3>${drawCounters(details.counters)}` : nothing}`;
  }

  #drawAttempt(attempt: FlowAttempt) {
    const { task, view } = this;
    const { end, temporary, read } = attempt;
    const colour = end === "committed" ? "good" : end === "running" || end === "late" ? "" : "warn";
    const parts = (temporary?.parts ?? []).flatMap((size, part) => (size > 0 ? [{ size, part }] : []));
    const links = parts.map(({ size, part }) => {
      const file = {
        kind: "temporary",
        phase: task.phase,
        index: task.number,
        attempt: attempt.attempt,
        part,
      } as const;
      return html`${this.drawLink(file, `${temporaryName(attempt, part)} (${bytes(size)})`)} `;
    });
    return html`<tr><th scope="row">${attempt.ordinal}</th>
      <td><b>${nameIn(view.frame, attempt.worker)}</b>${attempt.backup ? ", backup" : ""} ·
        <button class="link" title="Go to the start of this attempt" @click=${() => this.connection.goTo(attempt.from)}>${timesOf(attempt)}</button>
        <div class=${colour}>${outcomeOf(task, attempt, view)}</div>
        ${read ? html`<div>${sentence(readInWords(read, (node) => nameIn(view.frame, node)))}</div>` : nothing}
        ${links.length > 0 ? html`<div class="fine">Temporary: ${links}</div>` : nothing}</td></tr>`;
  }

  #drawMap() {
    const { number } = this.task;
    const split = this.flow.splits[number];
    return html`<h3>Input</h3>
      <p>${this.drawLink({ kind: "split", index: number })}${split ? `: ${split.name}, ${linesOf(split)}, ${bytes(split.bytes)}` : ""}</p>
      <h3>Output</h3>
      ${isMapOnly(this.flow) ? this.#drawOutputFile() : this.#drawIntermediateFiles()}`;
  }

  #drawIntermediateFiles() {
    const { number, output } = this.task;
    const files = this.flow.reduces.length;
    if (!output) return html`<p class="soft">No attempt has renamed its files yet.</p>`;
    return html`<p>${this.drawLink({ kind: "emitted", index: number }, "The emitted pairs")} went into ${count(files, "file")}${this.#where()}.</p>
      ${this.drawFiles(files, (reduce) => ({ map: number, reduce }))}`;
  }

  #drawReduce() {
    const { number: index } = this.task;
    const size = this.flow.job?.partitionBytes[index] ?? 0;
    return html`<h3>Input</h3>
      <p>${this.drawLink({ kind: "partition", index })}: ${bytes(size)}, one file from each map task.
        The task sorts the pairs into ${this.drawLink({ kind: "groups", index })}, one for each key.</p>
      <h3>Output</h3>
      ${this.#drawOutputFile()}`;
  }

  #drawOutputFile() {
    const { number: index, output } = this.task;
    if (!output) return html`<p class="soft">No attempt has renamed its file yet.</p>`;
    return html`<p>${this.drawLink({ kind: "output", index })}${this.#where()}.</p>`;
  }

  /** Ends a sentence on the task's output with its size and its place. */
  #where(): string {
    const { output } = this.task;
    const node = nodeOf(this.view.frame, output?.at);
    if (!output || !node) return "";
    const availability = { available: "", unreachable: ", which cannot be reached now", lost: ", now lost" }[
      output.state
    ];
    return `: ${bytes(output.bytes)} on ${displayName(node)}${availability}`;
  }

  #drawSkipped({ skipped, skippedCount }: TaskReport) {
    const quote = ({ record }: Problem) => {
      if (!record) return nothing;
      if (record.kind === "group") return drawKey(record.key, this.job.state);
      return html`<span class="fine">${record.file}${record.line === null ? "" : `, line ${record.line}`}</span>
        <div class="mono">${cut(record.text, MAX_QUOTE_LENGTH)}</div>`;
    };
    return html`<h3>${count(skippedCount, "skipped record")}${skippedCount > skipped.length ? `, the first ${skipped.length}` : ""}</h3>
      <table aria-label="Skipped records"><tbody>${skipped.map(
        (problem) => html`<tr><td>${quote(problem)}<p class="warn">${problem.message}</p></td></tr>`,
      )}</tbody></table>`;
  }
}
