// The messages of a protocol on the stage: pills with their names, in the colour of their senders. One without room is
// a dot.

import { cut } from "@splitbrain/shared/format.js";
import type { Flight } from "@splitbrain/shared/internal/engine.js";
import { type Pose, travelled } from "../../../model/geometry/flight.js";
import { distance, nearestIn, type Point, polar } from "../../../model/geometry/geometry.js";
import type { Layout } from "../../../model/geometry/layout.js";
import { type Area, PILL_HEIGHT, spread } from "../../../model/geometry/pills.js";
import { ringOf } from "../../../model/view.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { textWidth } from "../../../ui/dom/measure.js";
import { edge, plain, type Theme } from "../../../ui/style/palette.js";
import type { Context } from "./context.js";
import { arrow, place } from "./flights.js";
import { labelFor } from "./label.js";

const TEXT = `12px ${FONT}`;
const MAX_LABEL_LENGTH = 22;
const DOT = 8;
/** A mouse this near to the edge of a pill takes it, in pixels. */
const REACH = 5;

interface Pill extends Pose {
  readonly flight: Flight;
  /** Empty for a dot. */
  readonly text: string;
  readonly width: number;
  readonly height: number;
}

/** Draws all messages in flight. */
export function drawPills(ctx: CanvasRenderingContext2D, context: Context, theme: Theme): void {
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.font = TEXT;
  const all = pillsOf(context);
  // No dot covers a name.
  for (const pill of all) if (!pill.text) draw(ctx, pill, context, theme);
  for (const pill of all) if (pill.text) draw(ctx, pill, context, theme);
  ctx.globalAlpha = 1;
}

/** Returns the message whose mark is nearest to a point, if its edge is within `reach` pixels. */
export function pillAt(context: Context, point: Point, reach = REACH): Flight | undefined {
  let found: Flight | undefined;
  for (const { flight, at, width, height } of pillsOf(context)) {
    const away = distance(point, nearestIn({ x: at.x - width / 2, y: at.y - height / 2, width, height }, point));
    if (away > reach) continue;
    reach = away;
    found = flight;
  }
  return found;
}

/** Returns the place and size of each visible message: a pill with its name, or a dot if there is no room for one. */
function pillsOf(context: Context): Pill[] {
  const wanted = context.frame.flights.flatMap((flight) => {
    const pose = flight.from === flight.to ? poseOnSelfLoop(context, flight) : place(context, flight);
    if (!pose) return [];
    const text = cut(flight.label ?? flight.kind, MAX_LABEL_LENGTH);
    // A pill that flies to the right steps down first if its place is taken, and one that flies to the left steps up.
    const first = Math.sin(pose.heading) >= 0 ? (1 as const) : (-1 as const);
    return {
      ...pose,
      flight,
      text,
      first,
      width: Math.max(PILL_HEIGHT, textWidth(text, TEXT) + 16),
      height: PILL_HEIGHT,
    };
  });
  // Moves the pills apart. A pill that finds no free place gets null.
  const places = spread(
    wanted,
    context.layout,
    nameAreas(context.layout),
    wanted.length > 0 ? labelAreas(context) : [],
  );
  return wanted.map((pill, i) => {
    const at = context.pulled?.flight === pill.flight.id ? context.pulled.to : places[i];
    return at ? { ...pill, at } : { ...pill, text: "", width: DOT, height: DOT };
  });
}

/** The areas that no pill covers: the name of each node, and the text of the client's card. */
function nameAreas({ at, cards, nodeR }: Layout): Area[] {
  return [...at].map(([id, place]) => {
    const card = cards.get(id);
    if (!card) return { at: place, width: nodeR * 1.2, height: nodeR * 0.8 };
    return {
      at: { x: card.x + card.width / 2, y: card.y + card.height / 2 },
      width: card.width - 20,
      height: card.height - 12,
    };
  });
}

/** The areas of the nodes' labels. A pill covers one only if it has no other place. */
function labelAreas({ frame, layout }: Context): Area[] {
  return ringOf(frame).map((node) => {
    const { x, y, width, size } = labelFor(layout, node);
    return { at: { x, y: y - size / 3 }, width, height: size };
  });
}

/**
 * Returns where a node's message to itself is drawn now, on a loop at the node's outer side; null if it is not visible.
 */
function poseOnSelfLoop(context: Context, flight: Flight): Pose | null {
  const pose = place(context, flight);
  const { at, ring, timerR } = context.layout;
  const node = at.get(flight.from);
  if (!pose || !node) return null;
  const part = travelled(flight, context.now);
  const side = node.x < ring.centre.x - 1 ? -1 : 1;
  const angle = side * (0.9 + 0.7 * part);
  const out = polar(node, timerR + 8 + 14 * Math.sin(Math.PI * part), angle);
  return { at: { x: out.x + side * 24, y: out.y }, opacity: pose.opacity, heading: angle + (side * Math.PI) / 2 };
}

/**
 * Draws one pill or dot. A held message has a dashed outline, and a message to or from the client is nearly
 * rectangular.
 */
function draw(ctx: CanvasRenderingContext2D, pill: Pill, { frame, selected, isPaused }: Context, theme: Theme): void {
  const { flight, at, width, height, text, heading } = pill;
  /** Sets the canvas path to the pill's outline, `gap` pixels larger on each side. */
  const traceOutline = (gap: number) => {
    ctx.beginPath();
    ctx.roundRect(
      at.x - width / 2 - gap,
      at.y - height / 2 - gap,
      width + 2 * gap,
      height + 2 * gap,
      // The engine gives the shape "disc" to the client's requests and their answers. Here they get a small corner
      // radius.
      (flight.shape === "disc" ? 4 : height / 2) + gap,
    );
  };
  // `shown.number` chooses the sender's colour, as a term does in Raft.
  const colour = edge(frame.nodes[flight.from]?.shown?.number ?? null, theme);
  ctx.globalAlpha = pill.opacity;
  ctx.lineWidth = 1.6;
  if (selected && "flight" in selected && selected.flight === flight.id) {
    ctx.strokeStyle = plain("accent", theme);
    traceOutline(4);
    ctx.stroke();
  }
  // While the run is paused (`isPaused`), an arrowhead at the pill's edge shows its direction.
  if (isPaused && flight.from !== flight.to) {
    const toEdge = Math.min(width / 2 / Math.abs(Math.sin(heading)), height / 2 / Math.abs(Math.cos(heading)));
    arrow(ctx, pill, 1 + toEdge, colour);
  }
  traceOutline(0);
  ctx.fillStyle = text ? plain("card", theme) : colour;
  ctx.strokeStyle = colour;
  ctx.setLineDash(flight.arrivesAt === null ? [3, 2] : []);
  ctx.fill();
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.fillStyle = plain("ink", theme);
  ctx.fillText(text, at.x, at.y + 0.5);
}
