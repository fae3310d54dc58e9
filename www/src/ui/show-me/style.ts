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
  .choices {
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
  .conclusion:empty {
    margin: 0;
    padding: 0;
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
      padding: 4px 4px 8px 8px;
    }
    header {
      margin: 0;
    }
    .choices {
      grid-auto-flow: column;
      grid-auto-columns: auto;
      gap: 4px;
    }
    .choices button {
      gap: 4px;
      padding: 2px 2px 2px 6px;
      font-size: 12px;
      line-height: 1.2;
    }
  }
`;
