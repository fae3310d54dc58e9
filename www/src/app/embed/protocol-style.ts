// The layout of a protocol in a column of text. Code needs the whole width there, so the editor stands below the stage, and they share the height.

import { css } from "lit";

export const protocolStyle = css`
  @container (max-width: 899px) {
    :host([embedded]) .layout.layout:has(> sb-desk) {
      display: flex;
      flex-direction: column;
    }
    :host([embedded]) .layout.layout:has(> sb-desk) > .main {
      flex: 1 0 auto;
      min-height: var(--stage, auto);
    }
    :host([embedded]) .layout.layout:has(> sb-desk) sb-stage {
      flex: 1 0 210px;
      min-height: 210px;
    }
    /* A counterexample is listed in full, and pushes the editor down. */
    :host([embedded]) .layout.layout:has(> sb-desk) sb-claims {
      max-height: none;
    }
    :host([embedded]) .layout.layout > sb-desk ~ :is(.side, sb-narrator) {
      flex: none;
      order: 1;
      overflow: visible;
      border-right: 0;
    }
    :host([embedded]) .layout > sb-desk {
      flex: 2 0 var(--editor, 190px);
      order: 2;
      height: auto;
      border-top: 1px solid var(--line);
      border-right: 0;
    }
    :host([embedded]) .layout > sb-desk ~ footer {
      flex: none;
      order: 3;
    }
    :host([embedded]) .layout:has(> sb-desk) > header {
      flex: none;
      order: 4;
      position: sticky;
      bottom: 0;
    }
    /* The open menu of faults fills the element, and not the bar. */
    :host([embedded]) .layout:has(> sb-desk) > header:has([aria-haspopup][aria-expanded="true"]) {
      position: static;
    }
  }
  /* On a phone the editor is reached by scrolling anyway. */
  @container (max-width: 480px) {
    :host([embedded]) .layout > sb-desk {
      flex-basis: 360px;
    }
  }
`;
