// The messages that a stop is about, as arrows with names that do not cover each other.

import type { NodeId } from "@splitbrain/shared/internal/engine.js";
import { html, nothing, type TemplateResult } from "lit";
import type { Point } from "../../../model/geometry/geometry.js";
import { rowTop } from "../../../model/service/layout.js";
import { along, PORT_GAP } from "../../../model/service/routes.js";
import { nameInStory } from "../../../model/service/wording.js";
import { nameOf, type SubjectOf, sentMessages } from "../../../model/spotlight.js";
import { drawNamed, NAME_HEIGHT, type NamedMessage } from "../../run/ring/named-message.js";
import { type Context, hasSessionTable } from "./context.js";
import { route } from "./wires.js";

type Message = SubjectOf<"message">;

/** Each further message between two servers takes an arc that is narrower by this factor. */
const NARROWER = 0.55;

export function drawNamedMessages(context: Context): TemplateResult | typeof nothing {
  const { spotlight, view, contents } = context;
  const messages = sentMessages(spotlight, view.frame.moment.step);
  if (!spotlight || messages.length === 0) return nothing;

  const numbered = hasSessionTable(contents) ? view.operations : [];
  const named: NamedMessage[] = [];
  for (const subject of messages) {
    const message = { ...subject, name: nameInStory(subject, spotlight.needs.ordinals, numbered) };
    if (named.some((earlier) => looksAlike(earlier.message, message))) continue;
    const points = freeRoute(context, message, named);
    named.push({ message, route: points, nameAt: freePlace(context, message, points, named) });
  }
  const label = named.map(({ message }) => message.name).join(", ");
  return html`<svg class="wires" role="img" aria-label=${label}>${drawNamed(named)}</svg>`;
}

const looksAlike = (a: Message, b: Message): boolean => a.from === b.from && a.to === b.to && nameOf(a) === nameOf(b);

function rowOf({ ports }: Context, node: NodeId): number | null {
  const port = ports.get(node);
  return port && "row" in port ? port.row : null;
}

function freeRoute(context: Context, { from, to }: Message, earlier: readonly NamedMessage[]): Point[] {
  const points = route(context, from, to);
  if (rowOf(context, from) === null || rowOf(context, to) === null) return points;

  const ends = [from, to];
  const alongside = earlier.filter(({ message }) => ends.includes(message.from) && ends.includes(message.to));
  const edge = context.layout.gutter - PORT_GAP;
  return points.map(({ x, y }) => ({ x: edge - (edge - x) * NARROWER ** alongside.length, y }));
}

/**
 * A name stands at the edge of the receiver's row that faces the sender, or above the row of the server that a client
 * talks to. If another name is there, it goes to the sender's edge, and then further down. Equal names share a place.
 */
function freePlace(
  context: Context,
  message: Message,
  points: readonly Point[],
  earlier: readonly NamedMessage[],
): Point {
  const { layout } = context;
  const from = rowOf(context, message.from);
  const to = rowOf(context, message.to);
  const above = (row: number) => rowTop(layout, row) - (row > 0 ? layout.rowGap / 2 : 9);
  const edges =
    from === null || to === null
      ? [above(to ?? from ?? 0)]
      : from > to
        ? [above(to + 1), above(from)]
        : [above(to), above(from + 1)];
  const [usual = 0] = edges;
  const occupant = (y: number) => earlier.find(({ nameAt }) => Math.abs(nameAt.y - y) < NAME_HEIGHT);

  const there = occupant(usual);
  if (there && nameOf(there.message) === nameOf(message)) return there.nameAt;
  const further = earlier.map((_, i) => usual + (i + 1) * (NAME_HEIGHT + 1));
  return { x: along(points, 0.5).at.x, y: [...edges, ...further].find((y) => !occupant(y)) ?? usual };
}
