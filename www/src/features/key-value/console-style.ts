// The look of the console: a terminal with its transcript above the prompt, and one row of examples or completions
// below.

import { css } from "lit";
import { PHONE } from "./style.js";

export const consoleStyle = css`
  .terminal {
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--ground);
    font: 12px/20px var(--mono);
  }
  .terminal:has(textarea:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: -1px;
  }
  /* The reversed column keeps the newest line in view, unless the user has scrolled up. */
  .transcript {
    position: relative;
    display: flex;
    flex-direction: column-reverse;
    height: var(--transcript);
    margin-top: 4px;
    padding: 0 4px 2px;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  .transcript > div {
    margin-bottom: auto;
  }
  .transcript p {
    margin: 0;
    padding: 1px 6px;
    color: var(--soft);
  }
  .transcript button {
    display: flex;
    flex-direction: column;
    align-items: start;
    gap: 0;
    width: 100%;
    min-height: max(24px, var(--touch));
    padding: 1px 6px;
    border: 0;
    border-radius: 5px;
    background: none;
    font: inherit;
    line-height: 15px;
    text-align: left;
    white-space: normal;
    overflow-wrap: anywhere;
    outline-offset: -2px;
  }
  .transcript button[aria-current="true"],
  .transcript button[aria-current="true"]:hover:not(:disabled) {
    background: var(--highlight);
  }
  .transcript [aria-current="true"] .soft {
    color: inherit;
  }
  /* Below the answer, the button would fill the low transcript of a phone. */
  .transcript li {
    display: flex;
    align-items: end;
  }
  .transcript .all {
    flex: none;
    justify-content: center;
    width: auto;
    color: var(--accent);
  }
  .answer {
    font-weight: 600;
  }
  .answer.soft {
    font-weight: 400;
  }
  form {
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: 0;
    align-items: center;
    border-top: 1px solid var(--line);
  }
  form :is(select, textarea, button) {
    border: 0;
    background: none;
    font: inherit;
    outline-offset: -2px;
  }
  form select {
    padding: 0 0 0 6px;
  }
  form textarea {
    /* One line is centred in the height of a button. */
    padding: calc((max(32px, var(--touch)) - 20px) / 2) 6px;
    resize: none;
    scrollbar-width: none;
  }
  form textarea:focus-visible {
    outline: none;
  }
  form button {
    color: var(--accent);
    font-weight: 600;
  }
  .chips {
    display: flex;
    gap: 4px;
    margin-top: 6px;
    flex-wrap: wrap;
  }
  .chips.small button {
    padding: 0 8px;
    border-radius: 14px;
    min-height: max(26px, var(--touch));
  }
  .remark,
  .help {
    margin: 6px 0 0;
    font-size: 12px;
    overflow-wrap: anywhere;
  }
  .help dt {
    color: var(--ink);
  }
  .help dd {
    color: var(--soft);
    font-family: system-ui, sans-serif;
  }
  @media (max-height: 800px) {
    h2 {
      display: none;
    }
  }
  @container ${PHONE} {
    h2 {
      display: none;
    }
    .chips {
      margin-top: 4px;
    }
    .transcript {
      margin-top: 0;
      padding: 0;
    }
    /* In a low window an empty transcript would push the demonstrations out of sight. */
    @media (max-height: 800px) {
      .transcript:not(:has(li)) {
        display: var(--empty-transcript, none);
      }
    }
    .transcript button {
      border-radius: 9px;
    }
    /* A phone zooms into a field with smaller text. */
    form textarea {
      font-size: 16px;
    }
    .chips button {
      flex: 1;
    }
  }
`;
