// What a log entry says in the room that it has: `put x 1` above `term 1`, or as much of that as fits. It gives up the
// command before the term's number.

import type { Command } from "@splitbrain/shared/internal/engine.js";
import { inFull, shorthand, shorthandIn } from "./command-words.js";

export interface EntryContent {
  readonly term: number;
  readonly command?: Command | null;
  /** The client's name and the number of its request, where duplicates matter. */
  readonly request?: { readonly client: string; readonly number: number } | null;
  /** A remark that takes the command's place, in several lengths, the longest first. */
  readonly remarks?: readonly string[] | undefined;
}

/** The size of a cell with its border, and of its type, in pixels. */
export interface CellSize {
  readonly width: number;
  readonly height: number;
  readonly type: TypeSizes;
  /**
   * How all cells of a picture write their terms: `term 4`, `t4` or `4`. A cell then shortens that only if it does not
   * fit alone. Without a spelling, it also does so to keep the command.
   */
  readonly spelling?: Spelling;
}

export interface TypeSizes {
  readonly command: 10 | 11 | 12 | 13;
  readonly term: 10 | 11 | 12 | 13;
}

const SPELLINGS = ["word", "letter", "number"] as const;
export type Spelling = (typeof SPELLINGS)[number];

export interface EntryLabel {
  readonly term: string;
  /** Empty if there is no room for it. */
  readonly command: string;
  /** Whether the command is above the term, or beside it. With three lines, the command takes two of them. */
  readonly lines: 1 | 2 | 3;
}

/** Returns the width of a text in the cells' font, at a type size. */
export type Measure = (text: string, size: number) => number;

/** What the border takes of a cell's width and of its height, and the gap between a command and the term beside it. */
const BORDER = { width: 4, height: 2 };
export const GAP = 6;
export const LINE_HEIGHT = 1.15;
/** Fewer letters of a command tell nothing. */
const MIN_LETTERS = 3;

export function entryLabelOf(entry: EntryContent, room: CellSize, measure: Measure): EntryLabel {
  const { type, height } = room;
  if (height <= type.term) return { term: "", command: "", lines: 1 };

  const free = room.width - BORDER.width;
  const terms = [...termsWithRequest(entry), ...plainTerms(entry.term, room.spelling)];
  // The number stays even if it covers the border.
  const term = terms.find((form) => measure(form, type.term) <= free) ?? `${entry.term}`;
  const bare: EntryLabel = { term, command: "", lines: 1 };
  // Beside a command, a bare number would look like a part of it.
  if (term === `${entry.term}`) return bare;

  const commandLines = Math.floor((height - BORDER.height - LINE_HEIGHT * type.term) / (LINE_HEIGHT * type.command));
  if (commandLines < 1) return onOneLine(entry, room, measure) ?? bare;

  const fits = (text: string): boolean => measure(text, type.command) <= free;
  const commands = commandForms(entry);
  const whole = commands.find(fits);
  if (whole) return { term, command: whole, lines: 2 };

  const [full] = commands;
  if (full && commandLines >= 2 && measure(full, type.command) <= 2 * free) return { term, command: full, lines: 3 };
  const part = partOf(entry, fits);
  return part ? { term, command: part, lines: 2 } : bare;
}

/** Puts the command beside the term; null if it has no room there. The request counts for more than a long form. */
function onOneLine(entry: EntryContent, { width, type, spelling }: CellSize, measure: Measure): EntryLabel | null {
  const fits = (command: string, term: string): boolean => widthOfLine(command, term, type, measure) <= width;
  const plain = plainTerms(entry.term, spelling).slice(0, spelling ? 1 : 2);
  for (const terms of [termsWithRequest(entry), plain]) {
    for (const command of commandForms(entry)) {
      const term = terms.find((form) => fits(command, form));
      if (term) return { term, command, lines: 1 };
    }
  }

  const term = plain.at(-1) ?? "";
  const command = partOf(entry, (part) => fits(part, term));
  return command ? { term, command, lines: 1 } : null;
}

/** A very short command asks for the room of `MIN_LETTERS`, so that it does not crowd the term in a narrow cell. */
const widthOfLine = (command: string, term: string, type: TypeSizes, measure: Measure): number =>
  measure(command.padEnd(MIN_LETTERS), type.command) + GAP + measure(term, type.term) + BORDER.width;

/** Returns the width of a cell that has all of an entry, on two lines or on one. */
export function wantedWidth(entry: EntryContent, { height, type }: Omit<CellSize, "width">, measure: Measure): number {
  const label = entryLabelOf(entry, { width: Number.POSITIVE_INFINITY, height, type }, measure);
  if (label.command && label.lines === 1) return Math.ceil(widthOfLine(label.command, label.term, type, measure));
  return Math.ceil(Math.max(measure(label.command, type.command), measure(label.term, type.term))) + BORDER.width;
}

const plainTerms = (term: number, spelling: Spelling = "word"): string[] =>
  [`term ${term}`, `t${term}`, `${term}`].slice(SPELLINGS.indexOf(spelling));

function termsWithRequest({ term, request }: EntryContent): string[] {
  if (!request) return [];
  const { client, number } = request;
  return [`term ${term} ${client} #${number}`, `t${term} ${client} #${number}`, `t${term} #${number}`];
}

/** Returns the forms of a whole command, or of the remark in its place, the longest first. */
function commandForms({ command, remarks }: EntryContent): readonly string[] {
  if (remarks) return remarks;
  if (!command) return [];
  const brief = shorthand(command);
  return command.kind === "members" ? [inFull(command), `members ${brief}`, brief] : [inFull(command), brief];
}

/** Returns the longest part of a command that fits, with an ellipsis; null if none does. */
function partOf({ command, remarks }: EntryContent, fits: (text: string) => boolean): string | null {
  if (!command || remarks) return null;
  let longest: string | null = null;
  for (let letters = MIN_LETTERS; letters < shorthand(command).length; letters++) {
    const part = shorthandIn(command, letters);
    if (!fits(part)) break;
    longest = part;
  }
  return longest;
}
