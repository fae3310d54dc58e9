// What there is to say about a finished job of a user's program: the result of a challenge, and the engine's notes.

import { count } from "@splitbrain/shared/format.js";
import { firstWrongRecord } from "@splitbrain/shared/jobs/exercises.js";
import { exerciseOf } from "@splitbrain/shared/jobs/samples.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import { Panel } from "../../../ui/panel.js";
import { finish } from "../../../ui/progress.js";
import { Answer } from "../records/answer.js";
import { JobStateController } from "../state.js";

interface Remarks {
  readonly notes: readonly string[];
  /** What is wrong with the output; null if the challenge is solved, and absent if there is no challenge. */
  readonly wrong?: string | null;
}

@customElement("sb-job-remarks")
export class JobRemarks extends Panel {
  static override styles = css`
    :host {
      display: contents;
    }
    p {
      margin: 0 0 4px;
      font-size: 12px;
      overflow-wrap: anywhere;
    }
    summary {
      padding: 0;
      font-size: 12px;
      line-height: max(24px, var(--touch));
    }
  `;

  readonly #job = new JobStateController(this);
  readonly #answer = new Answer<Remarks>(this);

  override render() {
    const { state } = this.#job;
    const { job } = this.view.frame;
    if (!job?.code || job.equal === null) return nothing;
    const isOutdated = state.changedSince(job) || state.submission.kind === "preparing";
    if (isOutdated) return nothing;

    this.#answer.update(state.draft.input, null, () => this.#ask(state.draft.input));
    const { notes = [], wrong } = this.#answer.value ?? {};
    return html`${wrong === null ? html`<p class="good" role="status"><b>✓ Solved.</b> Every record is right.</p>` : nothing}
      ${wrong ? html`<p class="hold" role="status"><b>Not solved yet.</b> ${wrong}</p>` : nothing}
      ${drawFolded([...state.splitNotes, ...notes])}`;
  }

  async #ask(input: string): Promise<Remarks> {
    const { connection } = this;
    const notes = (await connection.jobs.notes()) ?? [];
    const challenge = exerciseOf(input)?.challenge;
    const output = challenge && (await connection.jobOutput());
    if (!output) return { notes };

    const records = output.files.map(({ text }) => text).join("");
    const wrong = firstWrongRecord(records, challenge.expected);
    if (wrong === null) finish(input, null);
    return { notes, wrong };
  }
}

function drawFolded(notes: readonly string[]) {
  if (notes.length === 0) return nothing;
  return html`<details><summary class="hold">${count(notes.length, "note")} on your program</summary>
    ${notes.map((note) => html`<p role="note">${note}</p>`)}</details>`;
}
