// The logs of both runs, entry by entry: for each server a line of this run above one of the other.

import { css, html } from "lit";
import { shorthand } from "../../../model/command-words.js";
import { WINDOW } from "../../../model/log-window.js";
import { nameIn, type View } from "../../../model/view.js";
import { logCell, logCellStyle } from "../../../ui/log-cell.js";
import { type Cell, compareLogs } from "./differences.js";

const SIGNS = { same: "", differs: "≠", missing: "∅", saved: "", none: "" } as const;
const WORDS = { same: "", differs: "differs", missing: "missing", saved: "in a snapshot", none: "" } as const;

const COLUMNS = 4;
const ROOM = { width: 54, height: 17, type: { command: 10, term: 10 } } as const;

/** Draws a table that compares the last log entries of this run (`here`) and the other (`there`). */
export function drawLogs(here: View, there: View) {
  const longest = Math.max(here.logs.longest, there.logs.longest);
  if (longest === 0) return html`<p class="soft quiet">Every log is empty in both runs.</p>`;
  // A view has only `WINDOW` entries of each log, from the index `logs.from` on. The table shows the last ones that
  // both views have.
  const from = Math.max(here.logs.from, there.logs.from);
  const last = Math.min(longest, from + WINDOW - 1);
  const first = Math.max(from, last - COLUMNS + 1);
  const count = last - first + 1;
  const compared = compareLogs(here.logs.rows, there.logs.rows, first, count);
  // Draws the log of the server `name` in one run as a table row. Only the first of a server's two rows shows the name.
  const drawRow = (
    name: string,
    run: string,
    cells: readonly Cell[],
    isFirst: boolean,
  ) => html`<tr class=${isFirst ? "first" : ""}>
    <th scope="row">${isFirst ? html`<b>${name}</b>` : html`<span class="hidden-text">${name}</span>`} <span>${run}</span></th>
    ${cells.map((cell) => drawCell(cell))}</tr>`;
  return html`<table>
    <caption>Logs of both runs</caption>
    <thead><tr><td></td>${Array.from({ length: count }, (_, i) => html`<th scope="col">${first + i}</th>`)}</tr></thead>
    <tbody>${compared.map((row) => {
      const name = nameIn(here.frame, row.server);
      return [drawRow(name, "this", row.here, true), drawRow(name, "other", row.there, false)];
    })}</tbody></table>`;
}

/** Draws one log entry as a table cell. */
function drawCell({ entry, committed, state }: Cell) {
  const words = [entry && !committed ? "not committed" : "", WORDS[state]].filter(Boolean).join(", ");
  const title = entry ? `term ${entry.term}: ${entry.text}${words && `, ${words}`}` : words;
  const sign = SIGNS[state];
  const remarks = sign ? [`${sign}${entry?.command ? shorthand(entry.command) : ""}`, sign] : undefined;
  return html`<td><span class="cell ${state}" title=${title}>${
    entry
      ? logCell({ ...entry, remarks, committed, mark: sign ? "highlight" : null }, ROOM)
      : html`<span aria-hidden="true">${sign}</span>`
  }<span class="hidden-text"> ${words}</span></span></td>`;
}

export const logsStyle = css`
  ${logCellStyle}
  table {
    width: auto;
    font-size: 11px;
    line-height: 15px;
  }
  caption {
    white-space: nowrap;
    text-align: left;
    color: var(--soft);
    font-size: 12px;
    font-weight: 600;
    padding-bottom: 2px;
  }
  td,
  th {
    padding: 0 2px 1px 0;
  }
  thead th {
    text-align: center;
  }
  thead td,
  tbody th {
    width: 66px;
  }
  tbody th {
    white-space: nowrap;
  }
  tbody th b {
    display: inline-block;
    width: 20px;
    color: var(--ink);
  }
  tbody th span:last-child {
    float: right;
    padding-right: 4px;
  }
  tr.first > * {
    padding-top: 4px;
  }
  .cell {
    display: block;
    width: ${ROOM.width}px;
    height: ${ROOM.height}px;
    border-radius: 4px;
    text-align: center;
    position: relative;
  }
  .missing {
    border: 1px dotted var(--soft);
    color: var(--soft);
  }
  .saved {
    background: var(--recessed);
  }
`;
