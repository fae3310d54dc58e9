// The style of a server's row. sizes.ts sets the lengths, and the classes of `.picture` name the density.

import { css } from "lit";

export const rowStyle = css`
  .titles,
  .server-row {
    display: grid;
    grid-template:
      "server snapshot earlier log later machine" minmax(0, 1fr) / var(--server) var(--snapshot) var(--margin) var(--log) var(--margin)
      calc(var(--store) + var(--table));
    margin-left: var(--gutter);
  }
  .server-row {
    height: calc(var(--row) - var(--rowGap));
    margin-bottom: var(--rowGap);
    align-items: center;
    border: 1px solid var(--line);
    border-radius: min(12px, var(--row) / 5);
    background: var(--card);
  }
  .stacked .server-row {
    grid-template-rows: minmax(0, 1fr) auto;
    grid-template-areas: "server snapshot earlier log later ." "server machine machine machine machine .";
  }
  .server-row.leads {
    border-color: var(--edge);
    box-shadow: 0 0 0 0.5px var(--edge);
  }
  .server-row.away {
    background: var(--sunk);
  }

  .server {
    grid-area: server;
    position: relative;
    align-self: stretch;
    margin-block: -1px;
    border-radius: inherit;
  }
  .server[aria-pressed="true"] {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .server svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  .server circle {
    fill: var(--fill);
    stroke: var(--edge);
    stroke-width: 1.5;
  }
  .server :is(text, path) {
    fill: var(--on);
    font-weight: 700;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .server.leader circle {
    stroke: var(--ink);
    stroke-width: min(3px, var(--radius) / 5);
  }
  .server.candidate circle {
    stroke: var(--ink);
    stroke-dasharray: 4 3;
  }
  .server:is(.paused, .spare, .joining) circle {
    fill-opacity: 0.3;
  }
  .server.down circle {
    fill: var(--card);
    stroke: var(--hold);
    stroke-dasharray: 2 3;
  }
  .server:is(.down, .paused, .spare, .joining) text {
    fill: var(--ink);
  }
  .words {
    position: absolute;
    display: grid;
    font-size: 10.5px;
    line-height: 12px;
    color: var(--soft);
    white-space: nowrap;
    pointer-events: none;
  }
  .words b {
    font-weight: 400;
  }
  .words b.hold,
  .leader .words b {
    font-weight: 600;
  }
  .leader .words b:not(.hold) {
    color: var(--ink);
  }
  .words-below .words {
    inset: calc(var(--centreY) + var(--radius) + 4px) 0 auto;
    justify-items: center;
  }
  .words-beside .words {
    inset: 0 0 0 calc(2 * var(--radius) + 15px);
    align-content: center;
  }
  .phone .words {
    font-size: 9.5px;
    line-height: 11px;
  }

  .log {
    grid-area: log;
    display: grid;
    grid-template-columns: var(--columns);
  }
  .beyond {
    grid-area: earlier;
    text-align: center;
    color: var(--soft);
  }
  .beyond.later {
    grid-area: later;
  }
  .behind {
    grid-column: 1 / -1;
    align-self: center;
    padding-left: 4px;
    color: var(--soft);
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .snapshot {
    grid-area: snapshot;
  }
  .slot,
  .snapshot {
    min-width: 0;
    padding: 2px;
    border-radius: 6px;
  }
  .card:not(.phone) :is(.slot, .snapshot) {
    padding: 3px 3px 1px;
    border-radius: 9px;
  }
  .card .slot {
    margin-inline: 1px;
  }
  .picture .snapshot {
    padding-right: 0;
  }
  .slot.lit {
    background: var(--lit);
  }
  .picture:not(.card) .slot.lit .entry {
    box-shadow: 0 0 0 1px var(--lit), 0 0 0 2px var(--hold);
  }
  .entry,
  .vacant,
  .folded,
  .block {
    height: var(--entry);
    border-radius: min(7px, var(--entry) / 4);
  }
  .card .slot:not([role]) {
    align-self: start;
  }
  .card .log {
    min-height: calc(var(--entry) + 19px);
  }
  .phone.card .log {
    min-height: calc(var(--entry) + 15px);
  }
  .vacant {
    background: color-mix(in oklab, var(--line), transparent 72%);
  }
  .entry {
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 0 3px;
    border: 1.5px solid var(--edge);
    background: var(--fill);
    color: var(--on);
    font-size: 11px;
    white-space: nowrap;
  }
  .entry span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .entry .request {
    flex: none;
    max-width: 100%;
    font-size: 10px;
  }
  .narrow .entry {
    justify-content: center;
    padding: 0 1px;
    font-size: 10px;
  }
  .card .entry {
    flex-direction: column;
    align-items: stretch;
    justify-content: center;
    gap: 0;
    padding: 0 2px 0 4px;
    line-height: 12.5px;
  }
  .phone.card .entry {
    padding: 0 3px;
    font-size: 10.5px;
  }
  .card.tall .entry {
    gap: calc((var(--entry) - 42px) / 4);
    font-size: 11.5px;
  }
  .card.tall .entry .command {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .entry.open {
    border-style: dashed;
    background: color-mix(in oklab, var(--fill) 12%, var(--card));
    color: var(--ink);
  }
  /* Without a caption, a line below an entry says that it is applied. */
  .picture:not(.card) .entry.applied {
    border-bottom-color: var(--ink);
  }
  .card .duplicate .command {
    text-decoration: line-through;
    text-decoration-thickness: 1px;
  }
  .picture:not(.card) .duplicate .entry {
    justify-content: center;
    padding: 0;
    background: var(--card);
    color: var(--hold);
    font-size: 10px;
    font-weight: 600;
    letter-spacing: -0.04em;
  }
  .caption {
    height: 15px;
    font-size: 10.5px;
    line-height: 15px;
    text-align: center;
    color: var(--soft);
    white-space: nowrap;
  }
  .phone .caption {
    height: 11px;
    font-size: 9.5px;
    line-height: 12px;
  }
  .lit .caption {
    color: var(--ink);
  }
  .duplicate .caption {
    color: var(--hold);
    font-weight: 600;
    letter-spacing: -0.03em;
  }

  .block {
    display: grid;
    place-content: center;
    justify-items: center;
    border: 1px solid var(--faint);
    background: var(--sunk);
    font-size: 10.5px;
    white-space: nowrap;
    /* The edges of the folded entries. */
    box-shadow:
      2px 0 0 -1px var(--card),
      3px 0 0 -1px var(--faint),
      6px 0 0 -3px var(--card),
      7px 0 0 -3px var(--faint);
    animation: arrive 0.9s ease-out;
  }
  .block.installed {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--card);
  }
  .block.none {
    border-color: transparent;
    background: none;
    box-shadow: none;
    color: var(--soft);
    animation: none;
    text-align: center;
  }
  .card .block.none {
    white-space: normal;
  }
  .phone .block {
    font-size: 10px;
  }
  .phone:not(.card) .block.none {
    font-size: 9px;
    line-height: 1;
    white-space: normal;
  }
  .offer {
    color: var(--accent);
  }
  .snapshot:not(.prominent, :hover, :focus) .offer,
  .snapshot:is(.prominent, :hover, :focus) .instead {
    display: none;
  }
  .snapshot:hover .offer {
    text-decoration: underline;
  }
  .folded {
    margin-inline: -4px;
    border-radius: 0;
    background: repeating-linear-gradient(90deg, var(--faint) 0 1px, transparent 1px 5px) center / 100% 30% no-repeat;
    animation: fold 0.6s ease-out;
  }
  @keyframes arrive {
    from {
      outline: 6px solid var(--lit);
    }
    to {
      outline: 0 solid var(--lit);
    }
  }
  @keyframes fold {
    from {
      background-size: 100% 100%;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .block,
    .folded {
      animation: none;
    }
  }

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
    grid-auto-columns: minmax(0, 1fr);
    padding-bottom: 1px;
  }
  .store,
  .table {
    display: flex;
    flex-direction: column;
    justify-content: center;
    min-width: 0;
    height: calc(100% - 10px);
    padding: 0 3px;
    border-radius: 7px;
    background: var(--ground);
    font: 11.5px / var(--lineHeight) var(--mono);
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
    font-size: 10.5px;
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
    padding: 0 3px;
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
    background: color-mix(in oklab, var(--lit), transparent 50%);
  }
  .item.followed,
  .item.duplicate {
    background: var(--lit);
    color: var(--ink);
  }
  .one-line .item:is(.followed, .duplicate) {
    flex-shrink: 0.1;
  }
  .item.duplicate {
    box-shadow: inset 0 0 0 1px var(--hold);
  }
  .name,
  .rest,
  .found {
    flex: none;
    padding: 0 3px;
    font: 10.5px / var(--lineHeight) system-ui, sans-serif;
    color: var(--soft);
  }
  .found {
    color: var(--hold);
    font-weight: 600;
  }
  .name {
    display: none;
    font-weight: 600;
    font-size: 9.5px;
  }
  .stacked .name {
    display: block;
  }
`;
