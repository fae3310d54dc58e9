// Converts between the engine's pairs and groups, and the lines of Hadoop Streaming.
//
// A key is a line up to its first tab, and a value is the rest. A line without a tab has an empty value. Where that would not give back the
// line, or where a combiner writes anything but one line for its key, the value is a line break followed by the whole lines.

import type { Lines } from "./process.js";

export type Pair = readonly [key: string, value: string];
export type Group = readonly [key: string, values: readonly string[]];

/** The lines of one key, with the index of the group that they came from. */
export interface Block {
  readonly key: string;
  readonly lines: string[];
  readonly group: number;
}

export const textOf = (lines: readonly string[]): string => (lines.length > 0 ? `${lines.join("\n")}\n` : "");

export function pairOf(line: string): Pair {
  const tab = line.indexOf("\t");
  return tab < 0 ? [line, ""] : [line.slice(0, tab), line.slice(tab + 1) || `\n${line}\n`];
}

export function valueFor(key: string, lines: readonly string[]): string {
  const [ownKey, value] = pairOf(lines[0] ?? "");
  return lines.length === 1 && ownKey === key ? value : `\n${textOf(lines)}`;
}

/** Orders as `LC_ALL=C sort` does. JavaScript's own order differs beyond U+FFFF. */
function byBytes(a: string, b: string): number {
  if (a === b) return 0;
  let at = 0;
  while (a.charCodeAt(at) === b.charCodeAt(at)) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

/** Returns the input of a combiner or a reducer, sorted by key. */
export function blocksOf(groups: readonly Group[], sortsValues: boolean): Block[] {
  const blocks = new Map<string, Block>();
  groups.forEach(([key, values], group) => {
    const linesOf = (key: string) => {
      const block = blocks.get(key) ?? { key, lines: [], group };
      blocks.set(key, block);
      return block.lines;
    };
    const lines = linesOf(key);
    for (const value of values)
      if (value[0] !== "\n") lines.push(value === "" ? key : `${key}\t${value}`);
      else for (const line of value.split("\n").slice(1, -1)) linesOf(pairOf(line)[0]).push(line);
  });
  if (sortsValues) for (const { lines } of blocks.values()) lines.sort(byBytes);
  return [...blocks.values()]
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => byBytes(a.lines[0] ?? "", b.lines[0] ?? ""));
}

/** A block is two pieces of input: its first line, and the others. */
export const piecesOf = (blocks: readonly Block[]): string[] =>
  blocks.flatMap(({ lines }) => [textOf(lines.slice(0, 1)), textOf(lines.slice(1))]);

export const blockAt = (piece: number): number => piece >> 1;

/**
 * Returns each line of output with the group that it came from, or -1. mrjob says which group it works on. A script does not, and it usually
 * prints the result of a key when it reads the first line of the next.
 */
export function withGroups(
  output: readonly Lines[],
  blocks: readonly Block[],
  isMrjob: boolean,
): [line: string, group: number][] {
  const indexes = new Map(blocks.map(({ key }, index) => [key, index]));
  const meanwhile = output.filter(({ piece }) => blocks[blockAt(piece)]);
  const isBehind =
    !isMrjob &&
    (meanwhile.length > 0 || blocks.length === 1) &&
    meanwhile.every(({ piece }) => piece > 0 && piece % 2 === 0);
  return output.flatMap(({ piece, lines }) => {
    const read = blockAt(piece);
    return lines.map((line): [string, number] => {
      const named = indexes.get(pairOf(line)[0]);
      const isNamed =
        named !== undefined && (read === blocks.length || (!isMrjob && (named === read || named === read - 1)));
      return [line, blocks[isNamed ? named : Math.max(0, read - Number(isBehind))]?.group ?? -1];
    });
  });
}
