// Draws the messages in flight on a canvas over the picture of the cluster.

import { span } from "@splitbrain/shared/format.js";
import type { Flight } from "@splitbrain/shared/internal/engine.js";
import type { SVGTemplateResult } from "lit";
import { ends, type Pose, poseOf } from "../../../model/geometry/flight.js";
import { bearing, between, distance, overlap, type Point, polar } from "../../../model/geometry/geometry.js";
import { drawnFlights } from "../../../model/geometry/queues.js";
import { isSimplified, sentMessages } from "../../../model/spotlight.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { edge, fill, onFill, plain, type Theme } from "../../../ui/style/palette.js";
import type { Context } from "./context.js";
import { boxOfName, drawNamed, type NamedMessage, nameCovers, namesTouch } from "./named-message.js";

/** A mouse this near to a message takes it, in pixels. A finger covers more. */
const REACH = 14;
export const TOUCH_RADIUS = 24;

/** The marks of Raft's messages and of MapReduce's. */
export const MARKS = { draw: drawFlights, at: flightAt };

/** Draws all messages in flight. */
function drawFlights(ctx: CanvasRenderingContext2D, context: Context, theme: Theme): void {
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  for (const flight of drawnFlights(context.frame)) {
    const pose = place(context, flight);
    // The messages that a story with a simplified picture is about have their names, and the others need no letters.
    const mark = isSimplified(context.spotlight) ? { ...flight, letter: "" } : flight;
    if (pose) drawFlight(ctx, mark, pose, context, theme);
  }
  ctx.globalAlpha = 1;
}

/** Draws the messages that the stop is about. Each keeps to its side of the link, as its mark does. */
export function drawNamedMessages({ spotlight, frame, layout }: Context): SVGTemplateResult[] {
  const named: NamedMessage[] = [];
  const votes = layout.labels?.flatMap(({ term, vote }) => (vote ? [term ?? vote, vote] : [])) ?? [];
  for (const message of sentMessages(spotlight, frame.moment.step)) {
    const [from, to] = [layout.at.get(message.from), layout.at.get(message.to)];
    if (!from || !to) continue;
    const [start, end] = ends(from, to, [
      (layout.inset.get(message.from) ?? 0) + 4,
      (layout.inset.get(message.to) ?? 0) + 8,
    ]);
    const right = bearing(from, to) + Math.PI / 2;
    const point = (part: number, aside: number): Point => polar(between(from, to, part), aside, right);

    // Arrows cross in their middles, so a name may have to move along its own.
    const placed = (share: number, aside = 17): NamedMessage => ({
      message,
      route: [point(start, 5), point(end, 5)],
      nameAt: point(start + share * (end - start), aside),
    });
    const along = [0.5, 0.75, 0.25, 0.85, 0.15].map((share) => placed(share));
    // A name that is wider than the gap between its two nodes moves away from the link, or to its other side.
    const beside = [30, 45, 60, -17, -30].map((aside) => placed(0.5, aside));
    const free = [...along, ...beside].filter((one) => !named.some((other) => namesTouch(one, other)));
    const isClear = (one: NamedMessage) =>
      !votes.some((label) => overlap(label, boxOfName(one))) &&
      !nameCovers(one, from, layout.inset.get(message.from) ?? 0) &&
      !nameCovers(one, to, layout.inset.get(message.to) ?? 0);
    named.push(free.find(isClear) ?? free[0] ?? placed(0.5));
  }
  return drawNamed(named);
}

/** Returns the nearest message within `reach` pixels of a point. Of equally near ones, the last sent wins. */
function flightAt(context: Context, at: Point, reach = REACH): Flight | undefined {
  let found: Flight | undefined;
  for (const flight of drawnFlights(context.frame)) {
    const pose = place(context, flight);
    const away = pose ? distance(pose.at, at) : reach + 1;
    if (away > reach) continue;
    reach = away;
    found = flight;
  }
  return found;
}

/**
 * Says in a few words what will happen to a message: it is held, will be lost, or arrives some time after `now`
 * (microseconds).
 */
export function fate(flight: Flight, now: number): string {
  if (flight.arrivesAt === null) return "held";
  if (flight.lost) return "will be lost";
  return `arrives in ${span(Math.max(0, flight.arrivesAt - now))}`;
}

