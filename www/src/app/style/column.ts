// The rows beside the picture. None lies over another: each takes the height that it needs, and the column scrolls in
// the rest.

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
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: 0 6px;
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
  /* The size stands above the label, because the switch and the links leave no room beside it. */
  .head.small button.new-run {
    flex-direction: column;
    gap: 0;
    line-height: 14px;
  }
  .new-run small {
    font-size: 11px;
    color: var(--soft);
  }
  .head > nav:first-child {
    display: flex;
    align-self: stretch;
    gap: 12px;
    font-size: 13px;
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
  .dock {
    display: flex;
    flex-direction: column;
    margin-top: auto;
    background: var(--card);
  }
  .dock > * {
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
  .side > .dock {
    min-height: 0;
    max-height: 56%;
  }
  .with-story .side > .dock {
    max-height: 44%;
  }
  .side > .dock > :is(.detail, sb-inspector) {
    overflow: hidden auto;
    scrollbar-width: thin;
  }
  /* The inspector and a detail share the dock equally. */
  .side > .dock:has(.detail) {
    height: 480px;
  }
  .side > .dock:has(.detail) > :is(.detail, sb-inspector) {
    flex: 1;
  }
  @container (min-width: 821px) {
    .side:has(> .dock) > .column {
      min-height: 22%;
    }
    .dock:has(.detail, sb-inspector) {
      box-shadow: 0 -4px 12px rgb(0 0 0 / 0.12);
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
    .notice {
      padding: 4px 8px 4px 12px;
    }
    .notice p {
      font-size: 12px;
    }
    .head {
      padding: 4px 8px 4px 12px;
    }
    /* The column scrolls to a detail before its content has arrived from the engine. */
    .column .detail {
      min-height: 40dvh;
    }
    /* A pane asks the layout only for its least height. */
    .column:has(> .tools) {
      flex-basis: 0px;
    }
    .side > .column:has(> .tools) {
      min-height: 14dvh;
    }
    /* The picture gets the room of a folded form. */
    .side:has(> [folded]) > .column:not(:has(.detail, sb-inspector, sb-waiting-messages)),
    .side:has(> [folded]):not(:has(sb-waiting-messages)) .head,
    .side:has(> [folded]) .tools {
      display: none;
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
