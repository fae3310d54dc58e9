// A step as a row of a list: its time, a sentence, and the section of the paper.

import { seconds } from "@splitbrain/shared/format.js";
import type { Step } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";

export const stepStyle = css`
  .steps li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 1px 8px;
    padding: 4px 0;
    font-size: 13px;
    align-items: baseline;
  }
  .steps .step-text {
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }
  .steps .fault .step-text {
    color: var(--warn);
  }
  .steps .quiet .step-text {
    color: var(--soft);
  }
  .steps .detail {
    grid-column: 2;
    overflow-wrap: anywhere;
  }
  .steps .extra {
    grid-column: 2;
    display: flex;
    flex-wrap: wrap;
    gap: 0 8px;
    font-size: 12px;
  }
  .steps .now {
    box-shadow: -8px 0 0 var(--card), -10px 0 0 var(--accent);
  }
`;

export interface StepOptions {
  readonly why?: (step: Step) => void;
  readonly go?: (step: Step) => void;
  readonly detail?: boolean;
  readonly now?: boolean;
}

/**
 * Draws a step as a list item. `go` and `why` add buttons, `detail` adds the state changes, and `now` marks the current
 * step.
 */
export function stepRow(step: Step, { why, go, detail = false, now = false }: StepOptions = {}): TemplateResult {
  // `changes` describes the state that the step changed, and `notes` are the reasons that the node gave for its
  // decisions.
  const facts = detail ? [...step.changes, ...step.notes] : [];
  const time = html`<time class="mono soft">${seconds(step.at)}</time>`;
  return html`<li class="${step.kind} ${now ? "now" : ""}" aria-current=${now ? "step" : nothing} data-step=${step.number}>
    ${go ? html`<button class="link" title="Go to step ${step.number}" @click=${() => go(step)}>${time}</button>` : time}
    <span class="step-text">${step.text}</span>
    ${facts.length > 0 ? html`<span class="detail fine">${facts.join(" · ")}</span>` : nothing}
    <span class="extra">${step.section ? html`<span class="soft">${step.section}</span>` : nothing}
      ${why ? html`<button class="link" @click=${() => why(step)}>why?<span class="hidden-text"> step ${step.number}</span></button>` : nothing}</span>
  </li>`;
}
