// The editor of a job's program. It fills its pane.

import { EditorView } from "@codemirror/view";
import { css } from "lit";
import { customElement } from "lit/decorators.js";
import { Code } from "../../../ui/code-editor/code.js";
import { paneStyle } from "../../../ui/code-editor/pane.js";

@customElement("sb-job-editor")
export class JobEditor extends Code {
  static override styles = [
    Code.styles,
    paneStyle,
    css`
      :host {
        --editor-height: 100%;
      }
      :host .cm-editor:not(.cm-focused) .cm-activeLine {
        background: none;
      }
      /* In Python, a wrapped line would look like another level of indentation. */
      :host .cm-editor .cm-scroller:has([data-language="python"]) {
        overflow-x: auto;
        scrollbar-width: thin;
      }
      :host .cm-editor .cm-content[data-language="python"] {
        flex-shrink: 0;
        white-space: pre;
      }
      :host .cm-editor [data-language="python"] .cm-line {
        padding-left: 2px;
        text-indent: 0;
      }
      :host .cm-editor:has([data-language="python"]) .cm-gutters {
        background: var(--card);
        background-clip: content-box;
      }
    `,
  ];

  /** Errors come and go as the user types. */
  protected override readonly scrollsToProblem = false;

  /** Without it, checkers of accessibility do not see that the keyboard can scroll the code. */
  protected override more() {
    return EditorView.contentAttributes.of({ tabindex: "0" });
  }
}
