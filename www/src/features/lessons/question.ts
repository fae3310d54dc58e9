// The card of a question: it asks before the run gives the answer.

import type { Question as Asked } from "@splitbrain/shared/internal/extras.js";
import { css, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Styled } from "../../ui/panel.js";
import type { OpenStory } from "./open-story.js";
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
        gap: 8px;
        align-items: center;
        min-height: max(var(--choice-height, 36px), var(--touch));
        padding: var(--choice-gap, 6px) 8px;
        margin-bottom: var(--choice-gap, 6px);
        border: 1px solid var(--line);
        border-radius: 8px;
        font-size: 13px;
        line-height: 1.35;
        position: relative;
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
      legend {
        padding: 0;
      }
      label kbd {
        display: block;
        min-width: 22px;
        font-size: 12px;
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
    return html`<div role="group" aria-label="Question">
      <fieldset><legend><h3>${question.text}</h3></legend>
        ${question.choices.map(
          (
            { text },
            i,
          ) => html`<label><input type="radio" name="choice" .checked=${picked === i} @change=${() => story.pick(i)} />
            <kbd aria-hidden="true">${i + 1}</kbd><span>${text}</span></label>`,
        )}
      </fieldset></div>`;
  }
}
