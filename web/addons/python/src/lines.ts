// Converts between the engine's pairs and groups, and the lines of Hadoop Streaming.
//
// Without settings, a key is a line up to its first tab, and a value is the rest. A line without a tab has an empty
// value. Where that would not give back the line, or where a combiner writes anything but one line for its key, the
// value is a line break followed by the whole lines.

import { sortedRuns } from "./hadoop/comparator.js";
import type { KeyEnd, LineFormat, Shuffle } from "./hadoop/shuffle.js";
import type { Lines } from "./process.js";

export type Pair = readonly [key: string, value: string];
export type Group = readonly [key: string, values: readonly string[]];

/** The lines of one key, with the index of the group that they came from. */
export interface Block {
  readonly key: string;
  readonly lines: string[];
  readonly group: number;
}

/** A line of output with the index of the group that it came from, or -1. */
export type OutputLine = [line: string, group: number];

export const textOf = (lines: readonly string[]): string => (lines.length > 0 ? `${lines.join("\n")}\n` : "");

/** Divides a line as Hadoop does if `keyEnd` is given, and otherwise so that the line can be restored exactly. */
export function pairOf(line: string, keyEnd?: KeyEnd): Pair {
  if (keyEnd) return splitAt(line.replace(/\r$/, ""), keyEnd);
  const tab = line.indexOf("\t");
  if (tab < 0) return [line, ""];
  // An empty value would lose the tab, so a line that ends with its first tab is kept whole.
  const value = line.slice(tab + 1) || `\n${line}\n`;
  return [line.slice(0, tab), value];
}

function splitAt(line: string, { fields, separator }: KeyEnd): Pair {
  let end = line.indexOf(separator);
  for (let field = 1; field < fields && end >= 0; field++) end = line.indexOf(separator, end + separator.length);
  return end < 0 ? [line, ""] : [line.slice(0, end), line.slice(end + separator.length)];
}

/**
 * Returns where the key ends in a combiner's lines. Hadoop divides them like a reducer's. Where that only shortens or
 * lengthens the keys, the job gets a warning, and the keys stay as the mapper's.
 */
export function combinerKeyEnd(format?: LineFormat): KeyEnd | undefined {
  return format?.mapper.separator === format?.reducer.separator ? format?.mapper : format?.reducer;
}

/** Returns the value that stands for the lines that a combiner has written for a key. */
export function valueFor(key: string, lines: readonly string[], keyEnd?: KeyEnd): string {
  const [ownKey, value] = pairOf(lines[0] ?? "", keyEnd);
  return lines.length === 1 && ownKey === key ? value : `\n${textOf(lines)}`;
}

