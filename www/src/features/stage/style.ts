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
  sb-log-grid {
    position: absolute;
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
    -webkit-user-select: none;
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

  .server .body {
    fill: var(--fill);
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
  .server.paused .body {
    fill: color-mix(in srgb, var(--fill) 50%, var(--ground));
  }
  /* A server that does not vote. */
  .server.spare:not(.down) .body,
  .server.joining:not(.down) .body {
    fill: color-mix(in srgb, var(--fill) 35%, var(--ground));
  }
  .server.spare text,
  .server.joining text {
    fill: var(--ink);
  }
  .server.paused text.name,
  .server.paused text.role {
    fill: var(--ink);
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
  .snapshot rect {
    fill: var(--card);
    stroke: var(--soft);
  }
  .server .snapshot text {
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
  .highlighted .halo {
    stroke: var(--accent);
    stroke-width: 4;
    stroke-opacity: 0.5;
  }
  .selected .halo {
    stroke: var(--accent);
    stroke-dasharray: 3 4;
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
  .counted {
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
    font-size: 11.5px;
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
    stroke: var(--hold);
    stroke-opacity: 0.55;
    stroke-dasharray: 2 7;
  }
  .link .half.hold {
    stroke: var(--hold);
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
    stroke: var(--hold);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
  .tip {
    position: absolute;
    z-index: 2;
    max-width: min(340px, 80%);
    padding: 7px 10px;
    border-radius: 8px;
    background: var(--card);
    border: 1px solid var(--line);
    box-shadow: 0 4px 16px rgb(0 0 0 / 0.16);
    font-size: 12.5px;
    pointer-events: none;
  }
  .tip span {
    display: block;
    color: var(--soft);
    font-size: 11.5px;
  }
  .partition path,
  .drawing {
    fill: none;
    stroke: var(--hold);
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
  .start text {
    fill: var(--accent);
  }

  /* A sharded service: the boxes of its store and groups, its shards, and its Raft servers, of which only leaders are filled. */
  .region {
    fill: none;
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .region.member {
    fill: var(--card);
    stroke: var(--faint);
  }
  .shade-1 {
    --shade: var(--ink);
    --on-shade: var(--ground);
  }
  .shade-2 {
    --shade: var(--soft);
    --on-shade: var(--ground);
  }
  .shade-0 {
    --shade: var(--faint);
    --on-shade: var(--ink);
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
    fill: var(--shade);
    fill-opacity: 1;
  }
  .shard:is(.served, .owned) text {
    fill: var(--on-shade);
  }
  .shard:is(.frozen, .moves) rect {
    fill: var(--card);
    fill-opacity: 1;
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-dasharray: 4 3;
  }
  .sharded:not(.leader) .body {
    fill: var(--card);
  }
  .sharded.up:not(.leader) text {
    fill: var(--ink);
  }
  .trouble {
    fill: var(--hold);
  }

  /* The presentation shows a partition by its line alone. */
  :host([large]) .sign.cut,
  :host([large]) .sign-back:has(+ .cut) {
    display: none;
  }
`;
