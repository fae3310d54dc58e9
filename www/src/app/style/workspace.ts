// The one layout: the column on the left, and the picture beside it, with time below it. In a narrow window the picture
// is above the column, and only the column scrolls.

import { css } from "lit";

export const workspaceStyle = css`
  :host {
    height: 100%;
  }
  .root.root {
    height: 100%;
    outline: none;
  }
  .root:has(> .resume-bar) {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .resume-bar {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 4px 12px;
    border-top: 1px solid var(--line);
    background: color-mix(in oklab, var(--accent) 9%, var(--card));
    font-size: 13px;
  }
  .resume-bar span {
    flex: 1;
  }
  .layout.presented {
    position: fixed;
    inset: 0;
    /* Above the top bar, which stays if the browser refuses full screen. */
    z-index: 30;
    background: var(--ground);
  }
  sb-screen:not(:defined) {
    visibility: hidden;
  }
  .announcements {
    top: 0;
  }
  .layout {
    --column: 340px;
    display: grid;
    grid-template: "side main" minmax(0, 1fr) "side time" auto / auto minmax(0, 1fr);
    height: 100%;
  }
  .layout:has(sb-labs) {
    --column: clamp(340px, 37cqw, 520px);
  }
  /* These are about the run, which is not shown. */
  .layout:has(sb-failed-test) .dock {
    display: none;
  }
  .layout.with-story {
    --column: 400px;
  }
  .main {
    grid-area: main;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    position: relative;
  }
  sb-headline:not(:defined) {
    visibility: hidden;
  }
  .picture-links {
    display: flex;
    margin: -4px 0 0 16px;
    padding: 2px;
    border-radius: 8px;
    background: color-mix(in oklab, var(--ink) 7%, var(--ground));
  }
  .picture-links a {
    display: grid;
    place-content: center;
    min-height: 24px;
    padding: 0 8px;
    border-radius: 6px;
    font-size: 12px;
    color: color-mix(in oklab, var(--soft), var(--ink) 25%);
    text-decoration: none;
  }
  .picture-links a:hover {
    color: var(--ink);
  }
  .picture-links a[aria-current] {
    color: var(--ink);
    background: var(--card);
    box-shadow: 0 0 0 1px var(--line);
  }
  /* A phone has no room for the row of links. The list is as high as a finger needs, but takes room from one line only. */
  .picture-choice {
    display: none;
    position: relative;
    z-index: 1;
    height: 44px;
    margin: -4px -8px 0 0;
    padding: 4px 16px 16px 6px;
    border: 0;
    /* The browser would draw its arrow in the middle of the height. */
    appearance: none;
    background: conic-gradient(from -45deg at 50% 100%, currentColor 90deg, transparent 0) right 6px top 13px / 8px 4px no-repeat;
    color: var(--accent);
    outline-offset: -2px;
    font-size: 12px;
    field-sizing: content;
  }
  .picture {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .picture > * {
    flex: 1;
    min-height: 0;
  }
  footer {
    grid-area: time;
    display: flex;
    flex-direction: column;
    min-width: 0;
    border-top: 1px solid var(--line);
    background: var(--card);
  }

  /* Play stays at the bottom, however tall the timeline is. */
  :host(:not([embedded], [home])) footer {
    flex-direction: column-reverse;
    padding-block: 2px;
  }
  footer:has([remembers]:not([unfolded])) {
    --jumps: none;
  }
  .quiet > .main {
    padding-bottom: 8px;
  }
  .quiet > footer {
    display: none;
  }
  :host([home]) .layout {
    --column: clamp(380px, 42cqw, 600px);
    grid-template-areas: "side main" "time time";
  }
  :host([home]) .picture {
    margin: 24px 24px 0 0;
  }

  @container (max-width: 1100px) {
    .layout {
      --column: 310px;
    }
    .layout.with-story {
      --column: 350px;
    }
  }
  @container (max-width: 820px) {
    .layout {
      grid-template: "main" minmax(0, 62fr) "side" minmax(0, 38fr) "time" auto / minmax(0, 1fr);
    }
    /* The side takes its share of the height, or more if its rows need that. If even that is too little, the whole layout scrolls. */
    .layout:where(:has(.column > .tools)) {
      --side-share: 38fr;
      grid-template-rows: minmax(38dvh, 62fr) minmax(min-content, var(--side-share)) auto;
      overflow: hidden auto;
    }
    .layout:has(sb-run-bar[folds]) {
      --side-share: 58fr;
    }
    /* A folded form leaves the picture all the room that it can. */
    .layout:has(sb-run-bar[folded]):not(:has(.detail, sb-inspector), .by-hand) {
      --side-share: 0fr;
    }
    /* In free play the picture has half of the screen. The tools follow it, and scroll with it. A panel or a notice takes room from it. */
    .layout.free:not(:has(.detail, sb-inspector, .notice, [unfolded])) {
      grid-template-rows: max-content minmax(max-content, 1fr) max-content;

      /* The height of the footer, which must not hide a tool that gets the focus. */
      &:has(> .side:focus-within) {
        scroll-padding-bottom: 100px;
      }
      &:has(> .side:focus-within):has(.reason-row) {
        scroll-padding-bottom: 220px;
      }
      .picture {
        flex: none;
        height: 50dvh;
      }
      .side > .column {
        flex: 1 0 auto;
        overflow: visible;
      }
      > footer {
        position: sticky;
        z-index: 2;
        bottom: 0;
      }
    }
    /* The course's tests take the whole screen, until the visitor opens one as a run. */
    :host(:not([embedded])) .layout:has(sb-labs[listing]):not(:has(sb-failed-test)) {
      grid-template: "side" minmax(0, 1fr) / minmax(0, 1fr);

      > :not(.side) {
        display: none;
      }
    }
    /* A lesson needs more room for its words. */
    .layout.with-story {
      grid-template-rows: calc(44% + 50px) minmax(0, 1fr) auto;
    }
    .layout.quiet {
      grid-template-rows: 48% minmax(0, 1fr) 0;
    }
    .layout.demonstrated:not(:has(.side)) {
      grid-template-rows: minmax(0, 1fr) 0 0;
    }
    .picture-links {
      display: none;
    }
    .picture-choice {
      display: block;
    }
    :host([home]) .layout {
      grid-template: "side" auto "main" minmax(240px, 1fr) "time" auto / minmax(0, 1fr);
      overflow: auto;
    }
    :host([home]) .picture {
      margin: 0;
    }
  }
`;
