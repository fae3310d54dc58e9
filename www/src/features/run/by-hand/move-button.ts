// The button of a move. It is never `disabled`, because it would lose the focus as soon as it is pressed.

import { css, html, nothing, type TemplateResult } from "lit";
import type { Connection } from "../../../engine/connection.js";
import type { Move } from "../../../model/by-hand.js";

/** Draws nothing if a lesson's task does not allow the move. */
export function drawMove(
  connection: Connection,
  { name, label, title, action, isPossible = true }: Move,
  { className = "" } = {},
): TemplateResult | typeof nothing {
  const { view, story } = connection;
  if (view && story?.allowed(view)?.has([action]) === false) return nothing;
  return html`<button class=${className} aria-label=${label} title=${title} aria-disabled=${!isPossible}
    @click=${() => isPossible && void connection.act(action)}>${name}</button>`;
}

export const moveStyle = css`
  button[aria-disabled="true"] {
    opacity: 0.45;
    cursor: default;
  }
  .moves {
    display: flex;
    gap: 4px;
  }
`;
