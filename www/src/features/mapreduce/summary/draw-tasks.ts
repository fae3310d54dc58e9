// Draws the tasks of a large job: a card with words where that fits, and otherwise a tile. Each state has a shape
// besides its colour.

import { bytes } from "@splitbrain/shared/format.js";
import { LOCALITIES } from "@splitbrain/shared/jobs/reads.js";
import type { FlowTask } from "../../../model/job.js";
import { isAsInPaper } from "../../../model/jobs.js";
import { deadlineOf, hasBackup, isRedone, leadingAttempt, type Standing, standingOf } from "./figures.js";
import { type Box, boxOf, TEXT_HEIGHT } from "./layout.js";
import { inset, type Pen } from "./pen.js";
import type { Picture } from "./picture.js";

const MIN_CARD_WIDTH = 44;
/** The width of the stripe that gives a reduce task its partition's colour. */
const STRIPE = 5;
const READ_STRIPE = 3;

/** A running task with a smaller tile is drawn solid, without the ring of its timeout. */
export const hasRing = ({ width, height }: Box): boolean => Math.min(width, height) >= 8;

export function drawTasks(pen: Pen, picture: Picture): void {
  const { layout, lit } = picture;
  // A ring is larger than a small tile, so the rings are drawn over all tiles.
  const rings: [FlowTask, Box][] = [];
  const draw = (task: FlowTask, box: Box, isLit: boolean) => {
    const standing = standingOf(task);
    if (box.height >= TEXT_HEIGHT && box.width >= MIN_CARD_WIDTH)
      return drawCard(pen, picture, task, standing, box, isLit);
    drawTile(pen, task, standing, box, isLit, lit !== null);
    const needsRing = standing === "running" && (hasRing(box) || hasBackup(task));
    if (needsRing || standing === "crashed" || standing === "failed") rings.push([task, box]);
  };
  for (const task of picture.maps) {
    const box = inset(boxOf(layout, { column: "maps", index: task.number }));
    draw(task, box, lit?.maps.has(task.number) ?? false);
    drawRead(pen, task, box);
  }
  for (const task of picture.reduces) {
    const box = inset(boxOf(layout, { column: "reduces", index: task.number }));
    pen.fill({ ...box, width: STRIPE }, pen.hue(task.number));
    draw(task, { ...box, x: box.x + STRIPE + 1, width: box.width - STRIPE - 1 }, lit?.reduce === task.number);
  }
  for (const [task, { x, y, width, height }] of rings) drawRing(pen, picture, task, x + width / 2, y + height / 2);
}

/**
 * A map that has read over the network has a stripe where its input enters: half of the edge within a rack, and all of
 * it between racks.
 */
function drawRead(pen: Pen, task: FlowTask, box: Box): void {
  const locality = leadingAttempt(task)?.read?.locality ?? "local";
  if (locality === "local") return;
  const height = locality === "rack" ? box.height / 2 : box.height;
  pen.fill({ ...box, width: Math.min(READ_STRIPE, box.width / 2), height }, pen.colours.ink);
}

function drawTile(pen: Pen, task: FlowTask, standing: Standing, box: Box, isLit: boolean, isFollowing: boolean): void {
  const { colours, ink } = pen;
  const { x, y, width, height } = box;
  if (standing === "lost") {
    pen.fill(box, colours.card);
    pen.outline(box, colours.hold);
    ink.beginPath();
    ink.moveTo(x + 1, y + height - 1);
    ink.lineTo(x + width - 1, y + 1);
    ink.stroke();
  } else if (isLit) pen.light(box);
  else if (standing === "done") pen.fill(box, colours.good, isFollowing ? 0.22 : 0.62);
  else if (standing === "running") pen.fill(box, hasRing(box) ? colours.card : colours.ink);
  else pen.fill(box, standing === "idle" ? colours.line : colours.card);
  if (standing !== "done" || task.attempts.length < 2) return;
  // A finished task that needed more than one attempt has a hole.
  const side = Math.max(2, Math.min(width, height) * 0.4);
  pen.outline(box, colours.hold, 1.5);
  pen.fill({ x: x + (width - side) / 2, y: y + (height - side) / 2, width: side, height: side }, colours.card);
}

