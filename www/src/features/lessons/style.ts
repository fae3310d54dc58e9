// The styles that the cards of lessons share.

import { css } from "lit";

export const cardStyle = css`
  .card {
    border-left: 3px solid var(--accent);
    padding-left: 12px;
  }
  .card.good {
    color: inherit;
    border-left-color: var(--good);
  }
  .card.warn {
    color: inherit;
    border-left-color: var(--warn);
  }
  h3 {
    font-size: var(--heading, 14px);
    line-height: 1.35;
    margin: 0 0 8px;
    text-wrap: pretty;
  }
  p {
    text-wrap: pretty;
  }
  /* An author's words can be in any language. The page around them is written from left to right. */
  h2,
  h3,
  p,
  b,
  label span {
    unicode-bidi: plaintext;
  }
  .card > :last-child {
    margin-bottom: 0;
  }
  .label {
    display: block;
    font-size: 12px;
    font-weight: 600;
    color: var(--soft);
  }
  /* The card may be higher than its room. The button that goes on stays in sight. */
  .next-buttons {
    position: sticky;
    bottom: 0;
    margin: -6px 0;
    padding: 6px 0;
    background: var(--card);
  }
  .mark {
    font-weight: 700;
  }
  .good .mark {
    color: var(--good);
  }
  .warn .mark {
    color: var(--warn);
  }
`;

export const taskStyle = css`
  ${cardStyle}
  a {
    color: var(--accent);
  }
  .allowed b {
    color: var(--ink);
    font-weight: 600;
  }
  .state {
    min-height: 1.45em;
  }
  ol {
    list-style: decimal;
    margin: 0 0 8px;
    padding-left: 16px;
  }
  li {
    text-wrap: pretty;
  }
  /* What is scrolled into sight must not lie behind the buttons, which can take two rows. */
  .card:has(.next-buttons) :is(li, .state) {
    scroll-margin-bottom: 76px;
  }
  /* On a phone those rows would leave no room for the task. The time bar can play the run too. */
  @container (max-width: 520px) {
    .row.next-buttons {
      position: static;
    }
    .card:has(.next-buttons) :is(li, .state) {
      scroll-margin-bottom: 0;
    }
  }
`;
