// A node of a kind for which the page has no drawing. The engine says what to show: a role, a number for the colour,
// and fields. The stage loads this file when a cluster has such nodes, or those of a sharded service or of a user's
// protocol.

import { cut } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { type SVGTemplateResult, svg } from "lit";
import { n, type Point } from "../../../model/geometry/geometry.js";
import { hue } from "../../../ui/style/palette.js";
import { type Context, drawLabelLine, nodeButton } from "./context.js";

export { PROTOCOL } from "./protocol.js";
export { drawShardNode, drawShards, layoutOfShards } from "./shards.js";

/** The number of fields that have room beside a node. */
const FIELDS = 3;

/** Draws a node of another protocol as a circle with its name and role, and its first fields beside it. */
export function drawOther(context: Context, node: Node): SVGTemplateResult {
  const at = context.layout.at.get(node.id) as Point;
  const { nodeR: r, timerR, ring, narrow } = context.layout;
  const role = node.status === "up" ? (node.shown?.role ?? "") : node.status === "down" ? "crashed" : "paused";
  const right = at.x >= ring.centre.x - 1;
  const x = at.x + (right ? timerR + 10 : -timerR - 10);
  const fields = narrow ? [] : (node.shown?.fields ?? []).slice(0, FIELDS);
  const title = [node.name, role, ...(node.shown?.fields ?? []).map(([name, value]) => `${name}: ${value}`)].join(", ");
  const drawing = svg`
        <circle class="halo" cx=${n(at.x)} cy=${n(at.y)} r=${n(timerR + 6)} />
        <circle class="body" cx=${n(at.x)} cy=${n(at.y)} r=${n(r)} />
        <text class="name" x=${n(at.x)} y=${n(at.y - r * 0.1)} font-size=${node.name.length > 4 ? 13 : 19}>${node.name}</text>
        <text class="role" x=${n(at.x)} y=${n(at.y + r * 0.35)} font-size="11">${cut(role, 12)}</text>`;
  return svg`${nodeButton(context, node, `server follower h${hue(node.shown?.number ?? 0)}`, title, drawing)}
    <g class=${node.status === "down" ? "beside down" : "beside"} aria-hidden="true">
      ${fields.map(([name, value], line) => drawLabelLine(x, at.y - 2 + 15 * line, right ? "start" : "end", cut(`${name}: ${value}`, 34), "held"))}
    </g>`;
}
