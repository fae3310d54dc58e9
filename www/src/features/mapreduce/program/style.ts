// The layout of the picture Program.

import { css } from "lit";

/** Up to this width in pixels the editor stands above the other panes. */
const STACKED_WIDTH = 640;
/** From this width on the three panes stand side by side. */
const COLUMNS_WIDTH = 900;

export type Layout = "stacked" | "halves" | "columns";

export const layoutFor = (width: number): Layout =>
  width <= STACKED_WIDTH ? "stacked" : width < COLUMNS_WIDTH ? "halves" : "columns";

/**
 * Styles for the workspace, which the picture adds so that the first load need not carry them. On a phone the editor takes
 * the column's room.
 */
export const layoutAround = css`
  .main:has(sb-job-program) > sb-fault-bar {
    display: none;
  }
  @container (max-width: ${STACKED_WIDTH}px) {
    .layout.layout.layout:has(sb-job-program):not(.with-story) {
      grid-template-rows: minmax(0, 1fr) auto auto;
    }
    .layout:has(sb-job-program):not(.with-story) .side > :not(.messages) {
      display: none;
    }
  }
`;

export const programStyle = css`
  :host {
    position: relative;
  }
  .panes {
    position: absolute;
    inset: 2px 12px 10px;
    display: grid;
    gap: 8px;
  }
  .panes.columns {
    grid-template: "code preview results" minmax(0, 1fr) / minmax(0, 47fr) minmax(0, 26fr) minmax(0, 27fr);
  }
  .panes.halves {
    grid-template: "code preview" minmax(0, 2fr) "code results" minmax(0, 3fr) / minmax(0, 11fr) minmax(0, 9fr);
  }
  .panes.stacked {
    inset: 0 6px 6px;
    grid-template: "code" minmax(0, 3fr) "results" minmax(0, 2fr) / minmax(0, 1fr);
    gap: 6px;
  }
  .panes.stacked:is([data-tab="output"], [data-tab="input"]) {
    grid-template-rows: minmax(0, 1fr) minmax(0, 2fr);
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
    min-height: 37px;
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 4px 6px 4px 12px;
    border-bottom: 1px solid var(--line);
  }
  .top h2 {
    flex: 1;
    margin: 0;
    overflow: hidden;
    color: var(--ink);
    font-size: 13px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .preview .setting {
    color: var(--soft);
    font-size: 12px;
  }
  .preview h2 {
    flex: 1 0 auto;
  }
  .preview select {
    min-width: 0;
    field-sizing: content;
  }
  .top .close {
    border-color: transparent;
  }
  .setting {
    min-width: 0;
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
    font-size: 12px;
  }
  .tabs {
    flex: none;
    min-height: 37px;
    padding: 0 2px;
  }
  .stacked .tabs button {
    flex: auto;
    padding-inline: 0;
  }
  .panel {
    scrollbar-width: thin;
  }
  .output {
    display: flex;
    flex-direction: column;
    height: 100%;
    padding: 6px 8px;
  }
  .output > p {
    margin: 0 0 4px;
  }
  sb-job-output {
    flex: 1;
  }
  .input {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 8px 8px;
  }
`;
