// Draws the tasks of a large job: a card with words where that fits, and otherwise a tile. Each state has a shape
// besides its colour.

import { bytes } from "@splitbrain/shared/format.js";
import { LOCALITIES } from "@splitbrain/shared/jobs/reads.js";
import type { FlowTask } from "../../../model/job.js";
import { isAsInPaper } from "../../../model/jobs.js";
import { deadlineOf, hasBackup, isRedone, leadingAttempt, type TaskState, taskStateOf } from "./figures.js";
import { type Box, boxOf, TEXT_HEIGHT } from "./layout.js";
import { inset, type Painter } from "./painter.js";
import type { Picture } from "./picture.js";

const MIN_CARD_WIDTH = 44;
/** The width of the stripe that gives a reduce task its partition's colour. */
const STRIPE = 5;
const READ_STRIPE = 3;

/** A running task with a smaller tile is drawn solid, without the ring of its timeout. */
export const hasRing = ({ width, height }: Box): boolean => Math.min(width, height) >= 8;

export function drawTasks(painter: Painter, picture: Picture): void {
  const { layout, highlight } = picture;
  // A ring is larger than a small tile, so the rings are drawn over all tiles.
  const rings: [FlowTask, Box][] = [];
  const draw = (task: FlowTask, box: Box, isHighlighted: boolean) => {
    const state = taskStateOf(task);
    if (box.height >= TEXT_HEIGHT && box.width >= MIN_CARD_WIDTH)
      return drawCard(painter, picture, task, state, box, isHighlighted);
    drawTile(painter, task, state, box, isHighlighted, highlight !== null);
    const needsRing = state === "running" && (hasRing(box) || hasBackup(task));
    if (needsRing || state === "crashed" || state === "failed") rings.push([task, box]);
  };
  for (const task of picture.maps) {
    const box = inset(boxOf(layout, { column: "maps", index: task.number }));
    draw(task, box, highlight?.maps.has(task.number) ?? false);
    drawRead(painter, task, box);
  }
  for (const task of picture.reduces) {
    const box = inset(boxOf(layout, { column: "reduces", index: task.number }));
    painter.fill({ ...box, width: STRIPE }, painter.hue(task.number));
    draw(task, { ...box, x: box.x + STRIPE + 1, width: box.width - STRIPE - 1 }, highlight?.reduce === task.number);
  }
  for (const [task, { x, y, width, height }] of rings) drawRing(painter, picture, task, x + width / 2, y + height / 2);
}

/**
 * A map that has read over the network has a stripe where its input enters: half of the edge within a rack, and all of
 * it between racks.
 */
function drawRead(painter: Painter, task: FlowTask, box: Box): void {
  const locality = leadingAttempt(task)?.read?.locality ?? "local";
  if (locality === "local") return;
  const height = locality === "rack" ? box.height / 2 : box.height;
  painter.fill({ ...box, width: Math.min(READ_STRIPE, box.width / 2), height }, painter.colours.ink);
}

function drawTile(
  painter: Painter,
  task: FlowTask,
  state: TaskState,
  box: Box,
  isHighlighted: boolean,
  isFollowing: boolean,
): void {
  const { colours, ctx } = painter;
  const { x, y, width, height } = box;
  if (state === "lost") {
    painter.fill(box, colours.card);
    painter.outline(box, colours.warn);
    ctx.beginPath();
    ctx.moveTo(x + 1, y + height - 1);
    ctx.lineTo(x + width - 1, y + 1);
    ctx.stroke();
  } else if (isHighlighted) painter.highlight(box);
  else if (state === "done") painter.fill(box, colours.good, isFollowing ? 0.22 : 0.62);
  else if (state === "running") painter.fill(box, hasRing(box) ? colours.card : colours.ink);
  else painter.fill(box, state === "idle" ? colours.line : colours.card);
  if (state !== "done" || task.attempts.length < 2) return;
  // A finished task that needed more than one attempt has a hole.
  const side = Math.max(2, Math.min(width, height) * 0.4);
  painter.outline(box, colours.warn, 1.5);
  painter.fill({ x: x + (width - side) / 2, y: y + (height - side) / 2, width: side, height: side }, colours.card);
}

