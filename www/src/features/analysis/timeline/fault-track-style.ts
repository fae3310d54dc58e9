// The bars of faults, with their tooltip and menu.

import { css } from "lit";

export const faultTrackStyle = css`
  :host {
    position: absolute;
    inset: auto 0;
    z-index: 1;
  }
  .fault {
    position: absolute;
    display: flex;
    align-items: center;
    white-space: nowrap;
    min-width: 7px;
    height: calc(var(--row) - 2px);
    padding: 0 0 0 4px;
    font-size: 11px;
    line-height: 1;
    border: 1px dashed var(--warn);
    border-left: 3px solid var(--warn);
    border-radius: 3px;
    background: color-mix(in oklab, var(--warn), var(--card) 95%);
    color: var(--warn);
    touch-action: none;
    cursor: grab;
  }
  /* A bar is as long as its fault and rather thin, so the pointer may miss it by a little. */
  .fault::after {
    content: "";
    position: absolute;
    inset: -3px -4px;
  }
  .fault:hover {
    background: color-mix(in oklab, var(--warn), var(--card) 90%);
    border-color: var(--warn);
  }
  .fault.open {
    border-right: 0;
  }
  .fault.drafted {
    box-shadow: 0 2px 8px rgb(0 0 0 / 0.25);
    z-index: 2;
  }
  .fault:focus-visible {
    outline-offset: 1px;
    z-index: 2;
  }
  .beside b {
    position: absolute;
    left: calc(100% + 4px);
  }
  .fault b {
    font-weight: inherit;
  }
  .grip {
    position: absolute;
    inset: 0 -3px 0 auto;
    width: 9px;
    cursor: ew-resize;
  }
  .menu,
  .tip {
    position: absolute;
    bottom: calc(100% + 6px);
    z-index: 4;
    padding: 6px 8px;
    border-radius: 8px;
    background: var(--card);
    border: 1px solid var(--line);
    box-shadow: 0 4px 16px rgb(0 0 0 / 0.16);
    font-size: 12px;
    white-space: nowrap;
  }
  .menu p {
    margin: 0 0 6px;
    white-space: normal;
  }
  @container (max-width: 620px) {
    .fault::after {
      inset: -6px -8px;
    }
  }
`;
