// Draws the timeline: the role and term of each server, commits, faults, violations, branches, and the time that the page shows.

import { seconds, tickLabel, ticks } from "@splitbrain/shared/format.js";
import type { Branch, Mark } from "splitbrain";
import { lanesOf } from "../../model/lanes.js";
import { blank, FONT } from "../../ui/dom/canvas.js";
import { edge, fill, type PLAIN, plain, type Theme } from "../../ui/style/palette.js";
import { type Scale, type Track, xOf } from "./scale.js";

export interface Picture {
  readonly width: number;
  readonly height: number;
  readonly scale: Scale;
  readonly servers: readonly string[];
  readonly marks: readonly Mark[];
  readonly track: Track;
  readonly branches: readonly Branch[];
  readonly now: number;
  /** The furthest time that this branch has reached. */
  readonly known: number;
  /** Why the rest of the axis is hidden; null if it is not. */
  readonly hidden: string | null;
  /** Whether it marks achievements. */
  readonly feats: boolean;
  readonly theme: Theme;
}

const MARKS_HEIGHT = 13;
const AXIS_HEIGHT = 16;
/** The height that the name of a server needs. */
const NAME = 9;
/** The thickness of a lane in each role, as a part of the lane's height. */
const THICKNESS = { leader: 0.6, candidate: 0.38, follower: 0.24 };

export function drawTimeline(canvas: HTMLCanvasElement, picture: Picture): void {
  const { width, height, theme } = picture;
  const ink = blank(canvas, width, height);
  if (!ink) return;
  ink.font = `11px ${FONT}`;
  ink.textBaseline = "middle";

  const marks = marksAboveLanes(picture);
  // The track is the fault bars, which another element draws over the top of the canvas.
  const top = picture.track.height + (marks.length > 0 || picture.track.height === 0 ? MARKS_HEIGHT : 0) + 4;
  const laneHeight = Math.max(2, Math.min(17, (height - top - AXIS_HEIGHT) / Math.max(1, picture.servers.length)));
  drawLanes(ink, picture, top, laneHeight);
  drawCommits(ink, picture, top, laneHeight);
  drawMarks(ink, picture, marks, top - 6);
  drawBranches(ink, picture, top + laneHeight * picture.servers.length - 6);
  if (picture.hidden) drawHidden(ink, picture, height - AXIS_HEIGHT);
  drawAxis(ink, picture, height - AXIS_HEIGHT / 2);

  const x = xOf(picture.scale, picture.now);
  ink.fillStyle = plain("accent", theme);
  ink.fillRect(x - 1, 2, 2, height - AXIS_HEIGHT - 2);
}

/** Draws a lane for each server from pixel `top` down. The thickness shows its Raft role, the colour its term, and dots a crash. */
function drawLanes(ink: CanvasRenderingContext2D, picture: Picture, top: number, laneHeight: number): void {
  const { scale, theme } = picture;
  // In lower lanes only every second or third server is named.
  const nameEvery = Math.ceil(NAME / laneHeight);
  lanesOf(picture.marks, picture.servers.length).forEach((lane, i) => {
    const y = top + laneHeight * (i + 0.5);
    ink.globalAlpha = 1;
    ink.textAlign = "right";
    ink.fillStyle = plain("soft", theme);
    if (i % nameEvery === 0) ink.fillText(picture.servers[i] ?? "", scale.left - 12, y);
    for (const stretch of lane) {
      const from = xOf(scale, stretch.from);
      const to = xOf(scale, stretch.to ?? picture.known);
      const size = Math.max(0.8, to - from);
      if (stretch.role === "down") {
        ink.globalAlpha = 1;
        ink.fillStyle = plain("faint", theme);
        for (let x = from; x < to; x += 6) ink.fillRect(x, y - 0.5, Math.min(2, to - x), 1);
        continue;
      }
      const thickness = laneHeight * THICKNESS[stretch.role];
      ink.globalAlpha = stretch.role === "follower" ? 0.55 : 1;
      ink.fillStyle = (stretch.role === "leader" ? fill : edge)(stretch.term, theme);
      ink.beginPath();
      ink.roundRect(from, y - thickness / 2, size, thickness, Math.min(2, size / 2));
      ink.fill();
    }
  });
  ink.globalAlpha = 1;
}

/** Draws each commit as a tick on the lane of the leader that made it. The lanes begin at pixel `top`. */
function drawCommits(ink: CanvasRenderingContext2D, picture: Picture, top: number, laneHeight: number): void {
  const { scale, theme } = picture;
  ink.fillStyle = plain("ink", theme);
  let last = -10;
  for (const mark of picture.marks) {
    if (mark.kind !== "commit" || mark.node === null) continue;
    const x = xOf(scale, mark.at);
    // Ticks less than three pixels apart are left out: they would only make a solid bar.
    if (x - last < 3) continue;
    ink.fillRect(x - 0.7, top + laneHeight * mark.node, 1.4, laneHeight * 0.35);
    last = x;
  }
}

