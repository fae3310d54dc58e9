// The styles that the cards of lessons share.

import { css } from "lit";

export const cardStyle = css`
  .card {
    border: 1px solid var(--line);
    border-left: 4px solid var(--accent);
    border-radius: 10px;
    padding: 12px 14px;
  }
  .card.good {
    border-left-color: var(--good);
  }
  .card.hold {
    color: inherit;
    border-left-color: var(--hold);
  }
  h3 {
    font-size: 16px;
    line-height: 1.35;
    margin: 0 0 10px;
    text-wrap: balance;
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
  .mark {
    font-weight: 700;
  }
  .good .mark {
    color: var(--good);
  }
  .hold .mark {
    color: var(--hold);
  }
`;
