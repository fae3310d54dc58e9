// The styles that all elements share: controls, tables, text and the colours of terms.

import { css, unsafeCSS } from "lit";
import { HUES } from "./palette.js";

/** The classes `.h0` to `.h6` set the colours of a term: --fill, --edge and --on. */
export const hues = unsafeCSS(
  Array.from(
    { length: HUES + 1 },
    (_, n) => `.h${n}{--fill:var(--fill-${n});--edge:var(--edge-${n});--on:var(--on-${n})}`,
  ).join(""),
);

export const controls = css`
  :host {
    display: block;
  }
  *,
  *::before,
  *::after {
    box-sizing: border-box;
  }
  [hidden] {
    display: none !important;
  }
  h2 {
    font-size: 12px;
    line-height: 1.4;
    font-weight: 600;
    color: var(--soft);
    margin: 0 0 8px;
  }
  h2.title {
    font-size: 14px;
    color: var(--ink);
  }
  h3 {
    font-size: 13px;
    font-weight: 600;
    margin: 0 0 6px;
  }
  p {
    margin: 0 0 8px;
  }
  button,
  select,
  input,
  textarea {
    font: inherit;
    font-size: 13px;
    color: var(--ink);
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: 8px;
    padding: 4px 12px;
    min-height: max(32px, var(--touch));
    max-width: 100%;
  }
  button {
    cursor: pointer;
    white-space: nowrap;
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 6px;
    min-width: var(--touch);
  }
  button:hover:not(:disabled),
  select:hover {
    border-color: var(--faint);
    background: var(--recessed);
  }
  button:disabled {
    opacity: 0.45;
    cursor: default;
  }
  button.primary {
    background: var(--accent);
    border-color: var(--accent);
    color: var(--on-accent);
  }
  button.primary:hover:not(:disabled) {
    background: color-mix(in oklab, var(--accent), var(--ink) 14%);
  }
  button.link {
    all: unset;
    box-sizing: border-box;
    color: var(--accent);
    cursor: pointer;
    border-radius: 3px;
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
    text-decoration-color: color-mix(in oklab, var(--accent), transparent 60%);
  }
  button.link:hover {
    text-decoration-color: currentColor;
  }
  button.danger {
    color: var(--warn);
  }
  button[aria-pressed="true"] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  input[type="checkbox"],
  input[type="radio"] {
    min-height: 0;
    width: 16px;
    height: 16px;
    margin: 0;
    padding: 0;
    accent-color: var(--accent);
  }
  .switch {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: max(26px, var(--touch));
    cursor: pointer;
  }
  .switch input {
    flex: none;
  }
  input[role="switch"] {
    appearance: none;
    width: 30px;
    height: 18px;
    border: 1px solid var(--soft);
    border-radius: 9px;
    background: radial-gradient(circle, var(--soft) 5px, transparent 5.7px) 0 / 16px no-repeat;
    cursor: pointer;
  }
  input[role="switch"]:checked {
    border-color: var(--accent);
    background: radial-gradient(circle, var(--on-accent) 6px, transparent 6.7px) 100% / 16px no-repeat var(--accent);
  }
  @media (forced-colors: active) {
    input[role="switch"] {
      appearance: auto;
    }
  }
  input[type="range"] {
    padding: 0;
    border: 0;
    background: none;
    accent-color: var(--accent);
  }
  select {
    padding-right: 6px;
  }
  label {
    font-size: 13px;
  }
  fieldset {
    border: 0;
  }
  fieldset,
  ul,
  ol {
    list-style: none;
    margin: 0;
    padding: 0;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 12px;
    margin: 0;
    font: 12px/1.5 var(--mono);
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
  :focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  kbd {
    font: 11px/1.45 var(--mono);
    color: var(--soft);
    border: 1px solid var(--line);
    border-radius: 4px;
    padding: 0 4px;
  }
  .primary kbd {
    color: inherit;
    border-color: currentColor;
    opacity: 0.85;
  }
  .mono {
    font-family: var(--mono);
    font-size: 12px;
  }
  dt,
  th,
  .soft {
    color: var(--soft);
  }
  .fine,
  .field,
  .fields > label {
    color: var(--soft);
    font-size: 12px;
  }
  /* A label above its field. */
  .field,
  .fields > label {
    display: grid;
    gap: 4px;
    min-width: 0;
  }
  .field > *,
  .fields > label > * {
    width: 100%;
    min-width: 0;
  }
  .fields {
    min-width: 0;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(120px, 100%), 1fr));
    gap: 8px;
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .small :is(button:not(.link), select) {
    min-height: max(28px, var(--touch));
    padding: 2px 8px;
    font-size: 12px;
  }
  .number {
    text-align: right;
    white-space: nowrap;
    font-variant-numeric: tabular-nums;
  }
  .changed {
    border-color: var(--warn);
  }
  .good {
    color: var(--good);
  }
  .warn {
    color: var(--warn);
  }
  .broken {
    color: var(--broken);
    font-weight: 600;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    align-items: center;
  }
  .row > :is(h2, p) {
    flex: 1;
    margin: 0;
  }
  .row > input[type="search"] {
    flex: 1 1 130px;
    min-width: 0;
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 12px;
    margin-top: 8px;
    font-size: 11px;
    color: var(--soft);
  }
  .legend :is(i, svg) {
    display: inline-block;
    width: 14px;
    height: 12px;
    margin-right: 4px;
    vertical-align: -1px;
  }
  /* Where files can be dropped. */
  .drop {
    border: 1px dashed var(--line);
    border-radius: 10px;
    padding: 8px;
  }
  .drop.over {
    border-color: var(--accent);
    background: var(--recessed);
  }
  /* What is being done, with a button to cancel it and its progress below. */
  .going {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 6px 8px;
    align-items: center;
  }
  .going progress {
    grid-column: 1 / 3;
  }
  .empty {
    color: var(--soft);
    padding: 16px;
    border: 1px dashed var(--line);
    border-radius: 10px;
    text-wrap: pretty;
  }
  .empty p:last-child {
    margin: 0;
  }
  table {
    border-collapse: collapse;
    width: 100%;
    font-size: 12px;
  }
  td,
  th {
    text-align: left;
    padding: 4px 8px 4px 0;
    font-weight: 400;
    vertical-align: top;
  }
  summary {
    cursor: pointer;
    font-size: 13px;
  }
  pre {
    margin: 0;
    max-height: 260px;
    overflow: auto;
    font: 12px/1.5 var(--mono);
    background: var(--recessed);
    border-radius: 8px;
    padding: 8px 12px;
  }
  .scroll {
    overflow: auto;
  }
  section {
    padding: 16px;
  }
  section + section {
    border-top: 1px solid var(--line);
  }
  progress {
    appearance: none;
    width: 100%;
    height: 6px;
    border: 0;
    border-radius: 3px;
    overflow: hidden;
    background: var(--line);
  }
  progress::-webkit-progress-bar {
    background: none;
  }
  progress::-webkit-progress-value {
    background: var(--accent);
  }
  progress::-moz-progress-bar {
    background: var(--accent);
  }
  /* Stripes stand for work of unknown length. */
  progress:indeterminate {
    background: repeating-linear-gradient(90deg, var(--accent) 0 12px, var(--line) 0 24px) 0 / 24px;
  }
  progress:indeterminate::-moz-progress-bar {
    background: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    progress:indeterminate {
      animation: stripes 1s steps(12) infinite;
    }
  }
  @keyframes stripes {
    to {
      background-position: 24px;
    }
  }
  .hidden-text {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    white-space: nowrap;
  }
  @container (max-width: 820px) {
    kbd {
      display: none;
    }
    summary {
      padding: 12px 0;
    }
    section {
      padding: 12px;
    }
  }
`;
