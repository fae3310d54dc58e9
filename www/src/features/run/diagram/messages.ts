// Draws messages as arrows from the moment of sending to the moment of arrival, and what else happened on the lanes.

import { cut } from "@splitbrain/shared/format.js";
import type { CausalChain } from "@splitbrain/shared/internal/extras.js";
import { LOSS_POINT } from "../../../model/geometry/flight.js";
import { FONT } from "../../../ui/dom/canvas.js";
import { edge, fill, onFill, plain } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import { type ChainNumber, NUMBER_RADIUS } from "./chain-numbers.js";
import type { Event, Events } from "./events.js";
import { NO_MESSAGE } from "./events.js";
import { across, along, gap, laneAt, type Picture, point } from "./picture.js";
import { drawCircle, drawLines, type Line, type Pixel, tracePolygon } from "./shapes.js";

/** The latency that is drawn for a message whose link is cut, in microseconds. */
const CUT_LINK_LATENCY = 12_000;
/** A message that arrives later than this after the stretch in view was sent after it, unless it was held. */
const MAX_LATENCY = 3e6;
/** Letters are drawn if there are no more messages than this in view. */
const MAX_LABELS = 260;
/** The most characters of a message's name. */
const MAX_NAME_LENGTH = 18;
/** The places that a name tries, as parts of its arrow. */
const NAME_PARTS = [0.5, 0.3, 0.7, 0.18, 0.82, 0.4, 0.6];

/** A message in view, in pixels. */
interface Arrow {
  readonly from: Pixel;
  readonly to: Pixel;
  readonly arrives: boolean;
  readonly lost: boolean;
}

/**
 * Draws the messages in view as arrows. `kinds` is an optional filter: 1 for each kind of message to draw, 0 for the
 * others.
 */
export function drawMessages(
  ctx: DrawingContext,
  picture: Picture,
  events: Events,
  kinds: Uint8Array | null,
  hasLabels: boolean,
): void {
  const { scale, theme } = picture;
  const { kind, sent, at, term } = events.columns;
  const places = lanePixels(picture);
  // Arrows of one colour and weight are one path.
  const styles = new Map<string, { arrows: Arrow[]; colour: string; isHeartbeat: boolean }>();
  const labelled: { arrow: Arrow; event: Event }[] = [];
  let count = 0;
  // A message that was lost is listed when it was sent, which can be a little before the stretch in view.
  for (let i = events.firstAt(scale.from - CUT_LINK_LATENCY); i < events.length; i++) {
    if ((at[i] as number) > scale.to + MAX_LATENCY) break;
    const messageKind = kind[i] as number;
    if (messageKind === NO_MESSAGE || kinds?.[messageKind] === 0 || (sent[i] as number) > scale.to) continue;
    const event = events.event(i);
    const arrow = arrowOf(picture, places, event);
    if (!arrow) continue;
    count++;
    // A heartbeat and its answer have no letter.
    const isHeartbeat = event.path?.letter === "";
    const key = `${term[i]} ${isHeartbeat}`;
    let style = styles.get(key);
    if (!style) {
      const colour = event.path?.term == null ? plain("soft", theme) : edge(event.path.term, theme);
      style = { arrows: [], colour, isHeartbeat };
      styles.set(key, style);
    }
    style.arrows.push(arrow);
    if (!isHeartbeat && labelled.length <= MAX_LABELS) labelled.push({ arrow, event });
  }
  const alpha = ctx.globalAlpha;
  for (const { arrows, colour, isHeartbeat } of styles.values()) {
    ctx.globalAlpha = alpha * (isHeartbeat ? 0.55 : 0.95) * (count > 1_500 ? 0.6 : 1);
    drawShafts(ctx, arrows, colour, isHeartbeat ? 1 : 1.5);
    if (count < 1_500) drawHeads(ctx, arrows, colour, isHeartbeat ? 5 : 7);
  }
  ctx.globalAlpha = alpha;
  const all = [...styles.values()].flatMap(({ arrows }) => arrows);
  drawCrosses(ctx, picture, all);
  if (!hasLabels || labelled.length > MAX_LABELS) return;
  // `named` is true for a user's protocol, whose messages show their names.
  if (picture.named) drawNames(ctx, picture, labelled);
  else drawLetters(ctx, picture, labelled);
}

