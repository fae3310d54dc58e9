// The sentence has a fixed height, and the stepper a row for all that a conclusion adds, so the picture never moves.

import { css } from "lit";

export const screenStyle = css`
  :host {
    flex: 1;
    min-height: 0;
  }
  .screen {
    position: relative;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }
  slot {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .words {
    box-sizing: border-box;
    min-height: 108px;
    padding: 12px 56px 4px 24px;
  }
  .title,
  .note {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    margin: 0;
    font-size: 13px;
    color: var(--soft);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .title b {
    color: var(--accent);
  }
  h1 {
    max-width: 105ch;
    margin: 2px 0;
    font-size: 20px;
    line-height: 26px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  .close {
    position: absolute;
    top: 8px;
    right: 12px;
    min-width: var(--touch);
    border-color: transparent;
    background: none;
  }
  sb-stepper {
    column-gap: 24px;
    padding: 8px 24px;
    border-top: 1px solid var(--line);
    background: var(--card);
  }
  sb-stepper > :is(a, button.link) {
    display: inline-flex;
    align-items: center;
    min-height: max(24px, var(--touch));
    font-size: 13px;
    color: var(--accent);
  }
  @container (max-width: 820px) {
    .words {
      min-height: 124px;
      padding: 8px 12px 0;
    }
    .title {
      min-height: 24px;
      padding-right: 32px;
      font-size: 12px;
    }
    .note {
      font-size: 12px;
    }
    h1 {
      font-size: 14px;
      line-height: 18px;
    }
    .close {
      top: 0;
      right: 0;
    }
    sb-stepper {
      --turns: 100%;
      gap: 0 12px;
      padding: 6px 12px 0;
    }
    sb-stepper > :is(a, button.link) {
      font-size: 12px;
    }
  }
`;
