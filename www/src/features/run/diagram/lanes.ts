// Draws a lane for each node: who leads, who is down, and what matters whether the diagram shows a millisecond or an
// hour: elections, commits, faults and broken properties.

import { bisect } from "../../../model/bisect.js";
import type { RoleInterval } from "../../../model/lanes.js";
import { MarkIndex } from "../../../model/mark-index.js";
import { edge, fill, plain } from "../../../ui/style/palette.js";
import type { DrawingContext } from "../export/svg-context.js";
import {
  across,
  along,
  gap,
  lineAcross,
  type Picture,
  point,
  rectangle,
  type Scale,
  type Sign,
  timeAt,
} from "./picture.js";
import { drawCircle, drawLines, type Line, type Pixel } from "./shapes.js";

const WIDTHS: Record<RoleInterval["role"], number> = { follower: 2, candidate: 5, leader: 9, down: 0 };
/** With more marks than this in view, their circles would be a solid line. */
const MAX_MARKS = 600;
/** The kinds of mark that get a label, the most important first. */
const LABELLED: readonly Sign["kind"][] = ["violation", "fault", "leader", "election", "job", "remark"];

/** Draws each node's line. For a server, the thickness shows its Raft role and the colour its term. */
export function drawLanes(ctx: DrawingContext, picture: Picture): void {
  const { scale, theme, lanes, servers, marks, outages } = picture;
  const knownUntil = Math.min(scale.to, picture.end);
  const index = MarkIndex.of(marks);
  const thicknessScale = Math.min(1, gap(scale) / 22);
  lanes.forEach(({ node }, i) => {
    const lane = across(scale, i);
    // Fills this lane from time `from` to time `to`, `width` pixels thick, but only as far as the run is known and in
    // view.
    const fillLane = (from: number, to: number, width: number) => {
      const start = along(scale, Math.max(from, scale.from, 0));
      const size = along(scale, Math.min(to, knownUntil)) - start;
      if (size > 0) ctx.fillRect(...rectangle(scale, start, lane - width / 2, size, width));
    };
    const down = outages.filter((outage) => outage.node === node);
    ctx.fillStyle = plain("faint", theme);
    // The servers have the lowest node numbers.
    const roles = node < servers ? index.lane(node) : [];
    if (node >= servers) fillLane(0, knownUntil, 1.5);
    for (const { from, to, role, term } of visible(roles, scale)) {
      ctx.fillStyle = (role === "leader" ? fill : edge)(term, theme);
      fillLane(from, to ?? knownUntil, Math.max(1, WIDTHS[role] * thicknessScale));
    }
    for (const { from, to } of visible(down, scale)) {
      ctx.fillStyle = plain("ground", theme);
      fillLane(from, to ?? knownUntil, 10);
      drawDashedLane(ctx, picture, lane, from, to ?? knownUntil);
    }
  });
}

/**
 * Returns the stretches in view, of those that follow each other in time. Of all that end within one pixel it returns
 * the first.
 */
function visible<T extends Pick<RoleInterval, "from" | "to">>(stretches: readonly T[], scale: Scale): T[] {
  const pixel = timeAt(scale, 1) - timeAt(scale, 0);
  const firstUntil = (time: number) => bisect(stretches, ({ to }) => to === null || to >= time);
  const found: T[] = [];
  for (let i = firstUntil(scale.from); i < stretches.length; ) {
    const stretch = stretches[i] as T;
    if (stretch.from > scale.to) break;
    const { from, to } = stretch;
    found.push({ ...stretch, to: to === null ? null : Math.max(to, from + pixel) });
    i = Math.max(i + 1, firstUntil(from + pixel));
  }
  return found;
}

/**
 * Returns all marks if they are few. Of many it returns the broken properties and the faults, at most one of each in a
 * few pixels.
 */
function thinned(marks: readonly Sign[], scale: Scale): readonly Sign[] {
  if (marks.length <= MAX_MARKS) return marks;
  const distance = timeAt(scale, 4) - timeAt(scale, 0);
  const last = { violation: Number.NEGATIVE_INFINITY, fault: Number.NEGATIVE_INFINITY };
  return marks.filter(({ kind, at }) => {
    if ((kind !== "violation" && kind !== "fault") || at - last[kind] < distance) return false;
    last[kind] = at;
    return true;
  });
}

/**
 * Draws the dashed line of a node that is down between `from` and `to` (microseconds). `lane` is the line's position in
 * pixels.
 */
function drawDashedLane(ctx: DrawingContext, { scale, theme }: Picture, lane: number, from: number, to: number): void {
  const start = point(scale, along(scale, Math.max(from, scale.from)), lane);
  const end = point(scale, along(scale, Math.min(to, scale.to)), lane);
  drawLines(ctx, [[start, end]], plain("soft", theme), 1.2, [2, 5]);
}

/** Returns the marks from time `from` up to, but not including, `to` (microseconds). `marks` must be sorted by time. */
function marksBetween(marks: readonly Sign[], from: number, to: number): readonly Sign[] {
  // The index of the first mark at or after `time`.
  const firstAt = (time: number) => bisect(marks, ({ at }) => at >= time);
  return marks.slice(firstAt(from), firstAt(to));
}

/**
 * Draws the notable events in view with their labels: commits, elections, new leaders, faults, jobs and broken
 * properties.
 */
