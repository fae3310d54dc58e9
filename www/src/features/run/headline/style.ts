// The sentence and the hint share the lines of the box. When the text is cut, all lines are equally high, so the box
// cuts none in half.

import { css } from "lit";

export const headlineStyle = css`
  :host {
    --sentence: 20px;
    --sentence-line: 24px;
    --hint: 14px;
    --hint-line: 20px;
    flex: none;
    min-width: 0;
    height: 82px;
    contain: strict;
  }
  :host([size="medium"]) {
    --sentence: 17px;
    --sentence-line: 24px;
    --hint: 13px;
    --hint-line: 16px;
  }
  :host([size="cut"]) {
    --sentence: 15px;
    --sentence-line: 18px;
    --hint: 13px;
    --hint-line: 18px;
  }
  /* Four lines leave a gap above the picture. */
  :host([size="small"]) {
    --sentence: 14px;
    --sentence-line: 17px;
    --hint: 12px;
    --hint-line: 15px;
  }
  .text {
    padding: 8px 16px 0;
    overflow-wrap: anywhere;
  }
  ::slotted(*) {
    float: right;
  }
  h1 {
    margin: 0;
    font-size: var(--sentence);
    line-height: var(--sentence-line);
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  p {
    margin: 0;
    font-size: var(--hint);
    line-height: var(--hint-line);
    color: var(--soft);
  }
  .hint > span,
  .links:first-child > :last-child {
    margin-right: 6px;
  }
  .links {
    display: inline-flex;
    gap: 8px;
    white-space: nowrap;
    vertical-align: top;
  }
  :host([size="cut"]) .links {
    position: absolute;
    right: 0;
    bottom: 0;
    padding: 0 12px 0 32px;
    background: linear-gradient(to right, transparent, var(--ground) 26px);
  }
  :host(:not([size="cut"])) .links .more {
    display: none;
  }
  .links button.link {
    position: relative;
    font: inherit;
  }
  /* A finger needs more room than the word has. */
  .links button::after {
    content: "";
    position: absolute;
    inset: min(0px, (20px - var(--touch)) / 2) -5px;
  }
  .warning {
    color: var(--warn);
    font-weight: 600;
  }
  [popover] {
    inset: auto;
    margin: 0;
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--card);
    color: var(--ink);
    box-shadow: 0 6px 24px rgb(0 0 0 / 0.18);
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  @container (max-width: 820px) {
    :host {
      --sentence: 16px;
      --sentence-line: 20px;
      --hint: 13px;
      --hint-line: 18px;
      height: 68px;
    }
    :host([size="medium"]) {
      --sentence: 14px;
      --sentence-line: 17px;
      --hint: 12px;
      --hint-line: 15px;
    }
    :host(:is([size="small"], [size="cut"])) {
      --sentence: 13px;
      --sentence-line: 16px;
      --hint: 12px;
      --hint-line: 16px;
    }
    .text {
      padding: 4px 12px 0;
    }
    .section {
      display: none;
    }
  }
  :host([embedded]) {
    --sentence: 15px;
    --sentence-line: 19px;
    --hint: 12px;
    --hint-line: 16px;
    height: 60px;
  }
  :host([embedded]:not([size="large"])) {
    --sentence: 13px;
    --sentence-line: 18px;
    --hint: 12px;
    --hint-line: 18px;
  }
  :host([embedded]) .text {
    padding: 6px 12px 0;
  }
`;
