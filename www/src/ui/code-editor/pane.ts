// The look of an editor that fills a pane.

import { css } from "lit";

export const paneStyle = css`
  :host .cm-editor {
    height: 100%;
    border: 0;
    border-radius: 0;
  }
  :host .cm-editor.cm-focused {
    outline: 0;
    box-shadow: inset 3px 0 var(--accent);
  }
  :host .cm-editor .cm-gutters {
    padding-left: 4px;
    background: none;
  }
  /* A line that is too long goes on further to the right. */
  :host .cm-editor .cm-line {
    padding: 0 8px 0 calc(6ch + 2px);
    text-indent: -6ch;
  }
`;
