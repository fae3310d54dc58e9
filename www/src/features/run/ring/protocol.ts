// The stage of a cluster whose nodes run a user's protocol. The protocol's `show` gives each node its colour and its
// label.

import { list } from "@splitbrain/shared/format.js";
import type { Node } from "@splitbrain/shared/internal/engine.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import { n, type Point } from "../../../model/geometry/geometry.js";
import type { Box } from "../../../model/geometry/layout.js";
import { protocolLayout } from "../../../model/geometry/protocol.js";
import { hue } from "../../../ui/style/palette.js";
import { drawArc } from "./arcs.js";
import { type Context, drawCardBox, drawText, nodeButton, type Renderer } from "./context.js";
import { faultOf, fitted, labelFor, MIN_RADIUS_FOR_DETAILS, nameFor, widthOf } from "./label.js";
import { drawPills, pillAt } from "./pills.js";

/** The size of the word below the name. */
const CAPTION_SIZE = 10.5;

export const PROTOCOL: Renderer = {
  // A protocol's nodes are no Raft servers, so they are counted in `others`.
  layout: (width, height, { others = 0 }) => protocolLayout(width, height, others),
  server: drawNode,
  client: drawClient,
  flights: { draw: drawPills, at: pillAt },
};

function drawNode(context: Context, node: Node): SVGTemplateResult {
  const { layout } = context;
  const { nodeR: r, timerR } = layout;
  const at = layout.at.get(node.id) as Point;
  const { role = "", number = 0 } = node.shown ?? {};
  const fault = faultOf(node);
  const [timer] = node.timers;
  // The word below the name, if it fits: why the node does not work, or else the name of its first timer.
  const caption =
    r < MIN_RADIUS_FOR_DETAILS
      ? ""
      : fitted(fault, r * 1.8, CAPTION_SIZE) ||
        (timer && widthOf(timer.name, CAPTION_SIZE) < r * 1.7 ? timer.name : "");
  const { text, size, plate } = nameFor(layout, node);
  const baseline = at.y + size * (caption ? 0.1 : 0.35) - (caption && plate ? 3 : 0);
  const timers = list(node.timers.map(({ name }) => `“${name}”`));
  const title = [node.name, fault, role, timers && `timer ${timers}`].filter(Boolean).join(", ");
  const drawing = svg`
    <circle class="halo" cx=${n(at.x)} cy=${n(at.y)} r=${n(timerR + 5)} />
    ${node.timers.slice(0, 2).map((one, i) => drawTimer(context, one, at, i))}
    <circle class="body" cx=${n(at.x)} cy=${n(at.y)} r=${n(r)} />
    ${
      plate
        ? svg`<rect class="body" x=${n(at.x - plate / 2)} y=${n(baseline - size * 1.15)}
            width=${n(plate)} height=${n(size * 1.6)} rx=${n(size * 0.8)} />`
        : nothing
    }
    <text class="name" x=${n(at.x)} y=${n(baseline)} font-size=${n(size)}>${text}</text>
    ${caption ? svg`<text class="role" x=${n(at.x)} y=${n(at.y + r * 0.45)} font-size=${CAPTION_SIZE}>${caption}</text>` : nothing}`;

  const label = labelFor(layout, node);
  return svg`${nodeButton(context, node, `server h${hue(number)}`, title, drawing)}
    <g class=${node.status === "down" ? "beside down" : "beside"} aria-hidden="true">
      <text x=${n(label.x)} y=${n(label.y)} font-size=${label.size} text-anchor="middle" pointer-events="auto">${label.text}<title>${role}</title></text>
    </g>`;
}

/** Draws the time left on a node's timer number `index`. The second timer is a thin arc outside the first. */
function drawTimer(
  { layout: { nodeR, timerR } }: Context,
  { armedAt, firesAt }: Node["timers"][number],
  at: Point,
  index: number,
) {
  // The CSS class `heartbeat` makes the arc thin and dashed.
  const kind = index > 0 || nodeR < 16 ? "timer heartbeat" : "timer";
  return drawArc(kind, { centre: at, radius: timerR + 5 * index, emptyAt: firesAt, fullAt: armedAt });
}

function drawClient(context: Context, node: Node): SVGTemplateResult {
  const box = context.layout.cards.get(node.id) as Box;
  // For the client, the engine puts that number into `role`, as “2 of 3 answered”, and lists its requests in `fields`.
  const statusText = faultOf(node) || (node.shown?.fields.length ? node.shown.role : "no request yet");
  const drawing = svg`${drawCardBox(box, 10)}
    ${drawText("bold", box.x + 10, box.y + 18, 12.5, node.name)}
    ${drawText("soft", box.x + 10, box.y + 34, 11.5, fitted(statusText, box.width - 16, 11.5))}`;
  return nodeButton(context, node, "client", `${node.name}, ${statusText}`, drawing);
}
