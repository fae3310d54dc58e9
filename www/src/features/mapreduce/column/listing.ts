// A program to read at a glance. Its comments are left to the editor, and its colours come when the parser has been downloaded.

import { css, html } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { guard } from "lit/directives/guard.js";
import { markInvisible } from "../../../ui/code-editor/load.js";
import { Styled } from "../../../ui/panel.js";
import type { tokensOf } from "./tokens.js";

/** A longer program is read in the editor. */
const MAX_LENGTH = 4_000;

@customElement("sb-job-listing")
export class Listing extends Styled {
  static override styles = css`
    pre {
      max-height: var(--listing);
      padding: 4px 8px;
      background: var(--ground);
      font-size: 11px;
      line-height: 14px;
      scrollbar-width: thin;
    }
    .keyword {
      color: var(--edge-6);
    }
    .text {
      color: var(--good);
    }
    .literal {
      color: var(--edge-3);
    }
    .defined {
      color: var(--accent);
      font-weight: 600;
    }
  `;

  @property() code = "";
  @state() private tokensOf: typeof tokensOf | null = null;

  protected override firstUpdated() {
    import("./tokens.js").then(
      ({ tokensOf }) => {
        this.tokensOf = tokensOf;
      },
      // The code can be read without colours.
      () => {},
    );
  }

  override render() {
    const code = markInvisible(this.code.length > MAX_LENGTH ? `${this.code.slice(0, MAX_LENGTH)}…` : this.code);
    const shown = code.replace(/^[ \t]*(\/\/.*)?\n/gm, "").trimEnd();
    const draw = () =>
      this.tokensOf?.(shown).map(({ text, kind }) => html`<span class=${kind}>${text}</span>`) ?? shown;
    return html`<pre tabindex="0" role="group" aria-label="Code of the program">${guard([shown, this.tokensOf], draw)}</pre>`;
  }
}
