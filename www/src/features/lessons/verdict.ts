// The verdict on an answer: right or wrong, why, and the way to the step that decided it.

import { seconds } from "@splitbrain/shared/format.js";
import type { ClientOperation, Step } from "@splitbrain/shared/internal/engine.js";
import type { Question } from "@splitbrain/shared/internal/extras.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { send } from "../../ui/dom/dom.js";
import { Connected } from "../../ui/panel.js";
import type { Answered } from "./open-story.js";
import { cardStyle } from "./style.js";

const drawExplanation = (why: string | null | undefined) => (why ? html`<span class="why">${why}</span>` : nothing);

/** Returns false if the right answer is that nothing changes while the run plays on. No step shows that. */
const hasDecidingStep = ({ step, decidedStep, answeredStep }: Question) => decidedStep > step || answeredStep <= step;

/** Returns true if something happened to an operation in the step with this number. */
const hasStep = ({ called, attempts, logged, committed, applied, answers, returned }: ClientOperation, step: number) =>
  [called, ...attempts, ...logged, committed, ...applied, ...answers, returned].some((event) => event?.step === step);

@customElement("sb-answer")
export class Answer extends Connected {
  static override styles = [
    cardStyle,
    css`
      .why {
        display: block;
        margin-top: 2px;
        font-size: 13px;
        color: var(--soft);
      }
      .decision {
        padding: 8px 12px;
        border-radius: 8px;
        background: var(--highlight);
        scroll-margin-bottom: 64px;
      }
      .card {
        margin-bottom: 8px;
      }
    `,
  ];

  @property({ attribute: false }) given!: Answered;
  /** Leaves out the question, because it is in sight elsewhere. */
  @property({ type: Boolean }) untitled = false;
  /** The step that decided the question, once it is known. */
  @state() private decidingStep: Step | null = null;
  @state() private hasGoneToStep = false;
  /** The question for which `decidingStep` was last fetched. */
  #fetchedFor: Question | null = null;

  protected override willUpdate() {
    const { question, isKnown } = this.given;
    if (this.#fetchedFor === question || !isKnown) return;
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

  /** Draws the user's answer. Once the run has revealed the right one, says whether it was right, and why. */
  override render() {
    const { question, answer, isKnown } = this.given;
    const chosen = answer === null ? undefined : question.choices[answer];
    const right = question.choices.find((choice) => choice.right);
    const title = this.untitled ? nothing : question.text;
    if (!isKnown)
      return html`<p class="soft">${title} ${chosen ? html`Your answer: <b>${chosen.text}</b>` : this.untitled ? "The run will show it." : nothing}</p>`;
    const step = this.decidingStep;
    return html`<div role="group" aria-label="Answer">${this.untitled ? nothing : html`<h3>${title}</h3>`}
      <div role="status">
        ${
          chosen && !chosen.right
            ? html`<p class="card warn"><span class="mark">✗ You said:</span> ${chosen.text}${this.hasGoneToStep ? nothing : drawExplanation(chosen.why)}</p>`
            : nothing
        }
        <p class="card good"><span class="mark">${chosen?.right ? "✓ Right." : "What happened:"}</span> ${right?.text}${drawExplanation(right?.why)}</p>
      </div>
      ${step && this.hasGoneToStep ? html`<p class="decision" role="status"><b>Decided at ${seconds(step.at)}:</b> ${step.text}</p>` : nothing}
      ${hasDecidingStep(question) ? this.#drawWhy() : nothing}</div>`;
  }

  /** Draws the button that goes to the deciding step, and then lists that step's causes. */
  #drawWhy() {
    const { decidingStep: step, hasGoneToStep } = this;
    return html`<button ?disabled=${!step} title=${hasGoneToStep ? "Lists the steps that led to it" : "Go back to the step that decided it"}
      @click=${() => step && (hasGoneToStep ? send(this, "sb-why", step.number) : this.#goTo(step))}
      >${hasGoneToStep ? "Show its causes" : "Show me where and why"}</button>`;
  }

  /** Moves the run to a step, and follows the operation that the step is about. */
  async #goTo(step: Step) {
    const { connection } = this;
    connection.pause();
    await connection.seek(step.at, step.number);
    this.hasGoneToStep = true;
    const operation = connection.view?.operations.find((one) => hasStep(one, step.number));
    if (operation)
      send(this, "sb-follow", {
        client: operation.client,
        incarnation: operation.incarnation,
        number: operation.number,
      });
    await this.updateComplete;
    this.renderRoot.querySelector(".decision")?.scrollIntoView({ block: "nearest" });
  }
}
