// The bases of panels, dialogs and cards. Each adds to the one before: the shared styles, the connection to the engine,
// and the view to draw.

import { type CSSResultGroup, html, LitElement } from "lit";
import { property } from "lit/decorators.js";
import type { Connection } from "../engine/connection.js";
import type { View } from "../model/view.js";
import { controls } from "./style/controls.js";

/**
 * An element with the styles of the page's controls. The `styles` of a subclass are added to those of its base, and do
 * not replace them.
 */
export abstract class Styled extends LitElement {
  static override styles: CSSResultGroup = controls;

  protected static override finalizeStyles(own: CSSResultGroup = []) {
    // biome-ignore lint/complexity/noThisInStatic: Lit calls this method on each subclass, and `this` is that subclass.
    return LitElement.finalizeStyles([Object.getPrototypeOf(this).elementStyles, own]);
  }

  #inPage = new AbortController();

  /** The `signal` for listeners on other objects. It removes them when this element leaves the page. */
  protected get signal(): AbortSignal {
    return this.#inPage.signal;
  }

  override disconnectedCallback() {
    super.disconnectedCallback();
    this.#inPage.abort();
    this.#inPage = new AbortController();
  }
}

export abstract class Connected extends Styled {
  @property({ attribute: false }) connection!: Connection;
}

export abstract class Panel extends Connected {
  @property({ attribute: false }) view!: View;
}

/** Draws a panel, or a section of one, that has nothing to show but the reason. */
export const drawEmpty = (why: unknown) => html`<section><div class="empty"><p>${why}</p></div></section>`;