function drawCard(pen: Pen, picture: Picture, task: FlowTask, standing: Standing, box: Box, isLit: boolean): void {
  const { colours } = pen;
  const isHeld = ["crashed", "failed", "abandoned", "lost"].includes(standing);
  const colour = isHeld
    ? colours.hold
    : standing === "done"
      ? colours.good
      : standing === "running"
        ? colours.ink
        : colours.faint;
  pen.fill(box, isLit ? colours.lit : colours.card, standing === "idle" && !isLit ? 0.5 : 1);
  pen.outline(box, colour, standing === "idle" ? 1 : 1.3, isHeld);

  const size = box.height >= 20 && !picture.layout.isNarrow ? 12 : 10.5;
  const hasTwoLines = task.phase === "reduce" && box.height >= 32;
  const middle = box.y + box.height / 2;
  const y = hasTwoLines ? middle - 7 : middle;
  const pad = picture.layout.isNarrow ? 4 : 8;
  const [left, right] = [box.x + pad, box.x + box.width - pad];
  if (standing === "done" || standing === "lost")
    pen.write([standing === "done" ? "✓" : "∅"], right, y, 14, { colour, size, anchor: 1 });
  else if (standing !== "idle" && standing !== "abandoned") drawRing(pen, picture, task, right - 5, y);

  const room = right - left - 14;
  const names = [`${task.phase} ${task.number}`, `${task.number}`];
  const used = pen.write(names, left, y, room, {
    size,
    isBold: true,
    colour: standing === "idle" ? colours.soft : colours.ink,
  });
  const notes = notesOn(picture, task, standing);
  const style = { size: size - 1, colour: isHeld || task.attempts.length > 1 ? colours.hold : colours.soft };
  const fetches = task.phase === "reduce" && picture.job ? bytes(picture.job.partitionBytes[task.number] ?? 0) : null;
  if (hasTwoLines && fetches)
    pen.write([...notes.map((note) => `${fetches} · ${note}`), fetches], left, middle + 8, right - left, style);
  else
    pen.write(notes.length === 0 && fetches ? [fetches] : notes, right - 16, y, room - used - 6, {
      ...style,
      anchor: 1,
    });
}

/** Says who works on a task, or what happened to it. The texts get shorter, for less room. */
function notesOn({ nameOf }: Picture, task: FlowTask, standing: Standing): string[] {
  const attempt = leadingAttempt(task);
  if (!attempt || standing === "idle") return [];
  const worker = nameOf(attempt.worker);
  if (standing === "lost") return ["output lost", "lost"];
  if (standing === "crashed" || standing === "failed") return [`${worker} ${standing}`, worker];
  if (standing === "abandoned") return [standing];
  if (attempt.backup) return [`backup on ${worker}`, `B ${worker}`, worker];
  if (isRedone(task)) return [`again, on ${worker}`, `↻ ${worker}`, worker];
  return [...(attempt.read ? [`${worker}, ${LOCALITIES[attempt.read.locality]}`] : []), `on ${worker}`, worker];
}

/** Draws the time that is left until the coordinator reassigns a task, as the stage draws an election timer. */
function drawRing(pen: Pen, { job, now }: Picture, task: FlowTask, x: number, y: number): void {
  const { ink, colours } = pen;
  const standing = standingOf(task);
  const sign = standing === "crashed" ? "✕" : standing === "failed" ? "!" : hasBackup(task) ? "B" : "";
  const radius = sign ? 6.5 : 4;
  const deadline = deadlineOf(task);
  // In the paper no task times out, so the ring stays whole.
  const untimed = job && isAsInPaper(job) ? 1 : 0;
  const left = job && deadline !== null ? Math.max(0, Math.min(1, (deadline - now) / job.taskTimeout)) : untimed;
  const colour = sign ? colours.hold : colours.ink;
  ink.beginPath();
  ink.arc(x, y, radius, 0, 2 * Math.PI);
  pen.fillWith(colours.card);
  pen.strokeWith(colours.line, 2);
  ink.fill();
  ink.stroke();
  ink.beginPath();
  ink.arc(x, y, radius, -Math.PI / 2, (2 * left - 0.5) * Math.PI);
  pen.strokeWith(colour, 2);
  ink.stroke();
  if (sign) pen.write([sign], x, y, 13, { colour, size: 8.5, isBold: true, anchor: 0.5 });
}
