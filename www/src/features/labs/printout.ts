// The lines that a failed test has left, with a field that keeps only the lines with some words in them.

import { count } from "@splitbrain/shared/format.js";
import { css, html, nothing } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { textOf } from "../../ui/dom/dom.js";
import { Styled } from "../../ui/panel.js";

@customElement("sb-printout")
export class Printout extends Styled {
  static override styles = css`
    input {
      margin: 8px 8px 0 0;
    }
    pre {
      max-height: 260px;
      overflow: auto;
      font: 11.5px/1.5 var(--mono);
      white-space: pre-wrap;
      overflow-wrap: anywhere;
    }
  `;

  @property() text = "";
  @state() private filter = "";

  /** Draws the field, and the lines that have all of its words, in upper or lower case. */
  override render() {
    const words = this.filter.toLowerCase().match(/\S+/g) ?? [];
    const all = this.text.split("\n");
    const shown = all.filter((line) => words.every((word) => line.toLowerCase().includes(word)));
    const onInput = (event: Event) => {
      this.filter = textOf(event);
    };
    return html`<input type="search" aria-label="Only lines with these words" placeholder="Only lines with…"
        title="Keeps the lines that have all these words, such as a worker's name or a file" @input=${onInput} />
      <span class="soft" role="status">${words.length > 0 ? `${shown.length} of ${count(all.length, "line")}` : nothing}</span>
      <pre tabindex="0">${shown.join("\n")}</pre>`;
  }
}
