// What differs in the page of an author. The layout fills the height of the element. If that has none, `--stage` is the
// height of the picture, and the rest has what it needs.

import { css } from "lit";
import { tabs } from "../../ui/style/tabs.js";

export const embeddedStyle = css`
  :host([embedded]) {
    --touch: 0px;
  }
  @media (pointer: coarse) {
    :host([embedded]) {
      --touch: 44px;
    }
  }
  :host([embedded]) .layout {
    --column: clamp(280px, 42cqw, 460px);
    grid-template: "side main" minmax(0, 1fr) "time time" auto / auto minmax(0, 1fr);
    border: 1px solid var(--line);
    border-radius: var(--radius, 10px);
    overflow: hidden;
    background: var(--card);
  }
  .main {
    min-height: var(--stage, 0);
    background: var(--ground);
  }
  sb-log-grid {
    margin-inline: 12px;
  }
  kbd {
    display: none;
  }
  /* The parts give the column its width, so that it disappears with a story that its author hides. */
  .side {
    width: auto;
    max-width: var(--column);
    max-height: var(--stage, none);
    border: 0;
    box-shadow: 1px 0 var(--line), 0 -1px var(--line);
    z-index: 1;
  }
  .column {
    overscroll-behavior: auto;
  }
  .reason-row {
    --height: 140px;
    max-height: 45%;
  }
  .column > *,
  .reason-row,
  sb-run-bar {
    width: var(--column);
    max-width: 100%;
  }
  ${tabs}
  .tabs {
    flex-wrap: wrap;
    padding: 4px 8px 0;
  }
  .tabs button {
    font-size: 12px;
    padding-inline: 4px;
  }
  /* A question needs more width than a panel, or it is higher than the element. */
  :host([embedded]) .layout:where(.with-story) {
    --column: clamp(280px, 50cqw, 460px);
  }
  /* The servers' rows need more width than the waiting messages. */
  :host([embedded]) .layout:where(.by-hand) {
    --column: clamp(260px, 38cqw, 340px);
  }
  /* The data flow of a job and the diagram need the whole width. */
  @container (min-width: 621px) and (max-width: 1000px) {
    :host([embedded][diagram]) .layout:where(.with-story),
    :host([embedded]) .layout:has(sb-data-flow) {
      --column: 100%;
      grid-template: "main" minmax(60%, 1fr) "side" minmax(0, auto) "time" auto / minmax(0, 1fr);
    }
  }
  @container (max-width: 620px) {
    :host([embedded]) .layout {
      --column: 100%;
      grid-template: "main" minmax(52%, 1fr) "side" minmax(0, auto) "time" auto / minmax(0, 1fr);
    }
    :host([embedded]) .layout:has(sb-fault-bar) {
      grid-template-rows: minmax(60%, 1fr) minmax(0, auto) auto;
    }
    /* The picture must not move when the list of messages grows. */
    :host([embedded]) .layout.by-hand {
      grid-template-rows: minmax(0, 58fr) minmax(0, 42fr) auto;
    }
    /* The narration and the first waiting messages need the room. */
    .layout.by-hand.with-story .reason-row {
      --height: 64px;
    }
    .side {
      max-height: none;
    }
    /* First comes an open question, then the panel that the author has chosen, then the words of the story.
       By hand those words are the instruction, and stay first. */
    .layout:not(.by-hand) sb-narrator:not([asks]) {
      order: 1;
    }
  }
  /* In an element without a height, a demonstration gets room for its sentence and its stepper besides the picture. */
  :host([embedded]) .layout.demonstrated {
    min-height: calc(var(--stage) + 200px);
  }
  /* Where the story is below the picture, the picture makes room for an open question. */
  @container (max-width: 1000px) {
    :host([embedded][diagram]) .layout.with-story:has(sb-narrator[asks]),
    :host([embedded]) .layout.with-story:has(sb-data-flow):has(sb-narrator[asks]) {
      grid-template-rows: minmax(48%, 1fr) minmax(0, auto) auto;
    }
  }
  @container (max-width: 620px) {
    :host([embedded]) .layout.with-story:has(sb-narrator[asks]) {
      grid-template-rows: minmax(48%, 1fr) minmax(0, auto) auto;
    }
  }
`;
