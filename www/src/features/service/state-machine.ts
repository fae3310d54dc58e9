// What a server has made of its log: its store, and its table of each client's last request.

import { count } from "@splitbrain/shared/format.js";
import { html, nothing, type TemplateResult } from "lit";
import type { LogRow, Node, StateMachine } from "splitbrain";
import { type KeyLine, keyLines, type SessionLine, sessionLines } from "../../model/service/evidence.js";
import { nameIn } from "../../model/view.js";
import { type Context, classes } from "./context.js";

/** The widths of a key with its value and of a client's last request, where they stand side by side below the log. */
const KEY_WIDTH = 62;
const SESSION_WIDTH = 105;

/** Returns how many of `total` items a store or a table shows. If it has several lines, the last one counts the others. */
function room({ layout }: Context, total: number, itemWidth: number): number {
  if (layout.isStacked) return Math.max(1, Math.floor(((layout.log + layout.snapshot) / 2 - 34) / itemWidth));
  return total > layout.lines ? Math.max(1, layout.lines - 1) : layout.lines;
}

/** Draws the number of items that have no room, where there is a line for it. */
function drawRest({ layout }: Context, rest: number) {
  if (rest <= 0 || (layout.lines === 1 && layout.store > 0 && layout.store < 90)) return nothing;
  return html`<span class="rest">+${rest.toLocaleString("en")}${layout.lines > 1 ? " more" : ""}</span>`;
}

export function drawStore(context: Context, node: Node, machine?: StateMachine): TemplateResult {
  const total = machine?.keyCount ?? 0;
  const lines = machine ? keyLines(machine, context.followed, room(context, total, KEY_WIDTH)) : [];
  const isLost = node.status === "down" && total === 0;
  const size = `${count(total, "key")}${node.status === "down" ? " in its snapshot" : ""}`;
  const label = `${node.name}'s store, ${size}${lines.map(({ key, value }) => `, ${key} = ${value}`).join("")}`;
  return html`<div class=${classes("store", machine?.onDisk && "on-disk")} role="button" tabindex="-1" aria-haspopup="dialog" aria-label=${label}
    title="Open ${node.name}'s store: ${size}" @click=${() => context.openStore(node.id)}>
    <span class="name">store</span>
    ${lines.length === 0 ? html`<span class="rest">${isLost ? "lost" : "empty"}</span>` : lines.map((line) => drawKey(context, line))}
    ${drawRest(context, total - lines.length)}
  </div>`;
}

function drawKey({ layout }: Context, { key, value, version, emphasis }: KeyLine) {
  const text = layout.lines > 1 ? `${key} = "${value}"` : `${key}=${value}`;
  return html`<span class=${classes("item", emphasis)}><span>${text}</span>${version > 0 ? html`<small>v${version}</small>` : nothing}</span>`;
}

export function drawTable(context: Context, node: Node, row: LogRow, machine?: StateMachine): TemplateResult {
  const { view, followed, layout } = context;
  const total = machine?.sessions.length ?? 0;
  const lines = machine
    ? sessionLines(machine, row, view.operations, followed, room(context, total, SESSION_WIDTH))
    : [];
  const isLost = node.status === "down";
  const hasSpareLine = total < layout.lines;
  const explained = hasSpareLine ? lines.find((line) => line.foundDuplicate) : undefined;
  return html`<div class=${classes("table", machine?.onDisk && "on-disk")} role="group" aria-label="${node.name}'s table of last requests">
    <span class="name">last</span>
    ${lines.length === 0 ? html`<span class="rest">${isLost ? "lost" : "none yet"}</span>` : nothing}
    ${lines.map((line) => html`${drawSession(context, line)}${line === explained ? html`<span class="found">↑ seen before</span>` : nothing}`)}
    ${drawRest(context, total - lines.length)}
  </div>`;
}

function drawSession(context: Context, { client, life, number, reply, emphasis, foundDuplicate }: SessionLine) {
  const name = nameIn(context.view.frame, client);
  const answer = reply || "(empty)";
  const label = `Last request of ${name}: #${number}, answered ${answer}${foundDuplicate ? ", recognised a duplicate" : ""}`;
  const { table } = context.layout;
  return html`<span class=${classes("item", emphasis, foundDuplicate && "duplicate")} role="button" tabindex="-1" aria-label=${label} title=${label}
    @click=${() => context.follow({ client, life, number })}><span>${
      table > 0 && table < 90 ? `${name}#${number}→${answer}` : `${name} #${number} → ${answer}`
    }</span></span>`;
}