function drawLetters(ctx: DrawingContext, picture: Picture, labelled: readonly { arrow: Arrow; event: Event }[]): void {
  const taken: Pixel[] = [];
  for (const { arrow, event } of labelled) {
    const at = letterPosition(arrow);
    if (taken.some(([x, y]) => Math.hypot(x - at[0], y - at[1]) < 13)) continue;
    taken.push(at);
    drawLetter(ctx, picture, arrow, event);
  }
}

type LanePixels = ReadonlyMap<number, number>;

/** Maps each node to the position of its lane, in pixels across the time axis. */
const lanePixels = ({ lanes, scale }: Picture): LanePixels =>
  new Map(lanes.map(({ node }, i) => [node, across(scale, i)]));

/**
 * Returns a message's arrow in pixels, cut short if the message is lost or in flight. Returns null if the event is not
 * a message between two different lanes.
 */
function arrowOf({ scale, now }: Pick<Picture, "scale" | "now">, places: LanePixels, event: Event): Arrow | null {
  const { path, what, at } = event;
  if (!path || path.from === path.to) return null;
  const [start, end] = [places.get(path.from), places.get(path.to)];
  if (start === undefined || end === undefined) return null;
  // `way.due` is the time of arrival. It is null if the message's link was cut or holds it.
  const due = path.due ?? path.sent + CUT_LINK_LATENCY;
  // How much of the way to the receiver is drawn. A message that is lost at once ends at the fixed fraction `LOSS_POINT`.
  let drawnFraction = 1;
  if (what === "lose")
    drawnFraction = at > path.sent ? Math.min(1, (at - path.sent) / Math.max(1, due - path.sent)) : LOSS_POINT;
  if (what === "fly")
    drawnFraction = Math.min(1, Math.max(0, (Math.max(at, now) - path.sent) / Math.max(1, due - path.sent)));
  // A message that its link holds stands still near its sender.
  if (what === "fly" && path.due === null) drawnFraction = LOSS_POINT / 2;
  // A message in flight at `now` that will be lost later ends where it is now, and gets no cross yet.
  const elapsedFraction = (now - path.sent) / Math.max(1, due - path.sent);
  const showsOutcome = what !== "lose" || elapsedFraction < 0 || drawnFraction <= elapsedFraction;
  if (!showsOutcome) drawnFraction = elapsedFraction;
  const until = path.sent + (due - path.sent) * drawnFraction;
  return {
    from: point(scale, along(scale, path.sent), start),
    to: point(scale, along(scale, until), start + (end - start) * drawnFraction),
    arrives: what === "receive",
    lost: showsOutcome && (what === "lose" || what === "miss"),
  };
}

function drawShafts(ctx: DrawingContext, arrows: readonly Arrow[], colour: string, width: number): void {
  const shafts = arrows.map(({ from, to }): Line => [from, to]);
  drawLines(ctx, shafts, colour, width);
}

/** Draws an arrowhead, `size` pixels long, for each message that arrives. Very short arrows get none. */
function drawHeads(ctx: DrawingContext, arrows: readonly Arrow[], colour: string, size: number): void {
  ctx.fillStyle = colour;
  ctx.beginPath();
  for (const { from, to, arrives } of arrows) {
    if (!arrives) continue;
    const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
    const distance = Math.hypot(dx, dy);
    if (distance < 12) continue;
    const [ux, uy] = [(dx / distance) * size, (dy / distance) * size];
    tracePolygon(
      ctx,
      to,
      [to[0] - ux - uy * 0.4, to[1] - uy + ux * 0.4],
      [to[0] - ux + uy * 0.4, to[1] - uy - ux * 0.4],
    );
  }
  ctx.fill();
}

