// All that moves in each animation frame: the messages in flight and the servers' timers. It is a function of the frame
// and the time.

import { cut } from "@splitbrain/shared/format.js";
import type { ClientOperation, Flight, Frame } from "@splitbrain/shared/internal/engine.js";
import { LOSS_POINT, type Pose, travelled } from "../../../model/geometry/flight.js";
import { distance, type Point } from "../../../model/geometry/geometry.js";
import { drawnFlights } from "../../../model/geometry/queues.js";
import { marks, marksOfFlights } from "../../../model/marks.js";
import { isOperation } from "../../../model/operation-trace.js";
import { rowTop } from "../../../model/service/layout.js";
import { along } from "../../../model/service/routes.js";
import { commandIn } from "../../../model/service/wording.js";
import { nodeOf } from "../../../model/view.js";
import { clearedContext, FONT } from "../../../ui/dom/canvas.js";
import { edge, plain, type Theme } from "../../../ui/style/palette.js";
import { drawFlight } from "../../run/ring/flights.js";
import type { Context } from "./context.js";
import { route } from "./wires.js";

/** The moment to draw. It is newer than the view of the `Context`, which changes only a few times a second. */
export interface Moment {
  readonly frame: Frame;
  readonly now: number;
  readonly isPaused: boolean;
  readonly theme: Theme;
}

type DrawingContext = CanvasRenderingContext2D;

/** The average width of a letter of a label, in pixels. */
const LETTER = 6.2;
/** With fewer square pixels of the gutter for each message, the marks would hide each other. */
const ROOM_FOR_MARK = 1200;

/**
 * Returns the size of the canvas. It covers the routes and the servers' circles, and no more, because it is cleared in
 * every frame.
 */
export function canvasSize({ layout, ports, view }: Context): { width: number; height: number } {
  const rightmost = Math.max(0, ...[...ports.values()].map((port) => ("x" in port ? port.x + 60 : 0)));
  const width = Math.min(layout.width, Math.max(layout.gutter + layout.server, rightmost));
  return { width, height: rowTop(layout, view.logs.rows.length) };
}

export function paint(canvas: HTMLCanvasElement, context: Context, moment: Moment): void {
  const { width, height } = canvasSize(context);
  const ctx = clearedContext(canvas, width, height, context.layout.scale);
  if (!ctx) return;
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  drawTimers(ctx, context, moment);
  const flights = drawnFlights(moment.frame);
  // The messages that a story with a simplified picture is about have their names, and the others need no letters.
  const isSimplified = context.contents.simplified !== undefined;
  const isCrowded = isSimplified || flights.length * ROOM_FOR_MARK > context.layout.gutter * height;
  const labelled: [Flight, Pose, string][] = [];
  for (const flight of flights) {
    const pose = poseOf(context, flight, moment.now);
    if (!pose) continue;
    const label = isSimplified ? null : labelOf(context, flight);
    if (hasDisappeared(flight, moment.now)) drawCross(ctx, pose, flight.letter === "" ? 2.5 : 5, moment.theme);
    else if (label !== null) labelled.push([flight, pose, label]);
    else {
      if (carriesFollowed(context, flight)) drawGlow(ctx, pose.at, moment.theme);
      // A message without a letter is a dot.
      const mark = isCrowded ? { ...flight, letter: "" } : flight;
      drawFlight(
        ctx,
        mark,
        pose,
        { selected: context.selected, isPaused: moment.isPaused && !isCrowded },
        moment.theme,
      );
    }
  }
  ctx.globalAlpha = 1;
  drawLoss(ctx, context, moment);
  for (const [flight, pose, label] of labelled) {
    if (isSnapshot(flight)) drawSnapshot(ctx, context, pose.at, moment.theme);
    else drawLabel(ctx, context, pose.at, label, flight.reply ? "reply" : "request", moment.theme);
  }
}

/** Returns the marks of the messages that `paint` draws. */
export function marksOnCanvas({ view: { frame, now }, contents }: Context): string {
  const flights = drawnFlights(frame);
  const alive = flights.filter((flight) => !hasDisappeared(flight, now));
  return `${marksOfFlights(alive, !contents.simplified)} ${marks(alive.length < flights.length && "lost-message")}`;
}

