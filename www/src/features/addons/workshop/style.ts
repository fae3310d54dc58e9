// The layout while the nodes run a protocol: the column is wide and holds the editor, and the properties stand below
// the stage.

import { css } from "lit";

export const layoutStyle = css`
  .layout.layout.layout:has(sb-editor-pane) {
    --column: 46cqw;
  }
  .dialogs {
    position: absolute;
  }
  .bench {
    gap: 6px;
    min-height: 44px;
    padding: 6px 12px;
    border-bottom: 1px solid var(--line);
  }
  .bench .space {
    flex: 1;
  }
  /* The bar names the protocol, so the head of the column is needed only for its button. */
  .column:has(.bench) > .head:not(:has(button)) {
    display: none;
  }
  .column > .panes {
    flex: 1 0 auto;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .panes > sb-editor-pane {
    min-height: 320px;
  }
  .challenge {
    position: relative;
    border-bottom: 1px solid var(--line);
  }
  .column > sb-properties {
    max-height: none;
    margin: 0;
    border-width: 0 0 1px;
    border-radius: 0;
  }
  @container (max-width: 820px) {
    .bench .space {
      display: none;
    }
    .bench > * {
      flex: auto;
    }
  }
  @container (min-width: 1101px) {
    /* A long title is cut, so that the bar keeps one line. */
    .bench > .chosen {
      flex: 100 1 80px;
      min-width: 0;
      max-width: max-content;
    }
    /* The task stays in sight beside the editor. */
    .layout.layout.layout:has(.panes > .challenge) {
      --column: 64cqw;
    }
    .column > .panes {
      flex-basis: 320px;
      min-height: 0;
      grid-template-rows: minmax(0, 1fr);
    }
    .column > .panes:has(.challenge) {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
    .panes > .challenge {
      overflow: auto;
      border-right: 1px solid var(--line);
      border-bottom: 0;
    }
  }
  .chosen {
    font-weight: 600;
  }
  .chosen > :first-child {
    max-width: 22ch;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .column > sb-editor-pane {
    flex: 1 0 320px;
  }
  sb-properties {
    flex: none;
    max-height: 42%;
    margin: 0 16px;
  }
  /* In a low window the card scrolls, so that the cluster stays readable. */
  :host(:not([embedded])) .main > sb-properties {
    max-height: clamp(var(--least, 124px), 100% - 400px, 42%);
  }
  sb-properties.tall {
    --least: 144px;
  }
  sb-two-protocols {
    flex: 1;
    min-height: 0;
    margin-top: 12px;
  }
  .main:has(> sb-two-protocols) > :not(sb-two-protocols) {
    display: none !important;
  }
  /* Two runs need the space, and each says whether its properties hold. */
  .layout:has(sb-comparison) sb-properties {
    display: none;
  }
  :host([embedded]) sb-properties {
    margin: 0 8px 8px;
    padding: 8px 12px;
  }
  @container (max-width: 820px) {
    /* Code needs the whole width of a column of text. */
    :host([embedded]) .layout.layout.layout:has(sb-editor-pane) {
      --column: 100%;
      grid-template: "main" minmax(0, 3fr) "side" minmax(0, 2fr) "time" auto / minmax(0, 1fr);
    }
    :host([embedded]) .column > sb-editor-pane {
      flex-basis: var(--editor, 190px);
    }
  }
`;
