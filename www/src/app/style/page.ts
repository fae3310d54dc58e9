// The layout of the page: header, stage, panels and timeline. On a wide screen the panels stand beside the stage, else below it.

import { css } from "lit";
import { tabs } from "../../ui/style/tabs.js";

export const pageStyle = css`
  :host {
    --mono: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace;
    /* The smallest size of a control: a finger needs 44 pixels, a mouse has no minimum. */
    --touch: 0px;
    /* The height of the timeline. */
    --time: clamp(158px, 18.5dvh, 180px);
    background: var(--ground);
    color: var(--ink);
    font: 14px/1.45 system-ui, -apple-system, "Segoe UI", "Noto Sans", "DejaVu Sans", sans-serif;
    outline: none;
    height: 100dvh;
  }
  :host([theme="light"]) {
    color-scheme: light;
  }
  :host([theme="dark"]) {
    color-scheme: dark;
  }
  .layout {
    display: grid;
    grid-template: auto auto minmax(0, 1fr) auto / minmax(0, 1fr) clamp(420px, 36vw, 560px);
    height: 100%;
  }
  header {
    grid-column: 1 / 3;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    min-height: 52px;
    padding: 6px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--card);
  }
  .break {
    position: relative;
    display: inline-block;
  }
  .logo {
    font-weight: 700;
    letter-spacing: -0.02em;
    font-size: 17px;
    margin-right: 6px;
  }
  .logo b {
    color: var(--accent);
  }
  .speed,
  .facts {
    display: flex;
    align-items: center;
    gap: 10px;
    font-size: 12px;
    color: var(--soft);
    white-space: nowrap;
  }
  :is(.speed, .facts) b {
    color: var(--ink);
    font-weight: 600;
  }
  .speed b {
    display: inline-block;
    min-width: 42px;
  }
  .speed input {
    width: 92px;
    min-height: max(20px, var(--touch));
  }
  .narrow {
    display: none;
  }
  :is(header, footer) > button {
    padding: 5px 9px;
  }
  .play {
    min-width: 104px;
  }
  .space {
    flex: 1;
  }
  .facts {
    gap: 4px 14px;
  }
  .seed b {
    display: inline-block;
    max-width: 9ch;
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: bottom;
  }
  .verdict:focus-visible {
    outline: 2px solid var(--accent);
  }
  .verdict {
    all: unset;
    cursor: pointer;
    white-space: nowrap;
    color: var(--ink);
    font-weight: 600;
    padding: 4px 6px;
    margin: 0 -6px;
    border-radius: 6px;
  }
  .verdict:hover {
    background: var(--sunk);
  }
  .verdict i {
    font-style: normal;
    color: var(--good);
  }
  .verdict.bad,
  .verdict.bad i {
    color: var(--broken);
  }
  .main {
    grid-area: 2 / 1 / 4 / 2;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    position: relative;
  }
  .scenes {
    position: absolute;
    inset: 92px 24px auto auto;
    z-index: 1;
    display: flex;
  }
  .scenes button {
    min-height: max(26px, var(--touch));
    padding: 1px 10px;
    font-size: 12px;
    border-radius: 0;
  }
  .scenes button + button {
    margin-left: -1px;
  }
  .scenes button:first-child {
    border-radius: 6px 0 0 6px;
  }
  .scenes button:last-child {
    border-radius: 0 6px 6px 0;
  }
  sb-diagram,
  sb-beside {
    flex: 1;
    min-height: 0;
  }
  .say {
    padding: 16px 24px 4px;
    display: grid;
    gap: 2px;
    /* Room for two lines of headline and one of hint, so that the stage below does not move when the text changes. */
    min-height: 96px;
    align-content: start;
  }
  .say h1 {
    font-size: 20px;
    line-height: 1.3;
    margin: 0;
    font-weight: 600;
    letter-spacing: -0.01em;
    text-wrap: balance;
  }
  .say p {
    margin: 0;
    color: var(--soft);
    text-wrap: pretty;
  }
  /* Longer texts would reach the choice of pictures. */
  .say:has(.brand, .broken) p {
    margin-right: 216px;
  }
  .brand {
    color: var(--hold);
    font-weight: 600;
    margin-left: 10px;
  }
  sb-stage {
    flex: 1;
  }
  sb-narrator,
  sb-feat,
  .offer {
    grid-column: 2;
    background: var(--card);
    border-left: 1px solid var(--line);
    border-bottom: 1px solid var(--line);
  }
  .offer {
    margin: 0;
    padding: 4px 8px 4px 16px;
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--soft);
  }
  .offer .icon {
    margin-left: auto;
    border-color: transparent;
  }
  .side {
    grid-column: 2;
    grid-row: 3;
    border-left: 1px solid var(--line);
    background: var(--card);
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
  }
  ${tabs}
  .tabs {
    flex-wrap: wrap;
    padding: 8px 11px 0;
    flex: none;
  }
  .tabs button {
    font-size: 12.5px;
    padding: 7px 5px 9px;
  }
  .panel {
    flex: 1 1 auto;
  }
  sb-inspector {
    flex: none;
    max-height: 60%;
    overflow: auto;
    position: relative;
    border-top: 1px solid var(--line);
  }
  footer {
    grid-column: 1 / 3;
    display: flex;
    align-items: center;
    gap: 8px;
    border-top: 1px solid var(--line);
    background: var(--card);
  }
  sb-timeline {
    flex: 1;
    min-width: 0;
    height: calc(var(--time) + var(--rows, 0px));
  }
  sb-timeline[shows="all"] {
    /* Beside the lanes there is room for one row of faults. */
    --rows: max(0px, var(--track, 0px) - 16px);
  }
  sb-timeline[clients] {
    height: calc(var(--time) + var(--rows, 0px) + 74px);
  }
  .notice {
    position: fixed;
    z-index: 30;
    /* Over the lower edge of the stage, where it covers neither the headline nor the tabs. */
    left: 24px;
    bottom: calc(var(--time) + 12px);
    width: max-content;
    max-width: min(560px, calc(100vw - 24px));
    display: flex;
    gap: 14px;
    align-items: start;
    background: var(--card);
    border: 1px solid var(--line);
    border-left: 4px solid var(--accent);
    border-radius: 10px;
    padding: 12px 12px 12px 16px;
    box-shadow: 0 12px 40px rgb(0 0 0 / 0.22);
  }
  .notice.error {
    border-left-color: var(--hold);
  }
  .notice p {
    margin: 4px 0;
    overflow-wrap: anywhere;
  }
  .busy {
    position: fixed;
    z-index: 29;
    left: 50%;
    bottom: 24px;
    translate: -50% 0;
    width: min(420px, calc(100vw - 24px));
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: 12px;
    padding: 12px 16px;
    box-shadow: 0 12px 40px rgb(0 0 0 / 0.22);
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 8px 14px;
    align-items: center;
  }
  .busy progress {
    grid-column: 1 / 3;
  }
  .starting {
    flex: 1;
    display: grid;
    place-content: center;
    color: var(--soft);
  }
  @container (max-width: 1600px) {
    .facts .shape {
      display: none;
    }
  }
  @container (max-width: 1400px) {
    header :is(kbd, .roomy) {
      display: none;
    }
    .break .rest {
      position: absolute;
      clip-path: inset(50%);
    }
    .tabs {
      padding: 8px 8px 0;
    }
    .tabs button {
      font-size: 12px;
      padding-inline: 3px;
    }
  }
  @container (max-width: 1000px) {
    :host {
      height: auto;
      min-height: 100dvh;
    }
    .layout {
      display: flex;
      flex-direction: column;
      height: auto;
    }
    header {
      position: sticky;
      top: 0;
      z-index: 10;
    }
    .main {
      order: 1;
      /* The header covers the top of the window, with up to three rows of buttons. */
      scroll-margin-top: 160px;
    }
    sb-narrator,
    sb-feat,
    .offer {
      order: 1;
      border-left: 0;
    }
    footer {
      --time: 190px;
      order: 2;
    }
    .side {
      order: 3;
      border-left: 0;
      border-top: 1px solid var(--line);
    }
    .scenes {
      position: static;
      margin: 0 14px 8px;
    }
    .say:has(.brand, .broken) p {
      margin-right: 0;
    }
    /* At the bottom are the inspector and what it does. */
    .notice {
      inset: 118px auto auto 24px;
    }
    sb-stage {
      flex: none;
    }
    sb-stage:not([narrow]) {
      height: 600px;
    }
    .panel {
      min-height: 420px;
      overflow: visible;
    }
    /* The panels are below the stage here, so the inspector covers the bottom of the window and the selected node stays in sight. */
    sb-inspector {
      position: fixed;
      inset: auto 0 0;
      z-index: 9;
      max-height: 45dvh;
      background: var(--card);
      box-shadow: 0 -8px 30px rgb(0 0 0 / 0.18);
    }
  }
  @container (max-width: 760px) {
    :host {
      --touch: 44px;
    }
    header {
      padding: 6px 10px;
      gap: 6px;
    }
    /* A phone is no projector, and its theme is the system's. */
    header :is(.present, .theme),
    header .logo,
    .space {
      display: none;
    }
    .wide,
    .rest {
      position: absolute;
      clip-path: inset(50%);
      font-size: 0;
    }
    .narrow {
      display: inline;
    }
    :is(header, footer) > button,
    header .break > button {
      padding-inline: 8px;
    }
    .play {
      min-width: 72px;
    }
    .speed {
      flex: 1 1 120px;
      gap: 6px;
    }
    .speed input {
      flex: 1;
      width: 60px;
    }
    .facts {
      flex: 1;
    }
    .facts .verdict {
      min-height: var(--touch);
      display: inline-flex;
      align-items: center;
      gap: 5px;
      margin: 0;
    }
    .say {
      padding: 14px 14px 4px;
      min-height: 140px;
    }
    .say h1 {
      font-size: 17px;
    }
    /* With a story the card below the stage must be in sight too. */
    .say.told {
      min-height: 0;
    }
    .say.told p:not(:has(.broken, .brand)) {
      display: none;
    }
    sb-timeline {
      --time: auto;
    }
    .tabs {
      padding: 4px 8px 0;
      display: grid;
      grid-template-columns: repeat(5, 1fr);
    }
    .notice {
      left: 12px;
      width: calc(100vw - 24px);
    }
  }
`;
