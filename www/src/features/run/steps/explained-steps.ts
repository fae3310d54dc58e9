// One or more steps with their explanations. Each has a line that opens, and the routine ones are folded together.
// With the attribute `brief`, a step shows its short form, and opens to the full one.

import { count } from "@splitbrain/shared/format.js";
import type { Explanation } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type PropertyValues, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { keyed } from "lit/directives/keyed.js";
import { Resized } from "../../../ui/dom/resized.js";
import { Panel } from "../../../ui/panel.js";
import { drawExplanation, explanationStyle, hasDetails } from "./explanation.js";

/** The engine's answer, with the steps that it was asked for. */
interface Answer {
  readonly key: string;
  readonly explanations: readonly Explanation[];
  readonly laterSteps: number;
}

@customElement("sb-explained-steps")
export class ExplainedSteps extends Panel {
  static override styles = [
    explanationStyle,
    css`
      :host {
        display: block;
        font-size: 13px;
        line-height: 17px;
      }
      :host([hidden]) {
        display: none;
      }
      .explanation {
        font: inherit;
      }
      h2 {
        margin: 0 0 4px;
      }
      .line,
      details > summary {
        padding: 4px 0 4px 12px;
        overflow-wrap: anywhere;
      }
      summary {
        display: flex;
        align-items: center;
        min-height: var(--touch);
        position: relative;
        color: inherit;
        font-size: inherit;
        font-weight: inherit;
        cursor: pointer;
      }
      summary::before {
        content: "▸" / "";
        position: absolute;
        left: 0;
        color: var(--soft);
      }
      [open] > summary::before {
        content: "▾" / "";
      }
      .step[open],
      :host([brief]) {
        margin-block: 4px;
        padding: 2px 8px 6px;
        border: 1px solid var(--line);
        border-radius: 10px;
        background: var(--card);
      }
      .step[open] > summary,
      .brief summary {
        font-weight: 600;
      }
      .step[open] > summary > .summary,
      .step:not([open]) > summary > .title {
        display: none;
      }
      .routine {
        color: var(--soft);
      }
      .routine .step[open] {
        color: var(--ink);
      }
      p {
        margin: 4px 0;
        font-size: 12px;
      }
      /* In the short form, the question that decided and its result are enough. */
      .brief > details:not([open]) + .explanation {
        :is(.fields, .source, .not-reached, .surplus),
        &:has(.decisive) .passed:not(.decisive) {
          display: none;
        }
      }
      .brief summary {
        min-height: 0;
        padding-block: var(--title-padding, 4px);
      }
      .remark {
        padding: 4px 8px;
        border-radius: 8px;
        background: var(--recessed);
      }
    `,
  ];

  @property() heading = "";
  @property({ type: Boolean, reflect: true }) brief = false;
  @property({ attribute: false }) first = 0;
  @property({ attribute: false }) last = 0;
  /** A sentence above the steps. */
  @property({ attribute: false }) remark: string | null = null;
  /** The previous answer stays until the next one has arrived, so that the column does not jump. */
  @state() private answer: Answer | null = null;

  #asked = "";

  constructor() {
    super();
    new Resized(this, () => this.#fit());
  }

  protected override willUpdate() {
    this.hidden = !this.answer?.explanations.length && !this.remark;

    const { view, first, last } = this;
    const key = [view.opened, view.frame.moment.branch, first, last].join();
    if (key === this.#asked) return;
    this.#asked = key;
    void this.#ask(key);
  }

  async #ask(key: string): Promise<void> {
    const { first, last } = this;
    const explanations = await this.connection.explainSteps(first, last).catch(() => []);
    if (key !== this.#asked) return;
    const laterSteps = last - (explanations.at(-1)?.step ?? last);
    // The sentence of a single step stands in the headline or among the causes already.
    const shown = first === last ? explanations.filter(hasDetails) : explanations;
    this.removeAttribute("expanded");
    this.answer = { key, explanations: shown, laterSteps };
  }

  protected override updated(changed: PropertyValues) {
    if (changed.has("answer")) this.#fit();
  }

  /** Brings an explanation that was opened into sight. The attribute `expanded` lets the layout make room for it. */
  readonly #onToggle = ({ newState, target }: ToggleEvent): void => {
    this.toggleAttribute("expanded", this.renderRoot.querySelector("details[open]:not(.routine)") !== null);
    if (newState === "open") (target as Element).closest("li, .brief")?.scrollIntoView({ block: "nearest" });
  };

  /**
   * Leaves checks out of the short form until it fits its box. Checks whose failure changed nothing go first, then the
   * earliest ones, and last the notes. One check always stays.
   */
  #fit(): void {
    const checksLike = (selector: string): Element[] => [...this.renderRoot.querySelectorAll(`.brief ${selector}`)];
    const optional = [...checksLike(".failed:not(.decisive)"), ...checksLike(".passed:not(.decisive)")];
    const notes = checksLike(".note");
    for (const line of [...optional, ...notes]) line.classList.remove("surplus");

    const hasReason = checksLike(":is(.decisive, .skipped)").length > 0;
    const checks = hasReason ? optional : optional.slice(0, -1);
    // A step without checks has its reason in a note.
    for (const line of hasReason || optional.length > 0 ? [...checks, ...notes] : []) {
      if (this.scrollHeight > this.clientHeight) line.classList.add("surplus");
    }
  }

  override render() {
    const { answer, heading, remark } = this;
    if (!answer) return nothing;
    if (this.brief) {
      const steps = keyed(
        answer.key,
        answer.explanations.map((one) => drawBrief(one, this.#onToggle)),
      );
      return html`<div role="group" aria-label="Explanation">${steps}</div>`;
    }

    const listed = answer.explanations.filter((explanation) => !explanation.routine);
    const routine = answer.explanations.filter((explanation) => explanation.routine);
    const drawSteps = (explanations: readonly Explanation[]) =>
      html`<ol>${explanations.map((one) => html`<li>${drawStep(one, this.#onToggle)}</li>`)}</ol>`;
    const fold = html`<details class="routine"><summary title="Disk writes, and steps that changed nothing"
      >${count(routine.length, "routine step")}</summary>${drawSteps(routine)}</details>`;
    const later = html`<p class="soft">${count(answer.laterSteps, "later step")} not shown. Steps, in Details, has the latest.</p>`;

    // The key closes what the visitor had opened of other steps.
    return html`<div role="group" aria-label=${heading}>
      <h2>${heading}</h2> ${remark ? html`<p class="remark">${remark}</p>` : nothing}
      ${keyed(answer.key, html`${drawSteps(listed)} ${routine.length > 0 ? fold : nothing}`)}
      ${answer.laterSteps > 0 ? later : nothing}</div>`;
  }
}

/** The explanation stands outside of `details`, because a part of it is shown while that is closed. */
function drawBrief(explanation: Explanation, onToggle: (event: ToggleEvent) => void): TemplateResult {
  return html`<div class="brief"><details @toggle=${onToggle}>
      <summary title="Show or hide every check">${explanation.title}</summary></details>
    ${drawExplanation(explanation)}</div>`;
}

function drawStep(explanation: Explanation, onToggle: (event: ToggleEvent) => void): TemplateResult {
  const { summary, title } = explanation;
  if (!hasDetails(explanation)) return html`<div class="line">${summary}</div>`;
  return html`<details class="step" @toggle=${onToggle}>
    <summary><span class="summary">${summary}</span><span class="title">${title}</span></summary>
    ${drawExplanation(explanation)}</details>`;
}
