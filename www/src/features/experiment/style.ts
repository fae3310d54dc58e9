import { css } from "lit";

export const experimentStyle = css`
  :host { container-type: inline-size; }
  article {
    max-width: 1180px;
    margin: 0 auto;
    padding: 20px 24px 56px;
    display: grid;
    grid-template-columns: minmax(0, 370px) minmax(0, 1fr);
    grid-template-rows: auto auto 1fr;
    gap: 16px 24px;
    align-items: start;
  }
  header, .differences { grid-column: 1 / -1; }
  header p { max-width: 100ch; margin: 0; color: var(--soft); font-size: 15px; }
  a { color: var(--accent); }
  h1 { font-size: 26px; line-height: 1.25; margin: 6px 0; }
  h2 { font-size: 15px; color: var(--ink); }
  section, section + section { background: var(--card); border: 1px solid var(--line); border-radius: 12px; }
  .results { grid-column: 2; grid-row: 2 / 4; }
  .choices { display: grid; gap: 8px; }
  .choices button { display: block; white-space: normal; text-align: left; padding: 9px 12px; }
  .verdict { margin: 12px 0 0; padding-left: 10px; border-left: 3px solid var(--hold); }
  .verdict.right { border-color: var(--good); }
  .range { display: grid; grid-template-columns: 1fr 1fr auto; gap: 8px; align-items: end; margin-bottom: 12px; }
  .switch { margin-top: 9px; }
  .status { min-height: 50px; margin-top: 8px; }
  tr > :last-child { padding: 3px 0 3px 8px; }
  table { margin: 4px 0 14px; font-size: 13px; }
  td, th { vertical-align: middle; padding: 3px 12px 3px 0; }
  tbody tr { border-top: 1px solid var(--line); }
  tbody button { min-width: 108px; }
  .differences ul { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(280px, 100%), 1fr)); gap: 8px 24px; }
  @container (max-width: 860px) {
    article { grid-template-columns: minmax(0, 1fr); grid-template-rows: none; padding: 12px 12px 40px; }
    .results { grid-column: 1; grid-row: auto; }
    h1 { font-size: 22px; }
    sb-downtime-chart { height: 280px; }
    td, th { padding-right: 6px; }
    .mean { display: none; }
    tbody button { min-width: 0; padding: 5px 6px; }
  }
`;
