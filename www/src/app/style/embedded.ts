// The layout in the page of an author: the stage, its narration beside or below, and the controls under both. It fills the height
// of the element. If that has none, `--stage` is the height of the stage, and the rest has what it needs.

import { css } from "lit";

export const embeddedStyle = css`
  :host([embedded]) {
    --touch: 0px;
    height: 100%;
    min-height: 0;
  }
  @media (pointer: coarse) {
    :host([embedded]) {
      --touch: 44px;
    }
  }
  :host([embedded]) .layout {
    display: grid;
    grid-template: var(--rows, minmax(0, 3fr) minmax(0, 2fr)) auto auto / minmax(0, 1fr) auto;
    height: 100%;
    border: 1px solid var(--line);
    border-radius: var(--radius, 10px);
    overflow: auto;
    background: var(--card);
  }
  :host([embedded]) .main {
    grid-row: 1 / 3;
    min-height: var(--stage, 180px);
    background: var(--ground);
  }
  :host([embedded]) :is(sb-narrator, .side) {
    grid-row: 1 / 3;
    width: clamp(280px, 42cqw, 460px);
    max-height: none;
    overflow: auto;
    border-block: 0;
    border-left: 1px solid var(--line);
  }
  :host([embedded]) .layout:has(.side) sb-narrator {
    grid-row: 1;
  }
  :host([embedded]) .side {
    max-height: var(--stage, none);
  }
  :host([embedded]) sb-narrator + .side {
    grid-row: 2;
    border-top: 1px solid var(--line);
  }
  :host([embedded]) sb-stage,
  :host([embedded]) sb-stage:not([narrow]) {
    flex: 1;
    height: auto;
  }
  :host([embedded]) header {
    grid-row: 3;
    position: static;
    min-height: 0;
    padding: 7px 10px;
    gap: 6px;
    border: 0;
    border-top: 1px solid var(--line);
  }
  /* The menu of faults fills the element, and not the width of its button or the bar. */
  :host([embedded]) .break {
    position: static;
  }
  :host([embedded]) header .play {
    min-width: 72px;
  }
  :host([embedded]) footer {
    --time: 156px;
    grid-row: 4;
  }
  :host([embedded]) .say {
    padding: 10px 14px 0;
    min-height: 0;
  }
  :host([embedded]) .say h1 {
    font-size: 15px;
    min-height: 1.3em;
  }
  :host([embedded]) .say p:not(:has(.broken, .brand)),
  :host([embedded]) kbd {
    display: none;
  }
  :host([embedded]) :is(.notice, .busy) {
    position: absolute;
    bottom: 60px;
    left: 12px;
    translate: none;
    width: calc(100% - 24px);
  }
  /* Below the element this text would make its page scroll. */
  :host([embedded]) .hidden-text {
    bottom: 0;
  }
  :host([embedded]) .panel {
    min-height: 0;
  }
  /* What can be done to a node stands over the panel, or in its place if there is none. It never leaves the element. */
  :host([embedded]) sb-inspector {
    order: -1;
    position: static;
    max-height: 60%;
    border-top: 0;
    border-bottom: 1px solid var(--line);
    box-shadow: none;
  }
  :host([embedded]) sb-inspector:only-child {
    flex: 1;
    max-height: none;
    border: 0;
  }
  /* The timeline has a row for each server, and more for what was broken. */
  :host([embedded]) sb-timeline {
    height: calc(var(--time) + var(--track, 0px));
  }
  /* In one column the stage and the controls stay in sight while the rest scrolls: first an open question, then the panel that the author has
     chosen, then the words of the story. */
  @container (max-width: 620px) {
    :host([embedded]) .layout {
      display: flex;
      flex-direction: column;
    }
    /* The stage has all the room that nothing else needs. */
    :host([embedded]) .main {
      flex: 1 0 auto;
      order: 0;
      position: sticky;
      top: 0;
      z-index: 1;
      height: 50%;
      min-height: var(--stage, 200px);
    }
    /* The picture needs the room more than the words above it. */
    :host([embedded]) .say h1 {
      font-size: 14px;
      display: -webkit-box;
      -webkit-box-orient: vertical;
      -webkit-line-clamp: 2;
      overflow: hidden;
    }
    :host([embedded]) .say > * {
      min-width: 0;
    }
    :host([embedded]) .say p > :not(.brand) {
      display: none;
    }
    :host([embedded]) .say .brand {
      display: block;
      margin: 0;
      font-size: 12px;
      white-space: nowrap;
      overflow: hidden;
      text-overflow: ellipsis;
    }
    :host([embedded]) .layout:has([asks], .side) .main {
      height: 40%;
      min-height: var(--stage, 160px);
    }
    :host([embedded]) :is(sb-narrator, .side) {
      flex: none;
      order: 3;
      width: auto;
      overflow: visible;
      border-left: 0;
      border-top: 1px solid var(--line);
    }
    :host([embedded]) .side {
      order: 2;
    }
    :host([embedded]) .panel,
    :host([embedded]) sb-inspector {
      max-height: none;
      overflow: visible;
    }
    :host([embedded]) sb-narrator[asks] {
      order: 1;
    }
    :host([embedded]) .side:has(sb-inspector) {
      order: 0;
    }
    :host([embedded]) header {
      flex: none;
      position: sticky;
      bottom: 0;
      order: 4;
    }
    :host([embedded]) header:has([aria-haspopup][aria-expanded="true"]) {
      position: static;
    }
    :host([embedded]) footer {
      flex: none;
      order: 3;
    }
  }
`;
