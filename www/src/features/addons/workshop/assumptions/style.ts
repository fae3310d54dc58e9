// The table of assumptions stands beside the evidence. On a phone the evidence unfolds below its row.

import { css } from "lit";

export const assumptionsStyle = css`
  dialog:has(.split) {
    width: min(1120px, 100vw - 16px);
  }
  .inside {
    grid-template-columns: minmax(0, 1fr);
  }
  pre {
    white-space: pre-wrap;
  }
  code {
    font: 12px var(--mono);
  }
  .summary {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    min-height: 48px;
    font-size: 13px;
    color: var(--soft);
  }
  .summary > :not(button) {
    flex: 1 1 200px;
    min-width: 0;
  }
  .summary b {
    display: block;
    font-size: 14px;
    color: var(--ink);
  }
  .summary.stale b {
    color: var(--warn);
  }
  .going > span {
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .split.stale {
    --good: var(--soft);
    --broken: var(--soft);
  }
  table {
    margin-bottom: 12px;
    font-size: 13px;
  }
  th,
  td {
    padding: 4px 8px;
    border-bottom: 1px solid var(--line);
    vertical-align: middle;
  }
  thead th {
    font-size: 12px;
  }
  thead th + th {
    width: 44%;
  }
  .choice {
    --mark: var(--soft);
    cursor: pointer;
  }
  .choice:hover,
  .choice.shown {
    background: var(--ground);
  }
  .shown > th {
    box-shadow: inset 3px 0 var(--accent);
  }
  .choice > th > button:enabled,
  .choice > th > button:enabled:hover {
    display: grid;
    place-content: center start;
    gap: 1px;
    padding: 4px 0;
    border: 0;
    background: none;
    white-space: normal;
    text-align: left;
    overflow-wrap: anywhere;
  }
  .choice .fine {
    font-weight: 400;
  }
  .evidence .gist {
    margin: 8px 0;
    padding: 1px 0 1px 8px;
    border-left: 3px solid var(--warn);
  }
  .evidence .effect {
    border-color: var(--broken);
  }
  .gist b {
    display: block;
  }
  .all > * {
    border-bottom: 2px solid var(--faint);
  }
  .holds {
    --mark: var(--good);
  }
  .unknown {
    --mark: var(--warn);
  }
  .choice:is(.needed, .broken) {
    --mark: var(--broken);
  }
  .choice:is(.needed, .broken) > * {
    font-weight: 600;
  }
  .verdict {
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    gap: 8px;
    color: var(--ink);
    font-variant-numeric: tabular-nums;
  }
  .verdict::after {
    content: "";
    width: 6px;
    height: 6px;
    border: solid var(--soft);
    border-width: 1.5px 1.5px 0 0;
    rotate: 45deg;
  }
  .waiting .verdict {
    color: var(--soft);
  }
  i {
    display: grid;
    place-content: center;
    width: 20px;
    height: 20px;
    border: 1.5px solid var(--mark);
    border-radius: 50%;
    color: var(--mark);
    font-size: 12px;
    font-style: normal;
  }
  :is(.needed, .broken) i {
    background: var(--mark);
    color: var(--card);
  }
  .waiting i {
    border: 1.5px dashed var(--faint);
  }
  .active i {
    border: 2px solid var(--line);
    border-top-color: var(--accent);
  }
  @media (prefers-reduced-motion: no-preference) {
    .active i {
      animation: turn 1s steps(12) infinite;
    }
  }
  @keyframes turn {
    to {
      rotate: 1turn;
    }
  }
  .evidence {
    display: flex;
    flex-direction: column;
    font-size: 13px;
    overflow-wrap: anywhere;
  }
  .evidence > .scroll {
    flex: 1;
    padding: 12px 16px;
    outline-offset: -2px;
  }
  .evidence h3 {
    font-size: 14px;
  }
  .event-list li {
    padding: 2px 0 2px 2px;
  }
  .event-list li::marker {
    color: var(--soft);
  }
  .actions {
    padding: 8px 16px;
    border-top: 1px solid var(--line);
  }
  @media (min-width: 821px) {
    /* The height is fixed, so that no button moves while results arrive. */
    .split {
      display: grid;
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1fr);
      gap: 16px;
      height: clamp(240px, 100dvh - 180px, 560px);
    }
    .verdicts {
      overflow: auto;
    }
    .evidence {
      border: 1px solid var(--line);
      border-radius: 12px;
    }
  }
  @media (max-width: 820px) {
    dialog:has(.split) {
      max-width: none;
      margin-top: 12px;
    }
    .top,
    .inside {
      padding-inline: 12px;
    }
    .shown .verdict::after {
      rotate: 135deg;
    }
    .unfolded {
      padding: 0;
      box-shadow: inset 3px 0 var(--accent);
    }
    .actions {
      order: -1;
      padding-bottom: 0;
      border: 0;
    }
    .actions > button {
      flex: 1 0 40%;
    }
    .actions > span {
      flex-basis: 100%;
    }
  }
`;
