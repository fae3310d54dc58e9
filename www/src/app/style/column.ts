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
    /* Text for screen readers is positioned relative to the column, so that it does not make the page scroll. */
    position: relative;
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
  /* Folded details rest at the foot of a short column. */
  .details {
    margin-top: auto;
  }
  .detail > h2 {
    position: sticky;
    top: 0;
    z-index: 2;
    margin: 0;
    border-top: 1px solid var(--line);
  }
  .detail > h2 > button {
    width: 100%;
    min-height: max(34px, var(--touch));
    justify-content: start;
    gap: 10px;
    padding: 0 18px;
    border: 0;
    border-radius: 0;
    font-weight: 600;
    outline-offset: -2px;
  }
  .detail > h2 > button::before {
    content: "";
    width: 6px;
    height: 6px;
    border: solid var(--soft);
    border-width: 0 1.5px 1.5px 0;
    rotate: -45deg;
  }
  .detail > h2 > [aria-expanded="true"] {
    background: var(--ground);
  }
  .detail > h2 > [aria-expanded="true"]::before {
    rotate: 45deg;
  }
  .detail > h2 span {
    margin-left: auto;
    font-size: 12px;
    font-weight: 400;
    color: var(--soft);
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
    .detail > h2 > button {
      padding: 0 14px;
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
