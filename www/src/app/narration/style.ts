// The sentence and the side box keep their room, so that the picture keeps its place from stop to stop. The element sets
// the two zoom factors.

import { css } from "lit";

export const screenStyle = css`
  :host {
    flex: 1;
    min-height: 0;
  }
  .screen {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto auto / minmax(0, 1fr);
    height: 100%;
  }
  slot[name="messages"] {
    grid-row: 3;
    display: block;
  }
  header,
  .aside,
  sb-stepper,
  slot[name="messages"] {
    zoom: var(--zoom);
  }
  header {
    position: relative;
    display: flex;
    align-items: start;
    gap: 8px;
    box-sizing: border-box;
    min-height: 70px;
    padding: 6px 8px 2px 16px;
  }
  .words {
    flex: 1;
    min-width: 0;
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    gap: 0 8px;
    margin: 0;
    font-size: 12px;
    line-height: 16px;
    color: var(--soft);
  }
  .title b {
    color: var(--accent);
    font-weight: 600;
  }
  .label {
    color: var(--accent);
  }
  .sentence {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .room::before {
    content: attr(data-text);
    visibility: hidden;
  }
  h1,
  .room {
    grid-area: 1 / 1;
    align-self: start;
    unicode-bidi: plaintext;
    overflow-wrap: anywhere;
    margin: 2px 0 0;
    font-size: 16px;
    line-height: 21px;
    font-weight: 600;
    letter-spacing: -0.015em;
  }
  .room {
    pointer-events: none;
  }
  .sentence .long {
    font-size: 14px;
    line-height: 18px;
    font-weight: 400;
  }
  .corner {
    display: flex;
  }
  .corner > :is(a, button) {
    display: grid;
    place-content: center;
    min-width: max(28px, var(--touch));
    min-height: max(28px, var(--touch));
    padding: 0;
    border-color: transparent;
    background: none;
    color: var(--ink);
    font-size: 14px;
    text-decoration: none;
  }
  .corner > button:disabled {
    visibility: hidden;
  }
  .middle {
    grid-row: 2;
    display: flex;
    min-height: 0;
  }
  .enlarged {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    zoom: var(--picture-zoom);
  }
  .aside {
    flex: none;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: safe center;
    gap: 8px;
    box-sizing: border-box;
    width: min(290px, 30%);
    padding: 4px 12px 4px 4px;
    overflow: auto;
  }
  .box {
    display: block;
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--card);
    font-size: 13px;
    line-height: 17px;
  }
  .middle:has(sb-picture-key) {
    --own-legend: none;
  }
  .aside > sb-picture-key {
    padding-inline: 12px 0;
  }
  .enlarged > sb-picture-key {
    --key-alignment: center;
    flex: none;
    min-height: 16px;
    padding: 2px 12px;
    zoom: calc(var(--zoom) / var(--picture-zoom));
  }
  .aside.reason {
    display: flex;
    flex-direction: column;
  }
  /* The explanation leaves out the checks that it has no room for. */
  .reason > sb-explained-steps {
    overflow: hidden auto;
  }
  /* If room is short, the hint gives way to the reason. */
  .hint {
    flex-shrink: 1000;
    min-height: 0;
    overflow: auto;
    margin: 0;
    font-size: 12px;
    line-height: 16px;
  }
  .free-play {
    display: flex;
    gap: 8px;
    white-space: nowrap;
  }
  .free-play .time {
    min-width: 72px;
  }
  .free-play [aria-disabled="true"] {
    opacity: 0.45;
  }
  .rule {
    display: grid;
    gap: 8px;
    font-size: 12px;
    line-height: 16px;
  }
  .rule p {
    margin: 0;
  }
  .violated,
  sb-stepper > button.link.violated {
    color: var(--broken);
  }
  sb-stepper {
    grid-row: 4;
    column-gap: 16px;
    padding: 4px 16px;
    border-top: 1px solid var(--line);
    background: var(--card);
  }
  sb-stepper > :is(a, button.link) {
    display: inline-flex;
    align-items: center;
    min-height: max(24px, var(--touch));
    font-size: 12px;
    color: var(--accent);
  }
  @container (max-width: 820px) {
    header {
      min-height: 108px;
      padding: 8px 12px 0;
    }
    .title {
      min-height: 24px;
      padding-right: 32px;
    }
    header:has(.restart) .title {
      padding-right: 80px;
    }
    .lab,
    header:has(.restart) .source {
      display: none;
    }
    h1,
    .room {
      font-size: 14px;
      line-height: 18px;
    }
    .corner {
      position: absolute;
      top: 0;
      right: 0;
    }
    /* The box grows downwards from its room, so that the picture keeps its size. */
    .middle {
      --box: 0px;
      /* What scrolls away first is the room that a short sentence leaves. */
      margin-top: calc(-1 * var(--unused, 0px));
      padding-top: var(--unused, 0px);
      display: grid;
      grid-template: calc(100% - var(--box)) auto / minmax(0, 1fr);
      overflow: hidden auto;
    }
    .middle:has(.for-question) {
      --box: 192px;
    }
    .middle:has(.for-step) {
      --box: 150px;
    }
    .middle:has(.for-rule) {
      --box: 84px;
    }
    :host([above-detail]) {
      header {
        min-height: 0;
      }
      .room {
        display: none;
      }
      .screen .middle {
        --box: 0px;
      }
    }
    /* Data flow is longer than any phone, and scrolls to its subject. So it takes all the room that the box leaves. */
    .middle.scrolling {
      grid-template-rows: minmax(240px, 1fr) auto;
      margin-top: 0;
      padding-top: 0;
    }
    .aside {
      --choice-gap: 4px;
      align-content: start;
      width: auto;
      padding: 0 8px;
      overflow: visible;
    }
    .box {
      padding: 6px 8px;
    }
    .enlarged > sb-picture-key {
      min-height: 50px;
    }
    sb-stepper {
      --navigation: 100%;
      gap: 0 12px;
      padding: 6px 12px 0;
    }
  }
`;
