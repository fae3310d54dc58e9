// The demonstrations of jobs in the column. Each runs the user's present program and input, and brings one event about.

import { inWords } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import type { Runner } from "../../../engine/demonstrations/runner.js";
import { Panel } from "../../../ui/panel.js";
import { ShowMe } from "../../../ui/show-me/show-me.js";
import { withCombiner } from "./combiner.js";
import { loneCoordinator } from "./coordinator-crash.js";
import { crashedMap } from "./crashed-map.js";
import { lateReport } from "./late-report.js";
import { lostOutput } from "./lost-output.js";
import { jobRunner } from "./runner.js";
import type { Demonstration, JobStaging } from "./staging.js";
import { straggler } from "./straggler.js";

const OFFERED = {
  "worker-crash": crashedMap,
  "task-timeout": lateReport,
  straggler,
  "lost-output": lostOutput,
  "coordinator-crash": loneCoordinator,
  combiner: withCombiner,
};

@customElement("sb-job-show-me")
export class JobShowMe extends ShowMe<JobStaging> {
  static override styles = css`
    .choices {
      grid-template-columns: 1fr 1fr;
    }
    .choices button {
      gap: 6px;
      padding: 0 4px 0 8px;
      font-size: 12px;
      line-height: 1.2;
    }
    /* In this place only the followed key is lit. */
    .conclusion {
      background: var(--sunk);
      font-weight: 500;
    }
  `;

  protected get offered() {
    return OFFERED;
  }

  protected override drawCardEnd({ counterpart }: Demonstration) {
    const without = this.runner.staging?.without;
    const [label, other] = (this.runner.conclusion && counterpart?.()) || [];
    return html`${without ? html`<p class="warning hold">“${inWords(without)}” is off until this demonstration ends.</p>` : nothing}
      ${other ? html`<div class="without small"><button @click=${() => void this.runner.goOnWith(other)}>${label}</button></div>` : nothing}`;
  }
}

@customElement("sb-job-demonstrations")
export class JobDemonstrations extends Panel {
  #runner: Runner<JobStaging> | undefined;

  protected override willUpdate() {
    const { connection } = this;
    if (this.#runner?.connection !== connection) this.#runner = jobRunner(connection, () => this.requestUpdate());
    // The element's own view may be a few frames old.
    this.#runner.leaveIfReplaced(connection.view ?? this.view);
  }

  override render() {
    const { connection, view } = this;
    const runner = this.#runner;
    // A story stages its own events.
    if (!runner || (connection.story && !connection.story.isQuiz)) return nothing;
    return html`<sb-job-show-me .connection=${connection} .view=${view} .runner=${runner}></sb-job-show-me>`;
  }
}
