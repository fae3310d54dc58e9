// The column beside the picture, whose tools scroll behind the dock with the inspector and the details. Messages stay
// at its foot.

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
    /* The height of the dock, above which a tool can stay in sight. */
    --column-foot: 0px;
    scroll-padding-bottom: var(--column-foot);
    /* Text for screen readers is positioned relative to the column, so that it does not make the page scroll. */
    position: relative;
  }
  /* A job's buttons stick to either edge. */
  .column:has(sb-mapreduce) {
    scroll-padding-block: 56px calc(var(--column-foot) + 56px);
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
    padding: 0 12px 0 16px;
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
  .column > .dock {
    display: flex;
    flex-direction: column;
    margin-top: auto;
    background: var(--card);
  }
  .dock > * {
    --column-foot: 0px;
    position: relative;
    border-top: 1px solid var(--line);
  }
  .details {
    display: flex;
    flex-wrap: wrap;
    padding-inline: 4px;
  }
  .details button {
    flex: auto;
    min-height: max(36px, var(--touch));
    padding: 0 2px;
    border: 0;
    border-radius: 0;
    font-size: 12px;
    outline-offset: -2px;
  }
  .details :only-child {
    justify-content: start;
    padding-left: 12px;
  }
  .details [aria-expanded="true"]:not(:last-child) {
    color: var(--accent);
    box-shadow: inset 0 -2px;
  }
  @container (min-width: 821px) {
    .column:has(.details) {
      --column-foot: 37px;
    }
    .column:has(.dock > :is(.detail, sb-inspector)) {
      --column-foot: min(54dvh, 480px);
    }
    .told .column:has(.dock > :is(.detail, sb-inspector)) {
      --column-foot: 40dvh;
    }
    /* Otherwise the tools would scroll when a control of the dock gets the focus. */
    .column:has(.dock:is(:hover, :focus-within)) {
      scroll-padding: 0;
    }
    .dock {
      position: sticky;
      bottom: 0;
      z-index: 3;
      max-height: var(--column-foot);
    }
    .dock:has(.detail, sb-inspector) {
      box-shadow: 0 -4px 12px rgb(0 0 0 / 0.12);
    }
    .dock > :is(.detail, sb-inspector) {
      overflow: hidden auto;
      scrollbar-width: thin;
    }
    .detail {
      height: 54dvh;
    }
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
      padding: 4px 8px 4px 12px;
    }
    /* The column scrolls to a detail before its content has arrived from the engine. */
    .detail {
      min-height: 40dvh;
    }
    .column:has(sb-mapreduce) {
      scroll-padding-block: 62px;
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
