// The card of a run that someone has handed in: its verdict, its actions, and the task that it was checked against.

import { count } from "@splitbrain/shared/format.js";
import { html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import { withCode } from "../../ui/dom/inline-code.js";
import { Connected } from "../../ui/panel.js";
import { type SharedSolution, storedDraft, verdictText } from "./homework.js";
import { taskStyle } from "./style.js";
import type { Task } from "./task.js";

const COPIES: Record<SharedSolution["against"], string> = {
  draft: "the story in your editor",
  lesson: "our lesson",
  run: "the task that came with the run",
};

@customElement("sb-shared-solution")
export class SharedSolutionCard extends Connected {
  static override styles = taskStyle;

  @property({ attribute: false }) task!: Task;
  @property({ attribute: false }) shared!: SharedSolution;

  /** The teacher may change the story while this place is not shown, or in another tab. */
  override connectedCallback() {
    super.connectedCallback();
    window.addEventListener("storage", () => this.requestUpdate(), { signal: this.signal });
    this.requestUpdate();
  }

  override render() {
    if (this.shared.draft !== storedDraft()) return this.#drawOutdated();

    const { task, shared } = this;
    const { solved, actions, conditions, against, draftError } = shared;
    // Without the teacher's copy to compare with, the task may be an easier one under the same sentence.
    const isUnconfirmed = solved && (against === "run" || draftError !== null);
    const [className, mark] = isUnconfirmed ? ["", ""] : solved ? ["good", "✓"] : ["warn", "✗"];
    const verdict = isUnconfirmed
      ? `It solves its own copy of the task in ${count(shared.spent, "action")}.`
      : verdictText(shared);
    const checked = `Replayed against ${COPIES[against]}: ${conditions.map((line) => `\`${line}\``).join(", ")}.`;
    return html`<div class="card ${className}" role="group" aria-label="Shared solution">
      <span class="label">A shared solution</span>
      <p role="status"><b><span class="mark">${mark}</span> ${withCode(verdict)}</b></p>
      ${this.#drawAdvice(isUnconfirmed)}
      <p><span class="soft">The task:</span> ${task.goal.task}</p>
      ${actions.length > 0 ? html`<ol aria-label="Actions">${actions.map((action) => html`<li>${action}</li>`)}</ol>` : nothing}
      <p class="soft">${withCode(checked)}</p>
      <div class="row">
        <button class="primary" title="Play the shared run from where the task begins" @click=${() => void task.watch(shared.run)}>Watch it</button>
        <button title="Go back to where the task begins" @click=${() => void task.again()}>Try it yourself</button>
      </div></div>`;
  }

  #drawAdvice(isUnconfirmed: boolean): TemplateResult | typeof nothing {
    const { draftError } = this.shared;
    const editor = html`<a href="#learn/write">story editor</a>`;
    if (draftError !== null)
      return html`<p class="warn" role="alert">Your story in the ${editor} has an error, so it was not used. ${withCode(draftError)}</p>`;
    return isUnconfirmed ? html`<p>To confirm that this is your task, put your story into the ${editor}.</p>` : nothing;
  }

  #drawOutdated(): TemplateResult {
    const checkAgain = (): void => void this.task.checkSharedAgain().catch(this.connection.showError);
    return html`<div class="card" role="group" aria-label="Shared solution">
      <span class="label">A shared solution</span>
      <p role="status"><b>The story in your editor has changed since this run was checked.</b></p>
      <div class="row"><button class="primary" title="Replay the run against the story that is stored now"
        @click=${checkAgain}>Check again</button></div></div>`;
  }
}
