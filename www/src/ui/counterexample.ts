// The small run that a search has found, told in words. A wide page has it below the editor, so that the stage keeps its room.

import { css, html } from "lit";

/** Draws the events of the run, one sentence (“beat”) each, as a numbered list. */
export const drawBeats = (beats: readonly string[]) =>
  html`<ol class="beats" aria-label="What happens">${beats.map((beat) => html`<li>${beat}</li>`)}</ol>`;

export const beatsStyle = css`
  .beats {
    margin: 4px 0 0;
    padding-left: 26px;
    list-style: decimal;
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  .beats li:last-child {
    font-weight: 600;
  }
`;
