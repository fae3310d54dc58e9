// The column beside the picture, which scrolls as a whole. Messages stay at its foot.

import { css } from "lit";

export const columnStyle = css`
  .side {
    grid-area: side;
    display: flex;
    flex-direction: column;
    width: var(--column);
    min-height: 0;
    border-right: 1px solid var(--line);
    background: var(--card);
  }
  .column {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: hidden auto;
    overscroll-behavior: contain;
    scrollbar-width: thin;
    scroll-padding-block: 36px 40px;
    /* Text for screen readers is positioned relative to the column, so that it does not make the page scroll. */
    position: relative;
  }
  /* A job's buttons stick to either edge. */
  .column:has(sb-mapreduce) {
    scroll-padding-block: 56px 94px;
  }
  /* The height of the details, above which a tool can stay in sight. */
  .column > :is(.tools, .detail) {
    --column-foot: 37px;
  }
  .column:focus-visible {
    outline-offset: -2px;
  }
  .column > * {
    flex: none;
  }
  .column > :is(sb-narrator, sb-inspector) {
    max-height: none;
    border-bottom: 1px solid var(--line);
  }
  .head {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 44px;
    padding: 0 12px 0 18px;
    border-bottom: 1px solid var(--line);
  }
  .head > :first-child {
    flex: 1;
    margin: 0;
    font-size: 14px;
    color: var(--ink);
    white-space: nowrap;
  }
  /* The size stands above the label, because the links of Key/value leave no room beside it. */
  .head.small button.new-run {
    flex-direction: column;
    gap: 0;
    line-height: 14px;
  }
  .new-run small {
    font-size: 11px;
    color: var(--soft);
  }
  .head nav {
    display: flex;
    align-self: stretch;
    gap: 16px;
  }
  .head a {
    display: grid;
    place-content: center;
    color: var(--soft);
    text-decoration: none;
    outline-offset: -2px;
  }
  .head a:hover {
    color: var(--ink);
  }
  .head a[aria-current] {
    color: var(--ink);
    font-weight: 600;
    box-shadow: inset 0 -2px var(--accent);
  }
  /* The column scrolls to a detail before its content has arrived from the engine. */
  .detail {
    min-height: min(360px, 100%);
  }
  .fold {
    position: sticky;
    top: 0;
    z-index: 2;
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding: 0 8px 0 18px;
    border-block: 1px solid var(--line);
    background: var(--ground);
  }
  .fold h2 {
    margin: 0;
    font-size: 13px;
    color: var(--ink);
  }
  :is(.fold, .details) button {
    border: 0;
    background: none;
    outline-offset: -2px;
  }
  /* The details stay in sight, however long the tools are. */
  .details {
    position: sticky;
    bottom: 0;
    z-index: 3;
    display: flex;
    flex-wrap: wrap;
    margin-top: auto;
    padding: 2px 6px;
    border-top: 1px solid var(--line);
    background: var(--card);
  }
  .details button {
    flex: auto;
    max-width: 110px;
    gap: 5px;
    padding: 0 2px;
    font-size: 12.5px;
  }
  .details button::before {
    content: "";
    width: 5px;
    height: 5px;
    border: solid var(--soft);
    border-width: 0 1.5px 1.5px 0;
    rotate: -45deg;
  }
  .details [aria-expanded="true"] {
    color: var(--accent);
  }
  .details [aria-expanded="true"]::before {
    border-color: currentColor;
    rotate: 225deg;
  }
  :host([home]) .side {
    border: 0;
    background: none;
  }
  @container (max-width: 820px) {
    .side {
      width: auto;
      border-right: 0;
      border-top: 1px solid var(--line);
    }
    .head {
      padding: 4px 8px 4px 14px;
    }
    /* A phone has no room for rows that stay. */
    .details,
    .fold {
      position: static;
    }
    .column {
      scroll-padding: 0;
    }
    .column:has(sb-mapreduce) {
      scroll-padding-block: 62px;
    }
    .column > :is(.tools, .detail) {
      --column-foot: 0px;
    }
    :host([home]) .side {
      min-height: auto;
    }
    :host([home]) .column {
      flex: none;
      overflow: visible;
    }
  }
`;