/** Returns the nearest message within `reach` pixels of a point. */
export function flightAt(context: Context, { frame, now }: Moment, at: Point, reach: number): Flight | undefined {
  const away = (flight: Flight) => {
    const pose = poseOf(context, flight, now);
    return pose ? distance(pose.at, at) : Number.POSITIVE_INFINITY;
  };
  return drawnFlights(frame)
    .filter((flight) => away(flight) <= reach)
    .sort((a, b) => away(a) - away(b))[0];
}

/** A message that will be lost stops half-way, and fades there as a cross. */
function poseOf(context: Context, flight: Flight, now: number): Pose | null {
  const points = route(context, flight.from, flight.to);
  if (points.length === 0) return null;
  const part = travelled(flight, now);
  if (!hasDisappeared(flight, now)) return { ...along(points, part), opacity: 1 };
  return { ...along(points, LOSS_POINT), opacity: 1 - ((part - LOSS_POINT) / (1 - LOSS_POINT)) ** 2 };
}

const hasDisappeared = (flight: Flight, now: number) => flight.lost && travelled(flight, now) >= LOSS_POINT;

const isSnapshot = ({ kind }: Flight) => kind === "snapshot";

/** Returns true for a request of an operation, or a reply to one. */
function isRpcOf(operation: ClientOperation, { rpc }: Flight): boolean {
  if (rpc?.name !== "ClientRequest" && rpc?.name !== "ClientRequestReply") return false;
  return isOperation(operation, { client: rpc.clientId, incarnation: rpc.incarnation, number: rpc.sequenceNum });
}

/** Returns the label of a snapshot, or of a request or reply of the followed operation; null for other messages. */
function labelOf({ view, followed, layout }: Context, flight: Flight): string | null {
  if (isSnapshot(flight)) return "snapshot";
  if (!followed || !isRpcOf(followed, flight)) return null;
  if (!flight.reply)
    return layout.gutter < 70 ? commandIn(followed.command, (layout.gutter - 4) / LETTER) : followed.text;
  if (flight.rpc?.name === "ClientRequestReply" && flight.rpc.wrongLeader)
    return layout.gutter < 70 ? "no" : "not leader";
  const sessions = view.machines.find(({ server }) => server === flight.from)?.sessions;
  return sessions?.find((session) => isOperation(followed, session))?.reply || "reply";
}

/** Returns true if a message between servers has the entry of the followed operation. */
function carriesFollowed({ followed }: Context, { rpc, from }: Flight): boolean {
  if (!followed || rpc?.name !== "AppendEntries") return false;
  const isSent = (index: number) => rpc.prevLogIndex < index && index <= rpc.prevLogIndex + rpc.entryCount;
  return followed.logged.some(({ node, index }) => node === from && isSent(index));
}

/** Draws the time left on each election timer, as an arc that shrinks until the timer fires. */
function drawTimers(ctx: DrawingContext, { layout, view }: Context, { frame, now, theme }: Moment) {
  const { radius, centre, gutter } = layout;
  ctx.lineWidth = radius < 12 ? 1.5 : 2.5;
  for (const [row, { server }] of view.logs.rows.entries()) {
    const node = nodeOf(frame, server);
    const timer = node?.timers.find(({ name }) => name === "election");
    if (!node?.server || !timer || node.server.role === "leader") continue;
    const left = Math.min(1, Math.max(0, (timer.firesAt - now) / Math.max(1, timer.firesAt - timer.armedAt)));
    ctx.strokeStyle = edge(node.server.term, theme);
    ctx.beginPath();
    // A row has a border of one pixel.
    const x = gutter + centre.x + 1;
    const y = rowTop(layout, row) + centre.y;
    ctx.arc(x, y, radius + (radius < 12 ? 2 : 3.5), -Math.PI / 2, 2 * Math.PI * left - Math.PI / 2);
    ctx.stroke();
  }
}

