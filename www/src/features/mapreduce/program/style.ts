// The layout of the view Program.

import { css } from "lit";

/** Up to this width in pixels the editor stands above the other panes. */
export const STACKED_WIDTH = 640;

/** Styles for the workspace, which the view adds so that the first load need not carry them. On a phone the editor takes the column's room. */
export const layoutAround = css`
  .main:has(sb-job-program) > sb-fault-bar {
    display: none;
  }
  @container (max-width: ${STACKED_WIDTH}px) {
    .layout.layout.layout:has(sb-job-program):not(.told) {
      grid-template-rows: minmax(0, 1fr) auto auto;
    }
    .layout:has(sb-job-program):not(.told) .column {
      display: none;
    }
  }
`;

export const programLook = css`
  :host {
    position: relative;
  }
  .panes {
    position: absolute;
    inset: 0 12px 10px;
    display: grid;
    grid-template: "code preview" minmax(0, 9fr) "code results" minmax(0, 11fr) / minmax(0, 11fr) minmax(0, 9fr);
    gap: 8px;
  }
  .panes.stacked {
    inset: 0 6px 6px;
    grid-template: "code" minmax(0, 3fr) "results" minmax(0, 2fr) / minmax(0, 1fr);
    gap: 6px;
  }
  .pane {
    display: flex;
    flex-direction: column;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--card);
  }
  .code {
    grid-area: code;
  }
  .preview {
    grid-area: preview;
  }
  .results {
    grid-area: results;
  }
  .top {
    flex: none;
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 4px 6px 4px 12px;
    border-bottom: 1px solid var(--line);
  }
  .top h2 {
    margin: 0;
    overflow: hidden;
    color: var(--ink);
    font-size: 13px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .code h2 {
    flex: 1;
  }
  .top .close {
    border-color: transparent;
  }
  .setting {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  sb-job-editor,
  .code > .hint,
  .panel {
    flex: 1;
    min-height: 0;
  }
  .below {
    flex: none;
    max-height: 45%;
    overflow: auto;
    position: relative;
  }
  .below > [shown] {
    margin: 6px;
  }
  .hint {
    margin: 0;
    padding: 8px 12px;
    font-size: 12.5px;
  }
  .tabs {
    flex: none;
    padding: 0 2px;
  }
  .stacked .tabs button {
    flex: auto;
    padding-inline: 0;
  }
  .panel {
    scrollbar-width: thin;
  }
  sb-job-output {
    box-sizing: border-box;
    padding: 6px 10px;
  }
  .input {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 8px 10px;
  }
`;
