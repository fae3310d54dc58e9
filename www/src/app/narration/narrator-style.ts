// The layout of a story's card.

import { css } from "lit";

export const narratorStyle = css`
  :host {
    padding: 8px 16px 12px;
  }
  :host([embedded]) {
    --choice-height: 30px;
    --choice-gap: 4px;
    padding: 8px 12px 8px;
  }
  :host([embedded]) h2 {
    font-size: 14px;
    margin-bottom: 4px;
  }
  :host([embedded]) progress,
  :host([embedded]) .words p {
    margin-bottom: 6px;
  }
  :host([embedded][asks]) .words p {
    font-size: 13px;
    line-height: 1.35;
  }
  header {
    display: flex;
    align-items: center;
    gap: 2px 8px;
    min-height: 30px;
    font-size: 12px;
    color: var(--soft);
  }
  header span {
    flex: 1;
    min-width: 0;
    text-align: center;
  }
  a {
    color: var(--accent);
  }
  header > a {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    min-width: max(24px, var(--touch));
    min-height: max(24px, var(--touch));
    border-radius: 6px;
    text-decoration: none;
    white-space: nowrap;
  }
  header > a:hover {
    background: var(--recessed);
  }
  header button.link {
    display: inline-flex;
    align-items: center;
    min-height: max(24px, var(--touch));
    white-space: nowrap;
  }
  header button.link.restart {
    justify-content: center;
    min-width: max(24px, var(--touch));
    font-size: 16px;
    text-decoration: none;
  }
  header button.link.restart:disabled {
    visibility: hidden;
  }
  h2 {
    font-size: 16px;
    line-height: 1.3;
    color: var(--ink);
    margin: 0 0 6px;
    scroll-margin-top: 4px;
  }
  progress {
    display: block;
    height: 3px;
    margin-bottom: 8px;
    scroll-margin-top: 4px;
  }
  .words p,
  sb-answer,
  .take {
    font-size: 14px;
    line-height: 1.45;
    margin: 0 0 8px;
  }
  p.take {
    margin-top: 12px;
    padding: 8px 12px;
    border-radius: 8px;
    background: var(--recessed);
    font-weight: 600;
  }
  :host(:not([embedded])) sb-goal {
    --heading: 16px;
  }
  .try {
    margin: 12px 0;
  }
  sb-stepper.next-buttons {
    margin: 0;
  }
  sb-stepper > button.link {
    min-width: var(--touch);
    min-height: max(24px, var(--touch));
    font-size: 13px;
  }
`;
