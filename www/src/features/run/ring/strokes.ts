// Interprets a drag across the stage. It can move or drop a message, separate servers by a line or a loop, or move the
// line of a partition. This code is loaded when a pointer first enters the stage.

import { list } from "@splitbrain/shared/format.js";
import type { Action, NodeId } from "@splitbrain/shared/internal/engine.js";
import { poseOf } from "../../../model/geometry/flight.js";
import { distance, type Line, n, type Point, polar } from "../../../model/geometry/geometry.js";
import { isLasso, splitByLasso } from "../../../model/geometry/lasso.js";
import { dragResult, isAside } from "../../../model/message-drag.js";
import { type Placed, split } from "../../../model/partition.js";
import { nameIn } from "../../../model/view.js";
import type { Context } from "./context.js";
import { cutAngles, stretched } from "./cut-line.js";

export interface Stroke extends Line {
  readonly path: readonly Point[];
  /** Whether it drags the line of a partition. */
  readonly line: boolean;
  /** The message at which it began. */
  readonly flight: number | null;
}

export interface StrokeEffect {
  /** Nothing happens if there are none. */
  readonly actions: readonly Action[];
  /** A sentence without its full stop. */
  readonly description: string;
  /** The line to draw meanwhile, as an SVG path. */
  readonly drawn?: string;
}

/**
 * Interprets a drag gesture: returns the actions that move a message or change the partition, and their description.
 */
export function meaning(context: Context, stroke: Stroke): StrokeEffect {
  const servers = context.frame.nodes
    .filter((node) => (node.kind === "server" || node.kind === "node") && context.layout.at.has(node.id))
    .map((node) => ({ id: node.id, at: context.layout.at.get(node.id) as Point }));
  if (stroke.flight !== null && !isPartitionLine(context, stroke, servers))
    return pullMessage(context, stroke, stroke.flight);
  if (stroke.line) return movePartition(context, stroke, servers);
  const lasso = isLasso(stroke.path);
  const sides = lasso ? splitByLasso(stroke.path, servers) : split(stroke.from, stroke.to, servers);
  const points = lasso ? stroke.path : [stroke.from, stroke.to];
  const drawn = `M${points.map(({ x, y }) => `${n(x)} ${n(y)}`).join("L")}${lasso ? "Z" : ""}`;
  if (sides?.every((ids) => ids.length > 0)) return { ...partition(context, sides), drawn };
  const noun = context.frame.protocol ? "node" : "server";
  const description = lasso
    ? `Draw the loop around some of the ${noun}s to separate them from the others`
    : `That line leaves every ${noun} on one side. Draw it between ${noun}s, or around some, to separate them`;
  return { actions: [], description, drawn };
}

/**
 * Returns true if a drag that began on a message is meant as a partition line: it is long, leaves the message's path,
 * and has servers on both sides.
 */
function isPartitionLine(
  { frame, layout }: Context,
  { from, to, flight }: Stroke,
  servers: readonly Placed[],
): boolean {
  const message = frame.flights.find(({ id }) => id === flight);
  const ends = message && [layout.at.get(message.from), layout.at.get(message.to)];
  if (!ends?.[0] || !ends[1] || distance(from, to) < layout.ring.r * Math.max(1, layout.ring.wide ?? 1)) return false;
  return isAside({ from: ends[0], to: ends[1] }, to) && split(from, to, servers) !== null;
}

/** Interprets a drag of the message `id`: it arrives sooner or later, is held, or is lost. */
function pullMessage(context: Context, stroke: Stroke, id: number): StrokeEffect {
  const { frame, now, layout } = context;
  const flight = frame.flights.find((one) => one.id === id);
  const from = flight && layout.at.get(flight.from);
  const to = flight && layout.at.get(flight.to);
  if (!flight || !from || !to) return { actions: [], description: "That message is no longer in flight" };
  // The pixels between each node's centre and the end of the message's path.
  const insets = [layout.inset.get(flight.from) ?? 0, layout.inset.get(flight.to) ?? 0] as const;
  const name = (node: NodeId) => nameIn(frame, node);
  const message = `The message from ${name(flight.from)} to ${name(flight.to)}`;
  const isOnReceiver = distance(stroke.to, to) < insets[1];
  // A message of a node to itself has no line along which it could be moved.
  if (flight.from === flight.to && !isOnReceiver)
    return { actions: [{ do: "flight", flight: id, fate: "drop" }], description: `${message} is lost` };
  // A user's protocol draws messages as wide labels, which can be grabbed far from their path. So the drag is shifted
  // to begin on the path.
  const pose = frame.protocol && !isOnReceiver ? poseOf(flight, now, from, to, insets)?.at : undefined;
  const drag = pose
    ? { from: pose, to: { x: pose.x + stroke.to.x - stroke.from.x, y: pose.y + stroke.to.y - stroke.from.y } }
    : stroke;
  const { actions, words } = dragResult(flight, now, { from, to, insets }, drag, name(flight.to));
  const isReleased = actions.some((action) => action.do === "flight" && action.fate === "release");
  if (frame.byHand && isReleased) return { actions: [], description: `${message} keeps waiting` };
  return { actions, description: `${message} ${words}` };
}

/**
 * Interprets a drag of the partition's line: it separates other servers or, if all are on one side of it, heals the
 * network.
 */
function movePartition(context: Context, { from, to }: Stroke, servers: readonly Placed[]): StrokeEffect {
  const old = currentPartitionLine(context);
  const shift = (at: Point): Point => ({ x: at.x + to.x - from.x, y: at.y + to.y - from.y });
  const sides = old && split(shift(old.from), shift(old.to), servers);
  if (sides) return partition(context, sides);
  return { actions: [{ do: "heal" }], description: "The partition is removed: every link is open" };
}

function partition(context: Context, groups: [NodeId[], NodeId[]]): StrokeEffect {
  const names = groups.map((ids) => list(ids.map((id) => nameIn(context.frame, id))));
  return { actions: [{ do: "partition", groups }], description: `Partition: ${names.join(" apart from ")}` };
}

/**
 * Returns the straight line between the two sides of the current partition; null unless the partition splits the ring
 * into exactly two arcs.
 */
function currentPartitionLine(context: Context): Line | null {
  const angles = cutAngles(context);
  if (angles.length !== 2) return null;
  const { centre, r } = context.layout.ring;
  const at = (angle: number) => stretched(context, polar(centre, r, angle));
  return { from: at(angles[0] as number), to: at(angles[1] as number) };
}
