// Draws the boxes of the detailed drawing: splits, tasks and files, with as many of their records as fit.

import { count } from "@splitbrain/shared/format.js";
import { LOCALITIES } from "@splitbrain/shared/jobs/reads.js";
import { html, nothing } from "lit";
import { guard } from "lit/directives/guard.js";
import type { Box } from "../../../model/geometry/layout.js";
import { marks } from "../../../model/marks.js";
import { partitionHue } from "../../../model/partition-hue.js";
import type { Opened } from "../state.js";
import { type AttemptLine, attemptsInWords, drawAttemptLine } from "./attempts.js";
import { type Cell, linesOf, type Measure, rowsOf, shownRows, withRepeatsCounted, wrapped } from "./cells.js";
import type { FileContents, TaskContents } from "./contents.js";
import { type FlowLayout, HEIGHT, MIN_ROW, PADDING, titleHeight } from "./layout.js";
import { placed } from "./placed.js";

export interface FlowContext {
  readonly layout: FlowLayout;
  readonly measure: Measure;
  /** Whether a lesson's question is open, whose answer the drawing must not state. */
  readonly isAsking: boolean;
  /** Returns the lines that tell the attempts at a task. */
  attemptsOf(task: TaskContents): AttemptLine[];
  follow(key: string | null): void;
  open(opened: Opened): void;
}

/** The width of a title that stands beside the records, and the room for the number of those that are left out. */
const SIDE = { title: 48, longTitle: 96, more: 22 };
/** The longest name or note that fits into the usual title beside the records. */
const SHORT_TITLE = 6;
/** With less room beside its title, a file only says how many records it has. */
const MIN_RECORD = 50;

/** A narrower box leaves out notes, and shortens its lines. */
const TIGHT = 114;
const REDUCE_WITH_NOTE = 146;
/** The width at which the title of a file has room for a long note. */
const WIDE_TITLE = 160;
/** The width at which a temporary name and the note “temporary” fit on one line. */
const TEMPORARY_TITLE = 178;
/** The height of a title with two lines. */
const TWO_LINES = 2 * MIN_ROW - 2;

function drawCell(context: FlowContext, { text, value, key, isHighlighted, isRepeated }: Cell) {
  const className = `${value === null ? "word" : "record"}${isHighlighted ? " highlight" : ""}${value?.includes("\n") ? " wrapped" : ""}`;
  if (key === null) return html`<span class="between ${isHighlighted ? "highlight" : ""}">${text}</span>`;
  return html`<span class=${className} role="button" tabindex="-1" aria-pressed=${isHighlighted} title="${value ? `${text} ${value}\n` : ""}Follow this key"
    data-mark=${marks(isHighlighted && "followed-key", isRepeated && "repeated")}
    @click=${() => context.follow(key)}><bdi>${text}</bdi>${value ? html` <bdi class="value ${lengthClassOf(value)}">${value}</bdi>` : nothing}</span>`;
}

function lengthClassOf({ length }: string): string {
  if (length < 4) return "short";
  return length > 13 ? "long" : "";
}

function drawRows(context: FlowContext, rows: readonly Cell[][]) {
  const drawRow = (row: readonly Cell[]) =>
    html`<div dir=${row[0]?.value === null ? "auto" : "ltr"}>${row.map((cell) => drawCell(context, cell))}</div>`;
  const isList = rows.every((row) => row.length === 1);
  return html`<div class="rows ${isList ? "list" : ""}">${rows.map(drawRow)}</div>`;
}

/**
 * Returns the rows of a box that has `room` rows of `width` pixels. With `asList`, each record has its own row if there
 * is room for that, and a long one has several lines if there is room for those too.
 */
function fitted(context: FlowContext, cells: readonly Cell[], width: number, room: number, asList: boolean) {
  const whole = asList && cells.length <= room ? cells.map((cell) => wrapped(cell, width, context.measure)) : null;
  if (whole && linesOf(whole) <= room) return { rows: whole.map((cell) => [cell]), more: 0 };
  return shownRows(rowsOf(cells, asList && cells.length <= room ? 0 : width, context.measure), Math.max(1, room));
}

