// Answers the engine's calls of map, combine and reduce, each with a process.

import { blockAt, blocksOf, type Group, type Pair, pairOf, piecesOf, textOf, valueFor, withGroups } from "./lines.js";
import type { Failure, Lines } from "./process.js";
import type { Program } from "./program.js";

/** Each `piece` and `record` in it is the index of one of the call's records or groups, or lies outside them. */
export interface Outcome {
  readonly failure?: Failure | undefined;
  readonly stderr: readonly Lines[];
  readonly notes: readonly string[];
  readonly pairs?: readonly Pair[];
  readonly texts?: readonly string[];
  readonly emitted?: readonly number[];
  readonly skipped?: readonly number[];
}

const NO_TABS = ". The mapper's lines have no tab, so each whole line is a key";

const UNTRACED =
  "The reducer prints lines after it has read all keys. Following a key cannot tell which keys they came from, and lists them under a later one.";

const UNORDERED =
  "A reducer's output depends on the order of a key's values, as with ties or sums of fractions. Another runner may give other records. SORT_VALUES = True fixes the order.";
/** The engine asks for notes with at most this many groups. */
const TRIAL_GROUPS = 100;
const TRIAL_VALUES = 50_000;

export function map(program: Program, step: number, records: readonly Pair[]): Outcome {
  const pieces = records.map(([, text]) => (text.endsWith("\n") ? text : `${text}\n`));
  const { stdout, ...result } = program.run(step, "mapper", pieces, records[0]?.[0].replace(/:\d+$/, ""));
  const pairs: Pair[] = [];
  const emitted = records.map(() => 0);
  for (const { piece, lines } of stdout) {
    for (const line of lines) pairs.push(pairOf(line));
    // What is printed after the end of the input belongs to no record.
    const record = Math.max(0, piece);
    if (emitted[record] !== undefined) emitted[record] += lines.length;
  }
  return { ...result, pairs, emitted };
}

function runGroups(program: Program, step: number, role: "combiner" | "reducer", groups: readonly Group[]) {
  const blocks = blocksOf(groups, program.steps[step]?.sortsValues ?? false);
  const { stdout, stderr, failure, notes } = program.run(step, role, piecesOf(blocks));
  const blame = ({ record: piece = -1, message, kind }: Failure) => {
    const read = blockAt(piece);
    if (program.isMrjob || piece % 2 !== 0) return blocks[read];
    // At the first line of a key, a script may still work on the key before.
    return [blocks[read], blocks[read - 1]].find(
      (block) => block && kind === "thrown" && program.run(step, role, piecesOf([block])).failure?.message === message,
    );
  };
  const lacksTabs =
    failure &&
    /values to unpack|index out of range/.test(failure.message) &&
    blocks.every(({ lines }) => !lines.some((line) => line.includes("\t")));
  return {
    output: withGroups(stdout, blocks, program.isMrjob),
    stderr: stderr.map(({ piece, lines }) => ({
      piece: blocks[blockAt(piece)]?.group ?? (piece < 0 ? -1 : groups.length),
      lines,
    })),
    failure: failure && {
      ...failure,
      message: failure.message + (lacksTabs ? NO_TABS : ""),
      record: blame(failure)?.group,
    },
    notes,
  };
}

export function reduce(program: Program, step: number, groups: readonly Group[]): Outcome {
  const { output, ...result } = runGroups(program, step, "reducer", groups);
  const reversed = () => groups.map(([key, values]): Group => [key, [...values].reverse()]);
  const { sortsValues, roles } = program.steps[step] ?? {};
  const dependsOnOrder =
    !sortsValues &&
    roles?.includes("reducer") &&
    !result.failure &&
    groups.length <= TRIAL_GROUPS &&
    groups.every(([, values]) => values.length <= TRIAL_VALUES) &&
    String(runGroups(program, step, "reducer", reversed()).output.sort()) !== String([...output].sort());
  const lines = groups.map((): string[] => []);
  let [at, isTraced] = [0, true];
  for (const [line, group] of output) {
    // The engine writes the texts in the order of the groups, and the order of the lines must stay.
    at = group < 0 ? groups.length - 1 : Math.max(at, group);
    isTraced &&= at === group || groups.length === 1;
    lines[at]?.push(line);
  }
  return {
    ...result,
    texts: lines.map(textOf),
    emitted: lines.map(({ length }) => length),
    notes: [...result.notes, ...(isTraced ? [] : [UNTRACED]), ...(dependsOnOrder ? [UNORDERED] : [])],
  };
}

export function combine(program: Program, step: number, groups: readonly Group[]): Outcome {
  // The check of a combiner passes several parts of one key, which one process would merge.
  const batches: { group: Group; lines: string[] }[][] = [];
  const seen = new Map<string, number>();
  const parts = groups.map((group) => {
    const [part, batch] = [{ group, lines: [] }, seen.get(group[0]) ?? 0];
    seen.set(group[0], batch + 1);
    batches[batch] ??= [];
    batches[batch].push(part);
    return part;
  });
  let last: Outcome = { stderr: [], notes: [] };
  for (const batch of batches) {
    const { output, ...result } = runGroups(
      program,
      step,
      "combiner",
      batch.map(({ group }) => group),
    );
    if (result.failure) return result;
    for (const [line, group] of output) batch.at(group)?.lines.push(line);
    last = result;
  }
  return { ...last, texts: parts.map(({ group: [key], lines }) => valueFor(key, lines)) };
}

/** Makes a call. With `skipping`, it starts again without each item on which the program fails, because a script cannot go on after an exception. */
export function attempt<Item>(
  items: readonly Item[],
  skipping: boolean,
  call: (items: readonly Item[]) => Outcome,
): Outcome {
  const kept = [...items.entries()];
  const skipped: number[] = [];
  for (;;) {
    // As on Hadoop Streaming, no process starts for an empty input.
    const outcome = kept.length > 0 ? call(kept.map(([, item]) => item)) : { stderr: [], notes: [] };
    const { failure } = outcome;
    if (!failure) {
      const emitted = [...(outcome.emitted ?? [])];
      for (const index of skipped.sort((a, b) => a - b)) emitted.splice(index, 0, 0);
      return { ...outcome, emitted, skipped };
    }
    const at = failure.record ?? -1;
    const record = kept[at]?.[0];
    if (!skipping || failure.kind !== "thrown" || record === undefined)
      return { ...outcome, failure: { ...failure, record } };
    skipped.push(record);
    kept.splice(at, 1);
  }
}
