// Generated exercises on drawn histories. The order or the conflict is shown only after the student has answered.

import { errorText, sentence } from "@splitbrain/shared/format.js";
import { css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { drawExerciseForm } from "../../../../ui/exercise-form.js";
import { Styled } from "../../../../ui/panel.js";
import type { Theme } from "../../../../ui/style/palette.js";
import { addressOfText, BARS, PRACTICE } from "./addresses.js";
import "./answer.js";
import "./chart.js";
import { type Exercise, exerciseOf } from "./exercise.js";
import type { Outcome } from "./outcomes.js";
import { drawnStyle } from "./style.js";

@customElement("sb-history-practice")
export class HistoryPractice extends Styled {
  static override styles = [
    drawnStyle,
    css`
      :host { position: relative; overflow: auto; }
      article { max-width: 820px; margin: 0 auto; padding: 4px 12px 24px; }
      legend { margin-bottom: 4px; padding: 0; font-size: 16px; }
      .switch { gap: 4px; padding-right: 12px; }
    `,
  ];

  @property({ attribute: false }) seed = 1;
  @property() theme: Theme = "light";
  @state() private exercise: Exercise | null = null;
  @state() private error = "";
  /** The labels that were selected when the student pressed Check; null before that. */
  @state() private chosen: readonly string[] | null = null;
  @state() private outcome: Outcome | null = null;

  protected override willUpdate(changed: PropertyValues<this>) {
    if (changed.has("seed")) void this.#generate(this.seed);
  }

  async #generate(seed: number): Promise<void> {
    this.exercise = null;
    this.error = "";
    this.chosen = null;
    this.outcome = null;
    try {
      const exercise = await exerciseOf(seed);
      // The student may have gone to another exercise meanwhile.
      if (seed === this.seed) this.exercise = exercise;
    } catch (error) {
      this.error = sentence(errorText(error));
    }
  }

  override render() {
    const { exercise, chosen, seed } = this;
    const { question = "", input = "radio", choices = [] } = exercise ?? {};
    const check = (labels: string[]) => {
      this.chosen = labels;
      this.outcome = exercise?.answers.outcomes[0] ?? null;
    };
    const choose = (event: CustomEvent<Outcome>) => {
      this.outcome = event.detail;
    };
    const solved = chosen && exercise;
    return html`<article><div class="card">
        <div class="row"><h1>Exercise ${seed}</h1>
          <a href=${solved ? addressOfText(solved.text) : BARS}>${solved ? "Edit this history" : "Draw your own history"}</a></div>
        ${this.#drawHistory()}
        ${drawExerciseForm({ question, input, choices, chosen, check, next: `${PRACTICE}/${seed + 1}` })}</div>
      ${solved ? html`<sb-drawn-answer .answers=${{ ...solved.answers, notes: [] }} .outcome=${this.outcome} @choose=${choose}></sb-drawn-answer>` : nothing}
    </article>`;
  }

  #drawHistory() {
    if (this.error) return html`<p class="warn" role="alert">${this.error}</p>`;
    if (!this.exercise) return html`<progress aria-label="Generating the exercise"></progress>`;

    const { answers } = this.exercise;
    const shown = this.chosen ? answers : { ...answers, conflict: null };
    return html`<p class="soft">Each bar is an operation, from its call to its answer. W writes, R reads, and A appends to a string that is empty at first.</p>
      <sb-drawn-chart .answers=${shown} .outcome=${this.outcome} .theme=${this.theme}></sb-drawn-chart>`;
  }
}
