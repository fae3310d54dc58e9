// What there is to say about an entry of a server's log, and the button that follows its operation.

import type { Entry, LogRow, Node } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import type { CellSize, EntryContent } from "../../../../model/entry-label.js";
import { lostBy } from "../../../../model/lost-entries.js";
import { marks } from "../../../../model/marks.js";
import type { OperationRef } from "../../../../model/operation-trace.js";
import { isAppliedTwice } from "../../../../model/service/evidence.js";
import { nameIn } from "../../../../model/view.js";
import { logCell } from "../../../../ui/log-cell.js";
import { type Context, classes, hasSessionTable, named } from "../context.js";

const OUTCOMES = { executed: "applied", skipped: "duplicate: skipped", refused: "no change" } as const;

export interface EntryFacts {
  /** Whether this server knows that the entry is committed. */
  readonly isCommitted: boolean;
  readonly isApplied: boolean;
  readonly isDuplicate: boolean;
  readonly isTwice: boolean;
  /** How far the entry has come on this server, such as `stored`. */
  readonly state: string;
  readonly operation: OperationRef | null;
  /** All of it in words. */
  readonly label: string;
}

export function factsOf({ view, contents }: Context, node: Node, row: LogRow, entry: Entry): EntryFacts {
  const { index, term, text, client, incarnation, number, outcome } = entry;
  const isTwice = isAppliedTwice(entry, row, view.operations);
  const isCommitted = index <= row.commitIndex;
  const isApplied = index <= row.lastApplied;
  // An entry may be committed before this server learns of it, and a crashed server has forgotten which ones are.
  const waiting = node.status === "down" ? "on disk" : isCommitted ? "committed" : "stored";
  const applied = isTwice ? "applied twice" : outcome ? OUTCOMES[outcome] : isApplied ? OUTCOMES.executed : waiting;
  // A story about Raft alone has no store to apply an entry to.
  const { simplified, hasStore } = contents;
  const state =
    simplified && (!hasStore || simplified.hasDisk) && !isTwice && outcome !== "skipped" ? waiting : applied;

  const operation =
    client === null || number === null ? null : { client, number, ...(incarnation !== null && { incarnation }) };
  const request = operation && `${nameIn(view.frame, client)} #${number}`;
  const label = `Entry ${index} of ${node.name}: ${[text, request, `term ${term}`, state].filter(Boolean).join(", ")}`;
  return { isCommitted, isApplied, isDuplicate: outcome === "skipped", isTwice, state, operation, label };
}

/** Returns what an entry's cell says. The request matters beside a session table, which finds duplicates by it. */
export function contentOf({ view, contents }: Pick<Context, "view" | "contents">, entry: Entry): EntryContent {
  const { term, command, client, number } = entry;
  const hasRequest = hasSessionTable(contents) && command?.kind !== "opaque" && client !== null && number !== null;
  return { term, command, request: hasRequest ? { client: nameIn(view.frame, client), number } : null };
}

export function drawEntryButton(
  context: Context,
  { isDuplicate, isTwice, operation, label }: EntryFacts,
  isHighlighted: boolean,
  drawing: TemplateResult,
): TemplateResult {
  return html`<div class=${classes("slot", isHighlighted && "highlight", isDuplicate && "duplicate", isTwice && "twice")} role="button" tabindex="-1"
    title=${label} aria-pressed=${isHighlighted} aria-disabled=${!operation}
    @click=${() => operation && context.follow(operation)}>${named(label, drawing)}</div>`;
}

/** Draws the place of an entry that a snapshot has replaced. If the snapshot does not include it, it is crossed out. */
export function drawReplaced(context: Context, node: Node, row: LogRow, index: number, room: CellSize): TemplateResult {
  const lost = lostBy(row, context.view.now)?.entries.find((one) => one.index === index);
  if (!lost)
    return html`<div class="slot" title="Entry ${index} is in the snapshot"><div class="folded" data-mark=${marks("folded")}></div></div>`;

  const label = `Entry ${index} of ${node.name}: ${lost.text}, term ${lost.term}, lost`;
  const drawing = html`<div class="lost-entry">${logCell(contentOf(context, lost), room)}</div>
    ${context.layout.density === "card" ? html`<div class="caption">lost</div>` : nothing}`;
  return html`<div class="slot" title=${label}>${named(label, drawing)}</div>`;
}
