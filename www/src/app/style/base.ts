// What the frame and a workspace share, because an embedded workspace has no frame: the font, the theme, and how a
// notice looks.

import { css, unsafeCSS } from "lit";
import { MONO } from "../../ui/style/fonts.js";

export const baseStyle = css`
  :host {
    --mono: ${unsafeCSS(MONO)};
    /* The smallest size of a control: a finger needs 44 pixels, a mouse has no minimum. */
    --touch: 0px;
    position: relative;
    background: var(--ground);
    color: var(--ink);
    font: 14px/1.45 system-ui, -apple-system, "Segoe UI", "Noto Sans", "DejaVu Sans", sans-serif;
    outline: none;
  }
  :host([theme="light"]) {
    color-scheme: light;
  }
  :host([theme="dark"]) {
    color-scheme: dark;
  }
  .starting {
    flex: 1;
    display: grid;
    place-content: center;
    color: var(--soft);
  }
  .starting[role="alert"] {
    gap: 8px;
    max-width: 480px;
    overflow-wrap: anywhere;
    margin: auto;
    padding: 16px;
  }
  .starting b {
    color: var(--ink);
    font-size: 16px;
  }
  .messages {
    flex: none;
    max-height: 30dvh;
    overflow: auto;
  }
  .notice,
  .busy {
    padding: 8px 12px 8px 16px;
    border-top: 1px solid var(--line);
    background: var(--card);
  }
  .notice {
    --kind: var(--accent);
    display: flex;
    gap: 8px;
    align-items: start;
    background: color-mix(in oklab, var(--kind) 9%, var(--card));
    box-shadow: inset 4px 0 var(--kind);
  }
  .notice.error {
    --kind: var(--warn);
  }
  .notice p {
    flex: 1;
    margin: 0;
    align-self: center;
    font-size: 13px;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  @container (max-width: 820px) {
    :host {
      --touch: 44px;
    }
  }
`;
