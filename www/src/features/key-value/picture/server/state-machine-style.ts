// The style of a server's store and its session table.

import { css } from "lit";

export const stateMachineStyle = css`
  .machine {
    grid-area: machine;
    display: grid;
    grid-template-columns: var(--store) var(--table);
  }
  .server-row .machine {
    align-self: stretch;
    align-items: center;
  }
  .stacked .machine {
    grid-template-columns: none;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, auto);
    padding-bottom: 1px;
  }
  .store,
  .table {
    display: flex;
    flex-direction: column;
    justify-content: center;
    min-width: 0;
    height: calc(100% - 10px);
    padding: 0 2px;
    border-radius: 7px;
    background: var(--ground);
    font: 11px / var(--lineHeight) var(--mono);
    white-space: nowrap;
  }
  .picture:not(.one-line) .table {
    margin-left: 6px;
  }
  .one-line :is(.store, .table) {
    flex-direction: row;
    justify-content: start;
    gap: 2px;
    height: var(--lineHeight);
    padding: 0;
    background: none;
    font-size: 11px;
  }
  .phone :is(.store, .table) {
    font-size: 10px;
  }
  .store:hover {
    box-shadow: 0 0 0 1px var(--faint);
  }
  .on-disk {
    color: var(--soft);
  }
  .item {
    display: flex;
    gap: 4px;
    min-width: 0;
    padding: 0 2px;
    border-radius: 4px;
  }
  .with-rest {
    display: flex;
    justify-content: space-between;
    min-width: 0;
  }
  .with-rest .item {
    flex-grow: 1;
  }
  .item span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .item.changed {
    background: color-mix(in oklab, var(--highlight), transparent 50%);
  }
  .item.followed,
  .item.duplicate {
    background: var(--highlight);
    color: var(--ink);
  }
  /* The others give way first. With a factor below 1, a lone highlighted item would overflow. */
  .one-line .item:not(.followed, .duplicate) {
    flex-shrink: 10;
  }
  .item.duplicate {
    box-shadow: inset 0 0 0 1px var(--warn);
  }
  .name,
  .rest,
  .found {
    flex: none;
    padding: 0 2px;
    font: 10px / var(--lineHeight) system-ui, sans-serif;
    color: var(--soft);
  }
  .card:not(.phone) :is(.drawing, .table) > :is(.rest, .found) {
    font-size: 11px;
  }
  .with-rest .rest {
    padding: 0 0 0 2px;
    font-size: 10px;
  }
  .with-rest .badge {
    align-self: center;
    margin-left: 2px;
    padding: 0 2px;
    border: 1px solid var(--faint);
    border-radius: 7px;
    line-height: 11px;
  }
  .one-line .with-rest {
    flex: 1 1 auto;
  }
  .one-line .store {
    padding-right: 8px;
  }
  .phone.one-line .store {
    padding-right: 0;
  }
  .picture.stacked .table {
    padding-inline: 4px 2px;
  }
  .found {
    color: var(--warn);
    font-weight: 600;
  }
  .name {
    display: none;
    font-weight: 600;
    font-size: 10px;
  }
  .stacked .name {
    display: block;
  }
`;
