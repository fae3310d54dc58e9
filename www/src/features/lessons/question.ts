// The card of a question: it asks before the run gives the answer, and then compares the two.

import { seconds } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { ToldStep } from "splitbrain";
import type { Question as Asked } from "splitbrain/extras";
import { send } from "../../ui/dom/dom.js";
import { Connected, Styled } from "../../ui/panel.js";
import type { Answered, OpenStory } from "./open-story.js";
import { cardStyle } from "./style.js";

@customElement("sb-question")
export class Question extends Styled {
  static override styles = [
    cardStyle,
    css`
      fieldset {
        all: unset;
        display: block;
      }
      label {
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        gap: 12px;
        align-items: center;
        min-height: max(40px, var(--touch));
        padding: 8px 12px;
        margin-bottom: 8px;
        border: 1px solid var(--line);
        border-radius: 8px;
        font-size: 14px;
        cursor: pointer;
      }
      label:hover {
        border-color: var(--faint);
      }
      label:has(:checked) {
        border-color: var(--accent);
        box-shadow: inset 0 0 0 1px var(--accent);
        background: color-mix(in oklab, var(--accent), transparent 92%);
      }
      label:has(:focus-visible) {
        outline: 2px solid var(--accent);
        outline-offset: 2px;
      }
      label kbd {
        min-width: 22px;
        text-align: center;
      }
      input {
        position: absolute;
        opacity: 0;
      }
    `,
  ];

  @property({ attribute: false }) story!: OpenStory;
  @property({ attribute: false }) question!: Asked;
  @property({ attribute: false }) picked: number | null = null;

  override render() {
    const { question, picked, story } = this;
    return html`<div class="card" role="group" aria-label="Question">
      <fieldset><legend><h3>${question.text}</h3></legend>
        ${question.choices.map(
          (
            { text },
            i,
          ) => html`<label><input type="radio" name="choice" .checked=${picked === i} @change=${() => story.pick(i)} />
            <kbd aria-hidden="true">${i + 1}</kbd><span>${text}</span></label>`,
        )}
      </fieldset>
      <div class="row">
        <button class="primary" ?disabled=${picked === null} title="Play on to the answer (Enter)" @click=${() => story.goOn()}>See what happens</button>
        <button title="Play on without an answer" @click=${() => story.skip()}>Skip</button>
      </div></div>`;
  }
}

const drawExplanation = (why: string | null | undefined) => (why ? html`<span class="why">${why}</span>` : nothing);

@customElement("sb-answer")
export class Answer extends Connected {
  static override styles = [
    cardStyle,
    css`
      .why {
        display: block;
        margin-top: 2px;
      }
      .card p {
        margin-bottom: 10px;
      }
    `,
  ];

  @property({ attribute: false }) given!: Answered;
  /** Whether to leave room for an exercise below. A right answer is then only confirmed, and a wrong one is not shown again. */
  @property({ type: Boolean }) brief = false;
  /** The step that decided the question, once it is known. */
  @state() private decidingStep: ToldStep | null = null;
  /** Whether the user has gone to that step. The panel below then shows why, and needs the room. */
  @state() private hasGoneToStep = false;
  /** The question for which `decidingStep` was last fetched. */
  #fetchedFor: Asked | null = null;

  /** True if the user chose a wrong answer; false for a right one or a skipped question. */
  get #isWrong() {
    const { question, answer } = this.given;
    return answer !== null && !question.choices[answer]?.right;
  }

  /** Once an answer turns out wrong, fetches the step that decided the question, for “Show me where and why”. */
  protected override willUpdate() {
    const { question, isKnown } = this.given;
    if (this.#fetchedFor === question || !isKnown || !this.#isWrong) return;
    this.#fetchedFor = question;
    this.decidingStep = null;
    this.hasGoneToStep = false;
    void this.connection.why(question.decidedStep).then(
      ([step]) => {
        if (this.#fetchedFor === question) this.decidingStep = step ?? null;
      },
      () => {},
    );
  }

  /** Draws the user's answer. Once the run has revealed the right one (`isKnown`), says whether it was right, and why. */
  override render() {
    const { question, answer, isKnown } = this.given;
    const userChoice = answer === null ? null : question.choices[answer];
    const right = question.choices.find((choice) => choice.right);
    if (!isKnown)
      return html`<p class="soft">${question.text} ${userChoice ? html`You say: <b>${userChoice.text}</b>` : nothing}</p>`;
    if (this.brief)
      return userChoice?.right
        ? html`<p class="good"><span class="mark">✓ Right.</span> ${userChoice.text}</p>`
        : nothing;
    if (userChoice?.right)
      return html`<p role="status"><span class="good"><span class="mark">✓ Right.</span> ${userChoice.text}</span>${drawExplanation(userChoice.why)}</p>`;
    if (!userChoice)
      return html`<p role="status">${question.text} <b>${right?.text}</b>${drawExplanation(right?.why)}</p>`;
    return html`<div class="card hold" role="group" aria-label="Answer">
      <p role="status"><span class="mark">✗ You said:</span> ${userChoice.text}${drawExplanation(userChoice.why)}</p>
      <p><b>What happened:</b> ${right?.text}${drawExplanation(right?.why)}</p>
      ${this.hasGoneToStep ? nothing : this.#drawDecision(!userChoice.why)}</div>`;
  }

  /** Draws the button that goes to the step that decided the question. With `showsStepText`, the step's text is shown as the reason. */
  #drawDecision(showsStepText: boolean) {
    const { decidingStep } = this;
    return html`${decidingStep && showsStepText ? html`<p class="soft">Decided at ${seconds(decidingStep.at)}: ${decidingStep.text}</p>` : nothing}
      <button title="Go back to the step that decided it, with its causes" ?disabled=${!decidingStep}
        @click=${this.#goToDecision}>Show me where and why</button>`;
  }

  /** Moves the run to the step that decided the question, and asks the page to show that step's causes. */
  readonly #goToDecision = () => {
    const { decidingStep } = this;
    if (!decidingStep) return;
    this.hasGoneToStep = true;
    this.connection.goTo(decidingStep.at, decidingStep.number);
    send(this, "sb-why", decidingStep.number);
  };
}
