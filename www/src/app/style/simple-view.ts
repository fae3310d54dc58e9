// The layout of the simple view and the welcome screen: the stage fills the window, and the side column appears on request.

import { css } from "lit";

export const simpleViewStyle = css`
  :host([small]) {
    --time: 56px;
  }
  /* A story's timeline has its lanes. */
  :host([small]) .layout:has(sb-narrator),
  :host([small]) .layout:has(sb-narrator) ~ .notice {
    --time: 128px;
  }
  /* The causes of a step need room beside the card of a story. */
  .layout:has(sb-steps) sb-narrator {
    max-height: 42dvh;
  }
  @media (max-height: 800px) {
    :host([small]) .layout:has(sb-narrator),
    :host([small]) .layout:has(sb-narrator) ~ .notice {
      --time: 56px;
    }
  }
  :host([small]) .layout:not(:has(> :is(.side, sb-narrator))) {
    grid-template-columns: minmax(0, 1fr) 0;
  }
  :host([small]) header {
    column-gap: 5px;
  }
  :host([small]) footer {
    padding-left: 16px;
  }
  /* Below the page this text would make it scroll. */
  .layout ~ .hidden-text {
    top: 0;
  }
  /* The few buttons have room for their whole names. */
  :host([small]) .rest {
    position: static;
    clip-path: none;
    font-size: inherit;
  }
  :host([small]) .tabs {
    display: flex;
  }
  :host([small]) .tabs button {
    font-size: 14px;
  }
  :host([small]) .tabs .close {
    margin-left: auto;
  }
  :host([small]) .say {
    min-height: 76px;
  }
  /* The menu of faults is wider than the room left of its button, so it stands at the end of the bar. */
  :host([small]) .break {
    position: static;
  }
  @container (min-width: 1001px) {
    :host([small]) header {
      position: relative;
    }
    /* Without a panel above it the inspector has the whole column. */
    sb-inspector:only-child {
      max-height: 100%;
    }
    /* So has the card of a story without a panel below it. */
    .layout:not(:has(> .side)) > sb-narrator {
      max-height: calc(100dvh - var(--time) - 54px);
    }
  }
  :host([small]) :is(sb-feat, .offer) {
    grid-area: 2 / 1 / 4 / 2;
    z-index: 2;
    place-self: end start;
    margin: 0 0 14px 24px;
    width: max-content;
    max-width: min(520px, calc(100% - 48px));
    border: 1px solid var(--line);
    border-radius: 10px;
  }
  .main:has(.welcome) {
    display: grid;
    grid-template-columns: minmax(0, 486px) minmax(0, 1fr);
  }
  .welcome {
    align-self: center;
    padding: 12px 8px 12px 44px;
  }
  .welcome h1 {
    font-size: 35px;
    line-height: 1.18;
    letter-spacing: -0.02em;
    margin: 0 0 14px;
    text-wrap: balance;
  }
  .welcome p {
    font-size: 17px;
    line-height: 1.5;
    color: var(--soft);
    /* The sentence about the cluster changes, and the ways in stay where they are. */
    min-height: 6em;
    margin: 0 0 14px;
    text-wrap: pretty;
  }
  .welcome-choice {
    display: grid;
    grid-template-columns: 1fr auto;
    justify-items: start;
    gap: 2px 12px;
    width: 100%;
    padding: 10px 20px;
    margin-bottom: 9px;
    white-space: normal;
    text-align: left;
    border-radius: 10px;
  }
  .welcome-choice:first-of-type {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .welcome-choice b {
    font-size: 17px;
  }
  .welcome-choice span {
    color: var(--soft);
  }
  .welcome-choice i {
    grid-area: 1 / 2 / 3 / 3;
    align-self: center;
    font-size: 20px;
    font-style: normal;
    color: var(--accent);
  }
  @media (min-width: 1001px) and (max-height: 800px) {
    .welcome h1 {
      font-size: 30px;
      margin-bottom: 10px;
    }
    .welcome p {
      font-size: 15px;
      margin-bottom: 6px;
    }
    .welcome-choice {
      padding-block: 7px;
      margin-bottom: 7px;
      row-gap: 0;
    }
  }
  @container (max-width: 1000px) {
    :host([small]) .layout {
      min-height: 100dvh;
    }
    /* Time stays in reach of the thumb. */
    :host([small]) footer {
      --time: 56px;
      order: 9;
      position: sticky;
      bottom: 0;
      z-index: 10;
      margin-top: auto;
    }
    :host([small]) :is(sb-feat, .offer) {
      order: 1;
      margin: 0 14px 12px;
      width: auto;
      max-width: none;
    }
    :host([small]) sb-inspector {
      bottom: 57px;
    }
    :host([small]) .notice {
      top: 64px;
    }
    .main:has(.welcome) {
      display: flex;
    }
    .welcome {
      align-self: stretch;
      padding: 16px 16px 0;
    }
  }
  @container (max-width: 760px) {
    :host([small]) .layout:has(sb-narrator) {
      --time: 56px;
    }
    :host([small]) :is(footer :is(.auto, .speed), header .job) {
      display: none;
    }
    :host([small]) footer {
      padding-left: 10px;
    }
    :host([small]) .say {
      min-height: 104px;
    }
    /* The first screen has room for the name. */
    .layout:has(.welcome) header .logo {
      display: block;
      margin-right: auto;
    }
    .welcome h1 {
      font-size: 24px;
      margin-bottom: 8px;
    }
    .welcome p {
      font-size: 14px;
      min-height: 4.5em;
      margin-bottom: 8px;
    }
    .welcome-choice {
      padding: 7px 14px;
      margin-bottom: 8px;
      row-gap: 0;
    }
    .welcome-choice b {
      font-size: 15px;
    }
  }
`;
