// The box with the reason for the headline. It does not scroll with the column, and its content does not change its height.

import { css } from "lit";

export const reasonStyle = css`
  .reason-row {
    --height: clamp(172px, 24dvh, 220px);
    flex: none;
    display: flex;
    flex-direction: column;
    height: var(--height);
    padding: 2px 12px 4px;
    border-top: 1px solid var(--line);
    background: var(--ground);
    overflow: hidden auto;
    scrollbar-width: thin;
    outline-offset: -2px;
    position: relative;
  }
  .reason-row:has([expanded]) {
    height: auto;
    min-height: var(--height);
    max-height: 55dvh;
  }
  /* An explanation that the user has opened in the column takes the room of this one, until the next move. */
  .layout:has(.column sb-explained-steps[expanded]) .reason-row {
    display: none;
  }
  .reason-row > sb-explained-steps {
    flex: none;
    margin: 0;
    padding: 0;
    border: 0;
    background: none;
  }
  /* The explanation learns from this limit how many checks it has room for. */
  .reason-row > :not([expanded]) {
    max-height: 100%;
  }
  .reason-row p {
    margin: 4px 0;
    color: var(--soft);
    font-size: 12px;
  }
  .reason-row .vacant {
    margin: auto;
    text-align: center;
  }
  sb-explained-steps:defined:not([hidden]) + .vacant,
  .vacant:has(+ p) {
    display: none;
  }
  /* In a low window the box must not push Step out of sight. The tools scroll behind it instead. */
  footer:has(> .reason-row) {
    position: sticky;
    z-index: 2;
    bottom: 0;
  }
  footer > .reason-row {
    --height: 120px;
    margin-top: -2px;
    border-top: 0;
    border-bottom: 1px solid var(--line);
  }
  footer sb-explained-steps,
  :host([embedded]) .reason-row > sb-explained-steps {
    --title-padding: 1px;
    font-size: 12px;
    line-height: 14px;
  }
`;
