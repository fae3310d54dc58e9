// The frame and the style of a card's picture. A picture is a fixed sketch of one idea, so it needs no engine.

import { css, html, nothing } from "lit";
import { hues } from "../../../../ui/style/controls.js";
import { type Drawing, HEIGHT, WIDTH } from "./shapes.js";

/** Screen readers skip the picture, because the card's text says the same. */
export const drawPicture = (drawing: Drawing | undefined) =>
  drawing ? html`<svg class="picture" viewBox="0 0 ${WIDTH} ${HEIGHT}" aria-hidden="true">${drawing}</svg>` : nothing;

export const pictureStyle = css`
  ${hues}
  .picture {
    display: block;
    max-height: 124px;
    padding: 4px;
    border-radius: inherit;
    background: color-mix(in oklab, var(--accent) 6%, var(--card));
    fill: var(--ink);
    font-size: 11px;
    text-anchor: middle;
    stroke-width: 1.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .picture text {
    dominant-baseline: central;
    white-space: pre;
  }
  .plain {
    --edge: var(--soft);
  }
  .success {
    --edge: var(--good);
  }
  .fault {
    --edge: var(--warn);
  }
  .label {
    fill: var(--edge);
  }
  .line {
    fill: none;
    stroke: var(--edge);
  }
  .boundary {
    stroke-dasharray: 5 5;
  }
  .boundary,
  .cross {
    stroke-width: 2;
  }
  .orbit {
    fill: none;
    stroke: var(--line);
  }
  .track {
    fill: var(--ink);
    opacity: 0.05;
  }
  .body {
    fill: var(--card);
    stroke: var(--edge);
  }
  .tinted .body {
    fill: color-mix(in srgb, var(--edge) 18%, var(--card));
  }
  .dashed .body {
    fill: color-mix(in srgb, var(--edge) 8%, var(--card));
    stroke-dasharray: 3 3.5;
  }
  .solid {
    fill: var(--on);
  }
  .solid .body {
    fill: var(--fill);
  }
  .file {
    font-family: var(--mono);
    text-anchor: start;
  }
  .name {
    font-weight: 700;
  }
`;
