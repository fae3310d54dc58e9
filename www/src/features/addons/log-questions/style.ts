import { css } from "lit";
import { logCellStyle } from "../../../ui/log-cell.js";

export const drawingStyle = css`
  ${logCellStyle}
  :host { container-type: inline-size; font-size: 13px; }
  article {
    display: grid;
    grid-template-columns: minmax(0, 6fr) minmax(0, 7fr);
    gap: 12px;
    align-items: start;
    max-width: 1440px;
    margin: 0 auto;
    padding: 12px;
  }
  article.practice { grid-template-columns: minmax(0, 1fr); max-width: 720px; }
  section { padding: 12px 16px; background: var(--card); border: 1px solid var(--line); border-radius: 12px; }
  .input, .answers { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
  article:not(.practice) .input { position: sticky; top: 12px; }
  [inert] { opacity: 0.4; transition: opacity 0s 0.2s; }
  h1 { flex: 1; margin: 0; font-size: 20px; white-space: nowrap; }
  h2, .row > h2, legend { margin: 0 0 4px; padding: 0; font-size: 16px; font-weight: 400; color: var(--ink); }
  p { margin: 0; }
  a { color: var(--accent); }
  textarea { resize: vertical; line-height: 1.35; }
  fieldset .switch { gap: 4px; padding-right: 12px; }
  li { display: flex; justify-content: space-between; align-items: baseline; gap: 12px; }
  details p { margin: 4px 0 0 16px; }
  button.play { flex: none; line-height: max(24px, var(--touch)); }
  h3 { margin: 8px 0 4px; }
  .choice { display: grid; gap: 8px; }
  .choice.undecided { border-color: var(--warn); box-shadow: 0 0 0 1px var(--warn); }
  .choice button { white-space: normal; }
  .followers li + li { margin-top: 4px; }
  .followers li > b { flex: none; min-width: 56px; }
  .followers li > div, .repairs details { flex: 1; }
  .repairs details > div { margin: 0 0 8px 16px; }
  .repairs .row { flex-wrap: nowrap; margin-top: 4px; }
  .repairs .row p { margin: 0; }
  .repairs td { border-top: 1px solid var(--line); }
  .repairs :is(td, th):not(:nth-child(3)) { width: 16%; text-align: center; }
  .grid { width: auto; border-collapse: separate; border-spacing: 4px; }
  .grid :is(td, th) { padding: 0; vertical-align: middle; text-align: center; white-space: nowrap; }
  .grid tbody th { color: var(--ink); font-weight: 600; text-align: right; }
  .grid select { min-height: 28px; max-width: none; padding: 0 4px; font-size: 12px; }
  select.follower { color: var(--soft); }
  select.leader { font-weight: 600; border-color: var(--ink); }
  select.crashed { color: var(--warn); }
  .cell { position: relative; width: 28px; min-width: 24px; border-radius: 5px; }
  .cell, .cell div { height: 28px; }
  .practice .cell { min-width: 36px; }
  .cell:has(input) { background: var(--recessed); }
  .cell.marked { outline: 3px solid var(--broken); }
  .cell input { position: absolute; inset: 0; width: 100%; min-height: 0; padding: 0; text-align: center; opacity: 0; }
  .cell input:focus { opacity: 1; outline-offset: 0; }
  @container (min-width: 821px) {
    /* Long logs scroll beneath the roles. */
    .grid .role { position: sticky; right: 0; background: var(--card); box-shadow: 0 0 0 4px var(--card); }
  }
  @container (max-width: 820px) {
    .cell { min-width: 28px; }
    article { grid-template-columns: minmax(0, 1fr); padding: 8px; }
    article:not(.practice) .input { position: static; }
    section { padding: 12px; }
    .repairs details > div { margin-left: 0; }
    li + li:not(:has(details)) { margin-top: 8px; }
  }
`;