export function drawMarks(ctx: DrawingContext, picture: Picture): void {
  const { scale, theme, lanes } = picture;
  const marksInView = marksBetween(picture.marks, scale.from, scale.to);
  const lanesByNode = new Map(lanes.map(({ node }, i) => [node, across(scale, i)]));
  const size = Math.min(1, gap(scale) / 24);
  drawCommits(ctx, picture, marksInView, lanesByNode);

  // The labels drawn so far. A label that would cover one of them is left out, so the most important kinds are drawn
  // first.
  const taken: { x: number; y: number; width: number }[] = [];
  // Draws a label, unless it would stick out at a side or cover an earlier one. `isOpaque` gives it an opaque
  // background. Returns true if it was drawn.
  const drawLabel = (text: string, x: number, y: number, align: "left" | "center", isOpaque = false) => {
    const width = ctx.measureText(text).width;
    const left = align === "left" ? x : x - width / 2;
    if (left < (scale.down ? 0 : along(scale, scale.from)) || left + width > scale.width) return false;
    if (taken.some((one) => Math.abs(one.y - y) < 11 && left < one.x + one.width + 6 && one.x < left + width + 6))
      return false;
    taken.push({ x: left, y, width });
    ctx.textAlign = "left";
    if (isOpaque) {
      const colour = ctx.fillStyle;
      ctx.fillStyle = plain("ground", theme);
      ctx.fillRect(left - 2, y - 7, width + 4, 13);
      ctx.fillStyle = colour;
    }
    ctx.fillText(text, left, y);
    return true;
  };
  const events = thinned(
    marksInView.filter(({ kind }) => LABELLED.includes(kind)),
    scale,
  );
  for (const mark of events)
    if (["violation", "fault", "job"].includes(mark.kind)) drawLineAcross(ctx, picture, mark, along(scale, mark.at));
  for (const kind of LABELLED) {
    ctx.fillStyle = plain(kind === "violation" ? "broken" : kind === "fault" ? "warn" : "ink", theme);
    // A label stands after its mark. So of two candidacies close together, the later one must get it.
    for (const mark of kind === "election" ? events.toReversed() : events) {
      if (mark.kind !== kind) continue;
      const t = along(scale, mark.at);
      const lane = mark.node === null ? undefined : lanesByNode.get(mark.node);
      const isOnLane = kind === "leader" || kind === "election" || kind === "remark";
      if (isOnLane && lane === undefined) continue;
      const [x, y] = point(scale, t, lane ?? across(scale, -0.5) - 8);
      if (kind === "remark") {
        // It stands below its place, or else above it.
        if (size > 0.7 && !drawLabel(mark.label, x, y + 16, "center", true))
          drawLabel(mark.label, x, y - 16, "center", true);
      } else if (isOnLane) {
        drawElectionCircle(ctx, picture, mark, [x, y], 7 * size);
        ctx.fillStyle = plain("ink", theme);
        const words = `${kind === "leader" ? "leads" : "candidate"} ${mark.term ?? ""}`.trim();
        if (size > 0.7)
          drawLabel(
            words,
            scale.down ? x : x + 10,
            scale.down ? y + 15 : y - 12,
            scale.down ? "center" : "left",
            scale.down,
          );
      } else if (scale.down) drawLabel(mark.label, across(scale, -0.5) + 4, t - 7, "left", true);
      else drawLabel(mark.label, t + 4, 9, "left", true);
    }
  }
}

/** Draws a circle in the colour of the mark's term: filled for a new leader, hollow for the start of an election. */
function drawElectionCircle(
  ctx: DrawingContext,
  { theme }: Picture,
  { kind, term }: Sign,
  at: Pixel,
  radius: number,
): void {
  if (kind === "leader") drawCircle(ctx, at, radius, fill(term, theme), plain("ink", theme), 1.8);
  else drawCircle(ctx, at, radius, plain("ground", theme), edge(term, theme), 1.8);
}

/** Draws a fault, a job event or a broken property as a line across all lanes, at pixel `t` of the time axis. */
function drawLineAcross(ctx: DrawingContext, { scale, theme }: Picture, mark: Sign, t: number): void {
  const line = lineAcross(scale, t, scale.down ? 0 : 16);
  if (mark.kind === "violation") drawLines(ctx, [line], plain("broken", theme), 2);
  else drawLines(ctx, [line], plain(mark.kind === "fault" ? "warn" : "accent", theme), 1.2, [5, 4]);
}

/**
 * Draws each commit as a tick on its leader's lane, but none within 5 pixels of the previous one. `lanes` maps a node
 * to its lane's pixel.
 */
function drawCommits(
  ctx: DrawingContext,
  picture: Picture,
  marks: readonly Sign[],
  lanes: ReadonlyMap<number, number>,
): void {
  const { scale, theme } = picture;
  const halfLength = Math.min(9, gap(scale) / 2.4);
  const distance = timeAt(scale, 5) - timeAt(scale, 0);
  let last = Number.NEGATIVE_INFINITY;
  const ticks: Line[] = [];
  for (const mark of marks) {
    if (mark.kind !== "commit" || mark.node === null || mark.at - last < distance) continue;
    const t = along(scale, mark.at);
    const lane = lanes.get(mark.node);
    if (lane === undefined) continue;
    last = mark.at;
    ticks.push([point(scale, t, lane - halfLength), point(scale, t, lane + halfLength)]);
  }
  drawLines(ctx, ticks, plain("good", theme), 2);
}
