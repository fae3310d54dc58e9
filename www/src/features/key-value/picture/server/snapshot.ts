// A server's snapshot, at the start of its log. It is also the button "Snapshot now".

import { bytes } from "@splitbrain/shared/format.js";
import { html, nothing, type TemplateResult } from "lit";
import { keyed } from "lit/directives/keyed.js";
import type { Action, LogRow, Node, StateMachine } from "splitbrain";
import { nameIn } from "../../../../model/view.js";
import { type Context, classes, isSelected, named } from "../context.js";

export function drawSnapshot(context: Context, node: Node, row: LogRow, machine?: StateMachine): TemplateResult {
  const { density, snapshot: width } = context.layout;
  const base = row.first - 1;
  const snapshot = machine?.snapshot;
  const source = snapshot && snapshot.from !== null ? nameIn(context.view.frame, snapshot.from) : null;
  const isOffered = node.asks?.some(({ name }) => name === "snapshot") ?? false;
  const take: Action = { do: "ask", node: node.id, what: "snapshot" };
  const canTake = isOffered && context.allows(take) && node.status === "up" && row.lastApplied > base;
  const receiving = node.server?.receiving ?? null;

  const installed = source ? `installed from ${source}` : "";
  const size = snapshot && bytes(snapshot.bytes);
  const about = base === 0 ? "none yet" : [`up to entry ${base}`, size, installed].filter(Boolean).join(", ");
  const label = `${canTake ? "Snapshot now. " : ""}${node.name}'s snapshot: ${about}`;
  const action = width < 60 ? "+" : width < 80 && base > 0 ? "Take now" : "Snapshot now";
  const offer = receiving !== null ? `${bytes(receiving)} received` : canTake ? action : "";
  const lines =
    density === "card"
      ? source
        ? [`snapshot to ${base}`, installed]
        : ["snapshot", `${width < 80 ? "to" : "up to"} ${base}`]
      : [
          source
            ? `≤${base} ${width < 120 ? `from ${source}` : installed}`
            : `${width < 90 ? "" : "snapshot "}≤${base}`,
        ];
  // A new element for each snapshot starts the animation of the fold again.
  const block = keyed(
    base,
    html`<div class=${classes("block", source && "installed")}>${lines.map((line) => html`<span>${line}</span>`)}</div>`,
  );
  const offerText = html`<span class=${receiving === null ? "offer" : ""}>${offer}</span>`;
  const none = html`<div class="block none">
    <span class=${offer ? "instead" : ""} ?hidden=${receiving !== null}>${width < 60 ? "–" : "no snapshot"}</span>${offerText}</div>`;
  const caption = html`<div class="caption">${base === 0 ? "" : offerText}</div>`;
  // Only one row makes the offer at all times. The others do under the pointer and with the focus.
  const isProminent = context.selected ? isSelected(context, node.id) : context.view.frame.leader === node.id;
  return html`<div class=${classes("snapshot", isProminent && "prominent")} role="button" tabindex="-1" title=${label} aria-disabled=${!canTake}
    @click=${() => canTake && context.act(take)}>
    ${named(label, html`${base > 0 ? block : none}${density === "card" ? caption : nothing}`)}
  </div>`;
}
