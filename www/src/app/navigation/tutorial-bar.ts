// The top bar above a tutorial. It brings the colours and the font, which the laboratory's frame supplies elsewhere.

import { css, html, LitElement, unsafeCSS } from "lit";
import { customElement } from "lit/decorators.js";
import { declarations } from "../../ui/style/palette.js";
import { storedTheme } from "../shell/theme.js";
import { baseStyle } from "../style/base.js";
import "./top-bar.js";

// The whole tutorial follows the theme that the visitor has chosen in the laboratory.
document.documentElement.dataset.theme = storedTheme() ?? "system";

@customElement("sb-tutorial-bar")
export class TutorialBar extends LitElement {
  static override styles = [
    baseStyle,
    css`
      :host {
        ${unsafeCSS(declarations())}
        container-type: inline-size;
        z-index: 2;
      }
    `,
  ];

  override render() {
    return html`<sb-top-bar place="lesson" site="../index.html"></sb-top-bar>`;
  }
}
