// The frame of the picture, and the strip with its nodes and messages.

import { css } from "lit";

export const frameStyle = css`
  :host {
    position: relative;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  .frame {
    --least: 0px;
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    padding: 0 16px 2px;
  }
  /* On a projector no text is smaller than a record, and the captions that only explain make room. */
  :host([large]) .frame {
    --least: 12px;
    padding-inline: 12px;
  }
  :host([large]) .heading b {
    letter-spacing: 0;
    text-transform: none;
  }
  :host([large]) .heading span:not(.highlight, .saved, .counted) {
    display: none;
  }
  /* Reduce has no caption here, so the arithmetic can leave more room for that of Map. */
  :host([large]) .across .heading.shuffle .highlight {
    margin-right: -16px;
  }
  :host([large]) .node.coordinator:not(.replicated *) {
    width: 168px;
  }
  :host([large]) .node.store {
    width: 100px;
  }
  :host([large]) .node.worker {
    flex-basis: 136px;
  }
  :host([large]) .narrow .node.coordinator:not(.replicated *) {
    width: 92px;
  }
  /* A phone's boxes are too narrow for a file's name and its state in one line. */
  :host([large]) .down .file:is(.lost, .unreachable) .title {
    flex-wrap: wrap;
  }
  :host([large]) .narrow .node.store {
    width: 62px;
  }
  .frame.narrow {
    padding-inline: 8px;
  }
  /* On a phone the details take the place of the picture, so the keyboard must not reach what is under them. */
  @media (max-width: 620px) {
    .under-details {
      visibility: hidden;
    }
  }
  .body {
    flex: 1;
    min-height: 0;
    position: relative;
  }
  .body:has(.down) {
    overflow: hidden auto;
    scrollbar-width: thin;
    scrollbar-gutter: stable;
    mask: linear-gradient(#000 calc(100% - 8px), transparent);
  }
  /* A rule parts the nodes from a drawing that scrolls, so that its wires do not seem to come from them. */
  .above {
    display: none;
    position: relative;
    z-index: 1;
    margin-inline: -8px;
    border-top: 1px solid var(--faint);
    pointer-events: none;
  }
  .above:has(+ .body .down) {
    display: block;
  }
  .above span {
    position: absolute;
    inset: 0 0 auto;
    background: var(--recessed);
    box-shadow: 0 1px 2px #0004;
    color: var(--soft);
    font-size: 11px;
    font-weight: 600;
    line-height: 15px;
    text-align: center;
  }
  @media (max-width: 820px) {
    .body:has(.down) {
      scrollbar-width: none;
    }
  }
  :host([figure]) .frame {
    padding-inline: 8px;
  }
  :host(:is([figure], [large])) .replicated .coordinator {
    width: auto;
    min-width: 86px;
  }
  :host([figure]) .down .task .name {
    font-size: 11px;
  }
  :host([figure]) .body {
    overflow: visible;
    mask: none;
  }
  :host([figure]) .drawing {
    margin-inline: auto;
  }
  :host([figure]) .heading b {
    color: var(--ink);
    letter-spacing: 0;
    text-transform: none;
  }
  :host([figure]) .heading:is(.splits, .shuffle) span:not(.highlight) {
    display: none;
  }
  .empty {
    margin-top: 24px;
  }
  [role="button"] {
    cursor: pointer;
  }

  .strip {
    position: relative;
    padding-bottom: 12px;
  }
  .strip:has(.tiles, .two-rows) {
    padding-bottom: 4px;
  }
  .nodes,
  .workers,
  .servers div {
    display: flex;
    gap: 4px;
  }
  .nodes {
    justify-content: space-between;
    column-gap: 12px;
  }
  .narrow .nodes,
  .nodes.replicated {
    column-gap: 4px;
  }
  .two-rows {
    flex-wrap: wrap;
    justify-content: start;
    row-gap: 2px;
  }
  .two-rows .store {
    margin-left: auto;
  }
  .two-rows > .workers {
    order: 1;
    flex-basis: 100%;
  }
  .workers {
    flex: 1;
    min-width: 0;
    justify-content: center;
  }
  .nodes .rack {
    display: flex;
    flex: 1 1 auto;
    align-items: center;
    gap: 4px;
    min-width: 0;
    padding-left: 4px;
    border-radius: 7px;
    background: var(--recessed);
    box-shadow: inset 0 0 0 1px var(--line);
  }
  .rack > small {
    flex: none;
    width: min-content;
    text-align: center;
  }
  .narrow .nodes .rack {
    flex-direction: column;
    align-items: stretch;
    gap: 0;
    padding: 0;
  }
  .narrow .rack > small {
    width: auto;
  }
  /* Equal widths make a rack as wide as its workers are many, whatever their cards say. */
  .rack .workers:not(.tiles) .node {
    flex-grow: 1;
    width: 124px;
  }
  .node {
    display: grid;
    align-content: center;
    flex: none;
    min-width: 0;
    min-height: 34px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: 7px;
    background: var(--card);
    font-size: 12px;
    line-height: 15px;
    white-space: nowrap;
  }
  .named {
    display: contents;
  }
  .node .named > * {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .node b {
    font-weight: 600;
  }
  .strip small {
    font-size: max(11px, var(--least));
    line-height: 14px;
    color: var(--soft);
  }
  .node.coordinator {
    width: 156px;
  }
  .replicated .node.coordinator {
    width: 100px;
  }
  .node.store {
    width: 92px;
  }
  .node.worker {
    flex: 0 1 124px;
  }
  .narrow .node {
    min-height: max(34px, var(--touch, 0px));
    padding: 0 2px;
    font-size: max(11px, var(--least));
    text-align: center;
  }
  .narrow .node small {
    font-size: max(10px, var(--least));
  }
  .narrow .node.coordinator {
    width: 86px;
  }
  .narrow .node.store {
    width: 58px;
  }
  .node:hover {
    border-color: var(--faint);
  }
  .node.busy {
    border-color: var(--edge, var(--ink));
    background: color-mix(in oklab, var(--edge, var(--ink)) 7%, var(--card));
  }
  .node.fault {
    border: 1px dashed var(--warn);
    background: none;
  }
  .node.dead {
    border-style: solid;
  }
  .node.dead b {
    text-decoration: line-through;
  }
  .node.fault,
  .node:is(.fault, .slow) small {
    color: var(--warn);
  }
  .frame .node.featured {
    background: var(--highlight);
    color: var(--ink);
  }
  .frame .node.featured small {
    color: var(--ink);
  }
  .node[aria-pressed="true"] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .node:focus-visible {
    outline-offset: -1px;
  }
  .workers.tiles {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(26px, 1fr));
    gap: 2px;
  }
  .frame :is(.tiles, .servers) .node {
    min-height: 16px;
    padding: 0;
    border-radius: 4px;
    font-size: max(10px, var(--least));
    line-height: 14px;
    text-align: center;
  }
  .frame :is(.tiles, .servers) b {
    font-weight: 400;
  }
  .tiles .node.busy,
  .node.leader {
    background: var(--fill, var(--soft));
    color: var(--on, var(--card));
    border-color: transparent;
  }
  .servers {
    display: grid;
    align-content: center;
    gap: 1px;
    margin-inline: 4px 8px;
    text-align: center;
  }
  .narrow .servers {
    margin: 0;
  }
  .servers div {
    flex-wrap: wrap;
    justify-content: center;
    gap: 2px;
  }
  .node.server {
    width: 26px;
  }

  .network > * {
    position: absolute;
    bottom: 6px;
  }
  .line {
    border-top: 1px solid var(--line);
  }
  .stub {
    height: 7px;
    border-left: 1px solid var(--line);
  }
  .message {
    width: 9px;
    height: 7px;
    translate: -50% 3px;
    border: 1.5px solid var(--soft);
    border-radius: 2px;
    background: var(--soft);
    cursor: pointer;
  }
  .message::before {
    content: "";
    position: absolute;
    inset: -5px -8px;
  }
  .network > .message-name {
    z-index: 2;
    bottom: -2px;
    padding: 0 4px;
    border-radius: 5px;
    translate: -50%;
    background: var(--accent);
    color: var(--card);
    font-size: 12px;
    line-height: 15px;
    white-space: nowrap;
  }
  .message.reply {
    background: var(--ground);
  }

  .strip.by-hand {
    padding-bottom: 24px;
  }
  .by-hand .network > * {
    bottom: 12px;
  }
  .by-hand .stub {
    height: 12px;
  }
  .message.waiting {
    box-sizing: border-box;
    width: 18px;
    height: 16px;
    translate: -50% 8px;
    border-color: var(--accent);
    font-size: 11px;
    font-style: normal;
    line-height: 12px;
    text-align: center;
    color: var(--accent);
  }
  .message.waiting:not(.reply) {
    background: var(--accent);
    color: var(--card);
  }
  .message.waiting::before {
    inset: -6px -2px;
  }
  .with-moves {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 2px;
    min-width: 0;
    padding: 2px;
    border-radius: 10px;
    background: var(--recessed);
  }
  /* Without its buttons, a node opens a menu. */
  .by-hand .node:not(.with-moves *, .fault, .server) {
    border-color: var(--accent);
  }
  .with-moves.worker {
    flex: 1 1 124px;
    max-width: 170px;
  }
  .with-moves.coordinator {
    flex: 0 1 336px;
  }
  .with-moves.store {
    flex: 0 0 92px;
  }
  .frame .nodes .with-moves > .node {
    width: auto;
  }
  .nodes:has(.with-moves) {
    column-gap: 4px;
  }
  .nodes:has(.with-moves) > .workers {
    flex: 1 1 auto;
  }
`;
