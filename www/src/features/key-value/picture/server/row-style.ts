// The style of a server's row. sizes.ts sets the lengths, and the classes of `.picture` name the density.

import { css } from "lit";

export const rowStyle = css`
  .titles,
  .server-row {
    display: grid;
    grid-template:
      "server snapshot earlier log later machine" minmax(0, 1fr) / var(--server) var(--snapshot) var(--margin) var(--log) var(--margin)
      calc(var(--store) + var(--table));
    margin-left: var(--gutter);
  }
  .server-row {
    height: calc(var(--row) - var(--rowGap));
    margin-bottom: var(--rowGap);
    align-items: center;
    border: 1px solid var(--line);
    border-radius: min(12px, var(--row) / 5);
    background: var(--card);
  }
  .stacked .server-row {
    grid-template-rows: minmax(0, 1fr) auto;
    grid-template-areas: "server snapshot earlier log later ." "server machine machine machine machine .";
  }
  .server-row.leads {
    border-color: var(--edge);
    box-shadow: 0 0 0 0.5px var(--edge);
  }
  .words-none .server-row.leads {
    border-color: var(--ink);
    box-shadow: 0 0 0 1px var(--ink);
  }
  .picture .server-row.violates {
    border-color: var(--broken);
    box-shadow: 0 0 0 1.5px var(--broken);
  }
  .server-row.away {
    background: var(--recessed);
  }
  .server-row ::slotted(*) {
    position: absolute;
    inset: 6px 6px 2px auto;
    width: calc(var(--moves) - 6px);
  }

  .server {
    grid-area: server;
    position: relative;
    align-self: stretch;
    margin-block: -1px;
    border-radius: inherit;
  }
  .server[aria-pressed="true"] {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .server svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .server circle {
    fill: var(--fill);
    stroke: var(--edge);
    stroke-width: 1.5;
  }
  .server :is(text, path) {
    fill: var(--on);
    font-weight: 700;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .server path.worn {
    fill: var(--ink);
    stroke: var(--card);
    stroke-width: 2.5;
    paint-order: stroke;
  }
  .server.leader circle {
    stroke: var(--ink);
    stroke-width: min(3px, var(--radius) / 5);
  }
  .server.candidate circle {
    stroke: var(--ink);
    stroke-dasharray: 4 3;
  }
  .server:not(.leader.up) circle {
    fill-opacity: 0.16;
  }
  .server:is(.paused, .spare, .joining) circle {
    stroke-opacity: 0.5;
  }
  .server.down circle {
    fill: var(--card);
    stroke: var(--warn);
    stroke-dasharray: 2 3;
  }
  .server:not(.leader.up) text {
    fill: var(--ink);
  }
  .words {
    position: absolute;
    display: grid;
    font-size: 11px;
    line-height: 12px;
    color: var(--soft);
    white-space: nowrap;
    pointer-events: none;
  }
  .words:has(.site) {
    font-size: 10px;
  }
  .words .site {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    color: var(--ink);
  }
  .phone.words-beside .words .site {
    overflow: clip visible;
    white-space: normal;
    line-height: 9px;
  }
  .words .vote {
    min-height: 12px;
    color: var(--ink);
  }
  .words b {
    font-weight: 400;
  }
  .words b.warn,
  .leader .words b {
    font-weight: 600;
  }
  .leader .words b:not(.warn) {
    color: var(--ink);
  }
  .words-below .words {
    inset: calc(var(--centreY) + var(--radius) + 4px) 0 auto;
    justify-items: center;
  }
  .words-beside .words {
    inset: 0 0 0 calc(2 * var(--radius) + 15px);
    align-content: center;
  }
  .phone .words {
    font-size: 10px;
    line-height: 11px;
  }
`;
