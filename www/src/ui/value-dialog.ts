// A long value in full. The view has only its start, because a value can have a megabyte.

import { count } from "@splitbrain/shared/format.js";
import { css, html } from "lit";
import { customElement, state } from "lit/decorators.js";
import { Dialog } from "./dialog.js";

@customElement("sb-value")
export class ValueDialog extends Dialog {
  static override styles = css`
    .scroll {
      max-height: min(420px, 60dvh);
      padding: 8px 12px;
      border: 1px solid var(--line);
      border-radius: 8px;
      white-space: pre-wrap;
      overflow-wrap: anywhere;
    }
  `;

  protected override readonly heading = "The whole value";
  @state() private source = "";
  @state() private value: string | undefined;

  /** `source` says where the value is from. `value` is undefined if the run has moved on and no longer has it. */
  showValue(source: string, value: string | undefined): void {
    this.source = source;
    this.value = value;
    this.show();
  }

  protected override body() {
    const { source, value } = this;
    if (value === undefined) return html`<p>${source}: the run no longer has this value.</p>`;
    return html`<p class="soft">${source}: ${count([...value].length, "character")}.</p>
      <div class="scroll mono" tabindex="0" role="group" aria-label="Value">${value}</div>`;
  }
}
