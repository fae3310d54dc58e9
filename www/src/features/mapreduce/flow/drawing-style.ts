// The headings and boxes of the detailed drawing. Heights and paddings agree with layout.ts.

import { css } from "lit";

export const drawingStyle = css`
  .drawing {
    position: relative;
    font-size: max(11px, var(--least));
    white-space: nowrap;
  }
  .box,
  .behind,
  .heading,
  .spotlight,
  .wires,
  .packet {
    position: absolute;
  }
  .drawing :focus-visible {
    outline-offset: -2px;
  }
  .spotlight {
    border: 2px solid var(--accent);
    border-radius: 9px;
    pointer-events: none;
  }
  /* The outline dims the other boxes. With forced colours it would be opaque. */
  @media (forced-colors: none) and (prefers-contrast: no-preference) {
    .spotlight {
      outline: 3000px solid color-mix(in srgb, var(--ground) 40%, transparent);
    }
  }
  .drawing:has(> .spotlight) {
    clip-path: inset(0 -6px -4px);
  }
  .drawing:has(> .spotlight) .heading {
    z-index: 1;
  }

  .heading {
    display: flex;
    flex-direction: column;
    align-items: start;
    line-height: 15px;
    color: var(--soft);
    pointer-events: none;
  }
  .heading b {
    font-size: max(11px, var(--least));
    font-weight: 650;
    letter-spacing: 0.04em;
    text-transform: uppercase;
    color: var(--ink);
  }
  .heading b[role] {
    color: var(--accent);
    pointer-events: auto;
  }
  .heading span {
    font-size: max(11px, var(--least));
  }
  .heading :is(.saved, .counted) {
    color: var(--ink);
    font-weight: 600;
  }
  .heading .highlight {
    padding: 0 4px;
    border-radius: 4px;
    font-family: var(--mono);
  }
  /* In a narrow drawing the heading is wider than the shuffle. It then grows to the left, away from that of Reduce. */
  .across .heading.shuffle {
    align-items: end;
  }
  .across .heading.shuffle > :not(.highlight) {
    min-width: 100%;
    padding-right: 12px;
    text-align: center;
  }
  /* The arithmetic is wider than the shuffle, and has room only on its left. */
  .across .heading.shuffle .highlight {
    margin-right: 6px;
  }
  .down .heading {
    flex-direction: row;
    align-items: center;
    justify-content: space-between;
  }
  .down .heading > :not(.highlight) {
    padding-right: 4px;
    background: var(--ground);
    line-height: 16px;
  }

  .box {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--card);
  }
  .title {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 6px;
    padding: 0 6px;
    line-height: 15px;
  }
  .file:not(.level) .title {
    align-items: center;
  }
  .file .title,
  .note {
    font-size: max(10px, var(--least));
    color: var(--soft);
  }
  .note {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .file:is(.abandoned, .lost, .unreachable) :is(.title, .note) {
    color: var(--warn);
  }
  [role="button"]:is(.title, .head):hover .name {
    color: var(--accent);
    text-decoration: underline;
  }
  .file.level .title {
    flex-direction: column;
    justify-content: start;
    gap: 2px;
    padding-top: 4px;
  }
  .file.renamed .title {
    display: flex;
    flex: none;
    flex-flow: row wrap;
    align-content: center;
    justify-content: start;
    gap: 0 4px;
    line-height: 13px;
  }
  /* The rows move closer to make room for the second name. Without one of them, the file would look incomplete. */
  .file.renamed:not(.low),
  .renamed .rows {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .renamed .rows > div {
    align-items: center;
    min-height: 0;
  }
  .renamed .name {
    color: var(--good);
    font-size: max(12px, var(--least));
    font-weight: 700;
  }
  .file.renamed {
    border-color: var(--good);
  }
  .file.level .note {
    max-width: 100%;
  }
  .replicas {
    padding-left: 6px;
    line-height: var(--row);
  }
  .replicas b {
    color: var(--ink);
  }
  .file.low {
    display: flex;
    align-items: center;
    border-radius: 4px;
  }
  .low .title {
    flex: none;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding-right: 0;
    line-height: 13px;
  }
  .low .rows {
    flex: 1;
  }
  .low > .note {
    flex: none;
    padding-right: 4px;
  }
  .file:is(.intermediate, .output) {
    box-shadow: inset 3px 0 var(--edge);
  }
  .file.absent {
    background: none;
    box-shadow: inset 3px 0 color-mix(in oklab, var(--edge), transparent 70%);
  }
  .file:is(.temporary, .abandoned, .lost),
  .behind {
    border: 1.5px dashed var(--soft);
    border-radius: 7px;
    background: var(--ground);
    box-shadow: none;
  }
  .file.temporary {
    border-color: var(--edge);
  }
  .file:is(.abandoned, .lost, .unreachable),
  .behind.abandoned {
    border-color: var(--warn);
  }
  .behind {
    translate: 5px -3px;
  }
  .file:is(.abandoned, .lost, .unreachable) .record {
    color: var(--soft);
  }
  .file.lost :is(.name, bdi:not(.note)) {
    text-decoration: line-through;
  }

  .task .title {
    height: 21px;
    line-height: 22px;
  }
  .task .name {
    font-size: 13px;
    font-weight: 600;
  }
  .task.reduce .name::before {
    content: "";
    display: inline-block;
    width: 9px;
    height: 9px;
    margin-right: 4px;
    border-radius: 2px;
    background: var(--edge);
  }
  .task.map .head {
    height: 100%;
  }
  .task.idle {
    background: none;
  }
  .task.running {
    border-color: var(--ink);
    box-shadow: 0 0 0 0.5px var(--ink);
  }
  .task.stuck {
    border-color: var(--warn);
    box-shadow: 0 0 0 0.5px var(--warn);
  }
  .task.done {
    border-color: var(--good);
  }
  .attempt {
    position: relative;
    display: flex;
    align-items: center;
    gap: 4px;
    height: 16px;
    padding: 0 2px 2px 6px;
    font-size: max(11px, var(--least));
    line-height: 14px;
    font-variant-numeric: tabular-nums;
  }
  .attempt b {
    font-weight: 600;
  }
  .attempt span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .attempt:is(.waiting, .discarded, .local) {
    color: var(--soft);
  }
  .attempt:is(.rack, .remote) {
    color: var(--accent);
  }
  .attempt.discarded b {
    text-decoration: line-through;
  }
  .attempt:is(.fault, .timeout) {
    color: var(--warn);
  }
  .attempt progress {
    position: absolute;
    left: 7px;
    bottom: 0;
    width: calc(100% - 14px);
    height: 2px;
  }
  .attempt progress::-webkit-progress-value {
    background: currentColor;
  }
  .attempt progress::-moz-progress-bar {
    background: currentColor;
  }
  .ring {
    flex: none;
    width: 13px;
    height: 13px;
    rotate: -90deg;
    fill: none;
    stroke: var(--line);
    stroke-width: 2.6;
  }
  .ring .left {
    stroke: var(--warn);
  }
`;
