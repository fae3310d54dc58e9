// The visible part of a server's log. An entry has the colour of its term, and is dashed until the server knows that it
// is committed.

import { count } from "@splitbrain/shared/format.js";
import type { Entry, LogRow, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import type { CellSize } from "../../../../model/entry-label.js";
import { isNewEntry } from "../../../../model/last-move.js";
import { isEntryOf } from "../../../../model/service/evidence.js";
import type { ServiceLayout } from "../../../../model/service/layout.js";
import { type Column, plainWidth } from "../../../../model/service/log-columns.js";
import { showsEntry } from "../../../../model/spotlight.js";
import { logCell, widthOfCell } from "../../../../ui/log-cell.js";
import { type Context, classes } from "../context.js";
import { contentOf, drawEntryButton, drawReplaced, type EntryFacts, factsOf } from "./entry.js";

/** The width of a column that the light around an entry takes. */
const HALO = { card: 6, line: 4, narrow: 2 } as const;

export function drawLog(context: Context, node: Node, row: LogRow): TemplateResult {
  const { columns, layout } = context;
  const [first, last] = [columns[0]?.index ?? 1, columns.at(-1)?.index ?? 1];
  const earlier = Math.min(first, row.lastIndex + 1) - row.first;
  const later = row.lastIndex - Math.max(last, row.first - 1);
  const isBehind = row.lastIndex < first - 1;
  return html`${drawHidden("earlier", earlier)}
    <div class="log">${
      isBehind
        ? html`<div class="behind">${row.lastIndex === 0 ? "its log is empty" : `its log ends at ${row.lastIndex}`}</div>`
        : columns.map((column) => {
            const { index } = column;
            const entry = row.entries.find((one) => one.index === index);
            if (entry) return drawEntry(context, node, row, entry, column);
            if (index >= row.first) return html`<div class="slot"><div class="vacant"></div></div>`;
            const width = Math.min(layout.log, plainWidth(columns, layout)) - HALO[layout.density];
            return drawReplaced(context, node, row, index, { ...roomOf(layout), width });
          })
    }</div>
    ${drawHidden("later", later)}`;
}

/** Draws the sign for entries that are out of view on one side. */
const drawHidden = (side: "earlier" | "later", entries: number) =>
  html`<div class="beyond ${side}" aria-hidden="true" title=${entries > 0 ? count(entries, `${side} entry`, `${side} entries`) : nothing}>${
    entries > 0 ? "⋮" : ""
  }</div>`;

function drawEntry(context: Context, node: Node, row: LogRow, entry: Entry, { hasDuplicate }: Column) {
  const { layout, columns } = context;
  const { index } = entry;
  const facts = factsOf(context, node, row, entry);
  const isCard = layout.density === "card";
  const isHighlighted = isEntryOf(context.followed, entry) || showsEntry(context.spotlight, node.id, index);
  const hasRing = (isHighlighted && !isCard) || isNewEntry(context.view.frame, node.id, index);
  const mark = facts.isTwice ? "violated" : hasRing ? "highlight" : null;
  const remarks = isCard ? undefined : remarksOf(facts);
  const width = Math.min(layout.log, Math.max(plainWidth(columns, layout), hasDuplicate ? layout.duplicateColumn : 0));
  const cell = logCell(
    { ...contentOf(context, entry), remarks, committed: facts.isCommitted, mark },
    { ...roomOf(layout), width: width - HALO[layout.density] },
  );
  const drawing = html`<div class=${classes("entry", facts.isApplied && "applied")}>${cell}</div>
    ${isCard ? html`<div class="caption">${facts.state}</div>` : nothing}`;
  return drawEntryButton(context, facts, isHighlighted, drawing);
}

/** Without a caption, an entry says itself that it is a duplicate. */
function remarksOf({ isTwice, isDuplicate, state }: EntryFacts): string[] | undefined {
  if (isTwice) return [state, "twice", "2×"];
  return isDuplicate ? [state, "skipped", "skip"] : undefined;
}

/** Returns the width of a column that leaves out nothing of an entry. */
export function widthWantedBy(context: Pick<Context, "view" | "contents" | "layout">, entry: Entry): number {
  return widthOfCell(contentOf(context, entry), roomOf(context.layout)) + HALO[context.layout.density];
}

function roomOf({ entry, density, isPhone }: ServiceLayout): Omit<CellSize, "width"> {
  // In smaller type, the highest of the low cells has two lines.
  const size = isPhone || density === "narrow" || (density === "line" && entry >= 25) ? 10 : 11;
  return { height: entry, type: { command: size, term: size } };
}
