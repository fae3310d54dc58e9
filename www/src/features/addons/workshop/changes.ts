// The dialog “Change one thing”: the edits that break the open example, each to make and to take back.

import { type CSSResultGroup, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { Dialog } from "../../../ui/dialog.js";
import { toggled } from "./edits.js";
import type { Change } from "./examples.js";
import type { WorkshopLayout } from "./layout.js";
import { originalOf } from "./sources.js";

@customElement("sb-protocol-changes")
export class Changes extends Dialog {
  static override styles: CSSResultGroup = [
    Dialog.styles,
    css`
      dialog {
        width: min(720px, 100vw - 24px);
      }
      li {
        display: grid;
        gap: 8px;
        padding: 12px 0;
        border-top: 1px solid var(--line);
      }
      pre {
        white-space: pre-wrap;
        overflow-wrap: anywhere;
      }
      del,
      ins {
        display: block;
        text-decoration: none;
      }
      del {
        color: var(--soft);
      }
    `,
  ];

  protected readonly heading = "Change one thing";
  @property({ attribute: false }) layout!: WorkshopLayout;

  /** Does nothing on Enter, because none of the edits is a default choice. */
  protected override enter() {}

  protected body() {
    const changes = this.layout.workshop.source?.changes ?? [];
    return html`<p>Each of these edits looks harmless, but violates a property. Make one, and then press “Find a counterexample”.</p>
      <ul>${changes.map((change) => this.#change(change))}</ul>`;
  }

  /**
   * Draws one edit as a diff, with a button that makes or undoes it. The button is disabled if the user has rewritten
   * that code.
   */
  #change(change: Change) {
    const { workshop } = this.layout;
    // The text after making the edit, or after undoing it if it `isMade` already; null if its place is not found.
    const edited = toggled(workshop.source ? originalOf(workshop.source) : "", workshop.text, change);
    const applyEdit = () => {
      if (!edited) return;
      this.close();
      workshop.set({ text: edited.text });
      this.layout.reveal(edited.line);
    };
    const title = edited?.isMade ? "Put back what stood there" : "Edit the program, and run it again";
    return html`<li><p>${change.why}</p>
      <pre><del>− ${change.from.trim()}</del>${change.to.trim() ? html`<ins>+ ${change.to.trim()}</ins>` : nothing}</pre>
      <div class="row">
        <p class="fine">${edited ? `Line ${edited.line}. It violates “${change.claim}”.` : "You have rewritten this place."}</p>
        <button ?disabled=${!edited} title=${title} @click=${applyEdit}>${edited?.isMade ? "Undo this change" : "Make this change"}</button></div></li>`;
  }
}