interface FileOptions {
  readonly kind: "split" | "intermediate" | "output";
  readonly partition?: number;
  readonly isTabStop?: boolean;
  /** The height of the title with which its rows stand level with those of the box beside it. */
  readonly level?: number;
}

/** Returns what stands beside a file's title: the number of records that are left out, or its note. */
export function asideOf({ note, state }: FileContents, more: number, isNarrow: boolean): string {
  if (more > 0) return isNarrow ? `+${more}` : `+${more} more`;
  return isNarrow && state === "abandoned" ? "✕" : isNarrow && state === "temporary" ? "" : note;
}

/** Describes a file for its tooltip and for a screen reader. `more` records are left out of its box. */
function fileInWords({ title, note, state, behind, renamedFrom }: FileContents, more: number): string {
  const leftBehind = behind.map(({ temporary }) =>
    temporary?.abandoned ? "in front of a temporary file that is never renamed" : "in front of a temporary file",
  );
  return [
    title,
    renamedFrom && `renamed from ${renamedFrom}`,
    note,
    state === "absent" && "not written yet",
    ...leftBehind,
    more > 0 && `${more} more`,
  ]
    .filter(Boolean)
    .join(", ");
}

const drawReplicas = (replicas: NonNullable<FileContents["replicas"]>) =>
  html`<div class="replicas note" title="These workers have a replica of this split on their disks (§3.4)"><span class="hidden-text">replicas </span>on
    ${replicas.map(({ name, isRead }) => (isRead ? html`<b data-mark=${marks("replica")}>${name}</b> ` : html`<span>${name}</span> `))}</div>`;

export function drawFile(context: FlowContext, file: FileContents, box: Box, options: FileOptions) {
  const { row, isDown } = context.layout;
  const titleRoom = titleHeight(row);
  const { kind, partition, isTabStop, level = titleRoom } = options;
  return guard([file, box.x, box.y, box.width, box.height, row, level], () => {
    const { title, state, cells, behind, opens, renamedFrom, replicas = [] } = file;
    const roomBelow = (top: number) =>
      Math.floor((box.height - top - HEIGHT.foot + 1) / row) - Math.min(1, replicas.length);
    const isLow = !isDown && kind === "intermediate" && roomBelow(titleRoom) < 2;
    const top = isLow ? 0 : roomBelow(level) >= Math.max(cells.length, file.expected) ? level : titleRoom;
    // In a narrow box, the old and the new name take a line each.
    const namesHeight = Math.max(top, renamedFrom && box.width < WIDE_TITLE ? TWO_LINES : 0);
    const rowsIn = (width: number) => fitted(context, cells, width, roomBelow(top), kind === "output" && !isDown);
    const hasTwoLines = box.height >= TWO_LINES;
    const hasNote = !isLow || hasTwoLines;
    const sideOfRename = hasTwoLines ? SIDE.longTitle : WIDE_TITLE;
    const usualSide =
      Math.max(title.length, hasNote ? file.note.length : 0) > SHORT_TITLE ? SIDE.longTitle : SIDE.title;
    const side = renamedFrom ? sideOfRename : usualSide;
    const width = box.width - PADDING - (isLow ? side : 0);
    const plain = rowsIn(width);
    const canCount = plain.more > 0 && kind === "intermediate";
    const counted = canCount ? fitted(context, withRepeatsCounted(cells), width, roomBelow(top), false) : null;
    const whole = counted?.more === 0 ? counted : plain;
    const hasNoRoom = isLow && whole.more > 0 && width - SIDE.more < MIN_RECORD;
    const some = isLow && whole.more > 0 ? rowsIn(width - SIDE.more) : whole;
    const { rows, more } = hasNoRoom ? { rows: [], more: cells.length } : some;
    const name = fileInWords(file, more);
    const needed = state === "temporary" && !isLow ? TEMPORARY_TITLE : WIDE_TITLE;
    const aside = asideOf(file, isLow ? 0 : more, box.width < needed);
    const hue = partition === undefined ? "" : `h${partitionHue(partition)}`;
    const isAbandoned = behind.some(({ temporary }) => temporary?.abandoned);
    const besideTitle = aside && hasNote ? html`<bdi class="note">${aside}</bdi>` : nothing;
    const names = renamedFrom
      ? html`<span>${renamedFrom}</span><span class="name">→ ${title}</span>`
      : html`<span class="name">${title}</span>${besideTitle}`;
    const className = `${isLow ? "low" : ""} ${top > titleRoom ? "level" : ""} ${renamedFrom ? "renamed" : ""}`;
    const mark = marks(
      partition !== undefined && "reduce-task",
      (state === "temporary" || (behind.length > 0 && !isAbandoned)) && "temporary",
      (state === "abandoned" || state === "lost" || isAbandoned) && "abandoned",
      more > 0 && isLow && !hasNoRoom && "more",
    );
    return html`${behind.length > 0 ? html`<div class="behind ${isAbandoned ? "abandoned" : ""}" ${placed(box)}></div>` : nothing}
      <div class="box file ${kind} ${state} ${hue} ${className}" role="group" aria-label=${title} data-mark=${mark} ${placed(box)}>
        <div class="title" role=${opens ? "button" : nothing} tabindex=${opens ? (isTabStop ? 0 : -1) : nothing} title=${name}
          ${placed(isLow ? { width: side } : { height: namesHeight })} @click=${() => opens && context.open(opens)}>
          <div class="named" role="img" aria-label=${name}>${names}</div>
        </div>
        ${drawRows(context, rows)}${
          isLow && more > 0
            ? html`<span class="note" aria-hidden="true">${hasNoRoom ? count(more, "pair") : `+${more}`}</span>`
            : nothing
        }
        ${replicas.length > 0 && roomBelow(top) > 0 ? drawReplicas(replicas) : nothing}
      </div>`;
  });
}

