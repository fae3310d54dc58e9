// The nodes as a presentation draws them: little text, none of it smaller than 10 pixels of the drawing.
// `context` has the frame to draw and the nodes' positions. `n` rounds a number for an SVG attribute.

import { cut } from "@splitbrain/shared/format.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import type { Node } from "splitbrain";
import { inWords, onItsWay } from "../../model/commitment.js";
import { n, type Point } from "../../model/geometry/geometry.js";
import type { Box } from "../../model/geometry/layout.js";
import { hue } from "../../ui/style/palette.js";
import { drawClient } from "../stage/cards.js";
import { type Context, nodeButton } from "../stage/context.js";
import { drawServer, serverButton, stateOf } from "../stage/server.js";

/** The side of a log entry's square, in pixels. */
const TILE = 15;

/** Draws a server with its name, its role, its term and, if `withLog` is true, the end of its log. */
export function drawLargeServer(context: Context, node: Node, withLog = true): SVGTemplateResult {
  // A narrow window has no room for the large drawing, and gets the page's usual one.
  if (context.layout.narrow) return drawServer(context, node);
  // The server's role and term. For a crashed server they come from its disk.
  const server = stateOf(node);
  const centre = context.layout.at.get(node.id) as Point;
  const radius = context.layout.nodeR;
  const isUp = node.status === "up";
  const isLeader = isUp && server.role === "leader";
  const isCandidate = isUp && server.role === "candidate";
  /** How far a leader's first uncommitted entry is replicated; null if there is none. */
  const replication = onItsWay(node, context.logs, context.frame.members);
  const state =
    node.status === "down"
      ? "crashed"
      : !isUp
        ? "paused"
        : replication
          ? inWords(replication)
          : `${isLeader ? "leads, " : ""}term ${server.term}`;
  // Without the log there is room for a second line.
  // The text breaks at its comma: `leads, term 3`, `2 of 5, needs 3`, or `3 of 5 copies, of an old term`, which drops “of an” to fit.
  const [first, second] = withLog ? [state] : state.split(/, (?:of an )?/);
  /** Draws a line of the server's status, `down` pixels below the first line; nothing without a text. */
  const line = (text: string | undefined, down: number) =>
    text
      ? svg`<text class="role" x=${n(centre.x)} y=${n(centre.y + radius * 0.18 + down)} font-size="10">${text}</text>`
      : nothing;
  const face = svg`
        ${isCandidate && radius > 30 ? svg`<text class="role" x=${n(centre.x)} y=${n(centre.y - radius * 0.52)} font-size="10">candidate</text>` : nothing}
        ${radius < 26 ? nothing : [line(first, 0), line(second, 12), withLog ? drawLogTail(context, node, centre) : nothing]}
        ${
          radius < 12
            ? nothing
            : svg`<text class="name" x=${n(centre.x)} y=${n(radius < 26 ? centre.y + 4 : centre.y - radius * 0.12)}
              font-size=${n(Math.max(12, radius * 0.48))}>${node.name}</text>`
        }`;
  // `serverButton` adds the circle, the timer, the crown and the votes around `face`. `haloGap` is the pixels between the timer and the
  // selection ring, and "member" draws every server as a full member of the cluster.
  const haloGap = 3;
  return serverButton(context, node, "member", replication, face, haloGap);
}

/**
 * Draws the last three entries of a server's log in the server at `centre`.
 * An entry that the server does not know to be committed is dashed.
 */
function drawLogTail(context: Context, node: Node, centre: Point) {
  const row = context.logs.find((one) => one.server === node.id);
  const entries = row?.entries.slice(-3) ?? [];
  const x = centre.x - (entries.length * (TILE + 2)) / 2 + 1;
  const y = centre.y + context.layout.nodeR * 0.34;
  return entries.map(
    ({ index, term }, i) => svg`<g class=${`entry h${hue(term)} ${index > (row?.commitIndex ?? 0) ? "open" : ""}`}>
      <rect x=${n(x + i * (TILE + 2))} y=${n(y)} width=${TILE} height=${TILE} rx="3.5" />
      <text x=${n(x + i * (TILE + 2) + TILE / 2)} y=${n(y + 11.2)} font-size="10">${index}</text></g>`,
  );
}

/** Draws a client's card with its pending operation. An idle client is only its name, except in a narrow window. */
export function drawLargeClient(context: Context, node: Node): SVGTemplateResult {
  if (node.client?.pending || context.layout.narrow) return drawClient(context, node);
  const { x, y, width, height } = context.layout.cards.get(node.id) as Box;
  const text = node.status === "up" ? node.name : cut(`${node.name} ${node.status}`, 14);
  const drawing = svg`<text class="soft" x=${n(x + width)} y=${n(y + height / 2 + 4)} text-anchor="end" font-size="12">${text}</text>`;
  return nodeButton(context, node, "client", `${node.name}, client, idle`, drawing);
}
