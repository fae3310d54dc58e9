// The words and records in the boxes of the picture, and the rows that they fill.

import type { Group, InputLine, Pair } from "../../../model/job.js";

/** A word of a split, the text between two words, a pair or a group. */
export interface Cell {
  readonly text: string;
  /** The value of a pair, or the values of a group. */
  readonly value: string | null;
  /** The key that a click follows; null between two words. */
  readonly key: string | null;
  readonly isHighlighted: boolean;
  readonly beginsLine: boolean;
  /** Whether it stands for several equal pairs. */
  readonly isRepeated?: boolean;
}

/** Returns the width of a text in the picture's font, in pixels. */
export type Measure = (text: string) => number;

/** The width that the padding and the margin add to a record. The style has the same figure. */
export const RECORD_MARGIN = 9;
/** The same for a record that has its row to itself. On one line, the gap after its key is narrower than a space. */
const LIST_MARGIN = { whole: 2, wrapped: 5 };
/** No box is wide enough for more characters. */
const MAX_LENGTH = 80;
/** A larger group shows its first values and their number. */
const MAX_VALUES = 5;
/** A record that needs more lines is cut. */
const MAX_LINES = 4;
const WORD = /[\p{L}\p{M}\p{N}]+/gu;

/**
 * Returns a text as one short line. Tabs become spaces and other control characters their symbols. Marks that change
 * the direction are left out.
 */
export function printable(text: string): string {
  const characters = [...text.slice(0, 2 * MAX_LENGTH + 2)];
  return (characters.length > MAX_LENGTH ? `${characters.slice(0, MAX_LENGTH).join("")}…` : text)
    .replaceAll("\t", " ")
    .replace(/\p{Cc}/gu, (one) => (one < " " ? String.fromCharCode(0x2400 + one.charCodeAt(0)) : "�"))
    .replace(/[\u2028-\u202e\u2066-\u2069]/g, "");
}

const STRING = String.raw`"((?:\\.|[^"\\])*)"`;

const looksLikeNumber = (text: string): boolean => text.trim() !== "" && Number.isFinite(Number(text));

/**
 * Shortens a key or a value for a box: JSON loses its quotes, except around a text that looks like a number. An
 * object with several fields loses their names, and a long fraction its last digits. The tables have the exact
 * text.
 */