/** Returns where a message is drawn now, which is at the pointer while it is dragged; null if it is not visible. */
export function place(context: Context, flight: Flight): Pose | null {
  const { at, inset } = context.layout;
  const from = at.get(flight.from);
  const to = at.get(flight.to);
  if (!from || !to) return null;
  const pose = poseOf(flight, context.now, from, to, [inset.get(flight.from) ?? 0, inset.get(flight.to) ?? 0]);
  return pose && context.pulled?.flight === flight.id ? { ...pose, at: context.pulled.to, opacity: 1 } : pose;
}

/**
 * Draws one message at `pose`, in its term's colour: a dot for a heartbeat, else a shape with a letter. A reply is
 * hollow.
 */
export function drawFlight(
  ctx: CanvasRenderingContext2D,
  flight: Flight,
  pose: Pose,
  context: Pick<Context, "selected" | "isPaused">,
  theme: Theme,
): void {
  // Only Raft's messages have a term. `plain` gives a theme's colour by its name; `fill`, `edge` and `onFill` give a
  // term's colours.
  const { term } = flight;
  const fillColour = term === null ? plain("ink", theme) : fill(term, theme);
  const outline = term === null ? plain("soft", theme) : edge(term, theme);
  const letterColour = term === null ? plain("ground", theme) : onFill(term, theme);
  const { x, y } = pose.at;
  const isHeartbeat = flight.letter === "";
  ctx.globalAlpha = pose.opacity * (isHeartbeat ? 0.6 : 1);
  ctx.lineWidth = 1.8;
  if (context.selected !== null && "flight" in context.selected && context.selected.flight === flight.id) {
    ctx.strokeStyle = plain("accent", theme);
    ctx.beginPath();
    ctx.arc(x, y, 15, 0, 2 * Math.PI);
    ctx.stroke();
  }
  if (context.isPaused) arrow(ctx, pose, isHeartbeat ? 6 : 12, outline);
  if (isHeartbeat) {
    ctx.beginPath();
    ctx.arc(x, y, flight.reply ? 3 : 3.4, 0, 2 * Math.PI);
    ctx.fillStyle = flight.reply ? plain("ground", theme) : outline;
    ctx.strokeStyle = outline;
    ctx.lineWidth = 1.4;
    ctx.fill();
    if (flight.reply) ctx.stroke();
    return;
  }
  traceOutline(ctx, flight, x, y);
  ctx.fillStyle = flight.reply ? plain("ground", theme) : fillColour;
  ctx.strokeStyle = outline;
  // A held message has no time of arrival, and is dashed.
  if (flight.arrivesAt === null) ctx.setLineDash([3, 2]);
  ctx.fill();
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.font = `700 ${flight.reply ? 13 : 10}px ${FONT}`;
  ctx.fillStyle = flight.reply ? outline : letterColour;
  ctx.fillText(flight.letter, x, y + 0.5);
}

/** Sets the canvas path to a message's outline, centred at `x`, `y`. The caller fills and strokes it. */
function traceOutline(ctx: CanvasRenderingContext2D, flight: Flight, x: number, y: number): void {
  ctx.beginPath();
  // A disc is a client's request or its answer, a sheet is a message of MapReduce, and a box is any other, such as
  // Raft's.
  switch (flight.shape) {
    case "disc":
      ctx.arc(x, y, 8.5, 0, 2 * Math.PI);
      break;
    case "sheet":
      ctx.moveTo(x - 7, y - 8);
      ctx.lineTo(x + 3, y - 8);
      ctx.lineTo(x + 7, y - 4);
      ctx.lineTo(x + 7, y + 8);
      ctx.lineTo(x - 7, y + 8);
      ctx.closePath();
      break;
    case "box":
      ctx.roundRect(x - 9, y - 7.5, 18, 15, 4);
  }
}

/** Draws an arrowhead `away` pixels ahead of a message, to show its direction while the run is paused. */
export function arrow(ctx: CanvasRenderingContext2D, pose: Pose, away: number, colour: string): void {
  const dx = Math.sin(pose.heading);
  const dy = -Math.cos(pose.heading);
  const tip = { x: pose.at.x + dx * (away + 6), y: pose.at.y + dy * (away + 6) };
  const base = { x: pose.at.x + dx * away, y: pose.at.y + dy * away };
  ctx.fillStyle = colour;
  ctx.beginPath();
  ctx.moveTo(tip.x, tip.y);
  ctx.lineTo(base.x - dy * 4, base.y + dx * 4);
  ctx.lineTo(base.x + dy * 4, base.y - dx * 4);
  ctx.closePath();
  ctx.fill();
}
