// The notes at the edge of a server's row.

import { css, html, nothing, type TemplateResult } from "lit";
import type { Node } from "splitbrain";
import { type Context, classes } from "../context.js";

/** A lower row has no room for the number of an attempt, nor for a note above the route of its messages. */
const ROOMY_ROW = 56;

/** Draws what became of the followed operation's last attempt at this server, where the client's route ends. */
export function drawAttempt({ search, layout }: Context, node: Node): TemplateResult | typeof nothing {
  const asked = search.find(({ server }) => server === node.id);
  if (!asked) return nothing;
  const isRoomy = layout.row >= ROOMY_ROW;
  const number = asked.attempt && isRoomy && !layout.isPhone ? html`<small>attempt ${asked.attempt}</small>` : nothing;
  return html`<div class=${classes("note asked", asked.hasFailed && "hold", isRoomy && "raised")}>${number} <span>${asked.result}</span></div>`;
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
  .reach {
    top: calc(100% - 6px);
    right: 6px;
    max-width: calc(100% - 12px);
  }
  .asked {
    right: calc(100% + 3px);
    max-width: var(--gutter);
    font-weight: 600;
  }
  .asked.raised {
    bottom: calc(50% + 9px);
  }
  .asked small {
    display: block;
    font-size: 10px;
    font-weight: 400;
  }
  .phone .asked {
    right: calc(100% - 2px);
    max-width: calc(var(--gutter) + 7px);
    padding: 0 2px;
    font-size: 10px;
    font-weight: 400;
    line-height: 11px;
  }
`;
