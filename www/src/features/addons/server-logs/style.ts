// The layout of the logs' view. On a wide screen the panels stand beside the picture and the lines, else below them.

import { css } from "lit";
import { tabs } from "../../../ui/style/tabs.js";

export const viewStyle = css`
  :host {
    display: grid;
    grid-template: minmax(0, 1fr) / clamp(380px, 30vw, 520px) minmax(0, 1fr);
  }
  .main {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .main.alone {
    grid-column: 1 / 3;
    overflow: auto;
  }
  .main > .empty {
    flex: 1;
    display: grid;
    place-content: center;
    margin: 0 24px 16px;
  }
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 4px 16px;
    padding: 12px 24px 8px;
  }
  .answer-text {
    display: contents;
    overflow-wrap: anywhere;
  }
  .answer-text h1 {
    flex: 1 1 320px;
    align-self: center;
  }
  h1 {
    font-size: 20px;
    line-height: 1.3;
    margin: 0 0 2px;
    font-weight: 600;
    letter-spacing: -0.01em;
    text-wrap: pretty;
  }
  .answer-text p {
    order: 1;
    flex-basis: 100%;
    margin: 0;
    color: var(--soft);
  }
  .answer-text a {
    color: var(--accent);
  }
  .answer-text select {
    max-width: min(320px, 100%);
  }
  sb-logs-picture {
    flex: 1;
    min-height: 0;
    padding-bottom: 0;
  }
  sb-log-lines {
    flex: none;
    height: clamp(160px, 29dvh, 340px);
  }
  .main > .empty + sb-log-lines {
    height: 50dvh;
  }
  .top + sb-log-lines {
    flex: auto;
  }
  .side {
    order: -1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-right: 1px solid var(--line);
    background: var(--card);
  }
  ${tabs}
  .tabs {
    padding: 8px 8px 0;
  }
  .tabs button {
    padding: 6px 8px 8px;
  }
  .panel {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .panel section {
    font-size: 13px;
  }
  code {
    font: 12px var(--mono);
  }
  .verdicts > li,
  section:has(+ .verdicts),
  .played {
    border-bottom: 1px solid var(--line);
  }
  .verdicts > li {
    padding: 12px 16px 4px;
    font-size: 13px;
    color: var(--ink);
    font-weight: 400;
  }
  .verdicts h2 {
    display: flex;
    gap: 8px;
    margin-bottom: 2px;
    font-size: 14px;
    color: var(--ink);
  }
  .verdicts h2 i {
    width: 12px;
    flex: none;
    font-style: normal;
  }
  .verdicts h2 b {
    margin-left: auto;
    font-size: 13px;
    font-weight: 600;
    white-space: nowrap;
  }
  .verdicts > li > :is(p, details) {
    margin: 0 0 8px calc(12px + 8px);
  }
  .finding {
    margin: 6px 0 8px;
    padding: 2px 0 2px 16px;
    border-left: 3px solid var(--warn);
  }
  .broken .finding {
    border-color: var(--broken);
  }
  .answer-text p b {
    color: var(--ink);
    font-weight: 600;
  }
  .caution {
    order: 2;
    flex-basis: 100%;
    margin: 0;
    color: var(--warn);
  }
  .panel > section {
    padding-block: 12px 8px;
  }
  .panel h2.warn {
    color: var(--warn);
  }
  .summary {
    font-size: 14px;
  }
  .safety .verdicts > li {
    padding-inline: 0;
    border: 0;
  }
  .timed {
    display: flex;
    align-items: baseline;
    gap: 8px;
    margin-bottom: 4px;
  }
  .timed button.link {
    flex: none;
  }
  .outage {
    margin-bottom: 8px;
    padding: 0 12px;
    border: 1px solid var(--line);
    border-left: 3px solid var(--warn);
    border-radius: 6px;
  }
  .outage > summary {
    padding: 6px 0;
    color: var(--ink);
    font-size: 13px;
  }
  .outage > summary span {
    color: var(--soft);
    white-space: nowrap;
  }
  .outage details {
    margin-bottom: 6px;
  }
  .outage h3 {
    margin: 12px 0 4px;
  }
  .basis {
    padding: 0 6px 1px;
    border: 1px solid var(--soft);
    border-radius: 9px;
    color: var(--soft);
    font-size: 11px;
    font-weight: 400;
    white-space: nowrap;
  }
  .basis.inferred {
    border-style: dashed;
  }
  :is(.finding, .outage) dl {
    font: inherit;
    gap: 4px 8px;
    margin-bottom: 6px;
  }
  :is(.finding, .outage) dd button.link {
    margin-right: 6px;
  }
  .finding b {
    font-weight: 600;
  }
  button.link.mono {
    font: 12px var(--mono);
  }
  button.link:focus-visible {
    outline: 2px solid var(--accent);
  }
  .event-list {
    padding: 8px;
  }
  .event-list button {
    width: 100%;
    justify-content: start;
    align-items: baseline;
    gap: 12px;
    border-color: transparent;
    text-align: left;
    white-space: normal;
  }
  .event-list .mono {
    flex: none;
  }
  .event-list button[aria-current="true"] {
    border-color: var(--accent);
  }
  .files li {
    margin-bottom: 8px;
  }
  form {
    gap: 8px;
  }
  .welcome {
    width: min(740px, 100%);
    margin: auto;
    padding: 16px;
  }
  .welcome h1 {
    font-size: 26px;
    margin-bottom: 6px;
    letter-spacing: -0.02em;
  }
  .welcome > p:not(.fine, .caution) {
    font-size: 16px;
    color: var(--soft);
  }
  .welcome .drop {
    margin: 16px 0 12px;
    padding: 24px 24px 12px;
    border: 2px dashed var(--faint);
    background: var(--card);
    text-align: center;
    font-size: 16px;
  }
  .welcome .drop .fine {
    margin-top: 12px;
    text-wrap: balance;
  }
  .welcome sb-draft-status[shown] {
    margin-bottom: 12px;
  }
  .welcome h2 {
    margin-top: 16px;
  }
  .examples {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(260px, 1fr));
    gap: 8px;
  }
  .examples button {
    display: grid;
    justify-content: start;
    gap: 0;
    padding: 8px 12px;
    text-align: left;
    white-space: normal;
  }
  .examples b {
    font-size: 14px;
  }
  .message {
    position: fixed;
    z-index: 20;
    right: 24px;
    bottom: 16px;
    display: flex;
    align-items: start;
    gap: 12px;
    max-width: min(560px, calc(100vw - 24px));
    max-height: 50dvh;
    overflow: auto;
    padding: 8px 8px 8px 16px;
    background: var(--card);
    border: 1px solid var(--line);
    border-left: 4px solid var(--accent);
    border-radius: 10px;
    box-shadow: 0 12px 40px rgb(0 0 0 / 0.22);
    overflow-wrap: anywhere;
  }
  .message.going {
    display: grid;
    align-items: center;
    gap: 6px 8px;
    width: 420px;
    padding-bottom: 12px;
    /* Short work shows no progress. */
    animation: late 0s 300ms backwards;
  }
  @keyframes late {
    from {
      opacity: 0;
    }
  }
  .message.error {
    border-left-color: var(--warn);
  }
  .message p {
    margin: 4px 0;
  }
  @container (max-width: 820px) {
    :host {
      display: flex;
      flex-direction: column;
      overflow: auto;
    }
    .main {
      flex: none;
    }
    .top {
      padding-inline: 12px;
    }
    .answer-text p {
      order: 0;
    }
    sb-logs-picture {
      flex: none;
    }
    sb-log-lines {
      height: 240px;
    }
    /* The kinds of line come at once. */
    .main > .empty,
    .main > .empty + sb-log-lines {
      display: none;
    }
    .side {
      flex: 1 0 auto;
      order: 1;
      border-right: 0;
      border-top: 1px solid var(--line);
    }
    .panel {
      flex: none;
      min-height: 420px;
      overflow: visible;
    }
  }
  @container (max-width: 820px) {
    h1 {
      font-size: 16px;
    }
    .welcome h1 {
      font-size: 20px;
    }
    .message {
      right: 12px;
    }
  }
`;
