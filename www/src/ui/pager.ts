// A long table, shown one page at a time.

import { html, nothing } from "lit";

/** The number of rows on a page. */
export const ROWS = 25;

/**
 * Draws the buttons that call `goToPage` with another page of `total` rows, which are called `noun`; nothing if all rows
 * fit on one page.
 */
export function drawPager(noun: string, total: number, page: number, goToPage: (page: number) => void) {
  if (total <= ROWS) return nothing;
  const end = Math.min(total, (page + 1) * ROWS);
  return html`<div class="row"><button title="Earlier ${noun}" ?disabled=${page === 0} @click=${() => goToPage(page - 1)}>Earlier</button>
    <span class="soft">${page * ROWS + 1} to ${end} of ${total.toLocaleString("en")}</span>
    <button title="Later ${noun}" ?disabled=${end === total} @click=${() => goToPage(page + 1)}>Later</button></div>`;
}
