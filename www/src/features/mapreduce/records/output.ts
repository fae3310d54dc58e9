// The output of a job over all its files: the verdict, the records, the downloads and the counters.

import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { tracked } from "../../../engine/clock.js";
import { Panel } from "../../../ui/panel.js";
import { ShownNeed } from "../../../ui/shown-need.js";
import { JobStateController } from "../state.js";
import { outputAsInput } from "./as-input.js";
import { downloadOutput, type Format } from "./download.js";
import { outputWriters, WHOLE_OUTPUT } from "./parts.js";
import { drawCounters, piecesStyle } from "./pieces.js";
import { whyEmpty, whyIncomplete } from "./words.js";
import "./table.js";

const FORMATS: readonly (readonly [Format, name: string, about: string])[] = [
  ["text", "One text file", "The lines of all files together"],
  ["csv", "CSV", "Keys and values in two columns, for a spreadsheet"],
  ["files", "All files (zip)", "Each output file as its task wrote it"],
];

const CHANGED = {
  program: "The program has changed",
  input: "The input has changed",
  settings: "A setting has changed",
};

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
      /* A phone shows the first rows at once. The verdict's remarks follow the table, and scroll. */
      @media (max-width: 820px) {
        sb-job-verdict:not([brief]) {
          display: contents;
        }
        sb-job-verdict::part(remarks) {
          order: 1;
        }
        sb-job-verdict:not([brief]) + sb-job-records {
          min-height: 240px;
        }
      }
    `,
  ];

  /** Whether only the first line of the verdict is shown. */
  @property({ type: Boolean }) brief = false;
  @state() private unfolded: "formats" | "counters" | null = null;

  readonly #job = new JobStateController(this);

  constructor() {
    super();
    new ShownNeed(this, { flow: true });
  }

  /** A figure has the code of this element but never shows it, and so need not download the verdict. */
  protected override firstUpdated() {
    tracked(import("../verdict/verdict.js")).catch(this.connection.showError);
  }

  override render() {
    const { connection, view } = this;
    // The next view has the flow.
    if (!view.flow && view.frame.job) return nothing;
    const { job = null, maps = [], reduces = [] } = view.flow ?? {};
    const incomplete = whyIncomplete({ job, maps, reduces });
    const counters = view.frame.job?.counters ?? [];
    if (!job || !outputWriters({ maps, reduces }).some(({ output }) => output))
      return html`<p class="empty">${incomplete ?? "The output files are gone."}</p>
        ${counters.length > 0 ? html`<div class="scroll" tabindex="0" role="group" aria-label="Counters so far">${drawCounters(counters)}</div>` : nothing}`;
    const useAsInput = html`<button title="The next job reads these files" @click=${() => void outputAsInput(connection)}>Use as input</button>`;
    const verdict = html`<sb-job-verdict ?brief=${this.brief} .connection=${connection} .view=${view}></sb-job-verdict>`;
    const { difference } = this.#job.state.form;
    return html`${difference ? html`<p class="fine warn" role="note">${CHANGED[difference]} since this run. This is the earlier output.</p>` : nothing}
      ${incomplete ? html`<p class="soft">${incomplete}</p>` : verdict}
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
