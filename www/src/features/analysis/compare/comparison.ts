// The picture Compare: this run and another branch of it at the same moment, their first difference, and their logs
// entry by entry. A story can stand there in place of the branch. Then each has its headline above it.

import { cut, seconds } from "@splitbrain/shared/format.js";
import type { Action } from "@splitbrain/shared/internal/engine.js";
import type { Difference } from "@splitbrain/shared/internal/extras.js";
import { html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { guard } from "lit/directives/guard.js";
import type { Connection } from "../../../engine/connection.js";
import type { CatalogueStory } from "../../../engine/stories.js";
import { headline } from "../../../model/headline.js";
import { hasJob, nodeOf, ringOf, type View } from "../../../model/view.js";
import "../../mapreduce/flow/data-flow.js";
import { textOf } from "../../../ui/dom/dom.js";
import type { Theme } from "../../../ui/style/palette.js";
import { drawDifference, startOf, summaryOf } from "./differences.js";
import { drawJobEmptyState, showsJob } from "./job.js";
import { drawLogs, logsStyle } from "./logs.js";
import { narrationAt, stopBeside, TWO_PHASE_COMMIT } from "./story.js";
import { besideStyle } from "./style.js";
import { TwoRuns } from "./two-runs.js";

@customElement("sb-comparison")
export class Comparison extends TwoRuns {
  static override styles = [logsStyle, besideStyle];

  @property() theme: Theme = "light";

  // ── Doing ──────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Applies actions at this moment on a new branch, and shows the old branch beside it. */
  async #actOnNewBranch(...actions: Action[]) {
    const { connection } = this;
    const { playing } = connection;
    const { now, frame, opened } = this.view;
    this.chosen = String(this.currentBranch);
    // An action at the end of a run is no branch: it goes on with that run. After one step more it is an action in the
    // past.
    if (frame.moment.step >= frame.end.step) {
      await connection.step();
      await connection.seek(now, frame.moment.step);
    }
    if (connection.view?.opened !== opened) return;
    await (playing ? connection.actAndPlay(...actions) : connection.act(...actions));
  }

  readonly #branchWithNewSeed = async () => {
    await this.#actOnNewBranch({ do: "reseed", seed: await this.connection.freshSeed() });
  };

  /** Exchanges the two sides: the other branch becomes the current one, at the same time of the run. */
  readonly #swap = async () => {
    const other = this.otherBranch;
    if (!other) return;
    const { now } = this.view;
    this.isSwapping = true;
    try {
      this.chosen = String(this.currentBranch);
      await this.connection.switchBranch(other.id);
      await this.connection.seek(now);
    } finally {
      this.isSwapping = false;
      this.requestUpdate();
    }
  };

  /**
   * Shifts the story's clock, so that its next (1) or previous (-1) paragraph is beside the moment that this run shows.
   */
  #moveStoryParagraph(by: 1 | -1) {
    const { comparedStory, view } = this;
    const to = comparedStory && stopBeside(comparedStory, view.now, by);
    if (!to) return;
    this.connection.pause();
    this.comparedStory = { ...comparedStory, ahead: to.at - view.now };
  }

  // ── Drawing ────────────────────────────────────────────────────────────────────────────────────────────────────

  override render() {
    if (this.story) return this.#drawWithStory(this.story);
    if (this.otherBranch) return this.#drawWithBranch();
    return showsJob(this.view) ? drawJobEmptyState(this.connection, this.view) : this.#drawEmpty();
  }

  /** The views that are drawn. `there` is null until the other run has arrived at a moment of this one. */
  get #views(): { here: View; there: View | null } {
    return this.pair ?? { here: this.view, there: null };
  }

  #drawWithBranch() {
    const { difference } = this;
    const { here, there } = this.#views;
    const whatItDid = (side: keyof Difference, view: View | null) =>
      difference ? drawDifference(difference, side, view?.now ?? 0) : nothing;
    const reseed = html`<button title="Start a branch with new random numbers from this moment on"
      @click=${this.#branchWithNewSeed}>Continue with a new seed</button>`;
    return html`
      <div class="row small bar">
        ${this.#drawChoice()}
        <button title="Switch to the other branch, and compare it with this one" @click=${this.#swap}>⇄ Swap</button>
        ${showsJob(here) ? nothing : reseed}
        <div class="row difference">${this.#drawFirstDifference(here)} ${this.#drawLegend(here)}</div>
      </div>
      ${this.#drawProblem()}
      <div class="body">
        <div class="both ${here.frame.protocol ? "protocol" : ""}">
          ${this.#drawSide("This run", here, this.connection, whatItDid("here", here))}
          ${this.#drawSide("The other branch", there, this.secondConnection, whatItDid("there", there))}
        </div>
        ${this.#drawLogs(here, there)}
      </div>`;
  }

  #drawFirstDifference(here: View) {
    const { difference } = this;
    const start = difference && startOf(difference);
    if (!start) return html`<span class="soft">${difference === null ? "no difference" : "comparing…"}</span>`;
    return html`<button
      class=${here.now >= start.at ? "since" : ""}
      title="Go to the first difference"
      @click=${() => this.connection.goTo(start.at, start.step)}
    ><b aria-hidden="true">≠</b> ${seconds(start.at)}</button>`;
  }

  #drawLegend(here: View) {
    const hasCircles = Boolean(this.pair?.highlight.nodes.length) && !hasJob(here);
    if (!hasCircles) return nothing;
    return html`<small class="soft">circled: different ${here.frame.protocol ? "state" : "role or term"}</small>`;
  }

  #drawLogs(here: View, there: View | null) {
    if (here.logs.rows.length === 0) return nothing;
    const logs = there ? guard([here.logs, there.logs], () => drawLogs(here, there)) : nothing;
    return html`<div class="logs scroll" tabindex="0" role="group" aria-label="Logs of both runs">${logs}</div>`;
  }

  #drawProblem() {
    return this.problem ? html`<p class="problem warn" role="alert">${this.problem}</p>` : nothing;
  }

  #drawWithStory({ title }: CatalogueStory) {
    const { comparedStory } = this;
    const { here, there } = this.#views;
    // Draws the button that moves the story to its next (1) or previous (-1) stop.
    const button = (by: 1 | -1, name: string, sign: string) =>
      html`<button
        aria-label=${name}
        title="${name} beside this moment"
        ?disabled=${!comparedStory || !stopBeside(comparedStory, here.now, by)}
        @click=${() => this.#moveStoryParagraph(by)}
      >${sign}</button>`;
    const narration =
      there && comparedStory
        ? html`<b>${headline(there).text}</b><span class="soft">${narrationAt(comparedStory, here.now)}</span>`
        : nothing;
    return html`
      <div class="row small bar">${this.#drawChoice()} ${button(-1, "Its previous stop", "◂")} ${button(1, "Its next stop", "▸")}</div>
      ${this.#drawProblem()}
      <div class="both">
        ${this.#drawSide("This run", here, this.connection, html`<b>${headline(here).text}</b>`)}
        ${this.#drawSide(title, there, this.secondConnection, narration)}
      </div>`;
  }

  #drawChoice() {
    const shown = this.story?.name ?? String(this.otherBranch?.id ?? "");
    const option = (value: string, text: string) =>
      html`<option value=${value} .selected=${value === shown}>${cut(text, 60)}</option>`;
    const group = (label: string, options: readonly unknown[]) =>
      options.length > 0 ? html`<optgroup label=${label}>${options}</optgroup>` : nothing;
    const choose = (event: Event) => {
      this.chosen = textOf(event);
    };

    const branches = this.view.branches.filter(({ current }) => !current);
    const branchOptions = branches.map(({ id, label }) => option(String(id), label));
    const offersStories = this.story || !showsJob(this.view);
    const storyOptions = offersStories ? this.stories.map(({ name, title }) => option(name, title)) : [];
    return html`<label>Compare with <select aria-label="Compare with" @change=${choose}>
      ${shown === "" ? option("", "choose a story…") : nothing}
      ${group("Branches of this run", branchOptions)}
      ${group("Stories", storyOptions)}
    </select></label>`;
  }

  /**
   * Draws one of the two runs: the heading `name`, the description `what`, and the cluster. `view` is null while it
   * loads. The other side has no `connection` in an update that was still pending when this element left the page.
   */
  #drawSide(name: string, view: View | null, connection: Connection | null, what: unknown) {
    // Beside a story each side has its headline.
    const isCompared = !this.story;
    const summary = view && isCompared ? html`<span>${summaryOf(view.frame)}</span>` : nothing;
    const status = view ? html` <time>${seconds(view.now)}</time> ${summary}` : nothing;
    return html`<section role="group" aria-label=${name}>
      <h2>${name}${status}</h2>
      <p class="what ${isCompared ? "" : "narrated"}">${what}</p>
      ${view && connection ? this.#drawCluster(view, connection) : html`<p class="soft" role="status">Replaying…</p>`}
    </section>`;
  }

  #drawCluster(view: View, connection: Connection) {
    // This listener blocks clicks and keys on the other run's picture, which is read-only.
    const refuseInput = connection === this.connection ? nothing : this.secondConnection?.refuseInput;
    if (showsJob(view))
      return html`<sb-data-flow .connection=${connection} .view=${view} .theme=${this.theme} @sb-select=${refuseInput}></sb-data-flow>`;
    return html`<sb-stage .connection=${connection} .view=${view} .highlight=${this.pair?.highlight ?? null} .playing=${this.connection.playing}
      .theme=${this.theme} @click=${refuseInput} @keydown=${refuseInput} @sb-select=${refuseInput}></sb-stage>`;
  }

  /** While there is nothing to compare with, draws the buttons that start a second branch or choose a story. */
  #drawEmpty() {
    const { frame } = this.view;
    // The node that the button offers to crash: the leader or, as a user's protocol has none, its first node that is
    // up.
    const target = frame.protocol ? ringOf(frame).find(({ status }) => status === "up") : nodeOf(frame, frame.leader);
    const crash = target
      ? html`<button @click=${() => void this.#actOnNewBranch({ do: "crash", node: target.id })}>What if ${target.name} crashed now?</button>`
      : nothing;
    const chooseTwoPhaseCommit = () => {
      this.chosen = TWO_PHASE_COMMIT;
    };
    return html`<div class="empty">
      <p>There is only one run so far. Go back in time and do something else: the old run stays as a branch, and both are shown here.</p>
      <p class="row">
        <button class="primary" @click=${this.#branchWithNewSeed}>Continue with a new seed</button>
        ${crash}
      </p>
      <p>Or put another system beside this one, and run both on one clock.</p>
      <p class="row">
        <button @click=${chooseTwoPhaseCommit}>Two-phase commit</button>
        ${this.#drawChoice()}
      </p>
    </div>`;
  }
}
