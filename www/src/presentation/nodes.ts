// The nodes as a presentation draws them: little text, none of it smaller than 10 pixels of the drawing.

import { nothing, type SVGTemplateResult, svg } from "lit";
import type { Node } from "splitbrain";
import { cut } from "../parse-and-format/format.js";
import { drawClient } from "../stage/cards.js";
import { type Context, nodeButton } from "../stage/context.js";
import { drawServer, serverButton, stateOf } from "../stage/server.js";
import { n, type Point } from "../stage-geometry/geometry.js";
import type { Box } from "../stage-geometry/layout.js";
import { hue } from "../style/palette.js";
import { inWords, onItsWay } from "../view-model/commitment.js";

const TILE = 15;

/** Draws a server with its name, its role, its term and, if `withLog` is true, the end of its log. */
export function drawLargeServer(context: Context, node: Node, withLog = true): SVGTemplateResult {
  if (context.layout.narrow) return drawServer(context, node);
  const server = stateOf(node);
  const at = context.layout.at.get(node.id) as Point;
  const r = context.layout.nodeR;
  const isUp = node.status === "up";
  const leads = isUp && server.role === "leader";
  const stands = isUp && server.role === "candidate";
  const way = onItsWay(node, context.logs, context.frame.members);
  const state =
    node.status === "down"
      ? "crashed"
      : !isUp
        ? "paused"
        : way
          ? inWords(way)
          : `${leads ? "leads, " : ""}term ${server.term}`;
  // Without the log there is room for a second line.
  const [first, second] = withLog ? [state] : state.split(/, (?:of an )?/);
  /** Draws a line of the server's status, `down` pixels below the first line; nothing without a text. */
  const line = (text: string | undefined, down: number) =>
    text ? svg`<text class="role" x=${n(at.x)} y=${n(at.y + r * 0.18 + down)} font-size="10">${text}</text>` : nothing;
  const face = svg`
        ${stands && r > 30 ? svg`<text class="role" x=${n(at.x)} y=${n(at.y - r * 0.52)} font-size="10">candidate</text>` : nothing}
        ${r < 26 ? nothing : [line(first, 0), line(second, 12), withLog ? tail(context, node, at) : nothing]}
        ${
          r < 12
            ? nothing
            : svg`<text class="name" x=${n(at.x)} y=${n(r < 26 ? at.y + 4 : at.y - r * 0.12)} font-size=${n(Math.max(12, r * 0.48))}>${node.name}</text>`
        }`;
  return serverButton(context, node, "member", way, face, 3);
}

/**
 * Draws the last three entries of a server's log in the server at `at`. An entry that the server does not know to be committed is dashed.
 */
function tail(context: Context, node: Node, at: Point) {
  const row = context.logs.find((one) => one.server === node.id);
  const entries = row?.entries.slice(-3) ?? [];
  const x = at.x - (entries.length * (TILE + 2)) / 2 + 1;
  const y = at.y + context.layout.nodeR * 0.34;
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
