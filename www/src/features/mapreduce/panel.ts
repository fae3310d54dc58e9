// The column of the MapReduce place: the program, the input and the cluster of the next job, the followed key, and the
// demonstrations.

import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { beforePaint } from "../../engine/clock.js";
import { focusSetting } from "../../ui/dom/setting.js";
import { onlyRaft } from "../../ui/only-raft.js";
import { drawEmpty, Panel } from "../../ui/panel.js";
import { isLaboratory } from "../../ui/progress.js";
import { ShownNeed } from "../../ui/shown-need.js";
import "../../ui/show-me.js";
import { drawCluster, drawCombiner, drawCombinerNote, drawMode } from "./column/cluster-options.js";
import type { JobSetting } from "./column/job-settings.js";
import { drawEdit, drawProgram } from "./column/program-choice.js";
import { columnStyle } from "./column/style.js";
import "./column/run-bar.js";
import "./column/problem-panel.js";
import "./follow/follow-key.js";
import "./input/input.js";
import { JobStateController } from "./state.js";

@customElement("sb-mapreduce")
export class MapReduce extends Panel {
  static override styles = columnStyle;

  /** Whether the picture Program is shown, which has the code and its errors. */
  @property({ type: Boolean }) editing = false;

  readonly #job = new JobStateController(this);

  constructor() {
    super();
    new ShownNeed(this, { flow: true });
  }

  /** Shows the form on a phone, at the steps of the followed key if there is one. */
  async unfold(): Promise<void> {
    this.#job.state.showForm(true);
    await beforePaint();
    this.renderRoot.querySelector("sb-follow-key[following]")?.scrollIntoView({ block: "nearest" });
  }

  async goToDemonstrations(): Promise<void> {
    await this.unfold();
    const demonstrations = this.renderRoot.querySelector<HTMLElement>("sb-show-me");
    demonstrations?.scrollIntoView({ block: "nearest" });
    demonstrations?.focus();
  }

  /** Shows the form, and moves the focus to one of its settings. */
  async showSetting(name: JobSetting): Promise<void> {
    this.#job.state.showForm(true);
    await beforePaint();
    focusSetting(this.renderRoot, name);
  }

  override render() {
    const { connection, view, editing } = this;
    const { state } = this.#job;
    if (view.frame.protocol) return onlyRaft("MapReduce jobs");
    if (view.config.workers === 0)
      return drawEmpty("This cluster has no MapReduce workers. Start a new run (n) with some: three are enough.");

    const isInStory = connection.story && !connection.story.isQuiz;
    return html`<div class="tools">
      ${state.form.hasAside && !isInStory ? this.#drawBackButton() : nothing}
      <div class="form program"><div class="heading"><h2>Program</h2>${drawCombiner(state)}${drawEdit(state, editing)}</div>
        ${drawProgram(state, editing)}${drawCombinerNote(state)}</div>
      <div class="form"><div class="heading"><h2>Input</h2></div><sb-job-input .connection=${connection}></sb-job-input></div>
      <div class="form"><div class="heading"><h2>Cluster</h2>${drawMode(state, view)}</div>
        ${drawCluster(state, view, isLaboratory() && !connection.story)}</div>
      ${editing ? nothing : html`<sb-job-problem .connection=${connection} .view=${view}></sb-job-problem>`}
      <div><div class="heading"><h2>Follow a key</h2></div><sb-follow-key .connection=${connection} .view=${view}></sb-follow-key></div>
      ${isInStory || view.frame.byHand ? nothing : html`<sb-show-me place="mapreduce"></sb-show-me>`}
    </div>`;
  }

  #drawBackButton() {
    const goBack = () => {
      // The pressed button goes away.
      this.renderRoot.querySelector("select")?.focus({ preventScroll: true });
      this.#job.state.form.showOwnJob();
    };
    return html`<p class="fine">Your own job is set aside. <button class="link"
      title="Put your own program, input and settings back into the form" @click=${goBack}>Back to my job</button></p>`;
  }
}
