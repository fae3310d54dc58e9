// The records in the boxes of the detailed drawing, and the wires on which they travel.

import { css } from "lit";

export const recordStyle = css`
  .rows {
    min-width: 0;
    padding: 0 1px 0 4px;
    font: 12px / var(--row) var(--mono);
  }
  .split .rows {
    padding-inline: 6px 0;
  }
  .rows > div {
    display: flex;
    height: var(--row);
    white-space: pre;
  }
  .word,
  .between,
  .record bdi {
    overflow-x: clip;
    text-overflow: ellipsis;
  }
  .word {
    max-width: 100%;
  }
  .word,
  .between:not(:last-child),
  .value.short {
    flex: none;
  }
  .word,
  .between,
  .record {
    min-width: 0;
    border-radius: 3px;
  }
  .record {
    display: flex;
    gap: 4px;
    margin: 1px 4px 1px 0;
    padding: 0 2px;
    line-height: calc(var(--row) - 2px);
  }
  .record:last-child {
    margin-right: 0;
  }
  .intermediate .record,
  .down .record {
    background: color-mix(in oklab, var(--edge) 9%, var(--card));
  }
  .file:is(.abandoned, .lost) .record {
    background: none;
  }
  .record bdi {
    min-width: 1ch;
  }
  /* The values of a list stand below each other. */
  .across .reduce .list bdi:first-child,
  .across .output .list bdi:has(+ .short) {
    min-width: 6ch;
  }
  .across .reduce .list:has(.long, .wrapped) bdi:first-child {
    min-width: 1ch;
  }
  /* A long value is cut before its key. */
  .record:has(.value:not(.short)) bdi:first-child {
    flex: none;
    max-width: calc(100% - 3ch - 4px);
  }
  .record:has(.value:not(.short)):only-child {
    flex: 1;
  }
  .rows > div:has(> .wrapped) {
    height: auto;
  }
  .record.wrapped {
    display: block;
    flex: 1;
  }
  .record .value {
    color: var(--soft);
  }
  .rows [role]:hover {
    background: var(--recessed);
    color: var(--accent);
  }
  .frame .drawing :is(span, bdi).highlight {
    background: var(--highlight);
    color: var(--ink);
  }
  .rows [role].highlight {
    font-weight: 700;
  }
  .highlight .value {
    color: inherit;
  }

  .wires {
    overflow: visible;
    fill: none;
  }
  .wire {
    stroke: var(--edge);
    stroke-width: 1.8;
  }
  .wire.idle {
    stroke-width: 1.2;
    opacity: 0.28;
  }
  .wire.active {
    stroke-dasharray: 4 3;
  }
  .following .wire.used:not(.highlight) {
    opacity: 0.45;
  }
  .wire.highlight {
    stroke-width: 2.4;
  }
  .wire.highlight.idle {
    opacity: 0.6;
    stroke-width: 1.2;
  }
  .glow {
    stroke: var(--highlight);
    stroke-width: 10;
  }
  .packet {
    max-width: 100px;
    padding: 0 6px;
    overflow: hidden;
    translate: -50% -50%;
    border: 1px solid var(--edge);
    border-radius: 9px;
    background: var(--fill);
    color: var(--on);
    font: max(10px, var(--least)) / 15px var(--mono);
    text-overflow: ellipsis;
    pointer-events: none;
  }
  .packet.bare {
    width: 10px;
    height: 10px;
    padding: 0;
  }
  @media (prefers-reduced-motion: reduce) {
    .packet,
    .message:not(.waiting) {
      display: none;
    }
  }
  @media (forced-colors: active) {
    .rows .highlight {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
`;
