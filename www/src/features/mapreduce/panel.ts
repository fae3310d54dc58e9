// The column of the MapReduce place: the program, the input and the cluster of the next job, the button that runs it,
// and the followed key.

import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Job } from "splitbrain";
import { fractionDone } from "../../model/jobs.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import { isLaboratory } from "../../ui/progress.js";
import { drawCluster, drawCombiner, drawCombinerNote, drawMode } from "./column/cluster-options.js";
import { drawEdit, drawProgram } from "./column/program-choice.js";
import { drawNotes, drawRunBar } from "./column/run-bar.js";
import { columnLook } from "./column/style.js";
import "./column/remarks.js";
import "./column/trouble.js";
import "./demonstrations/demonstrations.js";
import "./follow/follow-key.js";
import "./input/input.js";
import { JobStateController } from "./state.js";

@customElement("sb-mapreduce")
export class MapReduce extends Panel {
  static override styles = columnLook;

  /** Whether the view Program is shown, which has the code and its errors. */
  @property({ type: Boolean }) editing = false;
  /** The job as the picture has it. `view` can be some frames older, and its counts would differ from the picture's. */
  @property({
    attribute: false,
    hasChanged: (job: Job | null, old?: Job | null) => fractionDone(job) !== fractionDone(old ?? null),
  })
  latest: Job | null = null;

  readonly #job = new JobStateController(this);

  protected override willUpdate() {
    if (this.connection.flow) return;
    this.connection.flow = true;
    void this.connection.refresh();
  }

  readonly #showMe = () => {
    const demonstrations = this.renderRoot.querySelector<HTMLElement>("sb-job-demonstrations");
    demonstrations?.scrollIntoView({ block: "nearest" });
    const choices = demonstrations?.shadowRoot?.querySelector("sb-job-show-me");
    choices?.shadowRoot?.querySelector("button")?.focus({ preventScroll: true });
  };

  override render() {
    const { connection, view, editing } = this;
    const { state } = this.#job;
    if (view.frame.protocol) return onlyRaft("MapReduce jobs");
    if (view.config.workers === 0)
      return drawEmpty("This cluster has no MapReduce workers. Start a new run (n) with some: three are enough.");
    return html`<div class="tools">
      <div class="program"><div class="heading"><h2>Program</h2>${drawCombiner(state)}${drawEdit(state, editing)}</div>
        ${drawProgram(state, editing)}${drawCombinerNote(state)}</div>
      <div><div class="heading"><h2>Input</h2></div><sb-job-input .connection=${connection}></sb-job-input></div>
      <div><div class="heading"><h2>Cluster</h2>${drawMode(state, view)}</div>
        ${drawCluster(state, view, isLaboratory() && !connection.story)}</div>
      ${drawRunBar(connection, view, this.latest, this.#showMe)}
      ${editing ? nothing : html`<sb-job-remarks .connection=${connection} .view=${view}></sb-job-remarks>`}
      ${"problem" in state.submission ? nothing : drawNotes(view)}
      ${editing ? nothing : html`<sb-job-trouble .connection=${connection} .view=${view}></sb-job-trouble>`}
      <div><div class="heading"><h2>Follow a key</h2></div><sb-follow-key .connection=${connection} .view=${view}></sb-follow-key></div>
      <sb-job-demonstrations .connection=${connection} .view=${view}></sb-job-demonstrations>
    </div>`;
  }
}
