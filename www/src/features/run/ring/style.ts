// The style sheet of the stage. The classes `h0` to `h6` set the colours of a term.

import { css } from "lit";

export const stageStyle = css`
  :host {
    position: relative;
    min-height: 0;
  }
  .box {
    position: absolute;
    inset: 0;
  }
  :host([figure]) .start {
    display: none;
  }
  sb-log-grid {
    position: absolute;
    /* New entries then cause no layout around it. */
    contain: size layout;
  }
  svg,
  canvas {
    position: absolute;
    left: 0;
    top: 0;
    width: 100%;
    height: 100%;
  }
  canvas {
    pointer-events: none;
  }
  svg {
    touch-action: pan-y;
    cursor: crosshair;
    user-select: none;
  }
  text {
    fill: var(--ink);
    font-family: inherit;
  }
  text.soft,
  .soft {
    fill: var(--soft);
  }
  text.bold {
    font-weight: 700;
  }
  text.mono {
    font-family: var(--mono);
  }
  [role="button"] {
    cursor: pointer;
    outline: none;
  }

  /* Only a leader is solid. Other nodes have a tint of their term's colour. */
  .server {
    --body: color-mix(in srgb, var(--fill) 16%, var(--card));
  }
  .server.leader.up {
    --body: var(--fill);
  }
  .server:not(.leader.up) {
    --on: var(--ink);
  }
  .server .body {
    fill: var(--body);
    stroke: var(--edge);
    stroke-width: 2;
  }
  .server .name,
  .server .role {
    fill: var(--on);
    text-anchor: middle;
    pointer-events: none;
  }
  .server .name {
    font-weight: 700;
  }
  .server .track,
  .server .timer {
    fill: none;
    stroke-width: 4;
  }
  /* The canvas has copies of them: see arcs.ts. */
  .playing .moving {
    display: none;
  }
  /* Messages that set off or arrive are taken here. */
  .track,
  .timer,
  .halo {
    pointer-events: none;
  }
  .server .track {
    stroke: var(--line);
  }
  .server .timer {
    stroke: var(--edge);
    stroke-linecap: round;
  }
  .server .timer.heartbeat {
    stroke-width: 2;
    stroke-dasharray: 2 4;
  }
  .server.leader .body {
    stroke: var(--ink);
    stroke-width: 3;
  }
  .entry rect {
    fill: var(--fill);
    stroke: var(--on);
    stroke-width: 1.2;
  }
  .entry.open rect {
    stroke-dasharray: 2.5 1.8;
  }
  .entry text {
    fill: var(--on);
    text-anchor: middle;
    font-weight: 600;
  }
  /* What is on the disk of a crashed server stays readable. */
  .server.down .entry text {
    fill: var(--on);
  }
  .server .crown {
    fill: var(--on);
  }
  .server.candidate .body {
    stroke-dasharray: 5 4;
  }
  .server.down .body {
    fill: var(--card);
    stroke: var(--faint);
    stroke-dasharray: 2 5;
  }
  .server.down text.name,
  .server.down text.role {
    fill: var(--soft);
  }
  /* A server that does not vote. */
  .server:is(.paused, .spare, .joining):not(.down, .leader.up) .body {
    fill: var(--ground);
    stroke-opacity: 0.5;
  }
  .server.paused .timer {
    stroke-opacity: 0.35;
  }
  .server .write {
    fill: none;
    stroke: var(--on);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .tag rect {
    fill: var(--card);
    stroke: var(--soft);
  }
  :is(.server, .client) .tag text {
    fill: var(--ink);
    text-anchor: middle;
  }
  .server .write.stalled {
    stroke-dasharray: 2 6;
  }
  .halo {
    fill: none;
    stroke: none;
    stroke-width: 2;
  }
  .featured .halo {
    fill: var(--highlight);
  }
  /* Text keeps its contrast. */
  .dimmed :is(.body, .timer, .card) {
    stroke-opacity: 0.4;
  }
  .featured .card {
    fill: var(--highlight);
  }
  .highlighted .halo {
    stroke: var(--accent);
    stroke-width: 4;
    stroke-opacity: 0.5;
  }
  .selected .halo {
    stroke: var(--accent);
    stroke-dasharray: 3 4;
  }
  .violates :is(.halo, .card) {
    stroke: var(--broken);
    stroke-width: 5;
    stroke-opacity: 1;
  }
  [role="button"]:focus-visible .halo {
    stroke: var(--accent);
    stroke-dasharray: none;
    stroke-width: 2.5;
  }
  .term {
    font-size: 12px;
    fill: var(--ink);
  }
  .counted,
  .vote {
    font-weight: 600;
  }
  .held,
  .down .term {
    fill: var(--soft);
  }
  .beside {
    pointer-events: none;
    paint-order: stroke;
    stroke: var(--ground);
    stroke-width: 7;
    stroke-linejoin: round;
  }
  .term.held {
    font-size: 11px;
  }

  .pip circle {
    fill: var(--ground);
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .pip path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .pip.granted circle {
    fill: var(--ink);
  }
  .pip.granted path {
    stroke: var(--ground);
  }
  .pip.asked circle {
    stroke-opacity: 0.7;
    stroke-dasharray: 2 2;
  }

  .link .reach {
    stroke: transparent;
    stroke-width: 16;
  }
  .link .half {
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .link .half.cut {
    stroke: var(--warn);
    stroke-opacity: 0.55;
    stroke-dasharray: 2 7;
  }
  .link .half.hold {
    stroke: var(--warn);
    stroke-dasharray: 8 5;
  }
  .link:hover .half {
    stroke: var(--faint);
    stroke-width: 2.5;
  }
  .link:focus-visible .half {
    stroke: var(--accent);
    stroke-width: 3;
  }
  .sign-back {
    fill: var(--ground);
  }
  .sign {
    fill: none;
    stroke: var(--warn);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
  .tip {
    position: absolute;
    z-index: 2;
    max-width: min(340px, 80%);
    padding: 6px 8px;
    border-radius: 8px;
    background: var(--card);
    border: 1px solid var(--line);
    box-shadow: 0 4px 16px rgb(0 0 0 / 0.16);
    font-size: 12px;
    pointer-events: none;
  }
  .tip span {
    display: block;
    color: var(--soft);
    font-size: 11px;
  }
  .partition path,
  .drawing {
    fill: none;
    stroke: var(--warn);
    stroke-width: 2.5;
    stroke-dasharray: 9 6;
    stroke-linecap: round;
    pointer-events: none;
  }
  .partition .grip {
    stroke: transparent;
    stroke-width: 22;
    stroke-dasharray: none;
    pointer-events: stroke;
    cursor: grab;
    touch-action: none;
  }

  .card {
    fill: var(--card);
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .card.unused {
    fill: var(--ground);
  }
  [role="button"]:hover .card {
    stroke: var(--faint);
  }
  .selected .card,
  [role="button"]:focus-visible .card {
    stroke: var(--accent);
    stroke-width: 2;
  }
  .highlighted .card {
    stroke: var(--accent);
    stroke-width: 4;
    stroke-opacity: 0.5;
  }
  .down .card {
    stroke: var(--faint);
    stroke-dasharray: 3 4;
  }
  .down text {
    fill: var(--soft);
  }
  .waiting {
    stroke: var(--faint);
    stroke-width: 1.5;
    stroke-dasharray: 4 4;
  }
  .note {
    fill: var(--card);
    stroke: var(--warn);
    stroke-width: 1.5;
    pointer-events: none;
  }
  .note text {
    fill: var(--warn);
    stroke: none;
    text-anchor: middle;
  }
  .start text {
    fill: var(--accent);
  }

  /* A sharded service: the boxes of its store and groups, and its shards. */
  .region {
    fill: none;
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .region.member {
    fill: var(--card);
    stroke: var(--faint);
  }
  .shard text {
    text-anchor: middle;
    font-weight: 600;
  }
  .shard rect {
    fill: var(--line);
    fill-opacity: 0.45;
  }
  .shard:is(.served, .owned) rect {
    fill: var(--fill);
    fill-opacity: 1;
  }
  .shard:is(.served, .owned) text {
    fill: var(--on);
  }
  .shard:is(.frozen, .moves) rect {
    fill: var(--card);
    fill-opacity: 1;
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-dasharray: 4 3;
  }
  .fault-label {
    fill: var(--warn);
  }
`;
