// The demonstrations of jobs in the column. Each runs the user's present program and input, and stages one event.

import { inWords } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement } from "lit/decorators.js";
import type { Runner } from "../../../engine/demonstrations/runner.js";
import type { DemonstrationName } from "../../../model/demonstrations.js";
import { send } from "../../../ui/dom/dom.js";
import { Panel } from "../../../ui/panel.js";
import { ShowMe } from "../../../ui/show-me/show-me.js";
import { jobStateOf } from "../state.js";
import { atomicRename } from "./atomic-rename.js";
import { withCombiner } from "./combiner.js";
import { loneCoordinator } from "./coordinator-crash.js";
import { crashedMap } from "./crashed-map.js";
import { intermediateFiles } from "./intermediate-files.js";
import { lostOutput } from "./lost-output.js";
import { mapAndReduce } from "./map-and-reduce.js";
import { jobRunner } from "./runner.js";
import type { Demonstration, JobStaging } from "./staging.js";
import { straggler } from "./straggler.js";
import { taskTimeout } from "./task-timeout.js";

const OFFERED: Record<DemonstrationName<"mapreduce">, Demonstration> = {
  "map-and-reduce": mapAndReduce,
  "worker-crash": crashedMap,
  "atomic-rename": atomicRename,
  "intermediate-files": intermediateFiles,
  "task-timeout": taskTimeout,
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

  /** The sentences speak of the view Data flow. */
  protected override reveal(stop: number | null) {
    if (stop === 0) send(this, "sb-scene", "flow");
  }

  /** Between two stops nothing is open, because it would cover what happens. */
  protected override updated() {
    super.updated();
    const { runner, connection } = this;
    const spotlight = connection.playing ? undefined : runner.staging?.spotlights.get(runner.reached - 1);
    jobStateOf(connection).setSpotlight(spotlight ?? null);
  }

  readonly #edit = async () => {
    const state = jobStateOf(this.connection);
    if (state.source === null) state.chooseProgram("script");
    send(this, "sb-scene", "program");
    await this.runner.finish();
    // The job is done, so there is nothing left to play.
    this.connection.pause();
  };

  protected override drawCardEnd({ counterpart, offersEditor }: Demonstration) {
    if (offersEditor && this.runner.conclusion)
      return html`<div class="without small"><button @click=${this.#edit}>Edit map and reduce</button></div>`;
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