function drawCard(
  painter: Painter,
  picture: Picture,
  task: FlowTask,
  state: TaskState,
  box: Box,
  isHighlighted: boolean,
): void {
  const { colours } = painter;
  const isHeld = ["crashed", "failed", "abandoned", "lost"].includes(state);
  const colour = isHeld
    ? colours.warn
    : state === "done"
      ? colours.good
      : state === "running"
        ? colours.ink
        : colours.faint;
  painter.fill(box, isHighlighted ? colours.highlight : colours.card, state === "idle" && !isHighlighted ? 0.5 : 1);
  painter.outline(box, colour, state === "idle" ? 1 : 1.3, isHeld);

  const size = box.height >= 20 && !picture.layout.isNarrow ? 12 : 10.5;
  const hasTwoLines = task.phase === "reduce" && box.height >= 32;
  const middle = box.y + box.height / 2;
  const y = hasTwoLines ? middle - 7 : middle;
  const pad = picture.layout.isNarrow ? 4 : 8;
  const [left, right] = [box.x + pad, box.x + box.width - pad];
  if (state === "done" || state === "lost")
    painter.write([state === "done" ? "✓" : "∅"], right, y, 14, { colour, size, anchor: 1 });
  else if (state !== "idle" && state !== "abandoned") drawRing(painter, picture, task, right - 5, y);

  const room = right - left - 14;
  const names = [`${task.phase} ${task.number}`, `${task.number}`];
  const used = painter.write(names, left, y, room, {
    size,
    isBold: true,
    colour: state === "idle" ? colours.soft : colours.ink,
  });
  const notes = notesOn(picture, task, state);
  const style = { size: size - 1, colour: isHeld || task.attempts.length > 1 ? colours.warn : colours.soft };
  const fetches = task.phase === "reduce" && picture.job ? bytes(picture.job.partitionBytes[task.number] ?? 0) : null;
  if (hasTwoLines && fetches)
    painter.write([...notes.map((note) => `${fetches} · ${note}`), fetches], left, middle + 8, right - left, style);
  else
    painter.write(notes.length === 0 && fetches ? [fetches] : notes, right - 16, y, room - used - 6, {
      ...style,
      anchor: 1,
    });
}

/** Says who works on a task, or what happened to it. The texts get shorter, for less room. */
function notesOn({ nameOf }: Picture, task: FlowTask, state: TaskState): string[] {
  const attempt = leadingAttempt(task);
  if (!attempt || state === "idle") return [];
  const worker = nameOf(attempt.worker);
  if (state === "lost") return ["output lost", "lost"];
  if (state === "crashed" || state === "failed") return [`${worker} ${state}`, worker];
  if (state === "abandoned") return [state];
  if (attempt.backup) return [`backup on ${worker}`, `B ${worker}`, worker];
  if (isRedone(task)) return [`again, on ${worker}`, `↻ ${worker}`, worker];
  return [...(attempt.read ? [`${worker}, ${LOCALITIES[attempt.read.locality]}`] : []), `on ${worker}`, worker];
}

/** Draws the time that is left until the coordinator reassigns a task, as the stage draws an election timer. */
function drawRing(painter: Painter, { job, now }: Picture, task: FlowTask, x: number, y: number): void {
  const { ctx, colours } = painter;
  const state = taskStateOf(task);
  const sign = state === "crashed" ? "✕" : state === "failed" ? "!" : hasBackup(task) ? "B" : "";
  const radius = sign ? 6.5 : 4;
  const deadline = deadlineOf(task);
  // In the paper no task times out, so the ring stays whole.
  const untimed = job && isAsInPaper(job) ? 1 : 0;
  const left = job && deadline !== null ? Math.max(0, Math.min(1, (deadline - now) / job.taskTimeout)) : untimed;
  const colour = sign ? colours.warn : colours.ink;
  ctx.beginPath();
  ctx.arc(x, y, radius, 0, 2 * Math.PI);
  painter.fillWith(colours.card);
  painter.strokeWith(colours.line, 2);
  ctx.fill();
  ctx.stroke();
  ctx.beginPath();
  ctx.arc(x, y, radius, -Math.PI / 2, (2 * left - 0.5) * Math.PI);
  painter.strokeWith(colour, 2);
  ctx.stroke();
  if (sign) painter.write([sign], x, y, 13, { colour, size: 8.5, isBold: true, anchor: 0.5 });
}
