// The style of a server's log and snapshot.

import { css } from "lit";
import { logCellStyle } from "../../../../ui/log-cell.js";

export const logStyle = css`
  ${logCellStyle}
  .log {
    grid-area: log;
    display: grid;
    grid-template-columns: var(--columns);
  }
  .beyond {
    grid-area: earlier;
    text-align: center;
    color: var(--soft);
  }
  .beyond.later {
    grid-area: later;
  }
  .behind {
    grid-column: 1 / -1;
    align-self: center;
    padding-left: 4px;
    color: var(--soft);
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .snapshot {
    grid-area: snapshot;
  }
  .slot,
  .snapshot {
    min-width: 0;
    padding: 2px;
    border-radius: 6px;
  }
  .card:not(.phone) :is(.slot, .snapshot) {
    padding: 2px 2px 1px;
    border-radius: 9px;
  }
  .narrow .slot {
    padding-inline: 1px;
  }
  .card .slot {
    margin-inline: 1px;
  }
  .picture .snapshot {
    padding-right: 0;
  }
  .slot.highlight {
    background: var(--highlight);
  }
  .entry,
  .lost-entry,
  .vacant,
  .folded,
  .block {
    height: var(--entry);
    border-radius: min(7px, var(--entry) / 4);
  }
  .card .slot:not([role]) {
    align-self: start;
  }
  .card :is(.log, .snapshot) {
    min-height: calc(var(--entry) + 19px);
  }
  .phone.card :is(.log, .snapshot) {
    min-height: calc(var(--entry) + 15px);
  }
  .vacant {
    background: color-mix(in oklab, var(--line), transparent 72%);
  }
  /* Without a caption, a line below an entry says that it is applied. */
  .picture:not(.card) .applied .log-cell {
    border-bottom-color: var(--ink);
  }
  .card .duplicate .log-cell span {
    text-decoration: line-through;
    text-decoration-thickness: 1px;
  }
  .picture:not(.card, .simplified) :is(.duplicate, .twice) .log-cell {
    background: var(--card);
    color: var(--warn);
  }
  .caption {
    height: 15px;
    font-size: 10px;
    line-height: 15px;
    text-align: center;
    color: var(--soft);
    white-space: nowrap;
  }
  .phone .caption {
    height: 11px;
    font-size: 10px;
    line-height: 12px;
  }
  .highlight .caption {
    color: var(--ink);
  }
  .duplicate .caption {
    color: var(--warn);
    font-weight: 600;
    letter-spacing: -0.03em;
  }
  .twice .caption,
  .picture:not(.card, .simplified) .twice .log-cell span {
    color: var(--broken);
    font-weight: 700;
  }
  .twice .caption {
    letter-spacing: -0.04em;
    translate: 0 2px;
  }

  .block {
    display: grid;
    place-content: center;
    justify-items: center;
    border: 1px solid var(--faint);
    background: var(--recessed);
    font-size: 10px;
    white-space: nowrap;
    /* The edges of the folded entries. */
    box-shadow:
      2px 0 0 -1px var(--card),
      3px 0 0 -1px var(--faint),
      6px 0 0 -3px var(--card),
      7px 0 0 -3px var(--faint);
    animation: arrive 0.9s ease-out;
  }
  .block.installed {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--card);
  }
  .block.none {
    border-color: transparent;
    background: none;
    box-shadow: none;
    color: var(--soft);
    animation: none;
    text-align: center;
  }
  .card:not(.phone) :is(.block, .caption, .gauge) {
    font-size: 11px;
  }
  /* Without captions, a snapshot shares the height of an entry with its gauge. */
  .picture:not(.card) .snapshot:has(.gauge) {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: calc(var(--entry) + 4px);
    padding-block: 1px 0;
  }
  .picture:not(.card) .block:has(+ .gauge) {
    height: auto;
  }
  .gauge {
    position: relative;
    min-height: 4px;
    margin-top: 1px;
    border-radius: 4px;
    background: color-mix(in oklab, var(--accent) 9%, var(--card));
    font-size: 10px;
    line-height: 11px;
    text-align: center;
    white-space: nowrap;
  }
  .card:not(.phone) .gauge {
    margin-top: 2px;
    line-height: 16px;
  }
  .gauge .fill {
    position: absolute;
    inset: 0;
    border-radius: inherit;
    background: color-mix(in oklab, var(--accent) 38%, var(--card));
  }
  .gauge span {
    position: relative;
  }
  .snapshot[aria-disabled="false"] .gauge:has(span),
  .snapshot[aria-disabled="false"]:hover {
    box-shadow: 0 0 0 1px color-mix(in oklab, var(--accent), transparent 40%);
  }
  .lost-entry .log-cell {
    background-image: linear-gradient(to top left, transparent calc(50% - 1px), var(--broken) 50%, transparent calc(50% + 1px));
  }
  .folded {
    margin-inline: -4px;
    border-radius: 0;
    background: repeating-linear-gradient(90deg, var(--faint) 0 1px, transparent 1px 5px) center / 100% 30% no-repeat;
    animation: fold 0.6s ease-out;
  }
  @keyframes arrive {
    from {
      outline: 6px solid var(--highlight);
    }
    to {
      outline: 0 solid var(--highlight);
    }
  }
  @keyframes fold {
    from {
      background-size: 100% 100%;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .block,
    .folded {
      animation: none;
    }
  }
`;