function drawCrosses(ctx: DrawingContext, { theme }: Picture, arrows: readonly Arrow[]): void {
  const crosses = arrows.flatMap(({ to, lost }) => (lost ? cross(to, 4) : []));
  drawLines(ctx, crosses, plain("warn", theme), 1.8);
}

/** Returns the two diagonal lines of a cross that reaches `r` pixels to each side of a point. */
const cross = ([x, y]: Pixel, r: number): Line[] =>
  [r, -r].map((dx) => [
    [x - dx, y - r],
    [x + dx, y + r],
  ]);

/** Returns the point for a message's letter, a little before the middle of its arrow. */
const letterPosition = ({ from, to }: Arrow): Pixel => [
  from[0] + (to[0] - from[0]) * 0.42,
  from[1] + (to[1] - from[1]) * 0.42,
];

/**
 * Draws the letter of a message's kind in a circle: filled for a request, hollow for a reply. A short arrow gets none.
 */
function drawLetter(ctx: DrawingContext, { theme }: Picture, arrow: Arrow, { path }: Event): void {
  const { from, to } = arrow;
  if (!path || Math.hypot(to[0] - from[0], to[1] - from[1]) < 36) return;
  const [x, y] = letterPosition(arrow);
  const colour = path.term === null ? plain("soft", theme) : edge(path.term, theme);
  const inside = path.reply
    ? plain("ground", theme)
    : path.term === null
      ? plain("ink", theme)
      : fill(path.term, theme);
  drawCircle(ctx, [x, y], 7, inside, colour, 1.4);
  ctx.font = `700 10px ${FONT}`;
  ctx.textAlign = "center";
  ctx.fillStyle = path.reply ? colour : path.term === null ? plain("ground", theme) : onFill(path.term, theme);
  ctx.fillText(path.letter, x, y + 0.5);
  ctx.font = `11px ${FONT}`;
}

/**
 * Draws the name of each message on or above its arrow, at the first of a few places where it covers no other name and
 * no number.
 */
function drawNames(
  ctx: DrawingContext,
  { theme, scale, now }: Picture,
  all: readonly { arrow: Arrow; event: Event }[],
  numbers: readonly ChainNumber[] = [],
): void {
  const taken = numbers.map(({ centre: [x, y] }) => ({ x, y, halfWidth: NUMBER_RADIUS / 2 }));
  // Whether a name at the height `y` would cover a lane's own signs. Always false if lanes are close together or run
  // down, because a name cannot avoid them then.
  const isOnLane = (y: number) =>
    !scale.down && gap(scale) > 30 && Math.abs(y - across(scale, laneAt(scale, y) ?? 0)) < 14;
  ctx.textAlign = "center";
  ctx.lineWidth = 1;
  for (const { arrow, event } of all) {
    const { from, to } = arrow;
    if (!event.path || Math.hypot(to[0] - from[0], to[1] - from[1]) < 24) continue;
    const name = cut(event.path.name, MAX_NAME_LENGTH);
    const halfWidth = ctx.measureText(name).width / 2 + 1;
    // The future is drawn pale. So a name stays left of the moment shown, or of its arrow's end if the message has not
    // arrived.
    const present = event.at <= now ? Math.min(scale.width, along(scale, now)) : scale.width;
    const right = scale.down ? scale.width : arrow.arrives ? present : to[0];
    // The names of the lanes cover what is left of the time in view.
    const left = scale.down ? 0 : along(scale, scale.from);
    if (event.path.sent > scale.to || (!scale.down && to[0] < left)) continue;
    const pointAt = (part: number) => ({
      x: Math.max(left + halfWidth + 4, Math.min(from[0] + (to[0] - from[0]) * part, right - halfWidth - 6)),
      y: from[1] + (to[1] - from[1]) * part,
      halfWidth,
    });
    const points = NAME_PARTS.map(pointAt);
    // On a phone, the numbers at the ends of an arrow can leave no room between them.
    if (numbers.length > 0) points.push({ ...pointAt(0.5), y: Math.max(9, Math.min(from[1], to[1]) - 18) });
    const point = points.find(
      ({ x, y }) =>
        !isOnLane(y) &&
        taken.every((one) => Math.abs(one.y - y) > 17 || Math.abs(one.x - x) > one.halfWidth + halfWidth + 8),
    );
    if (!point) continue;
    taken.push(point);
    ctx.fillStyle = plain("card", theme);
    ctx.strokeStyle = plain("faint", theme);
    ctx.beginPath();
    ctx.rect(point.x - halfWidth - 3, point.y - 8, 2 * halfWidth + 6, 16);
    ctx.fill();
    ctx.stroke();
    ctx.fillStyle = plain("ink", theme);
    ctx.fillText(name, point.x, point.y + 0.5);
  }
}

