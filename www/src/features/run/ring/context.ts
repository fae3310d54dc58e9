// What the drawing functions of the stage get, the button that every node is drawn in, and the texts and boxes that
// they share.

import type { Config, Flight, Frame, LogRow, Node, NodeId } from "@splitbrain/shared/internal/engine.js";
import { nothing, type SVGTemplateResult, svg } from "lit";
import { n, type Point } from "../../../model/geometry/geometry.js";
import type { Box, Layout, Shape } from "../../../model/geometry/layout.js";
import { marks } from "../../../model/marks.js";
import type { Highlight } from "../../../model/operation-trace.js";
import type { Selection } from "../../../model/selection.js";
import { prominenceOf, type Spotlight } from "../../../model/spotlight.js";
import type { MARKS } from "./flights.js";

/** How the stage places the cluster and draws its nodes. A protocol has a look of its own. */
export interface Renderer {
  layout(width: number, height: number, shape: Shape): Layout;
  server(context: Context, node: Node): SVGTemplateResult;
  client(context: Context, node: Node): SVGTemplateResult;
  /** How messages are drawn, and found under a pointer, if not by the usual marks. */
  readonly flights?: typeof MARKS;
}

export interface Context {
  readonly frame: Frame;
  readonly config: Config;
  /** Whether a question is open, whose answer the drawing must not give away. */
  readonly asks: boolean;
  /** Whether each server says whom it has voted for. */
  readonly showsVotes: boolean;
  /** The part of every server's log that the page has at hand. */
  readonly logs: readonly LogRow[];
  readonly now: number;
  /** Whether clients that have done nothing are left out. */
  readonly bare: boolean;
  readonly layout: Layout;
  readonly selected: Selection;
  readonly highlight: Highlight | null;
  readonly spotlight: Spotlight | null;
  /** The names of the nodes that a violated property is about. */
  readonly violators: readonly string[];
  /** The node that Tab reaches. Arrow keys change it. */
  readonly focus: NodeId;
  /** Whether the page is paused. */
  readonly isPaused: boolean;
  /** The message that a pointer drags, and where it is. */
  readonly pulled: { readonly flight: Flight["id"] | null; readonly to: Point } | null;
  pick(node: NodeId): void;
  /** Handles a key that is pressed while this node has the focus. */
  key(event: KeyboardEvent, node: NodeId): void;
}

/** Makes the drawing of a node a button that selects the node. Screen readers get `title` in place of the drawing. */
export function nodeButton(context: Context, node: Node, classes: string, title: string, drawing: unknown) {
  const { id, name, status, site } = node;
  const prominence = prominenceOf(context.spotlight, node, context.frame.nodes);
  const isSelected = context.selected !== null && "node" in context.selected && context.selected.node === id;
  const violates = context.violators.includes(name);
  const emphasis = `${isSelected ? " selected" : ""}${context.highlight?.nodes.includes(id) ? " highlighted" : ""}`;
  return svg`<g class="${classes} ${prominence} ${status}${emphasis}${violates ? " violates" : ""}" role="button"
    data-mark=${violates ? marks("violation") : nothing}
    tabindex=${context.focus === id ? 0 : -1} data-node=${id} aria-description=${violates ? "involved in the violation" : nothing}
    aria-pressed=${isSelected} @click=${() => context.pick(id)} @keydown=${(event: KeyboardEvent) => context.key(event, id)}>
    <title>${site ? `${title}, in ${site}` : title}</title>
    <g aria-hidden="true">${drawing}</g>
  </g>`;
}

export const drawText = (classes: string, x: number, y: number, size: number, text: string) =>
  svg`<text class=${classes} x=${n(x)} y=${n(y)} font-size=${n(size)}>${text}</text>`;

/**
 * Draws one line of the label beside a node. `anchor` is the part of the text that stands at `x`, and `classes` are
 * further CSS classes.
 */
export const drawLabelLine = (x: number, y: number, anchor: string, text: unknown, classes = "") =>
  svg`<text class="term ${classes}" x=${n(x)} y=${n(y)} text-anchor=${anchor}>${text}</text>`;

/** Draws a small label on a node's edge, centred at `x`, `y`. */
export function drawTag(x: number, y: number, text: string) {
  const width = 7 + text.length * 5.6;
  return svg`<g class="tag"><rect x=${n(x - width / 2)} y=${n(y - 6)} width=${n(width)} height="14" rx="4" />${drawText("", x, y + 4.5, 10, text)}</g>`;
}

export const drawCardBox = ({ x, y, width, height }: Box, corner: number, classes = "card") =>
  svg`<rect class=${classes} x=${n(x)} y=${n(y)} width=${n(width)} height=${n(height)} rx=${corner} />`;
