// The dialog in which the user gives an assignment's expected output, and sees the first records that differ from it.

import { cut, errorText } from "@splitbrain/shared/format.js";
import { type Comparison, describeComparison, type RecordDifference } from "@splitbrain/shared/jobs/expected.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { Dialog } from "../../../ui/dialog.js";
import { textOf } from "../../../ui/dom/dom.js";
import { drawFileButton } from "../../../ui/files/button.js";
import { chosenFiles, DROP_EVENTS, dropZone } from "../../../ui/files/drops.js";
import { LIMITS } from "../../../ui/files/limits.js";
import { readText } from "../../../ui/files/read.js";
import { type JobDraft, JobStateController } from "../state.js";

const MAX_RECORD_LENGTH = 2_000;
const CHOOSE = {
  label: "Choose a file…",
  title: "The file stays in your browser",
  name: "File with the expected output",
};

@customElement("sb-job-expected")
export class ExpectedDialog extends Dialog {
  static override styles = css`
    dialog {
      font-size: 14px;
      line-height: 1.45;
      overflow-wrap: anywhere;
    }
    textarea {
      resize: vertical;
    }
    table {
      table-layout: fixed;
    }
    caption {
      font-weight: 600;
      text-align: left;
    }
    td {
      border-top: 1px solid var(--line);
      white-space: pre-wrap;
    }
  `;

  /** Null until the output is compared. */
  @property({ attribute: false }) comparison: Comparison | null = null;
  @state() private pasted = "";
  /** Why a file was not read. */
  @state() private fileProblem = "";

  protected readonly heading = "Expected output";
  readonly #job = new JobStateController(this);

  constructor() {
    super();
    // The page would take a dropped file for the job's input.
    const zone = dropZone((files) => void this.#read(files));
    for (const name of DROP_EVENTS) this.addEventListener(name, zone);
  }

  protected body() {
    const { expected } = this.#job.state.draft;
    return html`${this.fileProblem ? html`<p class="warn" role="alert">${this.fileProblem}</p>` : nothing}
      ${expected ? this.#drawComparison(expected.name) : this.#drawChoice()}`;
  }

  #drawChoice() {
    const type = (event: Event) => {
      this.pasted = textOf(event);
    };
    const compare = () => this.#expect({ name: "the pasted text", text: this.pasted });
    const obstacle = this.pasted.trim() === "" ? "Paste the expected lines first" : null;
    return html`<p>If your assignment comes with the right output, this job and the next ones are compared with it.</p>
      <div>${drawFileButton(CHOOSE, (event) => this.#read(chosenFiles(event)))}</div>
      <label class="field">Or paste the expected lines
        <textarea class="mono" rows="6" wrap="off" spellcheck="false" .value=${this.pasted} @input=${type}></textarea></label>
      ${this.drawButtons("Compare", "Compare the job's output with these lines", obstacle, compare)}`;
  }

  #drawComparison(name: string) {
    const { comparison } = this;
    return html`<p role="status">${comparison ? describeComparison(comparison) : "Comparing…"}</p>
      ${comparison && !comparison.matches ? drawDifferences(comparison.first) : nothing}
      <div class="row"><p class="fine">Each Run is compared with ${name}.</p>
        <button title="Stop comparing, or give another expected output" @click=${() => this.#expect(null)}>Remove</button></div>`;
  }

  async #read([file, ...others]: readonly File[]): Promise<void> {
    if (!file) return;
    try {
      if (others.length > 0) throw new Error("The expected output is one file. Join its parts first, or paste them.");
      const text = await readText(file, LIMITS.expectedOutput);
      this.#expect({ name: file.name, text });
    } catch (error) {
      this.fileProblem = errorText(error);
    }
  }

  #expect(expected: JobDraft["expected"]): void {
    this.fileProblem = "";
    this.#job.state.change({ expected });
    // The pressed button goes away.
    this.renderRoot.querySelector("h2")?.focus();
  }
}

function drawDifferences(differences: readonly RecordDifference[]) {
  const drawRow = ({ expected, actual }: RecordDifference) =>
    html`<tr>${drawRecord(expected)}${drawRecord(actual)}</tr>`;
  return html`<table><caption>The first records that differ</caption>
    <thead><tr><th scope="col">Expected</th><th scope="col">Your output</th></tr></thead>
    <tbody>${differences.map(drawRow)}</tbody></table>`;
}

function drawRecord(record: string | null) {
  if (record) return html`<td class="mono">${cut(record, MAX_RECORD_LENGTH)}</td>`;
  return html`<td class="soft"><i>${record === null ? "No such record" : "An empty line"}</i></td>`;
}