/**
 * Draws events as signs on their lanes: a triangle for a timer that ran out, a square for a write that became durable,
 * a rhombus for a start or a request from outside, a cross for a crash, and a dot for a line of a log.
 */
export function drawPoints(ctx: DrawingContext, picture: Picture, events: Events): void {
  const { scale, theme } = picture;
  const places = lanePixels(picture);
  const r = Math.min(4.5, gap(scale) / 6);
  const end = events.firstAt(scale.to);
  for (let i = events.firstAt(scale.from); i < end; i++) {
    const { what, node, at } = events.event(i);
    const lane = node === null ? undefined : places.get(node);
    if (lane === undefined) continue;
    const [x, y] = point(scale, along(scale, at), lane);
    if (what === "crash") drawLines(ctx, cross([x, y], 6), plain("warn", theme), 3);
    ctx.beginPath();
    if (what === "line") ctx.arc(x, y, r * 0.6, 0, 2 * Math.PI);
    else if (what === "timeout") tracePolygon(ctx, [x - r, y - r], [x + r, y - r], [x, y + r]);
    else if (what === "write") ctx.rect(x - r * 0.6, y - r * 0.6, r * 1.2, r * 1.2);
    else if (what === "ask" || what === "start")
      tracePolygon(ctx, [x, y - r * 1.3], [x + r * 1.3, y], [x, y + r * 1.3], [x - r * 1.3, y]);
    else continue;
    ctx.fillStyle = plain("ground", theme);
    ctx.strokeStyle = plain("ink", theme);
    ctx.lineWidth = 1.2;
    ctx.fill();
    ctx.stroke();
  }
}

/**
 * Returns an event's x and y in pixels: the end of its arrow if it is a message that did not arrive, else its point on
 * its lane.
 */
function positionOf(picture: Pick<Picture, "scale" | "now">, places: LanePixels, event: Event): Pixel {
  const { scale } = picture;
  if (event.what === "lose" || event.what === "fly") {
    const arrow = arrowOf(picture, places, event);
    if (arrow) return arrow.to;
  }
  const lane = event.node === null ? undefined : places.get(event.node);
  return point(scale, along(scale, event.at), lane ?? across(scale, -0.5));
}

/**
 * Highlights the selected event (row `place`) and its causes and effects (rows `related`), each with a line from its
 * own cause.
 */
export function drawHighlighted(
  ctx: DrawingContext,
  picture: Picture,
  events: Events,
  { place, related }: NonNullable<Picture["highlight"]>,
): void {
  const { theme } = picture;
  const places = lanePixels(picture);
  const all = [place, ...related].map((one) => events.event(one));
  const lines = all.flatMap((event) => {
    const arrow = arrowOf(picture, places, event);
    if (arrow) return [arrow];
    const cause = events.ofStep(event.cause);
    if (cause === null) return [];
    const from = positionOf(picture, places, events.event(cause));
    return [{ from, to: positionOf(picture, places, event), arrives: false, lost: false }];
  });
  const accent = plain("accent", theme);
  drawShafts(ctx, lines, accent, 2.6);
  drawHeads(ctx, lines, accent, 9);
  drawCrosses(ctx, picture, lines);
  if (related.length < 60)
    all.forEach((event, i) => {
      const arrow = arrowOf(picture, places, event);
      if (arrow && picture.named) drawNames(ctx, picture, [{ arrow, event }]);
      else if (arrow && event.path?.letter) drawLetter(ctx, picture, arrow, event);
      if (i > 0) drawDot(ctx, positionOf(picture, places, event), 3.5);
    });
  const chosen = positionOf(picture, places, events.event(place));
  drawCircle(ctx, chosen, 8, plain("ground", theme), accent, 3);
  drawDot(ctx, chosen, 3);
}