export function brief(text: string): string {
  const hasSeveralFields = /^\[?\{/.test(text) && text.includes(',"');
  const shorten = (quoted: string, inner: string, colon: string) => {
    if (colon) return hasSeveralFields ? "" : inner + colon;
    return looksLikeNumber(inner) ? quoted : inner;
  };
  const bare = /^[[{]/.test(text) ? text.replace(new RegExp(`${STRING}(:?)`, "g"), shorten) : text;
  return bare.replace(/(\d\.0*\d{3})\d{8,}/g, "$1…");
}

/** `group` is the key of the reduce call that emitted the record. */
const record = (key: string, value: string, followed: string | null, group = key): Cell => ({
  text: key === "" ? '""' : printable(key.startsWith("[") ? brief(key) : key),
  value: printable(value),
  key: group,
  isHighlighted: group === followed,
  beginsLine: false,
});

export const pairCells = (pairs: readonly Pair[], followed: string | null): Cell[] =>
  pairs.map(({ key, value, quoted, group }) => record(key, brief(quoted ?? value), followed, group));

/** Writes equal pairs once, with their number: `water 1 ×3`. */
export function withRepeatsCounted(pairs: readonly Cell[]): Cell[] {
  return pairs.flatMap((pair) => {
    const equal = pairs.filter(
      ({ key, text, value }) => key === pair.key && text === pair.text && value === pair.value,
    );
    if (equal[0] !== pair) return [];
    return equal.length > 1 ? { ...pair, value: `${pair.value} ×${equal.length}`, isRepeated: true } : pair;
  });
}

export const groupCells = (groups: readonly Group[], followed: string | null): Cell[] =>
  groups.map(({ key, values, quotedValues: shown = values, count }) =>
    record(
      key,
      count > MAX_VALUES
        ? `[${shown.slice(0, 2).map(brief).join(",")},… ×${count}]`
        : `[${shown.map(brief).join(",")}]`,
      followed,
    ),
  );

/**
 * Cuts a line of input into words. `keys` are those that its map has emitted. `source` says where the followed key
 * comes from in this line: null if it does not, and "unknown" while the map has no output.
 */
export function lineCells(
  text: string,
  keys: ReadonlySet<string>,
  followed: string | null,
  source: Pick<InputLine, "ranges"> | null | "unknown",
): Cell[] {
  const cells: Cell[] = [];
  const add = (from: number, to: number, key: string | null) => {
    const isHighlighted =
      source === "unknown"
        ? key !== null && key === followed
        : source !== null && (source.ranges.length === 0 || source.ranges.some(([a, b]) => a < to && b > from));
    const shown = printable(text.slice(from, to).replaceAll("\t", " "));
    if (to > from) cells.push({ text: shown, value: null, key, isHighlighted, beginsLine: cells.length === 0 });
  };
  let end = 0;
  for (const { 0: word, index } of text.matchAll(WORD)) {
    add(end, index, null);
    end = index + word.length;
    add(index, end, keyAt(text, index, word, keys));
  }
  add(end, text.replace(/\r$/, "").length, null);
  return cells;
}

/**
 * Returns the emitted key that a click on a word means: the word, in any case, or the shortest key around it, such as a
 * URL or the line.
 */
function keyAt(line: string, at: number, word: string, keys: ReadonlySet<string>): string {
  const same = [word, word.toLowerCase(), word.toUpperCase()].find((one) => keys.has(one));
  if (same !== undefined) return same;
  const covers = (key: string) => {
    const from = line.lastIndexOf(key, at);
    return from >= 0 && from + key.length >= at + word.length;
  };
  return [...keys].filter(covers).sort((a, b) => a.length - b.length)[0] ?? word;
}

const widthOf = ({ text, value }: Cell, measure: Measure) =>
  value === null ? measure(text) : measure(value === "" ? text : `${text} ${value}`) + RECORD_MARGIN;

/** Fills rows of `width` pixels with the cells. A cell that is wider has a row to itself. */
export function rowsOf(cells: readonly Cell[], width: number, measure: Measure): Cell[][] {
  const rows: Cell[][] = [];
  let room = 0;
  for (const cell of cells) {
    const needed = widthOf(cell, measure);
    const last = rows.at(-1);
    // A row does not begin with a space.
    if (last && !cell.beginsLine && (needed <= room || (cell.value === null && cell.text.trim() === "")))
      last.push(cell);
    else {
      rows.push([cell]);
      room = width;
    }
    room -= needed;
  }
  return rows;
}

/** Breaks a record that is wider than `width` into lines: after its key, and after the commas of its value. */
export function wrapped(cell: Cell, width: number, measure: Measure): Cell {
  const fits = (line: string) => measure(line) + LIST_MARGIN.wrapped <= width;
  const { text, value } = cell;
  if (!value || !fits(text) || measure(`${text} ${value}`) + LIST_MARGIN.whole <= width) return cell;

  const lines = [`${text} `];
  for (const piece of value.split(/(?<=,)/)) {
    if (fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(fits(` ${piece}`) ? ` ${piece}` : piece);
  }
  return lines.length <= MAX_LINES && lines.every((line) => fits(line.trimEnd()))
    ? { ...cell, value: lines.join("\n").slice(text.length + 1) }
    : cell;
}

export const linesOf = (cells: readonly Cell[]): number =>
  cells.reduce((lines, { value }) => lines + (value ?? "").split("\n").length, 0);

/**
 * Returns the rows that a box shows, among them the first one that is highlighted, and the number of words or records that it
 * leaves out.
 */
export function shownRows(rows: readonly Cell[][], room: number): { rows: readonly Cell[][]; more: number } {
  const highlighted = rows.findIndex((row) => row.some(({ isHighlighted }) => isHighlighted));
  const from = Math.max(0, highlighted + 1 - room);
  const shown = rows.slice(from, from + room);
  const total = (some: readonly Cell[][]) => some.flat().filter(({ key }) => key !== null).length;
  return { rows: shown, more: total(rows) - total(shown) };
}
