// The look of the servers' rows. A row keeps its height from move to move, so that no button moves under the pointer.

import { type CSSResult, css } from "lit";

/**
 * The sizes of a row in pixels: the widths of its name, its moves, its border with the padding, and a usual
 * entry; then the heights of an entry, and of the log with its marks.
 */
export const LARGE_ROW = { name: 72, moves: 224, inset: 9, column: 40, entry: 32, log: 40 };
export const COMPACT = { name: 60, moves: 176, inset: 3, column: 24, entry: 26, log: 34 };

const widths = ({ name, moves, inset }: typeof LARGE_ROW): CSSResult => css`
  --columns: ${name}px minmax(0, 1fr) ${moves}px;
  --padding: ${inset - 1}px;
`;

export const rowsStyle = css`
  .rows,
  .strip {
    ${widths(LARGE_ROW)}
    display: grid;
    gap: 6px;
  }
  .compact {
    ${widths(COMPACT)}
    gap: 2px;
  }
  .indexes,
  .card {
    display: grid;
    grid-template-columns: var(--columns);
    align-items: center;
    padding-inline: var(--padding);
    border: 1px solid transparent;
    color: var(--soft);
    font-size: 11px;
    line-height: 14px;
  }
  .indexes {
    align-items: end;
  }
  .indexes .moves {
    justify-content: end;
  }
  svg {
    width: 100%;
    overflow: visible;
  }
  .card {
    position: relative;
    padding-block: 8px 4px;
    border-color: var(--line);
    border-radius: 10px;
    background: var(--card);
  }
  .card.away {
    background: var(--recessed);
  }
  .card.leads {
    border-color: var(--edge);
    box-shadow: 0 0 0 0.5px var(--edge);
  }
  .card.violates {
    border-color: var(--broken);
    box-shadow: 0 0 0 1.5px var(--broken);
  }
  .name {
    display: grid;
    justify-items: start;
    padding-left: 2px;
  }
  .name b {
    margin-left: -2px;
    padding-inline: 2px;
    border-radius: 4px;
    color: var(--ink);
    font-size: 14px;
    line-height: 16px;
  }
  .moved .name b {
    background: var(--highlight);
  }
  .leads .name {
    color: var(--ink);
  }
  .changes {
    grid-column: 2 / -1;
    height: 16px;
    white-space: nowrap;
  }
  .rows:not(.compact) .name {
    grid-row: span 2;
    align-self: start;
  }
  .rows:not(.compact) sb-server-moves {
    margin-bottom: 8px;
  }

  /* Five rows must fit into the window of a small laptop. */
  @media (max-height: 700px) {
    .rows:not(.compact) {
      gap: 2px;
    }
    .rows:not(.compact) .card {
      padding-block: 4px 0;
    }
  }

  .compact .card {
    padding-block: 1px;
  }
  .compact .card svg {
    margin-top: 8px;
  }
  /* A compact row marks only its name and its entries. Screen readers still get the fields. */
  .compact .changes {
    position: absolute;
    width: 1px;
    height: 1px;
    clip-path: inset(50%);
  }

  .strip {
    grid-template-columns: repeat(auto-fit, minmax(184px, 1fr));
    --columns: auto minmax(0, 1fr);
  }
  .strip.compact {
    grid-template-columns: repeat(auto-fit, minmax(116px, 1fr));
    --columns: minmax(0, 1fr);
  }
  .strip.compact .card {
    justify-items: center;
  }
  .strip .name span {
    display: none;
  }
  .strip .changes {
    grid-column: 1 / -1;
  }
`;
