// How the layout makes room for the moves of a run by hand.

import { css } from "lit";

export const byHandStyle = css`
  .by-hand-switch {
    flex: none;
    gap: 6px;
    margin-inline: 6px;
    white-space: nowrap;
  }
  /* A second button leaves no room for a label beside the switch. */
  .by-hand-switch:has(~ button ~ button) {
    flex-direction: column;
    justify-content: center;
    gap: 2px;
    margin: 0;
    font-size: 11px;
    line-height: 12px;
  }
  .column > sb-explained-steps {
    padding: 8px 12px;
    border-bottom: 1px solid var(--line);
  }
  .column > sb-waiting-messages {
    padding: 6px 12px 12px;
    border-bottom: 1px solid var(--line);
  }
  .picture > sb-server-rows {
    flex: none;
    max-height: 45%;
    margin-inline: 12px;
    padding-block: 2px;
    overflow: hidden auto;
    scrollbar-width: thin;
  }
  /* The rows stand to the right of the ring. Without room for both, the ring goes below them. */
  .picture:has(> sb-server-rows[logs]) {
    flex-flow: row-reverse wrap;
    overflow: hidden auto;
    scrollbar-width: thin;
  }
  .picture > sb-server-rows[logs] {
    flex: 1 1 540px;
    order: -1;
    align-self: center;
    min-width: 0;
    max-height: none;
    overflow: visible;
  }
  .picture > sb-stage:has(+ sb-server-rows) {
    flex: 4 1 260px;
    min-height: 240px;
    /* Rows that need to scroll must not stretch the ring beyond the lower edge. */
    max-height: 100%;
  }
  @container (min-width: 821px) and (max-width: 1100px) {
    :host(:not([embedded])) .picture > sb-server-rows[logs] {
      flex-basis: 380px;
    }
  }
  @container (max-width: 820px) {
    .layout.with-story:where(.by-hand) {
      grid-template-rows: minmax(0, 62fr) minmax(0, 38fr) auto;
    }
    .layout.by-hand:not(:has(sb-run-bar, .detail, sb-inspector)) {
      --side-share: 34fr;
    }
    /* A notice takes the room of the reason, and not that of the messages. */
    .layout.by-hand:has(.notice) footer > .reason-row {
      display: none;
    }
    .layout.by-hand:has(.notice):not(:has(sb-run-bar, .detail, sb-inspector)) {
      --side-share: 55fr;
    }
    .layout.by-hand:has(.column sb-explained-steps[expanded]) {
      grid-template-rows: minmax(0, 1fr) minmax(0, 3fr) auto;
    }
    .layout.by-hand:has(sb-run-bar[folded]) {
      --side-share: 44fr;
    }
    .picture > sb-server-rows {
      margin-inline: 6px;
    }
    .column > sb-narrator[after-messages] {
      order: 1;
    }
    .column > sb-waiting-messages {
      padding-top: 2px;
    }
    /* The timeline stays while it is dragged across moves. */
    :host(:not([embedded])) .by-hand sb-timeline:not(:focus-within, :active) {
      display: none;
    }
  }
`;
