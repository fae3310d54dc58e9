// The drawing of a log entry, wherever a log is shown. It fills the box around it, and says as much as fits there.

import { css, html, nothing, type TemplateResult } from "lit";
import { inFull } from "../model/command-words.js";
import {
  type CellSize,
  type EntryContent,
  type EntryLabel,
  entryLabelOf,
  GAP,
  LINE_HEIGHT,
  wantedWidth,
} from "../model/entry-label.js";
import { markOfShorthand, marks } from "../model/marks.js";
import { textWidth } from "./dom/measure.js";
import { hues } from "./style/controls.js";
import { MONO } from "./style/fonts.js";
import { hue } from "./style/palette.js";

export interface LogCell extends EntryContent {
  /** A committed entry is solid, and any other dashed. */
  readonly committed?: boolean;
  /** An entry that conflicts with another log is hatched. */
  readonly conflicts?: boolean;
  /** A ring around an entry that the user follows, or one that violates a property. */
  readonly mark?: "highlight" | "violated" | null;
}

/** Draws an entry in a box of the size `room`. Without a room it has no text, as in a legend. */
export function logCell(entry: LogCell, room?: CellSize): TemplateResult {
  const { term, committed, conflicts, mark } = entry;
  const label = room && entryLabelOf(entry, room, measure);
  const type = room && `command-${room.type.command} term-${room.type.term}`;
  const classNames = [!committed && "open", conflicts && "conflicts", mark, type, label && `lines-${label.lines}`];
  const commandText = label?.command ? html`<span>${label.command}</span>` : nothing;
  const termText = label?.term ? html`<b>${label.term}</b>` : nothing;
  return html`<span class="log-cell h${hue(term)} ${classNames.filter(Boolean).join(" ")}"
    data-mark=${label ? marksOf(entry, label) : nothing}>${commandText} ${termText}</span>`;
}

function marksOf({ term, command, committed, conflicts, request }: LogCell, label: EntryLabel): string {
  const isShorthand = command && label.command !== inFull(command) && label.command !== "";
  return marks(
    committed ? "committed" : "uncommitted",
    conflicts && "conflict",
    isShorthand && markOfShorthand(command),
    label.term.startsWith(`t${term}`) && "short-term",
    request && label.term.includes("#") && "request",
  );
}

/** Returns the width of a cell that leaves out nothing of an entry. */
export const widthOfCell = (entry: EntryContent, room: Omit<CellSize, "width">): number =>
  wantedWidth(entry, room, measure);

/** The width of each character that has been drawn, by its type size. Logs under load change in every frame. */
const characterWidths = new Map<number, Map<string, number>>();

function measure(text: string, size: number): number {
  const widths = characterWidths.get(size) ?? new Map<string, number>();
  characterWidths.set(size, widths);

  let total = 0;
  for (const character of text) {
    const width = widths.get(character) ?? textWidth(character, `600 ${size}px ${MONO}`);
    widths.set(character, width);
    total += width;
  }
  return total;
}

export const logCellStyle = css`
  ${hues}
  .log-cell {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0 ${GAP}px;
    height: 100%;
    border: 1.5px solid var(--edge);
    border-radius: 0.4em;
    background-color: var(--fill);
    color: var(--on);
    font-family: var(--mono);
    line-height: ${LINE_HEIGHT};
    white-space: nowrap;
  }
  .log-cell span {
    max-width: 100%;
    overflow: clip visible;
    min-width: 0;
    font-weight: 600;
    text-overflow: ellipsis;
  }
  .log-cell b {
    flex: none;
  }
  .log-cell span + b {
    font-weight: 400;
  }
  .command-10 > span,
  .term-10 > b {
    font-size: 10px;
  }
  .command-11 > span,
  .term-11 > b {
    font-size: 11px;
  }
  .command-12 > span,
  .term-12 > b {
    font-size: 12px;
  }
  .command-13 > span,
  .term-13 > b {
    font-size: 13px;
  }
  .log-cell:is(.lines-2, .lines-3) {
    flex-direction: column;
  }
  .log-cell.lines-3 span {
    overflow: hidden;
    text-align: center;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .log-cell.open {
    border-style: dashed;
    background-color: color-mix(in srgb, var(--fill) 14%, var(--card));
    color: var(--ink);
  }
  .log-cell.conflicts {
    background-image: repeating-linear-gradient(135deg, color-mix(in srgb, var(--ink) 30%, transparent) 0 1.5px, transparent 0 6px);
  }
  .log-cell.highlight {
    box-shadow: 0 0 0 2px var(--highlight), 0 0 0 3px var(--warn);
  }
  .log-cell.violated {
    box-shadow: 0 0 0 1px var(--card), 0 0 0 3px var(--broken);
  }
`;
