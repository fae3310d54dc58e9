// The styles that the editor and the exercises share.

import { css } from "lit";

export const drawnStyle = css`
  h1 { flex: 1 0 auto; margin: 0; font-size: 20px; font-weight: 600; }
  a { display: inline-flex; align-items: center; min-height: var(--touch); color: var(--accent); font-size: 13px; }
  .card {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    margin: 8px 0 12px;
    padding: 12px 16px;
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: 12px;
  }
  .card > p { margin: 0; }
  .warn { overflow-wrap: anywhere; }
  @container (max-width: 820px) {
    .card { padding: 8px; }
  }
`;
