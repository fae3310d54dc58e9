import { css } from "lit";

export const pageStyle = css`
  :host { container-type: inline-size; }
  article { max-width: 1240px; margin: 0 auto; padding: 16px 24px 56px; display: grid; gap: 16px; align-items: start; }
  header p { max-width: 110ch; margin: 0; color: var(--soft); font-size: 14px; }
  a { color: var(--accent); }
  h1 { font-size: 26px; line-height: 1.25; margin: 6px 0; }
  h2 { font-size: 14px; color: var(--ink); }
  section, section + section, li a { background: var(--card); border: 1px solid var(--line); border-radius: 12px; }
  @container (max-width: 820px) {
    article { padding: 12px 12px 40px; gap: 12px; }
    h1 { font-size: 20px; }
  }
`;

export const listStyle = css`
  ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr)); gap: 12px; }
  li a { display: block; height: 100%; padding: 12px 16px; color: var(--soft); font-size: 13px; text-decoration: none; }
  li a:hover { border-color: var(--accent); }
  li b { display: block; margin-bottom: 2px; color: var(--accent); font-size: 14px; font-weight: 600; }
`;

export const sweepStyle = css`
  article { grid-template-columns: minmax(0, 370px) minmax(0, 1fr); grid-template-rows: auto auto auto 1fr; }
  header, .whole { grid-column: 1 / -1; }
  .results { grid-column: 2; grid-row: 2 / 5; }
  .choices, .controls { display: grid; gap: 8px; }
  .controls .fields { margin-top: 6px; padding-top: 12px; border-top: 1px solid var(--line); }
  input { text-overflow: ellipsis; }
  input:invalid { border-color: var(--warn); }
  .choices button { display: block; white-space: normal; text-align: left; padding: 8px 12px; }
  .verdict { margin: 12px 0 0; padding-left: 8px; border-left: 3px solid var(--warn); }
  .verdict.right { border-color: var(--good); }
  .notes h2 { margin: 0 0 2px; font-size: 13px; }
  .notes h2 + p { margin-bottom: 12px; font-size: 13px; }
  .notes .fine { margin: 0; }
  .chart { display: grid; height: clamp(280px, 46vh, 380px); margin-top: 12px; }
  .chart > * { grid-area: 1 / 1; }
  .chart p { place-self: center; overflow-wrap: anywhere; }
  .legend { font-size: 12px; gap: 2px 16px; }
  .legend b { display: inline-block; width: 9px; height: 9px; margin-right: 6px; }
  .curve-0 { background: var(--accent); border-radius: 50%; }
  .curve-1 { background: var(--edge-3); }
  .published { border: 1.5px solid var(--ink); rotate: 45deg; }
  .status { display: grid; align-content: center; min-height: 44px; margin: 8px 0; font-size: 13px; }
  .status .row p { flex-basis: 280px; }
  table { font-size: 13px; }
  td, th { vertical-align: middle; }
  tbody tr:not(.remark) { border-top: 1px solid var(--line); }
  tbody th { color: var(--ink); }
  th[scope="rowgroup"] { padding-top: 8px; font-weight: 600; }
  td button.link { line-height: max(24px, var(--touch)); }
  .remark td { padding-top: 0; font-size: 12px; overflow-wrap: anywhere; }
  .change { margin-right: 4px; color: var(--soft); }
  .source { padding-left: 24px; }
  .rates { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: 12px; margin-top: 24px; }
  .rates h2 { grid-column: 1 / -1; margin: 0; }
  @container (max-width: 820px) {
    article { grid-template-columns: minmax(0, 1fr); grid-template-rows: none; }
    .results { grid-column: 1; grid-row: auto; }
  }
  @container (max-width: 520px) {
    table:has(.source, .change) .wide { display: none; }
    .source { padding-left: 8px; }
  }
`;
