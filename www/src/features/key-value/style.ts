// The styles that the tools of the key/value service share.

import { css, unsafeCSS } from "lit";

/** The container query under which the tools stand below a pinned picture. */
export const PHONE = unsafeCSS("(max-width: 820px)");

export const heading = css`
  h2 {
    margin: 0 0 5px;
    font-size: 11.5px;
    letter-spacing: 0.04em;
    text-transform: uppercase;
  }
`;

export const switches = css`
  .switch {
    display: flex;
    align-items: center;
    gap: 9px;
    min-height: max(26px, var(--touch));
    cursor: pointer;
  }
  .switch input[type="checkbox"] {
    appearance: none;
    flex: none;
    width: 30px;
    height: 18px;
    border: 0;
    border-radius: 9px;
    background: radial-gradient(circle, var(--card) 6px, transparent 7px) 0 0 / 18px 18px no-repeat var(--soft);
    cursor: inherit;
  }
  .switch input[type="checkbox"]:checked {
    background-color: var(--accent);
    background-position: 100% 0;
  }
  .switch input:disabled {
    opacity: 0.45;
  }
  @media (forced-colors: active) {
    .switch input[type="checkbox"] {
      appearance: auto;
    }
  }
`;
