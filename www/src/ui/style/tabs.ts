// A row of tabs, and the panel below it.

import { css } from "lit";

export const tabs = css`
  .tabs {
    display: flex;
    border-bottom: 1px solid var(--line);
  }
  .tabs button {
    border: 0;
    border-radius: 6px 6px 0 0;
    background: none;
    color: var(--soft);
  }
  .tabs button[aria-selected="true"] {
    color: var(--ink);
    font-weight: 600;
    box-shadow: inset 0 -2px var(--accent);
  }
  .tabs button:focus-visible,
  .panel:focus-visible {
    outline-offset: -2px;
  }
  .panel {
    min-height: 0;
    overflow: auto;
    /* Text for screen readers is positioned relative to the panel, so that it does not make the page scroll. */
    position: relative;
  }
`;
