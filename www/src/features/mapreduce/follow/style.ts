import { css } from "lit";

export const followStyle = css`
  :host([following]) {
    scroll-margin-top: 4px;
  }
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }
  form {
    display: flex;
    gap: 6px;
  }
  input {
    flex: 1;
    min-width: 0;
  }
  input.followed {
    background: var(--highlight);
    font-family: var(--mono);
  }
  .keys,
  .status {
    margin-top: 6px;
  }
  .keys {
    gap: 4px 6px;
  }
  .keys button {
    display: block;
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    font-family: var(--mono);
  }
  ol {
    margin-top: 8px;
    font-size: 12px;
    line-height: 1.4;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
    padding: 0 0 8px 24px;
    counter-increment: step;
  }
  li:last-child {
    padding-bottom: 0;
  }
  li::before {
    content: counter(step);
    position: absolute;
    width: 18px;
    height: 18px;
    box-sizing: border-box;
    border: 1px solid var(--edge, var(--ink));
    border-radius: 50%;
    background: var(--fill, var(--ink));
    color: var(--on, var(--card));
    font-size: 11px;
    font-weight: 600;
    line-height: 16px;
    text-align: center;
  }
  li:not(:last-child)::after {
    content: "";
    position: absolute;
    inset: 21px auto 3px 8.5px;
    border-left: 1px solid var(--line);
  }
  li.ahead {
    color: var(--soft);
  }
  li.ahead::before {
    border: 1px dashed var(--soft);
    background: none;
    color: var(--soft);
  }
  .data {
    padding: 4px 6px;
    border-radius: 6px;
    background: var(--ground);
    font: 11px/1.5 var(--mono);
  }
  .data > div {
    display: flex;
    flex-wrap: wrap;
    gap: 0 8px;
    overflow-wrap: anywhere;
  }
  .parts {
    white-space: pre-line;
  }
  /* Beside the attempt, long pairs wrap in their own column. */
  .parts:has(+ .by) {
    flex: 1 1 120px;
  }
  .by {
    margin-left: auto;
    color: var(--good);
    white-space: nowrap;
  }
  mark {
    padding: 0 1px;
    border-radius: 3px;
    background: var(--highlight);
    color: var(--ink);
  }
  .setback {
    padding-left: 8px;
    border-left: 2px solid var(--warn);
    color: var(--warn);
  }
`;
