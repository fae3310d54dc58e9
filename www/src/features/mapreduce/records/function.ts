// The program's code, above the first records that its map or reduce function gets and gives in one task.

import type { Program } from "@splitbrain/shared/jobs/language.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { FlowTask, RecordSource } from "../../../model/job.js";
import { Panel } from "../../../ui/panel.js";
import "../column/listing.js";
import { programOfJob } from "../job-program.js";
import { jobStateOf } from "../state.js";
import "./first-records.js";

@customElement("sb-job-function")
export class JobFunction extends Panel {
  static override styles = css`
    :host {
      --listing: 124px;
      --code: 12px;
      display: grid;
      grid-template-columns: 1fr 1fr;
      gap: 8px 24px;
    }
    sb-job-listing {
      grid-column: 1 / -1;
      min-width: 0;
    }
  `;

  @property({ attribute: false }) phase: FlowTask["phase"] = "map";
  @property({ attribute: false }) index = 0;

  override render() {
    const { index } = this;
    const program = this.#program;
    const records =
      this.phase === "map"
        ? [
            this.#drawRecords("map gets", { kind: "split", map: index }),
            this.#drawRecords("and emits", { kind: "emitted", map: index }),
          ]
        : [
            this.#drawRecords("reduce gets", { kind: "groups", reduce: index }),
            this.#drawRecords("and gives", { kind: "output", reduce: index }),
          ];
    return html`${program?.code ? html`<sb-job-listing .code=${program.code} .language=${program.language}></sb-job-listing>` : nothing}${records}`;
  }

  /** A built-in program has no code in its job. The draft has it, until the user chooses another program. */
  get #program(): Program | null {
    const { job } = this.view.frame;
    const state = jobStateOf(this.connection);
    return programOfJob(job) ?? (state.draft.program === job?.app ? state.program : null);
  }

  #drawRecords(heading: string, source: RecordSource) {
    return html`<sb-first-records .connection=${this.connection} .view=${this.view} .heading=${heading} .source=${source}></sb-first-records>`;
  }
}
