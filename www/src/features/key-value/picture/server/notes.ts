// The note at the edge of a server's row.

import type { Node } from "@splitbrain/shared/internal/engine.js";
import { css, html, nothing, type TemplateResult } from "lit";
import { ignoredSnapshot } from "../../../../model/service/notes.js";
import type { Context } from "../context.js";

export function drawIgnoredSnapshot({ view, layout, span }: Context, node: Node): TemplateResult | typeof nothing {
  const stale = ignoredSnapshot(node, view.now);
  if (!stale) return nothing;
  // On a phone, a story's note shares its line with the name of the message.
  if (span && layout.isPhone) return html`<div class="note stale"><b>Snapshot ignored</b></div>`;
  return html`<div class="note stale"><b>Snapshot ignored:</b> it ends at ${stale.index}, and ${node.name} has applied ${stale.applied}</div>`;
}

export const noteStyle = css`
  .server-row,
  .client {
    position: relative;
  }
  .note {
    position: absolute;
    width: max-content;
    padding: 0 4px;
    border: 1px solid;
    border-radius: 6px;
    background: var(--card);
    font-size: 11px;
    text-align: center;
    pointer-events: none;
  }
  .picture .server-row:has(.stale):not(.violates) {
    border-color: var(--warn);
    box-shadow: 0 0 0 1px var(--warn);
  }
  .stale {
    z-index: 1;
    top: calc(100% - 6px);
    left: var(--server);
    padding-block: 1px;
    border-color: var(--warn);
    background: var(--highlight);
    font-size: 12px;
  }
  /* The upper edge is free of captions, and has room in the last row too. */
  .simplified.simplified .stale {
    inset: auto 6px calc(100% - 6px) auto;
    min-width: 0;
    padding-block: 0;
  }
  .phone .stale {
    inset: auto 0 -1px auto;
    min-width: calc(100% - var(--server));
    max-width: var(--width);
    font-size: 10px;
  }
  .reach {
    top: calc(100% - 6px);
    right: 6px;
    max-width: calc(100% - 12px);
  }
  .simplified .reach {
    top: calc(100% - 3px);
    line-height: 12px;
  }
`;
