// The styles of the summary: a grid of headings above the canvas, a tooltip, and the notes below.

import { css, unsafeCSS } from "lit";
import { WIDTHS } from "./layout.js";

const tracks = (widths: readonly number[]) => unsafeCSS(widths.map((width) => `${width}%`).join(" "));

export const summaryStyle = css`
  :host {
    height: 100%;
    contain: layout;
    container-type: size;
  }
  .summary {
    display: grid;
    height: 100%;
    grid-template: auto minmax(0, 1fr) auto / ${tracks(WIDTHS.wide)};
  }
  .narrow {
    grid-template-columns: ${tracks(WIDTHS.narrow)};
  }
  .map-only {
    grid-template-columns: ${tracks(WIDTHS.mapOnly.filter((width) => width > 0))};
  }
  .heading {
    grid-row: 1;
    font-size: 12px;
    line-height: 16px;
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  .heading b {
    display: block;
    font-size: 11px;
    font-weight: 600;
    letter-spacing: 0.03em;
    text-transform: uppercase;
    color: var(--soft);
  }
  .heading.shuffle {
    text-align: center;
  }
  .narrow .heading,
  .narrow .heading b {
    font-size: 10px;
    line-height: 14px;
    letter-spacing: 0;
    text-transform: none;
  }
  .heading button.link {
    display: block;
    position: relative;
  }
  .heading button.link b {
    color: inherit;
  }
  :host([figure]) .notes button {
    display: none;
  }
  :host([figure]) .heading button.link {
    color: var(--soft);
    text-decoration: none;
  }
  /* A finger needs a larger target than the text. */
  button.link::after {
    content: "";
    position: absolute;
    inset: min(0px, 50% - var(--touch) / 2) 0;
  }
  button.link:focus-visible {
    outline: 2px solid var(--accent);
  }
  .body {
    grid-area: 2 / 1 / 3 / -1;
    position: relative;
    display: grid;
    grid-template-columns: subgrid;
  }
  canvas {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  [role="listbox"] {
    z-index: 1;
    cursor: pointer;
    border-radius: 6px;
    outline-offset: 0;
    -webkit-tap-highlight-color: transparent;
  }
  .tip {
    position: absolute;
    z-index: 2;
    width: max-content;
    max-width: min(260px, 60%);
    padding: 6px 8px;
    font-size: 12px;
    line-height: 1.4;
    overflow-wrap: anywhere;
    background: var(--card);
    border: 1px solid var(--faint);
    border-radius: 8px;
    box-shadow: 0 4px 14px #0002;
    pointer-events: none;
  }
  .notes {
    grid-area: 3 / 1 / 4 / -1;
    display: flex;
    align-items: end;
    justify-content: space-between;
    gap: 0 16px;
    min-height: 42px;
    padding-top: 6px;
    font-size: 12px;
    line-height: 18px;
    font-variant-numeric: tabular-nums;
  }
  .narrow .notes {
    display: block;
    min-height: 54px;
    font-size: 11px;
    line-height: 16px;
  }
  /* In so little room, the notes would leave none for the drawing. */
  @container (max-height: 130px) {
    .summary .notes {
      display: none;
    }
  }
  .notes p {
    margin: 0;
  }
  .notes button.link {
    position: relative;
    white-space: nowrap;
  }
  .legend {
    flex: 1 1 0;
    justify-content: end;
    gap: 0 12px;
    margin: 0;
    white-space: nowrap;
  }
  .narrow .legend {
    justify-content: start;
  }
  .legend i {
    width: 10px;
    height: 10px;
    font: 600 10px/10px system-ui;
    color: var(--warn);
    text-align: center;
  }
  i.running {
    border: 2px solid var(--ink);
    border-radius: 50%;
  }
  i.read {
    background: color-mix(in srgb, var(--good) 62%, transparent) no-repeat 0 0 / 3px 100%;
  }
  i:is(.rack, .remote) {
    background-image: linear-gradient(var(--ink), var(--ink));
  }
  i.rack {
    background-size: 3px 50%;
  }
  i.solid {
    background: var(--ink);
  }
  i.crashed::before {
    content: "✕";
  }
  i.failed::before {
    content: "!";
  }
  i.abandoned::before {
    content: "–";
  }
  i.backup::before {
    content: "B";
  }
  i.lost {
    border: 1px solid;
    background: linear-gradient(135deg, var(--card) 42%, var(--warn) 42% 58%, var(--card) 58%);
  }
  i.redone {
    border: 1.5px solid;
    background: var(--card);
    box-shadow: inset 0 0 0 2px var(--good);
  }
`;
