// The card of a task: what to bring about, with which actions, and how far the run has come.

import { count, list, span } from "@splitbrain/shared/format.js";
import { html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { type ActionTarget, kindOf, limitInWords } from "../../model/allowed-actions.js";
import { loaded, mixOf } from "../../model/load.js";
import { send } from "../../ui/dom/dom.js";
import { Connected } from "../../ui/panel.js";
import { isLaboratory } from "../../ui/progress.js";
import "./shared-solution.js";
import { taskStyle } from "./style.js";
import type { Attempt, Task } from "./task.js";

/** What to click for an action that is done to a link or a message on the stage. */
const ON_STAGE: Partial<Record<ActionTarget, string>> = {
  link: "a link",
  message: "a message in flight",
};

@customElement("sb-goal")
export class Goal extends Connected {
  static override styles = taskStyle;

  @property({ attribute: false }) task!: Task;
  @property({ attribute: false }) attempt!: Attempt;
  @property({ type: Number }) hints = 0;
  /** Whether the moment shown is before the task's start. */
  @property({ type: Boolean }) isAhead = false;
  @property({ type: Boolean }) hasBegun = false;
  @property({ type: Boolean }) playing = false;

  /**
   * Scrolls as little as is needed to show the task with the actions that it allows, and its status once it is under
   * way. If not all of that fits, the parts that come later in the list win.
   */
  showTask(): void {
    const isUnderWay = this.hasBegun || this.isAhead;
    const parts = isUnderWay ? [".row", ".label", ".state"] : [".allowed", ".label"];
    for (const selector of [...parts, "sb-shared-solution"])
      this.renderRoot.querySelector(selector)?.scrollIntoView({ block: "nearest" });
  }

  /** Brings a hint into sight that was just asked for. An author's page must not be scrolled. */
  protected override updated(changed: PropertyValues<this>) {
    const isNewHint = this.hints > (changed.get("hints") ?? this.hints);
    if (isNewHint && this.connection.isInLaboratory)
      this.renderRoot.querySelector("li:last-child")?.scrollIntoView({ block: "nearest" });
  }

  override render() {
    const { attempt, task } = this;
    switch (attempt.is) {
      case "tried":
        return this.#drawUnsolved();
      case "solved":
        return this.#drawSolved(attempt.solution.spent);
      case "shown":
        return this.#drawAuthorsSolution();
      case "shared":
        return html`<sb-shared-solution .connection=${this.connection} .task=${task} .shared=${attempt.shared}></sb-shared-solution>`;
    }
  }

  /** Draws the task as open or failed, with the hints so far. */
  #drawUnsolved() {
    const { goal, judged, isOpen } = this.task;
    const hints = goal.hints.slice(0, this.hints).map((hint) => html`<li>${hint}</li>`);
    return html`<div class="card ${isOpen ? "" : "warn"}" role="group" aria-label="Task">
      <span class="label">Your task</span><h3>${goal.task}</h3>
      ${
        isOpen
          ? html`${this.#drawAllowedActions()} ${this.#drawStatus()}`
          : html`<p class="state" role="alert"><span class="mark">✗</span> ${judged?.why}</p>`
      }
      ${hints.length > 0 ? html`<ol aria-label="Hints">${hints}</ol>` : nothing}
      ${this.#drawButtons()}</div>`;
  }

  #drawAuthorsSolution() {
    const { goal } = this.task;
    return html`<div class="card" role="group" aria-label="Task">
      <span class="label">Your task</span><h3>${goal.task}</h3>
      <p class="state" role="status">This run solves it:</p>
      <ol aria-label="Solution">${goal.actions.map((action) => html`<li>${action}</li>`)}</ol>
      <div class="row next-buttons">${this.#againButton("Try it yourself", "primary")}</div></div>`;
  }

  /** Draws the buttons of an unsolved task: go on, show a hint, start again, and watch the solution, as far as they apply. */
  #drawButtons() {
    const { task, hasBegun } = this;
    const { goal } = task;
    // Buttons that stay in sight would cover a task that has yet to be read. An author's page keeps its layout.
    const staysVisible = hasBegun || !this.connection.isInLaboratory;
    return html`<div class="row ${staysVisible ? "next-buttons" : ""}">
        ${this.#drawNextButtons()}
        ${
          this.hints < goal.hints.length
            ? html`<button
                title="Show ${this.hints === 0 ? "a hint" : "one more hint"}"
                @click=${() => task.hint()}
              >Hint <span class="soft">${this.hints + 1} of ${goal.hints.length}</span></button>`
            : nothing
        }
        ${task.isOpen && hasBegun ? this.#againButton("Start again") : nothing}
        ${goal.solution ? html`<button title="Open a run that reaches the goal" @click=${() => void task.showSolution()}>Watch a solution</button>` : nothing}
      </div>`;
  }

  #drawNextButtons() {
    const { connection, task } = this;
    if (!task.isOpen) return this.#againButton("Try again", "primary");
    if (this.isAhead)
      return html`<button class="primary" title="Go forward to where the task begins"
        @click=${() => connection.goTo(task.goal.at, task.goal.step)}>Go to the task</button>`;
    if (!this.hasBegun || this.playing || connection.view?.frame.byHand) return nothing;
    return html`<button class="primary" title="Play the run (Space)" @click=${() => connection.play()}>See what happens</button>`;
  }

  #againButton(name: string, className?: "primary") {
    return html`<button class=${className ?? nothing} title="Go back to where the task begins" @click=${() => void this.task.again()}>${name}</button>`;
  }

  /**
   * Draws the task's status line: how long to wait, what is still missing or, before the first action, where to click.
   */
  #drawStatus() {
    const { goal, judged } = this.task;
    if (this.isAhead) return html`<p class="state">You are looking at a moment before the task begins.</p>`;
    if (judged?.due)
      return html`<p class="state soft">This state must last for ${span(judged.due - judged.at)} more. ${
        this.playing ? "You only need to wait, so time runs faster." : "You only need to wait: press Play."
      }</p>`;
    if (this.hasBegun && judged?.why) return html`<p class="state">${judged.why}</p>`;
    const places = new Set(goal.allowance.filter(({ most }) => most !== 0).map(({ what }) => kindOf(what).at));
    const frame = this.connection.view?.frame;
    const noun = frame?.protocol ? "node" : frame?.job ? "worker or the coordinator" : "server";
    const onStage = [...places].flatMap((place) => (place === "node" ? `a ${noun}` : (ON_STAGE[place] ?? [])));
    const where = onStage.length > 0 ? `Click ${list(onStage, "or")} to act on it.` : "Click an action to begin.";
    const partitionHint = places.has("partition") ? ` Drag a line through the ring to partition it.` : "";
    const needsRing = this.connection.story?.panel === "kv" && (places.has("link") || places.has("partition"));
    const viewHint = needsRing ? " The Ring view shows the links." : "";
    const menuHint = places.has("menu") ? " The other actions are in the bar below the picture." : "";
    return html`<p class="state soft">${where}${viewHint}${partitionHint}${menuHint} You have ${span(goal.within)} of simulated time.</p>`;
  }

  /** Draws what the task allows as a sentence: “You may drop a message once, and cut a link twice (1 left).” */
  #drawAllowedActions() {
    // `judged.done` counts the uses of each item of the allowance, in the same order.
    const { goal, judged } = this.task;
    const items = goal.allowance.map((item, i) => ({ ...item, spent: judged?.done[i] ?? 0 }));
    const allowed = items.filter(({ most }) => most !== 0);
    const phrases = allowed.map(({ what, most, spent }, i) => {
      const lead = i === 0 ? "You may " : i === allowed.length - 1 ? "and " : "";
      const mark = i === allowed.length - 1 ? "." : ",";
      return html`${lead}${this.#drawActionName(what)}<b>${limitInWords(most, spent)}</b>${mark} `;
    });
    const bans = items
      .filter(({ most }) => most === 0)
      .map(({ what }) => (what === "rule" ? "All rules stay on. " : `You may not ${kindOf(what).name}. `));
    return html`<p class="soft allowed" role="group" aria-label="Allowed actions">${phrases}${bans}</p>`;
  }

  /**
   * Draws the name of the allowed action `what`. If the action has a dialog, a panel or a shortcut, the name is a link
   * to it.
   */
  #drawActionName(what: string): TemplateResult | string {
    const { name, at } = kindOf(what);
    const link = (title: string, go: () => void) =>
      html`<button class="link" title=${title} @click=${go}>${name}</button>`;
    switch (at) {
      case "heal":
        return link("Open all links (h)", () => void this.connection.act({ do: "heal" }));
      case "partition":
        return link("Choose the sides of the partition (p)", () => send(this, "sb-partition", null));
      case "members":
        return link("Choose who votes (m)", () => send(this, "sb-members", null));
      case "load":
        return what === "load"
          ? link("One more client sends random operations", () => this.#changeLoad(1))
          : link("One client stops its random operations", () => this.#changeLoad(-1));
      case "kv":
      case "rules":
      case "mapreduce":
        return link("Show the controls for this", () => send(this, "sb-tab", at));
      default:
        return name;
    }
  }

  /** Changes the number of clients under load by one, which is one action. */
  #changeLoad(by: 1 | -1) {
    const { connection } = this;
    const frame = connection.view?.frame;
    const clients = frame?.nodes.filter(({ kind }) => kind === (frame.shards ? "user" : "client")) ?? [];
    const busy = clients.filter((node) => node.loaded).length;
    const actions = loaded(clients, Math.max(0, busy + by), mixOf(clients));
    if (actions.length > 0) void connection.act(...actions);
    else connection.showNotice(by > 0 ? "Every running client is under load already." : "No client is under load.");
  }

  /**
   * Draws the card of a solved task. It compares `spent`, the number of actions used, with the number in our solution.
   */
  #drawSolved(spent: number) {
    const { par, solution, allowance } = this.task.goal;
    const versusPar =
      spent < par
        ? `Our solution needs ${par}!`
        : spent === par
          ? "Our solution needs as many."
          : `It can be done with ${par}.`;
    const comparison = solution ? versusPar : isLaboratory() ? "To hand it in, share your solution." : "";
    const share = html`<button class=${solution ? nothing : "primary"} title="A link that opens this run under its task"
      @click=${() => send(this, "sb-share", null)}>Share your solution</button>`;
    return html`<div class="card good" role="group" aria-label="Task">
      <h3><span class="mark">★</span> Well done. The task is solved.</h3>
      <p role="status">Solved in ${count(spent, "action")}${
        allowance.some(({ most }) => most === null) ? " (actions without a limit do not count)" : ""
      }. ${comparison}</p>
      <div class="row">
        ${isLaboratory() ? share : nothing}
        ${solution && spent <= par ? nothing : this.#againButton(solution ? "Try with fewer actions" : "Start again")}
      </div></div>`;
  }
}
