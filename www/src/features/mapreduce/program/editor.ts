// The editor of a job's program. It fills its pane.

import { EditorView } from "@codemirror/view";
import { css } from "lit";
import { customElement } from "lit/decorators.js";
import { Code } from "../../../ui/code-editor/code.js";
import { paneLook } from "../../../ui/code-editor/pane.js";

@customElement("sb-job-editor")
export class JobEditor extends Code {
  static override styles = [
    Code.styles,
    paneLook,
    css`
      :host {
        --editor-height: 100%;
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
