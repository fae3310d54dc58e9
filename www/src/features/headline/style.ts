// The headline has room for three lines: two of the sentence and one of the hint, or one and two.

import { css } from "lit";

export const headlineStyle = css`
  :host {
    box-sizing: border-box;
    flex: none;
    min-width: 0;
    height: 82px;
    padding: 12px 20px 0;
    contain: strict;
  }
  h1,
  .hint {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    overflow: hidden;
    text-overflow: ellipsis;
    overflow-wrap: anywhere;
  }
  h1 {
    -webkit-line-clamp: 2;
    margin: 0 0 2px;
    font-size: 20px;
    line-height: 24px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  p {
    display: flex;
    align-items: end;
    margin: 0;
    line-height: 20px;
    color: var(--soft);
  }
  .hint {
    -webkit-line-clamp: 1;
  }
  .hint > span {
    margin-right: 8px;
  }
  :host([short]) .hint {
    -webkit-line-clamp: 2;
  }
  .links {
    display: flex;
    flex: none;
    gap: 10px;
  }
  .links button.link {
    position: relative;
  }
  /* A finger needs more room than the word has. */
  .links button::after {
    content: "";
    position: absolute;
    inset: min(0px, (20px - var(--touch)) / 2) -5px;
  }
  .warning {
    color: var(--hold);
    font-weight: 600;
  }
  [popover] {
    inset: auto;
    margin: 0;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--card);
    color: var(--ink);
    box-shadow: 0 6px 24px rgb(0 0 0 / 0.18);
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  @container (max-width: 760px) {
    :host {
      height: 68px;
      padding: 8px 14px 0;
    }
    h1 {
      font-size: 16px;
      line-height: 20px;
    }
    p {
      font-size: 13px;
      line-height: 18px;
    }
    .section {
      display: none;
    }
  }
  :host([embedded]) {
    height: 60px;
    padding: 6px 14px 0;
  }
  :host([embedded]) h1 {
    margin: 0;
    font-size: 15px;
    line-height: 19px;
  }
  :host([embedded]) p {
    font-size: 12px;
    line-height: 16px;
  }
`;
