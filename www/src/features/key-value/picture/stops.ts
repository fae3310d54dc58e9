// The stops on an operation's path through the cluster. Each is a button that goes to its moment.

import { seconds } from "@splitbrain/shared/format.js";
import type { ClientOperation } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";
import type { Connection } from "../../../engine/connection.js";
import { stopsOf } from "../../../model/operation-trace.js";
import { nameIn, type View } from "../../../model/view.js";

export function drawStops(operation: ClientOperation, connection: Connection, { frame }: View): TemplateResult {
  return html`<ol class="stops" aria-label="Path of ${operation.text}">
    ${stopsOf(operation, (node) => nameIn(frame, node)).map(
      ({ at, step, text, kind }) =>
        html`<li><button title="Go to this moment, ${seconds(at)}" aria-current=${step === frame.moment.step ? "step" : nothing}
          @click=${() => connection.goTo(at, step)}><span class="stop ${kind}">${text}</span></button></li>`,
    )}
    ${operation.returned ? nothing : html`<li><span class="stop pending">waiting</span></li>`}
  </ol>`;
}

export const stopsStyle = css`
  .stops {
    display: flex;
    flex-wrap: wrap;
    color: var(--soft);
  }
  .stops li {
    display: flex;
    align-items: center;
  }
  .stops li + li::before {
    content: "→" / "";
    padding: 0 2px;
    font-size: 11px;
  }
  .stops li button,
  .stops li button:hover:not(:disabled) {
    min-height: min(var(--path, 44px), max(28px, var(--touch)));
    padding: 0;
    border: 0;
    background: none;
    outline-offset: -2px;
  }
  .stop {
    padding: 4px 8px;
    border: 1px solid var(--line);
    border-radius: 14px;
    background: var(--card);
    font-size: 11px;
    white-space: nowrap;
  }
  button:hover .stop {
    border-color: var(--soft);
  }
  [aria-current] .stop {
    box-shadow: 0 0 0 1.5px var(--ink);
  }
  .stop.fault {
    color: var(--warn);
    border-color: var(--warn);
  }
  .stop.duplicate {
    background: var(--highlight);
    border-color: var(--warn);
    font-weight: 600;
  }
  .stop.answer {
    border-color: var(--ink);
    font-weight: 600;
  }
  .stop.pending {
    border-style: dashed;
    background: none;
  }
`;
