// The style of the key/value picture around its rows. sizes.ts sets the lengths.

import { css } from "lit";

export const serviceStyle = css`
  :host {
    position: relative;
    min-height: 120px;
  }
  .box {
    position: absolute;
    inset: 0;
    display: flex;
    contain: strict;
  }
  .picture {
    position: relative;
    flex: none;
    width: var(--width);
    height: var(--height);
    margin: auto;
    zoom: var(--scale);
    font-size: 12px;
    line-height: 1.2;
    font-variant-numeric: tabular-nums;
  }
  [role="button"] {
    cursor: pointer;
  }
  [role="button"][aria-disabled="true"] {
    cursor: default;
  }
  [role="button"]:focus-visible {
    outline-offset: -1px;
  }
  .drawing {
    display: contents;
  }
  .command {
    font-family: var(--mono);
  }

  .cluster {
    display: flow-root;
  }
  canvas,
  .wires {
    position: absolute;
    top: 0;
    left: 0;
    pointer-events: none;
  }
  canvas {
    width: var(--canvasWidth);
    height: var(--canvasHeight);
  }
  .wires {
    width: 100%;
    height: var(--canvasHeight);
    fill: none;
    stroke: color-mix(in oklab, var(--line), var(--faint) 35%);
    stroke-width: 1.5;
  }
  .wires .waiting {
    stroke: var(--soft);
  }
  .wires :is(.border, .blocked) {
    stroke: var(--warn);
    stroke-dasharray: 3 4;
  }
  .wires .border {
    stroke-width: 2;
    stroke-dasharray: 8 5;
  }
  .blocked circle {
    fill: var(--ground);
    stroke: none;
    pointer-events: auto;
  }
  .blocked .sign {
    stroke-width: 2;
    stroke-dasharray: none;
  }

  .clients {
    display: grid;
    grid-template-columns: var(--cards);
    grid-auto-columns: 38px;
    grid-auto-flow: column;
    gap: 6px;
    height: var(--clients);
    margin-bottom: var(--lane);
  }
  .client {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: 9px;
    background: var(--card);
    white-space: nowrap;
  }
  .phone .client {
    gap: 4px;
    padding: 0 6px;
    font-size: 11px;
  }
  .picture .client.brief {
    justify-content: center;
    padding: 0;
    font-size: 11px;
  }
  .client span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .client .state {
    flex: none;
    max-width: 55%;
    font-size: 11px;
  }
  .client b + .state {
    flex: 1;
    max-width: none;
  }
  .client .state:not(.warn, .answer) {
    color: var(--soft);
  }
  .client .site {
    flex: none;
    max-width: 40%;
    margin-left: auto;
    font-size: 10px;
  }
  .client .answer {
    font-weight: 600;
  }
  /* A pile of cards stands for many requests. */
  .client.source {
    border-color: var(--soft);
    box-shadow: 2px 2px 0 -1px var(--card), 2px 2px var(--soft), 4px 4px 0 -1px var(--card), 4px 4px var(--soft);
  }
  .client.waiting {
    border-color: var(--soft);
  }
  .client:is(.down, .paused) {
    border: 1px dashed var(--warn);
    background: none;
  }
  .client.highlight {
    background: var(--highlight);
  }
  .client.highlight .state {
    color: var(--ink) !important;
  }
  .client[aria-pressed="true"] {
    box-shadow: 0 0 0 2px var(--accent);
  }

  .titles {
    height: var(--titles);
    border-inline: 1px solid transparent;
    align-items: start;
    font-size: 11px;
    font-weight: 600;
    color: var(--soft);
    white-space: nowrap;
  }
  .titles .of-snapshot {
    grid-area: snapshot;
    /* A long title extends over the servers, which have none. */
    justify-self: end;
    min-width: 100%;
    text-align: center;
  }
  .titles .log span {
    text-align: center;
    font-weight: 400;
  }
  .titles b {
    font-weight: 600;
  }
  .titles .machine span {
    padding-left: 6px;
  }
  .phone .titles {
    font-size: 10px;
  }

  .foot {
    display: flex;
    gap: 6px;
    height: var(--path);
  }
  .path {
    flex: 1;
    min-width: 0;
    display: flex;
    align-items: center;
    margin: 0;
    color: var(--soft);
  }
  p.path {
    justify-content: center;
    gap: 8px;
    font-size: 13px;
  }
  .subject {
    flex: none;
    font-weight: 600;
    color: var(--ink);
  }
  .subject .mono {
    font-weight: 400;
  }
  .phone .subject {
    display: none;
  }
  /* The reversed direction keeps the newest stop in view. */
  .path .scroll {
    flex: 1;
    display: flex;
    flex-direction: row-reverse;
    height: 100%;
    overflow-y: hidden;
    mask: linear-gradient(90deg, transparent, #000 12px);
    scrollbar-width: none;
  }
  .path .stops {
    flex: none;
    flex-wrap: nowrap;
    padding-left: 12px;
    margin-right: auto;
  }
  sb-operation-time {
    margin: 0 6px 0 12px;
  }
  .time-below {
    --lift: 7px;
    position: relative;
  }
  /* Beside the pager it takes two lines. */
  .phone .time-below {
    --lift: 12px;
  }
  .phone sb-operation-time {
    font-size: 10px;
    line-height: 11px;
  }
  .time-below sb-operation-time {
    --bar: none;
    position: absolute;
    top: calc(50% + 10px - var(--lift));
    margin: 0;
    pointer-events: none;
  }
  .time-below :is(.stop, .subject),
  .time-below li::before {
    translate: 0 calc(0px - var(--lift));
    padding-block: 1px;
  }
  /* A figure wraps the path, and shows its last lines. */
  :host([figure]) .path .scroll {
    flex-direction: column-reverse;
    height: auto;
    max-height: 48px;
    overflow: hidden;
    mask: none;
  }
  :host([figure]) .phone .path .scroll {
    max-height: 72px;
  }
  :host([figure]) .stops {
    --path: 0px;
    flex-wrap: wrap;
  }
  :host([figure]) .stops li {
    height: 24px;
  }
  :host([figure]) .stop {
    padding-block: 2px;
  }

  .pager {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .picture:not(.phone):has(.clients) .pager {
    position: absolute;
    top: 0;
    right: 0;
  }
  .pager button {
    min-height: max(26px, var(--touch));
    padding: 0 8px;
    font-size: 12px;
  }
`;
