// The layout of the page while its nodes run a protocol: the editor, the stage with the properties below it, and a third column when something
// is asked for. On a narrow page they stand below each other.

import { css } from "lit";

export const layoutStyle = css`
  .dialogs {
    position: absolute;
  }
  .home {
    border-color: transparent;
    background: none;
    margin-left: -9px;
  }
  .home .logo {
    margin: 0;
  }
  .chosen {
    font-weight: 600;
  }
  .chosen > :first-child {
    max-width: 22ch;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  /* The menu of faults is wider than the room left of its button. On a phone the bar scrolls away, or it would cover the editor. */
  header.bench {
    position: relative;
  }
  header.bench .break {
    position: static;
  }
  header.bench kbd,
  .to-code {
    display: none;
  }
  sb-claims {
    flex: none;
    max-height: 42%;
    margin: 6px 24px 16px;
  }
  sb-two-protocols {
    flex: 1;
    min-height: 0;
    margin-top: 12px;
  }
  .main:has(> sb-two-protocols) > :not(sb-two-protocols) {
    display: none !important;
  }
  .challenge {
    position: relative;
    overflow: auto;
    background: var(--card);
  }
  .layout:has(sb-claims) sb-stage {
    min-height: 0;
  }
  :host(:not([embedded])) .layout:has(sb-desk) .scenes {
    position: static;
    order: -1;
    align-self: end;
    margin: 8px 24px -14px;
  }
  /* Two runs need the space, and each says whether its properties hold. */
  .layout:has(sb-beside) sb-claims {
    display: none;
  }
  /* The pictures then keep no room free for these buttons. */
  :host(:not([embedded])) .layout:has(sb-desk) {
    --scenes-width: 0px;
  }
  /* A step of a protocol is a longer sentence than one of Raft. The stage does not move while it has up to two lines. */
  :host(:not([embedded])) .layout:has(sb-desk) .say {
    min-height: 90px;
  }
  :host(:not([embedded])) .layout:has(sb-desk) .say h1 {
    font-size: 18px;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  /* A protocol has no paper whose sections could be cited. */
  .layout:has(sb-desk, sb-claims) .say p > .soft {
    display: none;
  }
  .layout:has(header.bench) footer {
    padding-left: 16px;
  }
  :host(:not([embedded])) .layout:has(sb-desk) .say p {
    margin-right: 0;
  }
  @container (min-width: 1001px) {
    :host(:not([embedded])) .layout.layout:has(> sb-desk) {
      grid-template-columns: minmax(0, 48fr) minmax(0, 52fr) 0;
    }
    :host(:not([embedded])) .layout.layout:has(> sb-desk):has(> :is(.side, sb-narrator, .challenge)) {
      grid-template-columns: minmax(0, 1.1fr) minmax(0, 1fr) clamp(320px, 29vw, 460px);
    }
    :host(:not([embedded])) .layout:has(> sb-desk) > :is(header, footer) {
      grid-column: 1 / 4;
    }
    :host(:not([embedded])) sb-desk {
      grid-area: 2 / 1 / 4 / 2;
      border-right: 1px solid var(--line);
    }
    :host(:not([embedded])) sb-desk ~ .main {
      grid-column: 2;
    }
    :host(:not([embedded])) sb-desk ~ :is(.side, sb-narrator) {
      grid-column: 3;
    }
    /* With all details a low window has no room for both the stage and the properties, so their column scrolls. */
    :host(:not([small], [embedded])) sb-desk ~ .main {
      overflow-y: auto;
    }
    :host(:not([small], [embedded])) .layout sb-desk ~ .main > :is(sb-stage, sb-diagram, sb-beside) {
      min-height: 280px;
    }
    :host(:not([small], [embedded])) sb-desk ~ .main > .say {
      flex: none;
    }
    :host(:not([small], [embedded])) sb-claims {
      max-height: none;
    }
    .challenge {
      grid-area: 2 / 3 / 4 / 4;
      border-left: 1px solid var(--line);
    }
    /* What the user has asked for takes the place of the challenge for a while. */
    .layout:has(> .side) > .challenge {
      visibility: hidden;
    }
  }
  @container (max-width: 1000px) {
    .to-code {
      display: inline-flex;
    }
    :host(:not([embedded])) sb-desk {
      order: 2;
      flex: none;
      height: 75dvh;
      border-top: 1px solid var(--line);
    }
    :host(:not([embedded])) sb-claims {
      max-height: none;
      margin: 8px 12px 12px;
    }
    .challenge {
      order: 1;
      border-top: 1px solid var(--line);
    }
    :host(:not([embedded])) .layout:has(sb-desk) sb-stage {
      height: clamp(300px, 80cqw, 440px);
    }
  }
  @container (max-width: 760px) {
    header.bench :is(.home, .icon) {
      display: none;
    }
    header.bench > :is(button, select) {
      flex: auto;
    }
    .chosen > :first-child {
      max-width: 14ch;
    }
    :host(:not([embedded])) .layout:has(sb-desk) .say {
      min-height: 124px;
    }
    :host(:not([embedded])) .layout:has(sb-desk) .say h1 {
      font-size: 16px;
    }
    :host(:not([embedded])) .layout:has(sb-desk) .scenes {
      order: 1;
      align-self: start;
      margin: 0 12px 12px;
    }
    :host(:not([small], [embedded])) .layout:has(header.bench) footer {
      flex-wrap: wrap;
      padding: 6px 0 0 10px;
    }
    :host(:not([small], [embedded])) .layout:has(header.bench) sb-timeline {
      flex-basis: 100%;
    }
  }

  /* In the page of an author the editor stands left of all else, and above the controls in one column. */
  :host([embedded]) sb-claims {
    margin: 0 10px 10px;
    padding: 8px 12px;
  }
  @container (min-width: 621px) {
    :host([embedded]) .layout.layout:has(> sb-desk) {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    }
    :host([embedded]) sb-desk {
      grid-area: 1 / 1 / 3 / 2;
      border-right: 1px solid var(--line);
    }
    :host([embedded]) sb-desk ~ .main {
      grid-column: 2;
    }
    :host([embedded]) .layout:has(> sb-desk):has(> :is(.side, sb-narrator)) > sb-desk {
      grid-row: 1;
    }
    :host([embedded]) .layout.layout > sb-desk ~ :is(.side, sb-narrator) {
      grid-area: 2 / 1 / 3 / 2;
      width: auto;
      border-width: 1px 1px 0 0;
      border-style: solid;
      border-color: var(--line);
      z-index: 1;
    }
  }
  @container (max-width: 620px) {
    :host([embedded]) sb-desk {
      order: 2;
      flex: none;
      height: 320px;
      border-top: 1px solid var(--line);
    }
    :host([embedded]) .layout.layout:has(sb-desk, sb-claims) .main {
      position: static;
      height: auto;
    }
    :host([embedded]) .layout:has(sb-desk, sb-claims) sb-stage {
      min-height: 220px;
    }
    :host([embedded]) sb-claims {
      max-height: none;
    }
  }
`;
