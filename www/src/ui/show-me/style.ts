// The styles of the demonstrations' buttons and card, and those that the tools around them share.

import { css, unsafeCSS } from "lit";

/** The container query under which the tools stand below a pinned picture. */
export const PHONE = unsafeCSS("(max-width: 820px)");

export const heading = css`
  h2 {
    margin: 0 0 4px;
  }
`;

export const warning = css`
  .warning {
    margin: 4px 0 0;
    font-size: 12px;
    line-height: 1.35;
  }
  .warning .link {
    min-height: var(--touch);
    font-size: inherit;
  }
`;

export const showMeStyle = css`
  .offer {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: baseline;
  }
  .offer > .link {
    min-width: var(--touch);
    min-height: var(--touch);
    font-size: 12px;
  }
  .choices {
    grid-column: 1 / -1;
    display: grid;
    gap: 4px;
  }
  .choices button {
    justify-content: start;
    text-align: left;
    white-space: normal;
  }
  .choices button::before {
    content: "";
    flex: none;
    width: 7px;
    height: 9px;
    background: var(--accent);
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .card {
    position: relative;
    border: 1px solid var(--accent);
    border-radius: 10px;
    padding: 8px;
    font-size: 13px;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    margin-bottom: 4px;
  }
  header button {
    flex: none;
  }
  header .close {
    min-width: var(--touch);
    border-color: transparent;
  }
  .pace {
    display: flex;
    gap: 4px;
    margin-bottom: 6px;
  }
  .pace [aria-disabled="true"] {
    opacity: 0.45;
  }
  .pace .primary {
    flex: auto;
  }
  .onward {
    display: flex;
    justify-content: space-between;
    gap: 8px;
    margin: 6px 0 0;
    font-size: 12px;
  }
  .onward a {
    display: flex;
    align-items: center;
    min-height: max(24px, var(--touch));
    color: var(--accent);
  }
  .without button {
    width: 100%;
    margin-top: 6px;
    white-space: normal;
  }
  h3 {
    margin: 0;
  }
  li {
    display: flex;
    gap: 6px;
    color: var(--soft);
    font-size: 12px;
    line-height: 19px;
  }
  li i {
    flex: none;
    width: 12px;
    font-style: normal;
    text-align: center;
  }
  li.done i {
    color: var(--ink);
  }
  li[aria-current] {
    color: var(--ink);
    font-weight: 600;
  }
  .conclusion {
    margin: 6px 0 0;
    padding: 6px 8px;
    border-radius: 6px;
    background: var(--lit);
    line-height: 1.35;
  }
  .ended {
    margin-bottom: 8px;
    border-color: var(--hold);
  }
  .ended p {
    margin: 0;
    line-height: 1.35;
  }
  .failure {
    margin: 6px 0 0;
    font-size: 12px;
  }
  @container ${PHONE} {
    h2 {
      display: none;
    }
    .card {
      padding: 4px;
    }
    /* The headline has the title and the number of the stop, so the card needs only the present line. */
    .card:not(.ended) header {
      float: right;
      margin: 0 0 0 4px;
    }
    .card:not(.ended) h3,
    li:not([aria-current]),
    .card:has(.conclusion) ol {
      display: none;
    }
    .onward {
      margin: 0 4px;
    }
    .offer {
      align-items: start;
      column-gap: 4px;
    }
    .offer > .link {
      grid-area: 1 / 2;
    }
    .choices {
      grid-area: 1 / 1;
      grid-template-columns: 1fr 1fr;
    }
    .choices button {
      gap: 4px;
      padding: 2px 2px 2px 6px;
      font-size: 12px;
      line-height: 1.2;
    }
  }
`;
