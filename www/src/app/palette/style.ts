import { css } from "lit";
import { dialogBox } from "../../ui/style/dialog.js";

export const paletteStyle = css`
  ${dialogBox}
  dialog {
    width: min(640px, 100vw - 16px);
    max-width: none;
    max-height: min(540px, 80dvh);
    margin-top: min(11dvh, 96px);
    overflow: hidden;
  }
  dialog[open] {
    display: flex;
    flex-direction: column;
  }
  .query {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 4px 8px 4px 16px;
    border-bottom: 1px solid var(--line);
  }
  .query svg {
    flex: none;
    color: var(--soft);
  }
  /* The field has the focus all the time, and its caret shows that. */
  .query input {
    flex: 1;
    min-width: 0;
    min-height: 46px;
    padding: 0;
    border: 0;
    outline: none;
    font-size: 16px;
  }
  .query button {
    border-color: transparent;
    color: var(--soft);
  }
  [role="listbox"] {
    overflow: auto;
    overscroll-behavior: contain;
    padding: 0 8px 8px;
    scroll-padding: 34px 0 8px;
  }
  .group {
    padding: 12px 8px 4px;
    font-size: 11px;
    font-weight: 600;
    letter-spacing: 0.04em;
    text-transform: uppercase;
    color: var(--soft);
  }
  [role="option"] {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: max(34px, var(--touch));
    padding: 4px 8px;
    border-radius: 8px;
    cursor: pointer;
  }
  [aria-selected="true"] {
    background: var(--recessed);
    box-shadow: inset 3px 0 0 var(--accent);
  }
  .text {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
    color: var(--soft);
    font-size: 13px;
  }
  .text b {
    margin-right: 6px;
    color: var(--ink);
    font-size: 14px;
    font-weight: 500;
  }
  .note {
    flex: none;
    font-size: 12px;
  }
  .partial {
    margin: 0;
    padding: 8px 16px 0;
  }
  .nothing {
    padding: 24px 16px 16px;
    text-align: center;
    overflow-wrap: anywhere;
  }
  .nothing .row {
    justify-content: center;
  }
  .foot {
    display: flex;
    flex: none;
    gap: 12px;
    margin: 0;
    padding: 8px 16px;
    border-top: 1px solid var(--line);
  }
  .foot [role="status"] {
    flex: 1;
    text-align: right;
  }
  @media (max-width: 620px) {
    dialog {
      margin-top: 8px;
    }
    .text b {
      display: block;
      white-space: normal;
    }
    .keys {
      display: none;
    }
  }
  @media (forced-colors: active) {
    [aria-selected="true"] {
      outline: 2px solid;
    }
  }
`;
