// The buttons in the box of a coordinator, a worker or the storage.

import type { Node } from "@splitbrain/shared/internal/engine.js";
import { css, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Move } from "../../../model/by-hand.js";
import { boxMoves } from "../../../model/job-moves.js";
import { addFocusFallback } from "../../../ui/dom/focus-fallback.js";
import { Panel } from "../../../ui/panel.js";
import { drawMove, moveStyle } from "./move-button.js";

@customElement("sb-job-node-moves")
export class JobNodeMoves extends Panel {
  static override styles = [
    moveStyle,
    css`
      .places {
        display: grid;
        grid-template-columns: repeat(var(--columns, 1), minmax(0, 1fr));
        grid-auto-rows: max(24px, var(--touch));
        gap: 2px;
      }
      .coordinator {
        --columns: 3;
      }
      .worker {
        --columns: 2;
      }
      .worker > :nth-last-child(n + 3) {
        grid-column: span 2;
      }
      .places button {
        width: 100%;
        height: 100%;
        min-height: 0;
        padding: 0;
        overflow: hidden;
        font-size: 11px;
      }
      button.finish {
        border-color: var(--accent);
        color: var(--accent);
        font-weight: 600;
      }
    `,
  ];

  @property({ attribute: false }) node!: Node;

  constructor() {
    super();
    addFocusFallback(this, "button");
  }

  override render() {
    const { connection, view, node } = this;
    const draw = (move: Move) => {
      const finishes = move.action.do === "run-task" && !move.action.until;
      return drawMove(connection, { ...move, name: move.short ?? move.name }, { className: finishes ? "finish" : "" });
    };
    return html`<div class="places ${node.kind}">${boxMoves(view, node).map((move) => html`<div>${move && draw(move)}</div>`)}</div>`;
  }
}