/** Returns the last lines of a task's attempts, as many as leave room for some of its groups. */
export function linesThatFit(lines: readonly AttemptLine[], { cells }: TaskContents, box: Box, row: number) {
  const room = box.height - HEIGHT.task - HEIGHT.foot - Math.min(2, cells.length) * row;
  const most = Math.max(1, Math.floor((room + 1) / HEIGHT.attempt));
  // A race between two attempts matters more than their timeouts and reads.
  const isSpare = ({ className }: AttemptLine, i: number) =>
    lines.length > most &&
    (className in LOCALITIES || (className === "timeout" && lines[i - 1]?.className === "running"));
  return lines.filter((line, i) => !isSpare(line, i)).slice(-most);
}

export const headHeight = (lines: readonly AttemptLine[]): number => HEIGHT.task + lines.length * HEIGHT.attempt;

export function drawTask(context: FlowContext, contents: TaskContents, lines: readonly AttemptLine[], box: Box) {
  const { phase, number, task, note, cells } = contents;
  const { row, isDown } = context.layout;
  const shown = linesThatFit(lines, contents, box, row);
  const room = Math.floor((box.height - headHeight(shown) - HEIGHT.foot + 1) / row);
  const { rows, more } = fitted(context, cells, box.width - PADDING, room, !isDown && contents.expected <= room);
  const isTight = box.width < TIGHT;
  const hasNote = box.width >= (phase === "map" ? TIGHT : REDUCE_WITH_NOTE);
  const title = `${phase} ${number}`;
  const name = [title, attemptsInWords(lines), note].filter(Boolean).join(", ");
  const isStuck = task?.state === "running" && !lines.some(({ className }) => className === "running");
  const hue = phase === "reduce" ? `h${partitionHue(number)}` : "";
  const shownNote = hasNote ? note : "";
  const besideTitle = more > 0 ? `+${more}${isTight ? "" : " more"}` : shownNote;
  return html`<div class="box task ${phase} ${task?.state ?? "idle"} ${isStuck ? "stuck" : ""} ${hue}" role="group" aria-label=${title} ${placed(box)}>
    <div class="head" role=${task ? "button" : nothing} tabindex=${task ? -1 : nothing} title=${name}
      @click=${() => task && context.open({ kind: "task", phase, index: number })}>
      <div class="named" role="img" aria-label=${name}><div class="title"><b class="name">${title}</b><span class="note">${besideTitle}</span></div>
      ${shown.map((line) => drawAttemptLine(line, isTight))}</div>
    </div>
    ${guard([cells, box.width, room], () => drawRows(context, rows))}
  </div>`;
}