/** Draws the messages of a causal chain as bold arrows with their names. */
export function drawChain(
  ctx: DrawingContext,
  picture: Picture,
  events: Events,
  { lines, steps, undelivered }: CausalChain,
  numbers: readonly ChainNumber[],
): void {
  const places = lanePixels(picture);
  const lastStep = lines.at(-1)?.step ?? 0;
  const rows = [
    ...steps.map((step) => events.ofStep(step)),
    ...undelivered.flatMap(([step, to]) => events.notReceivedBy(step, to, lastStep)),
  ];
  const all = rows.flatMap((row) => {
    const event = row === null ? null : events.event(row);
    const arrow = event && arrowOf(picture, places, event);
    return event && arrow ? [{ arrow, event }] : [];
  });
  const arrows = all.map(({ arrow }) => beforeNumber(arrow, numbers));
  const colour = plain("broken", picture.theme);
  drawShafts(ctx, arrows, colour, 2.6);
  drawHeads(ctx, arrows, colour, 10);
  drawCrosses(ctx, picture, arrows);
  // Where there is no room for all names, the messages nearest to the violation get theirs.
  drawNames(
    ctx,
    picture,
    all.sort((a, b) => b.event.step - a.event.step),
    numbers,
  );
}

/** Shortens an arrow whose head a number would cover. */
function beforeNumber(arrow: Arrow, numbers: readonly ChainNumber[]): Arrow {
  const { from, to } = arrow;
  const distance = ([x, y]: Pixel) => Math.hypot(to[0] - x, to[1] - y);
  if (!numbers.some(({ centre }) => distance(centre) < NUMBER_RADIUS)) return arrow;
  const part = Math.max(0, 1 - NUMBER_RADIUS / distance(from));
  return { ...arrow, to: [from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part] };
}

function drawDot(ctx: DrawingContext, [x, y]: Pixel, r: number): void {
  ctx.fillStyle = ctx.strokeStyle;
  ctx.beginPath();
  ctx.arc(x, y, r, 0, 2 * Math.PI);
  ctx.fill();
}

/**
 * Returns the index of the event or message arrow nearest to a point; null if none is within `reach` pixels, or over
 * 20,000 are in view.
 */
export function eventAt(picture: Picture, events: Events, x: number, y: number, reach: number): number | null {
  const { scale } = picture;
  const places = lanePixels(picture);
  const first = events.firstAt(scale.from - CUT_LINK_LATENCY);
  const end = events.length;
  if (events.firstAt(scale.to) - first > 20_000) return null;
  let best: number | null = null;
  let least = reach;
  for (let i = first; i < end; i++) {
    if ((events.columns.at[i] as number) > scale.to && !((events.columns.sent[i] as number) < scale.to)) continue;
    const event = events.event(i);
    const point = positionOf(picture, places, event);
    const arrow = arrowOf(picture, places, event);
    // An arrow counts as a little further away, so that what is on the lanes can be reached.
    const distance = Math.min(
      Math.hypot(point[0] - x, point[1] - y),
      arrow ? distanceToSegment([x, y], arrow.from, arrow.to) + 4 : Number.POSITIVE_INFINITY,
    );
    if (distance < least) {
      best = i;
      least = distance;
    }
  }
  return best;
}

function distanceToSegment([x, y]: Pixel, from: Pixel, to: Pixel): number {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const part = ((x - from[0]) * dx + (y - from[1]) * dy) / Math.max(1e-9, dx * dx + dy * dy);
  const on = Math.min(1, Math.max(0, part));
  return Math.hypot(from[0] + dx * on - x, from[1] + dy * on - y);
}
