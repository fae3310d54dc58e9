// The look of a job's form, and of the bar that runs it.

import { css } from "lit";

export const columnStyle = css`
  .tools {
    /* The code takes the height that the other tools leave in the window. */
    --listing: clamp(131px, round(down, 100dvh - 810px, 14px) + 5px, 215px);
    display: flex;
    flex-direction: column;
    gap: 4px;
    padding: 4px 16px 8px;
  }
  .heading {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: 22px;
  }
  .heading h2 {
    margin: 0;
  }
  .heading :is(button.link, .switch) {
    min-height: max(24px, var(--touch));
    min-width: var(--touch);
    font-size: 12px;
    text-align: right;
  }
  .heading .switch {
    gap: 6px;
    margin: 0 12px 0 auto;
  }
  .modes {
    display: flex;
    gap: 8px;
  }
  .modes label,
  .settings :is(a, button.link) {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: max(24px, var(--touch));
    font-size: 12px;
    white-space: nowrap;
    cursor: pointer;
  }
  .settings a {
    color: var(--accent);
  }
  .modes input {
    margin: 0;
  }
  p {
    margin: 4px 0 0;
  }
  code {
    font-family: var(--mono);
  }
  .choice {
    width: 100%;
  }
  sb-job-listing,
  .program > .setting {
    margin-top: 4px;
  }
  .cluster {
    border: 1px solid var(--line);
    border-radius: 8px;
  }
  .cluster summary {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    min-height: max(30px, var(--touch));
    padding: 4px 8px 4px 12px;
    border-radius: 7px;
  }
  .cluster summary:hover {
    background: var(--recessed);
  }
  .cluster summary::after {
    content: "";
    flex: none;
    width: 7px;
    height: 7px;
    border: solid;
    border-width: 0 2px 2px 0;
    translate: 0 -2px;
    rotate: 45deg;
  }
  .cluster[open] summary::after {
    translate: 0 2px;
    rotate: 225deg;
  }
  .settings {
    display: grid;
    gap: 4px;
    padding: 8px 8px 8px 12px;
    border-top: 1px solid var(--line);
  }
  .settings p {
    margin: 0;
    overflow-wrap: anywhere;
  }
  .settings .under-field {
    margin: -2px 0 2px 38%;
  }
  .settings input:disabled {
    background: var(--ground);
    color: var(--soft);
  }
  .settings textarea {
    min-height: 50px;
    max-height: 180px;
    padding: 6px 8px;
    field-sizing: content;
    word-break: break-all;
    resize: vertical;
  }
  .setting {
    display: grid;
    grid-template-columns: auto minmax(0, 62%);
    align-items: center;
    gap: 8px;
  }
  .setting:has(.pattern) {
    grid-template-columns: auto minmax(0, 1fr);
  }
  .settings :is(select, input[type="number"]) {
    min-height: max(28px, var(--touch));
    padding-block: 2px;
  }
  @container (max-width: 820px) {
    .tools {
      --listing: 145px;
      padding-inline: 12px;
    }
    /* The heading, the choice and Edit share one line. */
    .program {
      display: grid;
      grid-template-columns: auto minmax(0, 1fr) auto;
      align-items: center;
      column-gap: 8px;
      margin-top: 4px;
    }
    .program .heading {
      display: contents;
    }
    .program .choice {
      grid-area: 1 / 2;
    }
    .program .switch {
      order: 1;
      grid-column: 1 / 4;
      margin: 0;
    }
    .program .choice ~ * {
      grid-column: 1 / 4;
    }
  }
`;

export const runBarStyle = css`
  :host {
    flex: none;
    box-sizing: border-box;
    padding: 6px 16px;
    border-top: 1px solid var(--line);
  }
  p {
    margin: 0;
  }
  .outcome {
    max-height: 30dvh;
    overflow: auto;
    scrollbar-width: thin;
  }
  .progress,
  .phase {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 6px;
  }
  .progress progress {
    height: 3px;
    margin-bottom: 4px;
  }
  .phase {
    margin-bottom: 2px;
    color: var(--soft);
    font-size: 12px;
    line-height: 16px;
    font-variant-numeric: tabular-nums;
  }
  .phase p,
  .progress :only-child {
    grid-column: 1 / 3;
  }
  .buttons {
    display: flex;
    gap: 6px;
  }
  .buttons button {
    padding-inline: 8px;
  }
  .buttons .primary {
    flex: 1;
    font-weight: 600;
  }
  .buttons [aria-disabled="true"] {
    opacity: 0.6;
    cursor: progress;
  }
  :host([folds]) {
    padding: 4px 8px;
  }
  :host([folded]) .results {
    display: none;
  }
`;
