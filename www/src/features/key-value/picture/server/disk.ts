// What a server has on its disk, and what only in memory. A story about persistence shows them in place of the store
// and the table.

import { count } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { html, type TemplateResult } from "lit";
import { showsPart } from "../../../../model/spotlight.js";
import { nameIn } from "../../../../model/view.js";
import { stateOf } from "../../../run/ring/server.js";
import { type Context, classes } from "../context.js";

export function drawDiskAndMemory({ view, spotlight, layout }: Context, node: Node): TemplateResult {
  const { term, votedFor, lastIndex } = stateOf(node).durable;
  const vote = votedFor === null ? "no vote" : `voted for ${nameIn(view.frame, votedFor)}`;
  const committed = node.server && (node.server.commitIndex === 0 ? "none" : `up to ${node.server.commitIndex}`);
  const draw = (className: string, name: string, lines: readonly string[]): TemplateResult =>
    html`<div class=${classes(className, "facts", showsPart(spotlight, node.id, "disk") && "featured")}><span class="name">${name}</span>
      ${lines.map((line) => html`<span class="item">${line}</span>`)}</div>`;
  const promises = layout.lines === 2 ? [`term ${term}, ${vote},`] : [`term ${term},`, `${vote},`];
  return html`${draw("store", "disk", [...promises, count(lastIndex, "entry", "entries")])}
    ${draw("table", "memory", committed ? ["committed:", committed] : ["lost"])}`;
}
