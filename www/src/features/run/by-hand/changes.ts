// The fields of a server that the last move has changed.

import type { Frame, NodeId } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { changedFields } from "../../../model/last-move.js";

export function drawChanges(frame: Frame, node: NodeId): TemplateResult {
  const fields = changedFields(frame, node);
  return html`<p class="changes" title=${fields.join(", ") || nothing}>${fields.map((field) => html`<mark>${field}</mark> `)}</p>`;
}

export const changesStyle = css`
  .changes {
    margin: 0;
    overflow: hidden;
    font-size: 11px;
    line-height: 16px;
    text-overflow: ellipsis;
  }
  mark {
    padding: 0 4px;
    border-radius: 4px;
    background: var(--highlight);
    color: var(--ink);
    white-space: nowrap;
  }
`;