/** The marks above the lanes. */
const COLOURS: Partial<Record<Mark["kind"], keyof typeof PLAIN>> = {
  fault: "hold",
  violation: "broken",
  job: "accent",
  feat: "good",
};

/** Returns the events to mark above the lanes. Faults that have a bar in the fault track are left out. */
const marksAboveLanes = ({ marks, feats, track }: Picture): Mark[] =>
  marks.filter(
    ({ kind, at }) => kind in COLOURS && (kind !== "feat" || feats) && (kind !== "fault" || !track.times.includes(at)),
  );

/** Draws symbols at pixel `y`: a triangle for a fault, a square for a violation, a dot for a job, a star for an achievement. */
function drawMarks(ink: CanvasRenderingContext2D, picture: Picture, marks: readonly Mark[], y: number): void {
  const { scale, theme } = picture;
  ink.textAlign = "left";
  marks.forEach((mark, i) => {
    const x = xOf(scale, mark.at);
    ink.fillStyle = plain(COLOURS[mark.kind] ?? "hold", theme);
    ink.beginPath();
    if (mark.kind === "violation") {
      ink.rect(x - 4, y - 4, 8, 8);
    } else if (mark.kind === "job") {
      ink.arc(x, y, 3.5, 0, 2 * Math.PI);
    } else if (mark.kind === "feat") {
      ink.fillText("★", x - 5, y + 0.5);
    } else {
      ink.moveTo(x, y - 4);
      ink.lineTo(x + 4.5, y + 4);
      ink.lineTo(x - 4.5, y + 4);
    }
    ink.fill();
    // The text of a mark is drawn only if it fits before the next mark and the edge.
    const next = marks[i + 1];
    const room = (next ? Math.min(xOf(scale, next.at) - 6, scale.edge) : scale.edge) - (x + 8);
    const words = mark.label;
    if (ink.measureText(words).width < room) ink.fillText(words, x + 8, y + 0.5);
  });
}

function drawBranches(ink: CanvasRenderingContext2D, picture: Picture, y: number): void {
  const { scale, theme } = picture;
  ink.strokeStyle = plain("faint", theme);
  ink.fillStyle = plain("soft", theme);
  ink.lineWidth = 1.4;
  ink.setLineDash([4, 4]);
  for (const branch of picture.branches) {
    if (branch.current || !branch.forkedAt) continue;
    const from = xOf(scale, branch.forkedAt.at);
    const to = Math.min(scale.right, Math.max(from + 24, xOf(scale, branch.end.at)));
    ink.beginPath();
    ink.moveTo(from, y - 8);
    ink.bezierCurveTo(from + 8, y + 6, from + 14, y + 6, from + 24, y + 6);
    ink.lineTo(to, y + 6);
    ink.stroke();
  }
  ink.setLineDash([]);
}

/** Shades the part of the timeline that an open story has not reached yet, down to pixel `bottom`, and writes the reason in it. */
function drawHidden(ink: CanvasRenderingContext2D, picture: Picture, bottom: number): void {
  const { scale, theme, known, hidden } = picture;
  const from = xOf(scale, known) + 4;
  if (from >= scale.right) return;
  ink.fillStyle = plain("sunk", theme);
  ink.beginPath();
  ink.roundRect(from, 4, scale.right - from, bottom - 8, 6);
  ink.fill();
  ink.fillStyle = plain("soft", theme);
  ink.textAlign = "center";
  if (hidden && ink.measureText(hidden).width < scale.right - from - 16)
    ink.fillText(hidden, (from + scale.right) / 2, bottom / 2);
}

function drawAxis(ink: CanvasRenderingContext2D, picture: Picture, y: number): void {
  const { scale, theme, now } = picture;
  ink.fillStyle = plain("soft", theme);
  const here = xOf(scale, now);
  for (const at of ticks(0, scale.end, (scale.right - scale.left) / 110)) {
    const x = xOf(scale, at);
    if (Math.abs(x - here) < 56) continue;
    ink.textAlign = at === 0 ? "left" : "center";
    ink.fillText(tickLabel(at, scale.end), x, y);
  }
  ink.fillStyle = plain("ink", theme);
  ink.font = `600 ${ink.font}`;
  ink.textAlign = "center";
  ink.fillText(seconds(now), Math.min(Math.max(here, scale.left + 24), scale.right - 24), y);
}
