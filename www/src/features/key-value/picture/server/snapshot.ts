// A server's snapshot at the start of its log, and the gauge of the log's size once maxraftstate matters. Together they
// are the button that opens the dialog of snapshots.

import { bytes } from "@splitbrain/shared/format.js";
import type { LogRow, Node, StateMachine } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import { ref } from "lit/directives/ref.js";
import { marks } from "../../../../model/marks.js";
import type { ServiceLayout } from "../../../../model/service/layout.js";
import { sizeAgainst, sizeInWords } from "../../../../model/service/wording.js";
import { showsPart } from "../../../../model/spotlight.js";
import { nameIn } from "../../../../model/view.js";
import { type Context, classes, named } from "../context.js";

/** Below a lower entry, the gauge is a bar without a text. */
const ENTRY_FOR_TEXT = 20;

export function drawSnapshot(context: Context, node: Node, row: LogRow, machine?: StateMachine): TemplateResult {
  const { contents, layout, view, openSnapshots } = context;
  const base = row.first - 1;
  const snapshot = machine?.snapshot;
  const source = snapshot && snapshot.from !== null ? nameIn(view.frame, snapshot.from) : null;
  const receiving = node.server?.receiving ?? null;
  const size = node.server?.stateBytes ?? null;
  const limit = view.frame.maxRaftState;
  const hasSize = size !== null && (limit !== null || openSnapshots !== null);
  const hasGauge = contents.hasGauge && size !== null && limit !== null;

  const facts = [`up to entry ${base}`, snapshot && bytes(snapshot.bytes), source && `installed from ${source}`];
  const about = base === 0 ? "none yet" : facts.filter(Boolean).join(", ");
  const label = `${node.name}'s snapshot: ${about}${hasSize ? `. Its log has ${sizeAgainst(size, limit)}` : ""}`;

  const lines =
    receiving === null ? linesOf(layout, base, contents.hasInstalled ? source : null) : [`got ${bytes(receiving)}`];
  const classNames = classes("block", base === 0 && "none", source && "installed");
  const mark = marks(base > 0 && (source ? "installed-snapshot" : "own-snapshot"));
  // A new element for each snapshot starts the animation of the fold again.
  const block = keyed(
    base,
    html`<div class=${classNames} data-mark=${mark}>${lines.map((line) => html`<span>${line}</span>`)}</div>`,
  );
  const isFeatured =
    showsPart(context.spotlight, node.id, "snapshot") || showsPart(context.spotlight, node.id, "log-size");
  return html`<div class=${classes("snapshot", isFeatured && "featured")} role="button" tabindex="-1" aria-haspopup="dialog" aria-disabled=${!openSnapshots}
    title="${label}${openSnapshots ? ". Click to change maxraftstate or to take a snapshot" : ""}" @click=${() => openSnapshots?.(node.id)}>
    ${named(label, html`${block}${hasGauge ? drawGauge(layout, size, limit) : nothing}`)}
  </div>`;
}

/** Describes a snapshot that ends at the entry `base`. `source` names the server that sent it, if one did. */
function linesOf({ density, snapshot: width }: ServiceLayout, base: number, source: string | null): string[] {
  if (base === 0) return [width < 60 ? "–" : width < 70 ? "none" : "no snapshot"];
  if (density === "card" && source) return [`snapshot to ${base}`, `installed from ${source}`];
  if (density === "card") return ["snapshot", `${width < 80 ? "to" : "up to"} ${base}`];
  if (source) return [`≤${base} ${width < 120 ? "" : "installed "}from ${source}`];
  if (width >= 90) return [`snapshot ≤${base}`];
  return [width >= 60 && base < 1000 ? `snap. ≤${base}` : `≤${base}`];
}

function drawGauge({ isPhone, entry, snapshot: width }: ServiceLayout, size: number, limit: number): TemplateResult {
  // On a phone, the column's title has the limit.
  const text = `log ${isPhone ? sizeInWords(size) : sizeAgainst(size, limit)}`;
  const share = Math.min(1, size / limit);
  const hasText = entry >= ENTRY_FOR_TEXT && width >= 60;
  // The content security policy forbids a style attribute.
  const setWidth = (bar?: Element) => (bar as HTMLElement | undefined)?.style.setProperty("width", `${100 * share}%`);
  const fill = html`<div class="fill" ${ref(setWidth)}></div>`;
  return html`<div class="gauge">${fill}${hasText ? html`<span>${text}</span>` : nothing}</div>`;
}