/**
 * Marks where the followed operation's request or reply was lost, until the client tries again. A dropped message has
 * no flight to draw.
 */
function drawLoss(ctx: DrawingContext, context: Context, { frame, theme }: Moment) {
  const { followed, layout } = context;
  const last = followed?.path.findLast(({ kind }) => kind === "sent" || kind.endsWith("-lost") || kind === "returned");
  if (!followed || !last || (last.kind !== "reply-lost" && last.kind !== "request-lost")) return;
  if (frame.flights.some((flight) => isRpcOf(followed, flight))) return;
  const points = route(context, followed.client, last.node);
  const label = layout.gutter < 80 ? "lost" : last.kind === "reply-lost" ? "✕ reply lost" : "✕ request lost";
  if (points.length > 0) drawLabel(ctx, context, along(points, 1).at, label, "loss", theme);
}

function drawCross(ctx: DrawingContext, { at: { x, y }, opacity }: Pose, size: number, theme: Theme) {
  ctx.globalAlpha = opacity;
  ctx.strokeStyle = plain("warn", theme);
  ctx.lineWidth = size / 2;
  ctx.beginPath();
  ctx.moveTo(x - size, y - size);
  ctx.lineTo(x + size, y + size);
  ctx.moveTo(x + size, y - size);
  ctx.lineTo(x - size, y + size);
  ctx.stroke();
}

function drawGlow(ctx: DrawingContext, { x, y }: Point, theme: Theme) {
  ctx.globalAlpha = 1;
  ctx.fillStyle = plain("highlight", theme);
  ctx.beginPath();
  ctx.roundRect(x - 14, y - 12.5, 28, 25, 8);
  ctx.fill();
}

/** Returns the x of a box's centre, moved so that the box stays in the gutter. In the lane it may be anywhere. */
function inGutter({ layout }: Context, { x, y }: Point, width: number): number {
  const isInLane = y <= layout.clients + layout.lane / 2 + 2;
  return Math.max(width / 2 + 1, isInLane ? x : Math.min(x, layout.gutter - width / 2 - 1));
}

function drawLabel(
  ctx: DrawingContext,
  context: Context,
  at: Point,
  label: string,
  kind: "request" | "reply" | "loss",
  theme: Theme,
) {
  const { gutter, lane } = context.layout;
  const text = cut(label, Math.floor((gutter - 4) / LETTER));
  const width = Math.min(gutter - 2, text.length * LETTER + 12);
  const height = Math.max(14, lane - 2);
  const x = inGutter(context, at, width);
  const colour = plain(kind === "loss" ? "warn" : "ink", theme);
  ctx.beginPath();
  ctx.roundRect(x - width / 2, at.y - height / 2, width, height, kind === "request" ? 4 : height / 2);
  ctx.fillStyle = plain(kind === "loss" ? "card" : "highlight", theme);
  ctx.strokeStyle = colour;
  ctx.lineWidth = 1.2;
  ctx.fill();
  ctx.stroke();
  ctx.font = `600 10.5px ${FONT}`;
  ctx.fillStyle = colour;
  ctx.fillText(text, x, at.y + 0.5, width - 6);
}

/** Draws a snapshot as a pile of sheets, which no other message looks like. */
function drawSnapshot(ctx: DrawingContext, context: Context, at: Point, theme: Theme) {
  const width = Math.min(66, context.layout.gutter - 8);
  const x = inGutter(context, at, width + 6);
  ctx.lineWidth = 1.2;
  for (const offset of [3, 0, -3]) {
    const isTop = offset < 0;
    ctx.beginPath();
    ctx.roundRect(x - width / 2 + offset, at.y - 11 + offset, width, 22, 4);
    ctx.fillStyle = plain(isTop ? "ink" : "card", theme);
    ctx.strokeStyle = plain("ink", theme);
    ctx.fill();
    ctx.stroke();
  }
  ctx.font = `700 10.5px ${FONT}`;
  ctx.fillStyle = plain("card", theme);
  ctx.fillText(width < 60 ? "snap" : "snapshot", x - 3, at.y - 2.5, width - 4);
}
