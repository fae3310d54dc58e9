// What the panel `code` adds to the look of a figure. It scrolls only if its element is given too little height.

import { css } from "lit";

export const codePanelStyle = css`
  figure {
    overflow: hidden auto;
  }
  .form {
    position: relative;
    border-bottom: 1px solid var(--line);
  }
  sb-job-editor {
    --editor-height: auto;
    border-bottom: 1px solid var(--line);
  }
  sb-draft-status {
    margin-top: 4px;
  }
  .form > sb-draft-status {
    margin-inline: 12px;
  }
  .files {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(150px, 1fr));
    gap: 4px 8px;
    padding: 6px 12px 8px;
  }
  .files label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    color: var(--soft);
    font-size: 12px;
    overflow-wrap: anywhere;
  }
  .files textarea {
    field-sizing: content;
    max-height: 9lh;
    padding: 6px 8px;
    font: 12px/1.5 var(--mono);
    resize: none;
  }
  .actions {
    align-items: start;
  }
  .actions p {
    flex: 1 1 180px;
    align-self: center;
    margin: 0;
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  .actions b {
    color: var(--warn);
  }
  samp {
    display: inline-block;
    margin-block: 1px;
    padding: 1px 6px;
    border-radius: 4px;
    background: var(--recessed);
    font: 12px/1.5 var(--mono);
    white-space: pre-wrap;
    tab-size: 1;
  }
  .logs {
    max-height: 6lh;
    margin: 0 12px 8px;
    padding: 4px 8px;
    overflow: auto;
    border-radius: 4px;
    background: var(--recessed);
    font: 12px/1.5 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .stage {
    flex-shrink: 0;
    min-height: 120px;
    border: 0;
  }
  /* A notice stands next to Run, because the end of the picture may be out of sight. */
  .messages {
    inset: 0 0 auto;
  }
  .form ~ .stage .starting {
    display: none;
  }
  :host([ready]) .outdated ~ .stage .picture {
    opacity: 0.4;
  }
`;
