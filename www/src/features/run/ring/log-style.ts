// The look of the grid of logs. The heights of its title and its foot are those that log-grid.ts counts with.

import { css } from "lit";

export const logStyle = css`
  .logs {
    height: 100%;
    display: flex;
    flex-direction: column;
    justify-content: center;
  }
  .title {
    flex: none;
    height: 30px;
    display: flex;
    align-items: center;
    gap: 4px;
    --touch: 0px;
  }
  .title h2 {
    flex: 1;
    margin: 0;
    white-space: nowrap;
  }
  .title h2 span {
    font-weight: 400;
    margin-left: 8px;
  }
  .title button {
    min-width: 28px;
  }
  .foot {
    flex: none;
    height: 44px;
    overflow: hidden;
  }
  .foot p {
    margin: 2px 0 0;
    font-size: 12px;
    line-height: 14px;
  }
  /* The screen of a lesson has one key for the whole picture, and hides this one. */
  .legend {
    display: var(--own-legend, flex);
    margin-top: 4px;
    gap: 0 12px;
    line-height: 19px;
  }
  .keys {
    flex: none;
    border-radius: 6px;
    touch-action: pan-y;
    user-select: none;
  }
  .keys > svg {
    display: block;
    width: 100%;
    overflow: visible;
  }
  text {
    font-family: inherit;
    fill: var(--ink);
    text-anchor: middle;
    dominant-baseline: central;
  }
  .head {
    font-size: 11px;
    fill: var(--soft);
  }
  .server {
    text-anchor: start;
    fill: var(--soft);
  }
  .server.leads {
    font-weight: 700;
    fill: var(--ink);
  }
  .down > :not(.server) {
    opacity: 0.7;
  }
  .down .server {
    text-decoration: line-through;
  }
  .slots {
    fill: var(--line);
    fill-opacity: 0.35;
  }
  .block text {
    font-size: 10px;
    fill: var(--soft);
  }
  .base rect {
    fill: var(--card);
    stroke: var(--soft);
    stroke-width: 1.2;
  }
  .base text {
    fill: var(--ink);
  }
  .earlier rect {
    fill: none;
  }
  .missing rect {
    fill: none;
    stroke: var(--faint);
    stroke-dasharray: 2 4;
  }
  foreignObject {
    overflow: visible;
  }
  .asked {
    cursor: pointer;
  }
  .lost rect {
    fill: var(--highlight);
    stroke: var(--warn);
    stroke-width: 1.5;
  }
  .lost text {
    font: 600 11px var(--mono);
  }
  .lost tspan {
    font-weight: 400;
    text-decoration: line-through;
  }
  .applied {
    stroke: var(--faint);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .match {
    fill: var(--soft);
  }
  .next {
    fill: var(--card);
    stroke: var(--soft);
    stroke-width: 1.3;
  }
  .commit {
    stroke: var(--ink);
    stroke-width: 1.6;
  }
  .unsaved {
    fill: var(--card);
    stroke: var(--ink);
    stroke-width: 1.2;
  }
`;
