// The line at which a story has failed, for its author.

import { sentence } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { send } from "../../ui/dom/dom.js";
import { withCode } from "../../ui/dom/inline-code.js";
import { Styled } from "../../ui/panel.js";
import type { OpenStory } from "./open-story.js";
import { ownStory } from "./own-story.js";
import { cardStyle } from "./style.js";

@customElement("sb-story-failure")
export class StoryFailure extends Styled {
  static override styles = [
    cardStyle,
    css`
      p {
        margin: 0 0 6px;
        font-size: 12px;
        line-height: 16px;
        overflow-wrap: anywhere;
      }
      h3 {
        margin-bottom: 4px;
      }
    `,
  ];

  @property({ attribute: false }) story!: OpenStory;

  override render() {
    const { failure } = this.story;
    if (!failure) return nothing;
    return html`<div class="card warn" role="alert">
      <h3><span class="mark">✗</span> Line ${failure.line} of the story fails</h3>
      <p><code>${failure.text}</code></p>
      <p>${withCode(sentence(failure.reason))}</p>
      <button title="Opens the story in the editor, with this line marked" @click=${this.#edit}>Edit line ${failure.line}</button></div>`;
  }

  #edit(): void {
    const { failure, context } = this.story;
    if (!failure || !context.listed) return;
    const { text } = context.listed;
    // The author may have corrected the story since this run.
    if (text !== ownStory.text && text !== ownStory.lastRun) ownStory.begin(text);
    if (text === ownStory.text) ownStory.markFailure(failure);
    send(this, "sb-go", "#learn/write");
  }
}
