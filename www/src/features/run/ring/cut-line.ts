// The dashed line of a partition, which runs between the servers that cannot reach each other. It is computed from the
// links that are cut, so it is the same after a replay as after a stroke of the mouse. A line between two sides can be
// dragged to another place.

import { nothing, type SVGTemplateResult, svg } from "lit";
import { n, type Point, polar } from "../../../model/geometry/geometry.js";
import { marks } from "../../../model/marks.js";
import { bend, gaps, groups } from "../../../model/partition.js";
import { ringOf } from "../../../model/view.js";
import type { Context } from "./context.js";

/**
 * Draws the dashed line of the partition, if there is one. `moved` is the offset in pixels by which the user is
 * dragging it.
 */
export function drawPartition(context: Context, moved: Point | null): SVGTemplateResult | typeof nothing {
  const angles = cutAngles(context);
  if (angles.length === 0) return nothing;
  const { centre, r } = context.layout.ring;
  const { timerR } = context.layout;
  const out = r + timerR * 0.9;
  // One curve can separate only two arcs of the ring. More arcs get a line to the centre at each boundary.
  if (angles.length !== 2)
    return svg`<g class="partition" data-mark=${marks("partition")}>
      ${angles.map((angle) => svg`<path d=${spoke(centre, stretched(context, polar(centre, out, angle)))} />`)}</g>`;
  const [a, b] = angles as [number, number];
  const from = stretched(context, polar(centre, out, a));
  const to = stretched(context, polar(centre, out, b));
  // The control point that bends the curve around the smaller group.
  const via = stretched(context, bend({ centre, r }, out, timerR, a, b));
  const d = `M${n(from.x)} ${n(from.y)}Q${n(via.x)} ${n(via.y)} ${n(to.x)} ${n(to.y)}`;
  const shift = moved ? `translate(${n(moved.x)} ${n(moved.y)})` : nothing;
  return svg`<g class="partition" data-mark=${marks("partition")} transform=${shift}>
    <path class="grip" d=${d}><title>Drag the line to change the partition; drag it off the ring to heal the network</title></path><path d=${d} /></g>`;
}

/**
 * Returns the angles, in radians clockwise from the top, at which the partition passes between two neighbours on the
 * ring.
 */
export function cutAngles(context: Context): number[] {
  const found = groups(context.frame);
  // A stage that shows only a MapReduce job has no ring: its radius is 0.
  if (found.length < 2 || context.layout.ring.r === 0) return [];
  const count = ringOf(context.frame).length;
  // `gaps` lists the servers whose next neighbour is in another group.
  return gaps(found, count).map((i) => (2 * Math.PI * (i + 0.5)) / count);
}

/** Maps a point of the servers' circle to the ellipse that is drawn, by stretching it horizontally. */
export function stretched({ layout: { ring } }: Context, { x, y }: Point): Point {
  return { x: ring.centre.x + (x - ring.centre.x) * (ring.wide ?? 1), y };
}

/** Returns the SVG path of a straight line from a point to the ring's centre. */
function spoke(centre: Point, from: Point): string {
  return `M${n(from.x)} ${n(from.y)}L${n(centre.x)} ${n(centre.y)}`;
}
