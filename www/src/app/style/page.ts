// The frame: the navigation stays at the top, and the place fills the rest of the window.

import { css } from "lit";

export const pageStyle = css`
  :host {
    display: flex;
    flex-direction: column;
    height: 100dvh;
  }
  main {
    flex: 1;
    min-height: 0;
    position: relative;
  }
  main:focus-visible {
    outline: none;
  }
  main.full {
    display: flex;
    flex-direction: column;
    overflow: auto;
  }
  main.full > * {
    flex: 1 0 auto;
  }
  main.full > :is(sb-server-logs, sb-histories) {
    flex: 1 1 0;
    min-height: 0;
  }
`;