/** Orders as `LC_ALL=C sort` does. JavaScript's own order differs beyond U+FFFF. */
function byBytes(a: string, b: string): number {
  if (a === b) return 0;
  let at = 0;
  while (a.charCodeAt(at) === b.charCodeAt(at)) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

/**
 * Returns the lines of each key. Hadoop writes the `separator` after every key, even before an empty value. Without one,
 * the lines are those that were printed. `keyEnd` divides the lines that a combiner has written.
 */
export function blocksOf(groups: readonly Group[], separator?: string, keyEnd?: KeyEnd): Block[] {
  const blocks = new Map<string, Block>();
  const linesOf = (key: string, group: number) => {
    const block = blocks.get(key) ?? { key, lines: [], group };
    blocks.set(key, block);
    return block.lines;
  };

  for (const [group, [key, values]] of groups.entries()) {
    const lines = linesOf(key, group);
    // Equal values in a row share one string, which spares the garbage collector most lines of a count.
    let lastValue: string | undefined;
    let lastLine = "";
    for (const value of values) {
      if (value[0] !== "\n") {
        if (value !== lastValue) lastLine = key + (separator ?? (value === "" ? "" : "\t")) + value;
        lastValue = value;
        lines.push(lastLine);
        continue;
      }
      // The value holds whole lines, each with a key of its own.
      for (const line of value.split("\n").slice(1, -1)) {
        const [ownKey, ownValue] = pairOf(line, keyEnd);
        linesOf(ownKey, group).push(separator === undefined ? line : ownKey + separator + ownValue);
      }
    }
  }

  return [...blocks.values()].filter(({ lines }) => lines.length > 0);
}

/** Adds the tab that Hadoop, unlike a pipe, writes after a key without a value. */
export function withTabs(block: Block): Block {
  return { ...block, lines: block.lines.map((line) => (line.includes("\t") ? line : `${line}\t`)) };
}

export function sortValues(blocks: readonly Block[]): void {
  for (const { lines } of blocks) lines.sort(byBytes);
}

/** Sorts by key. Keys that the comparator calls equal are in the order of their bytes, unless `mixesTies` is true. */
export function sortKeys(blocks: Block[], { format, comparator }: Shuffle, mixesTies: boolean): Block[] {
  if (!format) return blocks.sort((a, b) => byBytes(a.lines[0] ?? "", b.lines[0] ?? ""));
  blocks.sort((a, b) => byBytes(a.key, b.key));
  if (!comparator) return blocks;
  return sortedRuns(blocks, comparator).flatMap((run) => (mixesTies && run.length > 1 ? mixed(run) : run));
}

/** Returns equal keys in another order that Hadoop allows: reversed, and with the lines of one key apart. */
function mixed(run: readonly Block[]): Block[] {
  const reversed = [...run].reverse();
  const firstLines = reversed.map((block) => ({ ...block, lines: block.lines.slice(0, 1) }));
  const otherLines = reversed.map((block) => ({ ...block, lines: block.lines.slice(1) }));
  return [...firstLines, ...otherLines.filter(({ lines }) => lines.length > 0)];
}

/** Returns two pieces of input for each block: its first line, and the others. */
export const piecesOf = (blocks: readonly Block[]): string[] =>
  blocks.flatMap(({ lines }) => [textOf(lines.slice(0, 1)), textOf(lines.slice(1))]);

/** Returns the index of the block to which a piece belongs. */
export const blockAt = (piece: number): number => piece >> 1;

/** Returns true if a piece is the first line of its block. */
export const isFirstLine = (piece: number): boolean => piece % 2 === 0;

/**
 * Returns each line of output with the group that it came from, or -1. mrjob says which group it works on. A script
 * does not, and it usually prints the result of a key when it reads the first line of the next.
 */
export function withGroups(
  output: readonly Lines[],
  blocks: readonly Block[],
  isMrjob: boolean,
  keyEnd?: KeyEnd,
): OutputLine[] {
  const indexes = new Map(blocks.map(({ key }, index) => [key, index]));
  const isBehind = !isMrjob && printsOneKeyBehind(output, blocks);

  /** Returns the index of the block that a line came from, if it was printed while the block `read` was the input. */
  function sourceOf(line: string, read: number): number {
    const [key] = pairOf(line, keyEnd);
    const named = indexes.get(key);
    // A line that begins with a key belongs to that key, if the program may still have been working on it.
    const isAtEnd = read === blocks.length;
    const isRecent = !isMrjob && (named === read || named === read - 1);
    if (named !== undefined && (isAtEnd || isRecent)) return named;
    return Math.max(0, isBehind ? read - 1 : read);
  }

  const traced: OutputLine[] = [];
  for (const { piece, lines } of output) {
    for (const line of lines) {
      const source = blocks[sourceOf(line, blockAt(piece))];
      traced.push([line, source?.group ?? -1]);
    }
  }
  return traced;
}

/** Returns true if a script, while it reads its input, prints only at the first line of a later key. */
function printsOneKeyBehind(output: readonly Lines[], blocks: readonly Block[]): boolean {
  const whileReading = output.filter(({ piece }) => blocks[blockAt(piece)]);
  if (whileReading.length === 0) return blocks.length === 1;
  return whileReading.every(({ piece }) => piece > 0 && isFirstLine(piece));
}
