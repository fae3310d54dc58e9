// The explanation of a step: the fields of its input, the checks that the node made, and what it then did.

import { CHECK_MARKS } from "@splitbrain/shared/check-marks.js";
import type { Explanation, StepCheck, StepReaction } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";

export const explanationStyle = css`
  .explanation {
    font-size: 13px;
    line-height: 17px;
    overflow-wrap: anywhere;
  }
  .explanation .fields {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    margin: 0 0 4px;
    color: var(--soft);
    font-size: 12px;
  }
  .explanation .fields b {
    color: var(--ink);
    font-weight: 400;
  }
  .explanation ol {
    margin-inline: -4px;
  }
  .explanation li {
    display: grid;
    grid-template-columns: 16px minmax(0, 1fr);
    gap: 0 2px;
    padding: 2px 4px;
    border-radius: 6px;
  }
  .explanation li > :not(.mark) {
    grid-column: 2;
  }
  .explanation .answer {
    color: var(--soft);
    font-size: 12px;
  }
  .explanation .passed .mark {
    color: var(--good);
  }
  .explanation .not-reached {
    color: var(--soft);
  }
  .explanation .skipped :is(.mark, .answer) {
    color: var(--warn);
  }
  .explanation .decisive {
    background: var(--highlight);
    font-weight: 600;
  }
  .explanation .decisive .answer {
    color: inherit;
    font-weight: 400;
  }
  .explanation .then {
    margin-top: 4px;
    padding-top: 4px;
    border-top: 1px solid var(--line);
    border-radius: 0;
  }
  .explanation .source {
    color: var(--soft);
    font-size: 12px;
  }
`;

/** These reactions are the node's answer to its input. */
const ANSWERS: readonly StepReaction["code"][] = ["accept", "refuse", "ignore", "skip", "return"];

/** Whether an explanation says more than its summary. */
export const hasDetails = ({ checks, reactions, notes }: Explanation): boolean =>
  checks.length + reactions.length + notes.length > 0;

/** Draws all of an explanation but its title. It needs `explanationStyle`. */
export function drawExplanation(explanation: Explanation): TemplateResult {
  const { fields, checks, notes } = explanation;
  const drawnFields = fields.map(({ name, value }) => html`<span>${name} <b>${value}</b></span> `);
  return html`<div class="explanation">
    ${fields.length > 0 ? html`<p class="fields">${drawnFields}</p>` : nothing}
    <ol aria-label="Checks and result">
      ${checks.map(drawCheck)} ${notes.map((note) => drawLine("i", note, "note"))} ${drawReactions(explanation)}
    </ol></div>`;
}

function drawLine(mark: string, content: unknown, className = ""): TemplateResult {
  return html`<li class=${className}><span class="mark" aria-hidden="true">${mark}</span><span>${content}</span></li>`;
}

function drawCheck({ outcome, decisive, question, answer }: StepCheck): TemplateResult {
  // The mark is enough for the eye, and the checks that were made need the room.
  const className = outcome === "not-reached" ? "hidden-text" : "answer";
  return html`<li class="${outcome} ${decisive ? "decisive" : ""}"><span class="mark" aria-hidden="true">${CHECK_MARKS[outcome]}</span>
    <span>${question}</span> <span class=${className}>${answer}</span></li>`;
}

function drawReactions({ reactions, checks, section }: Explanation) {
  if (reactions.length === 0) return nothing;

  const last = reactions.length - 1;
  const clauses = reactions.map(({ code, text }, position) => {
    const joint = position === 0 ? "" : position === last ? ", and " : ", ";
    return html`${joint}${ANSWERS.includes(code) ? html`<b>${text}</b>` : text}`;
  });
  const sections = new Set([section, checks.find(({ decisive }) => decisive)?.section].filter(Boolean));
  return drawLine("→", html`It ${clauses}. <span class="source">${[...sections].join(", ")}</span>`, "then");
}
