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
  .server .durable {
    fill: #000;
    fill-opacity: 0.2;
  }
  .server .name,
  .server .role,
  .server .disk {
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
    fill-opacity: 0.9;
  }
  .server.down .body {
    fill: var(--card);
    stroke: var(--faint);
    stroke-dasharray: 2 5;
  }
  .server.down .durable {
    fill: var(--ink);
    fill-opacity: 0.06;
  }
  .server.down text.name,
  .server.down text.role,
  .server.down text.disk {
    fill: var(--soft);
  }
  .server.paused .body {
    fill-opacity: 0.5;
  }
  /* A server that does not vote. */
  .server.spare .body,
  .server.joining .body {
    fill-opacity: 0.35;
  }
  .server.spare text,
  .server.joining text {
    fill: var(--ink);
  }
  .server.paused text.name,
  .server.paused text.role,
  .server.paused text.disk {
    fill: var(--ink);
  }
  .server.paused .timer {
    stroke-opacity: 0.35;
  }
  .server .chord {
    stroke-opacity: 0.3;
  }
  .server .chord,
  .server .write {
    stroke: var(--on);
    stroke-width: 3;
    stroke-linecap: round;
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

  .tile {
    fill: var(--line);
  }
  .tile.reduce.idle {
    fill: none;
    stroke: var(--faint);
    stroke-width: 1;
  }
  .tile.running {
    fill: var(--fill-4);
  }
  .tile.done {
    fill: var(--fill-2);
  }
  .tile.again > rect:first-of-type {
    stroke: var(--ink);
    stroke-width: 1.8;
  }
  .tile text {
    stroke: none;
  }
  .tile.running text {
    fill: var(--on-4);
  }
  .tile.done text {
    fill: var(--on-2);
  }
  .busy .card {
    stroke: var(--edge-4);
  }
  .tile .sign {
    fill: var(--ground);
  }
  .tile .cross {
    stroke: var(--hold);
    stroke-width: 2;
  }

  /* A sharded service: the boxes of its store and groups, its shards, and its Raft servers, of which only leaders are filled. */
  .region {
    fill: none;
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .region.member {
    fill: var(--fill);
    fill-opacity: 0.07;
    stroke: var(--edge);
  }
  .shard text {
    text-anchor: middle;
    font-weight: 600;
  }
  .shard rect {
    fill: var(--line);
    fill-opacity: 0.45;
  }
  .shard.served rect {
    fill: var(--fill);
    fill-opacity: 1;
  }
  .shard.served text {
    fill: var(--on);
  }
  .shard.frozen rect {
    fill: var(--card);
    fill-opacity: 1;
    stroke: var(--edge);
    stroke-width: 2;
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

  :host([narrow]) .box {
    position: relative;
    inset: auto;
  }
  .chip {
    position: absolute;
    z-index: 2;
    right: 24px;
    /* Below the buttons that choose a picture. */
    top: 30px;
    display: flex;
    gap: 10px;
    align-items: center;
    font-size: 12px;
    color: var(--hold);
    background: var(--ground);
    border-radius: 8px;
    max-width: calc(100% - 48px);
  }
  /* A client stands in the right corner, but that of a protocol in the left one. */
  :host([small]) .chip:not(.right) {
    right: auto;
    left: 24px;
    top: 0;
  }
  /* In a small picture the words would cover the servers; the line shows the partition. */
  :host([fits]) .chip span {
    display: none;
  }
  :host([fits]) .chip {
    top: 0;
    right: 10px;
  }
  /* The presentation shows a partition by its line alone. */
  :host([large]) .chip,
  :host([large]) .sign.cut,
  :host([large]) .sign-back:has(+ .cut) {
    display: none;
  }
  :host([narrow]) .chip {
    position: static;
    justify-content: space-between;
    margin: 0 14px;
    max-width: none;
  }
`;
