// The look of the list of waiting messages.

import { css } from "lit";

export const messagesStyle = css`
  .top,
  .line {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .top {
    padding-block: 2px;
  }
  h2 {
    flex: 1;
    margin: 0;
  }
  .empty {
    margin: 4px 0 0;
    padding: 8px 12px;
    font-size: 12px;
  }
  .card {
    margin-top: 4px;
    padding: 2px 6px;
    border: 1px solid var(--line);
    border-radius: 10px;
  }
  .client .moves {
    flex-wrap: wrap;
    justify-content: end;
  }
  .card.client {
    display: grid;
    gap: 4px;
    padding-block: 4px;
    background: var(--ground);
  }
  .small .line button.fold {
    flex: 1;
    min-width: 0;
    padding-inline: 0;
    border: 0;
    background: none;
  }
  .about {
    flex: 1;
    display: grid;
    font-size: 13px;
    line-height: 16px;
    text-align: left;
  }
  small {
    overflow: hidden;
    color: var(--soft);
    font-size: 11px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .tally {
    padding-inline: 6px;
    border-radius: 8px;
    background: var(--recessed);
    font-size: 11px;
    font-weight: 400;
  }
  .message {
    display: grid;
    gap: 2px;
    padding: 4px 0 4px 12px;
    border-top: 1px solid var(--line);
    font-size: 12px;
    overflow-wrap: anywhere;
  }
  /* As in the picture, a message has the colour of its term, and a reply is hollow. */
  i {
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-inline: -12px 4px;
    border: 1.5px solid var(--edge);
    border-radius: 2px;
  }
  i:not(.reply) {
    background: var(--fill);
  }
  .arguments {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    color: var(--soft);
    font-size: 11px;
  }
  .more {
    width: 100%;
    margin-block: 4px;
  }
`;
