import { css } from "lit";

export const electionStyle = css`
  article { grid-template-columns: minmax(0, 370px) minmax(0, 1fr); grid-template-rows: auto auto 1fr; }
  .results { grid-column: 2; grid-row: 2 / 4; }
  .range { display: grid; grid-template-columns: 1fr 1fr auto; gap: 8px; align-items: end; margin-bottom: 12px; }
  .switch { margin-top: 8px; }
  .status { min-height: 50px; margin-top: 8px; }
  tr > :last-child { padding: 2px 0 2px 8px; }
  table { margin: 4px 0 12px; font-size: 13px; }
  td, th { vertical-align: middle; padding: 2px 12px 2px 0; }
  tbody tr { border-top: 1px solid var(--line); }
  tbody button { min-width: 108px; }
  @container (max-width: 820px) {
    article { grid-template-columns: minmax(0, 1fr); grid-template-rows: none; }
    .results { grid-column: 1; grid-row: auto; }
    sb-downtime-chart { height: 280px; }
    td, th { padding-right: 6px; }
    .mean { display: none; }
    tbody button { min-width: 0; padding: 4px 6px; }
  }
`;
