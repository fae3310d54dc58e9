// The output of a job over all its files: the comparison with the sequential run, the records, the downloads and the
// counters.

import { exerciseOf } from "@splitbrain/shared/jobs/samples.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { FlowJob } from "../../../model/job.js";
import { Panel } from "../../../ui/panel.js";
import { jobStateOf } from "../state.js";
import "../column/remarks.js";
import { outputAsInput } from "./as-input.js";
import { downloadOutput, type Format } from "./download.js";
import { WHOLE_OUTPUT } from "./parts.js";
import { drawCounters, piecesStyle } from "./pieces.js";
import { SEQUENTIAL_RUN, whyEmpty, whyIncomplete } from "./words.js";
import "./table.js";

const FORMATS: readonly (readonly [Format, name: string, about: string])[] = [
  ["text", "One text file", "The lines of all files together"],
  ["csv", "CSV", "Keys and values in two columns, for a spreadsheet"],
  ["files", "All files (zip)", "Each output file as its reduce task wrote it"],
];

@customElement("sb-job-output")
export class JobOutputTable extends Panel {
  static override styles = [
    piecesStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 6px;
        height: 100%;
        min-height: 0;
        font-size: 13px;
      }
      p {
        margin: 0;
      }
      .verdict {
        font-weight: 600;
      }
      sb-job-records {
        flex: 1;
      }
      .formats {
        flex-basis: 100%;
        gap: 6px;
      }
      .counters {
        flex-basis: 100%;
        max-height: 150px;
      }
    `,
  ];

  /** Whether the output stands beside another program or input than its own, to which its verdict does not apply. */
  @property({ type: Boolean }) outdated = false;
  @state() private unfolded: "formats" | "counters" | null = null;

  protected override willUpdate() {
    if (this.connection.flow) return;
    this.connection.flow = true;
    void this.connection.refresh();
  }

  override render() {
    const { connection, view } = this;
    // The next view has the flow.
    if (!view.flow && view.frame.job) return nothing;
    const { job = null, maps = [], reduces = [] } = view.flow ?? {};
    const incomplete = whyIncomplete(job, maps.length, reduces);
    // A green tick would look like the result of the challenge.
    const isChallenge = exerciseOf(jobStateOf(connection).draft.input)?.challenge;
    const counters = view.frame.job?.counters ?? [];
    if (!job || !reduces.some(({ output }) => output))
      return html`<p class="empty">${incomplete ?? "The output files are gone."}</p>
        ${counters.length > 0 ? html`<div class="scroll" tabindex="0" role="group" aria-label="Counters so far">${drawCounters(counters)}</div>` : nothing}`;
    const useAsInput = html`<button title="The next job reads these files" @click=${() => void outputAsInput(connection)}>Use as input</button>`;
    return html`${incomplete ? html`<p class="soft">${incomplete}</p>` : this.outdated || isChallenge ? nothing : drawVerdict(job)}
      <sb-job-remarks .connection=${connection} .view=${view}></sb-job-remarks>
      <sb-job-records .connection=${connection} .view=${view} .source=${WHOLE_OUTPUT} label="Output" searchLabel="Search the output"
        .empty=${incomplete ? "The files so far are empty." : whyEmpty(job)} class="small">
        ${counters.length > 0 ? this.#drawToggle("counters", "Counters", "What the library and the program counted (§4.9)") : nothing}
        ${incomplete ? nothing : this.#drawToggle("formats", "Download", "As text, as CSV, or the files as they are")}
        ${incomplete || job.phase !== "done" ? nothing : useAsInput}
        ${
          this.unfolded === "formats" && !incomplete
            ? html`<div class="row formats" role="group" aria-label="Download as">${FORMATS.map(
                ([format, name, about]) =>
                  html`<button title=${about} @click=${() => void downloadOutput(connection, format)}>${name}</button>`,
              )}</div>`
            : nothing
        }
        ${
          this.unfolded === "counters"
            ? html`<div class="scroll counters" tabindex="0" role="group" aria-label="Counters of the job">${drawCounters(counters)}</div>`
            : nothing
        }
      </sb-job-records>`;
  }

  #drawToggle(part: "formats" | "counters", name: string, about: string) {
    return html`<button title=${about} aria-expanded=${this.unfolded === part} @click=${() => {
      this.unfolded = this.unfolded === part ? null : part;
    }}>${name}</button>`;
  }
}

function drawVerdict({ equal }: FlowJob) {
  if (equal === null) return html`<p class="soft">The output is not yet compared with the sequential run's.</p>`;
  return html`<p class="verdict ${equal ? "good" : "broken"}" role="status" title=${SEQUENTIAL_RUN}>${
    equal ? "✓ The output equals the sequential run's." : "✕ The output differs from the sequential run's."
  }</p>`;
}
