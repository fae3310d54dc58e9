// The menu of a link between two servers. It opens at the point of the link that was clicked.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import { css, html, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Point } from "../../../model/geometry/geometry.js";
import type { LinkState, Pair } from "../../../model/network.js";
import { nameIn } from "../../../model/view.js";
import { Panel } from "../../../ui/panel.js";
import { linkTable, linkTableStyle } from "./link-table.js";

@customElement("sb-link-menu")
export class LinkMenu extends Panel {
  static override styles = [
    linkTableStyle,
    css`
      :host {
        position: absolute;
        z-index: 3;
        background: var(--card);
        border: 1px solid var(--line);
        border-radius: 10px;
        padding: 8px;
        box-shadow: 0 6px 24px rgb(0 0 0 / 0.18);
        width: min(420px, calc(100% - 16px));
      }
      .menu {
        display: grid;
        gap: 6px;
      }
      h3 {
        margin: 0 2px 2px;
      }
      .row button {
        flex: 1;
        padding: 4px 6px;
      }
      .row.end button {
        flex: none;
        margin-left: auto;
      }
    `,
  ];

  @property({ attribute: false }) pair!: Pair;
  @property({ attribute: false }) at: Point = { x: 0, y: 0 };

  /** Moves the menu to the link that was clicked, and the focus to its first button. */
  protected override updated(changed: PropertyValues) {
    if (!changed.has("at")) return;
    const container = this.offsetParent;
    if (container) {
      this.style.left = `${Math.max(8, Math.min(this.at.x - this.offsetWidth / 2, container.clientWidth - this.offsetWidth - 8))}px`;
      this.style.top = `${Math.max(8, Math.min(this.at.y - 20, container.clientHeight - this.offsetHeight - 8))}px`;
    }
    this.renderRoot.querySelector<HTMLElement>("button:not([hidden])")?.focus();
  }

  /** Draws the buttons that cut, hold or open both directions at once, and the table of each direction's settings. */
  override render() {
    const { pair, view } = this;
    const a = nameIn(view.frame, pair.a);
    const b = nameIn(view.frame, pair.b);
    const there: [NodeId, NodeId] = [pair.a, pair.b];
    const back: [NodeId, NodeId] = [pair.b, pair.a];
    // Closes the menu, and cuts, holds or opens the link in each direction of `directions`.
    const setLinks = (state: LinkState, ...directions: [NodeId, NodeId][]) => {
      this.#close();
      void this.connection.act(...directions.map(([from, to]) => ({ do: "link" as const, from, to, state })));
    };
    const allowed = this.connection.story?.allowed(view);
    const button = (state: LinkState, verb: string, title: string) =>
      html`<button title=${title} ?hidden=${allowed && allowed.left(state) <= 0} @click=${() => setLinks(state, there, back)}>${verb} both ways</button>`;
    const table =
      allowed && !allowed.some("cut", "hold", "open", "links")
        ? html`<p class="soft">This task allows no action on links.</p>`
        : linkTable(
            view.frame,
            view.config,
            pair,
            (action) => void this.connection.act(action),
            allowed?.some("links"),
          );
    return html`<div class="menu" role="dialog" aria-label="Link ${a} – ${b}"
      @keydown=${(event: KeyboardEvent) => {
        event.stopPropagation();
        if (event.key === "Escape") this.#close();
      }}>
      <h3>Link ${a} – ${b}</h3>
      <div class="row">
        ${button("cut", "Cut", "Nothing passes until it is opened")}
        ${button("hold", "Hold", "Messages wait until it is opened")}
        ${button("open", "Open", "Messages pass again, and held ones are released")}
      </div>
      ${table}
      <div class="row end"><button title="Close (Escape)" @click=${() => this.#close()}>Done</button></div>
    </div>`;
  }

  #close() {
    this.dispatchEvent(new CustomEvent("sb-close"));
  }
}
