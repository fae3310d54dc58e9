// The titles of the columns with the log's indexes, and the buttons that page through the log.

import { html, nothing, type TemplateResult } from "lit";
import type { ServiceLayout } from "../../../model/service/layout.js";
import { type Column, type LogPage, oldestIndex } from "../../../model/service/log-columns.js";
import { sizeInWords } from "../../../model/service/wording.js";
import type { Context } from "./context.js";

export function drawTitles(context: Context): TemplateResult {
  const { layout, columns } = context;
  const areIndexesShort = (columns.at(-1)?.index ?? 0) < 100;
  const showsWord = layout.density !== "narrow" || areIndexesShort;
  const word = html`<b>Log</b> ${layout.density === "card" && areIndexesShort ? "entry " : ""}`;
  const drawIndex = ({ index }: Column, position: number) =>
    html`<span>${position === 0 && showsWord ? word : ""}${index}</span>`;
  return html`<div class="titles" aria-hidden="true">
    ${drawSnapshotTitle(context)}
    <div class="log">${columns.map(drawIndex)}</div>
    ${drawMachineTitles(context)}
  </div>`;
}

export function drawMachineTitles({ contents, layout }: Context): TemplateResult {
  const title = (text: string, width: number) => (width > 0 ? html`<span>${text}</span>` : nothing);
  const [store, table] = contents.simplified?.hasDisk ? ["On disk", "In memory"] : ["Store", "Session table"];
  return html`<div class="machine">${title(store, layout.store)}${title(table, layout.table)}</div>`;
}

export function drawSnapshotTitle({ contents, layout, view }: Context): TemplateResult {
  const limit = contents.hasGauge ? view.frame.maxRaftState : null;
  return html`<span class="of-snapshot" ?hidden=${layout.snapshot === 0}>${snapshotTitle(layout, limit)}</span>`;
}

function snapshotTitle({ snapshot, isPhone }: ServiceLayout, limit: number | null): string {
  if (snapshot < 60) return "Snap.";
  if (limit === null) return "Snapshot";
  return isPhone ? `maxraftstate ${sizeInWords(limit)}` : "Snapshot at maxraftstate";
}

/** Draws nothing while all entries are in view. `page` is what is shown now, and `goToPage` gets what to show. */
export function drawPager(
  { view, columns, layout }: Context,
  page: LogPage,
  isPlaying: boolean,
  goToPage: (page: LogPage) => void,
) {
  const { rows, longest } = view.logs;
  const [first, last] = [columns[0]?.index ?? 1, columns.at(-1)?.index ?? 1];
  const oldest = oldestIndex(rows);
  // Under load, entries come and go beyond the last column, and the buttons would flicker.
  const hasLoad = view.frame.nodes.some(({ client }) => client?.load || client?.concurrent);
  const isMoving = isPlaying && hasLoad && page === "commit";
  const hasEarlier = oldest < first;
  const hasLater = last < longest && !isMoving;
  if (!hasEarlier && !hasLater) return nothing;
  const isAway = page !== "commit" && (hasLater || view.frame.committed < first);
  // A server that is far behind has entries before a long stretch that all others have folded into snapshots.
  const before = Math.max(
    ...rows
      .filter((row) => row.first < first && row.first <= row.lastIndex)
      .map((row) => Math.min(first - 1, row.lastIndex)),
  );
  const after = Math.min(...rows.filter((row) => row.lastIndex > last).map((row) => Math.max(last + 1, row.first)));
  return html`<div class="pager" role="group" aria-label="Pages of the log">
    <button aria-label="Earlier entries" title="Earlier entries" ?disabled=${!hasEarlier}
      @click=${() => goToPage(Math.max(oldest, before - columns.length + 1))}>◂</button>
    ${
      layout.isPhone && !hasLater && !isAway
        ? nothing
        : html`<button aria-label="Later entries" title="Later entries" ?disabled=${!hasLater}
            @click=${() => goToPage(after + columns.length > longest ? "latest" : after)}>▸</button>
          <button aria-label="Latest entries" title="Follow the last committed entry" ?disabled=${!isAway} @click=${() => goToPage("commit")}>${
            layout.isPhone ? "▸▸" : "Latest"
          }</button>`
    }
  </div>`;
}
