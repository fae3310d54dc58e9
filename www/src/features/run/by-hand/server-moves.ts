// The buttons of one server, for its row in a picture.

import type { Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { repeat } from "lit/directives/repeat.js";
import { type Move, serverMoves } from "../../../model/by-hand.js";
import { addFocusFallback } from "../../../ui/dom/focus-fallback.js";
import { Panel } from "../../../ui/panel.js";
import { changesStyle, drawChanges } from "./changes.js";
import { drawMove, moveStyle } from "./move-button.js";

/** Crash and Restart are one button, which so keeps the focus. */
const keyOf = ({ name }: Move): string => (name === "Restart" ? "Crash" : name);

@customElement("sb-server-moves")
export class ServerMoves extends Panel {
  static override styles = [
    moveStyle,
    changesStyle,
    css`
      :host {
        display: flex;
        flex-direction: column;
        gap: 4px;
        min-width: 0;
      }
      .moves {
        flex-wrap: wrap;
        justify-content: end;
      }
      :host([compact]) .moves {
        gap: 2px;
      }
      :host([compact]) .moves button {
        padding-inline: 2px;
        border-color: transparent;
        background: color-mix(in oklab, var(--ink) 7%, transparent);
        font-size: 11px;
      }
      .changes {
        text-align: right;
      }
    `,
  ];

  @property({ attribute: false }) node!: Node;
  /** Whether a leader takes commands directly, and not only from clients. */
  @property({ type: Boolean }) commands = false;
  /** Whether it also lists what the last move has changed. */
  @property({ type: Boolean }) changes = false;

  constructor() {
    super();
    addFocusFallback(this, "button");
  }

  override render() {
    const { connection, view, node } = this;
    const moves = serverMoves(view.frame, node, this.commands);
    return html`<div class="moves small">${repeat(moves, keyOf, (move) => drawMove(connection, move))}</div>
      ${this.changes ? drawChanges(view.frame, node.id) : nothing}`;
  }
}
