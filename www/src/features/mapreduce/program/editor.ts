// The editor of a job's program. It fills its pane.

import { EditorView } from "@codemirror/view";
import { css } from "lit";
import { customElement } from "lit/decorators.js";
import { Code } from "../../../ui/code-editor/code.js";

@customElement("sb-job-editor")
export class JobEditor extends Code {
  static override styles = [
    Code.styles,
    css`
      :host {
        --editor-height: 100%;
      }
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
      :host .cm-editor:not(.cm-focused) .cm-activeLine {
        background: none;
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
