// Answers the engine's calls of map, combine and reduce, each with a process, and those of partition.

import { remarksOnKeys } from "./hadoop/key-checks.js";
import { partitionOf } from "./hadoop/partitioner.js";
import type { KeyEnd, Shuffle } from "./hadoop/shuffle.js";
import type { Task } from "./hadoop/variables.js";
import {
  type Block,
  blockAt,
  blocksOf,
  combinerKeyEnd,
  type Group,
  isFirstLine,
  type Pair,
  pairOf,
  piecesOf,
  sortKeys,
  sortValues,
  textOf,
  valueFor,
  withGroups,
  withTabs,
} from "./lines.js";
import type { Failure, Lines } from "./process.js";
import type { Program } from "./program.js";

/**
 * The result of a call. Each `piece` and `record` in it is the index of one of the call's records or groups, or lies
 * outside them.
 */
export interface Outcome {
  readonly failure?: Failure | undefined;
  readonly stderr: readonly Lines[];
  readonly notes: readonly string[];
  readonly warnings?: readonly string[] | undefined;
  readonly advice?: readonly string[] | undefined;
  readonly isRandom?: boolean | undefined;
  readonly pairs?: readonly Pair[];
  readonly texts?: readonly string[];
  readonly emitted?: readonly number[];
  readonly numbers?: readonly number[];
  /** The groups in the order in which their texts are written, if the step has a comparator. */
  readonly order?: readonly number[];
  readonly skipped?: readonly number[];
}

const NO_TABS = ". The mapper's lines have no tab, so each whole line is a key";
const NEVER_READS =
  "The mapper never read its input. A job in Python has one of two forms: a script that reads lines from sys.stdin and " +
  "prints a key, a tab and a value for each pair, or an MRJob class with the methods mapper and reducer.";
const NO_REDUCER =
  "There is no reducer, so the output has the mapper's lines, with some keys several times. A reducer is a second script: " +
  "name its file too, or begin it in the same text with the line “# ==> reducer.py <==”.";

const shuffleIn = (program: Program, task: Task): Shuffle => program.steps[task.step]?.shuffle ?? {};

export function map(program: Program, task: Task, records: readonly Pair[]): Outcome {
  const pieces = records.map(([, text]) => (text.endsWith("\n") ? text : `${text}\n`));
  // A record's key is its file and its line, as in `a.txt:12`, or only the file.
  const [, file = "", line = "1"] = /^(.*?)(?::(\d+))?$/s.exec(records[0]?.[0] ?? "") ?? [];
  // The first line may have been skipped as a bad record.
  const startsFile = task.start === 0 && line === "1";
  const { stdout, ignoresInput, ...ran } = program.run(task, "mapper", pieces, { file, startsFile });
  const hasWrongForm = ignoresInput && !ran.failure && !program.isMrjob;
  const result = { ...ran, advice: hasWrongForm ? [NEVER_READS] : undefined };

  const shuffle = shuffleIn(program, task);
  const { format } = shuffle;
  const pairs: Pair[] = [];
  const emitted = records.map(() => 0);
  for (const { piece, lines } of stdout) {
    for (const line of lines) pairs.push(pairOf(line, format?.mapper));
    // What is printed after the end of the input belongs to no record.
    const record = Math.max(0, piece);
    if (emitted[record] !== undefined) emitted[record] += lines.length;
  }
  if (task.reduces > 0) {
    const warnings = [...(result.warnings ?? []), ...combinerWarnings(stdout, shuffle)];
    return { ...result, pairs, emitted, warnings };
  }

  const output = format ? pairs.map((pair) => pair.join(format.output)) : stdout.flatMap(({ lines }) => lines);
  return { ...result, pairs, emitted, texts: output.map((line) => `${line}\n`) };
}

/** Returns the shuffle's warning about its combiner, unless the mapper's lines have too few fields for it to matter. */
function combinerWarnings(stdout: readonly Lines[], { format, combinerWarning }: Shuffle): string[] {
  if (!format || !combinerWarning) return [];
  const keyOf = (line: string, keyEnd: KeyEnd) => pairOf(line.trimEnd(), keyEnd)[0];
  const changesKey = (line: string) => keyOf(line, format.mapper) !== keyOf(line, format.reducer);
  return stdout.some(({ lines }) => lines.some(changesKey)) ? [combinerWarning] : [];
}

export function partition(program: Program, task: Task, keys: readonly string[], reduces: number): Outcome {
  const { partitioner = "hash" } = shuffleIn(program, task);
  return { stderr: [], notes: [], numbers: keys.map((key) => partitionOf(key, reduces, partitioner)) };
}

type GroupRole = "combiner" | "reducer";

/** Returns the sorted input of a combiner or a reducer. */
function inputOf(program: Program, task: Task, role: GroupRole, groups: readonly Group[]): Block[] {
  const { roles = [], sortsValues, shuffle = {} } = program.steps[task.step] ?? {};
  const { format } = shuffle;
  // Without a reducer, the pairs go straight to the output.
  const separator = roles.includes(role) ? format?.reducerInput : format?.output;
  const blocks = blocksOf(groups, separator, combinerKeyEnd(format));

  // With a format, what SORT_VALUES sorts is part of the key. Scripts get their values sorted as in a pipe.
  const isOrderPromised = sortsValues && !format;
  const isOrderUsual = sortsValues || !program.isMrjob;
  if (task.unsorted ? isOrderPromised : isOrderUsual) sortValues(blocks);
  const sorted = sortKeys(blocks, shuffle, task.unsorted);

  // With a format, every key has its separator already.
  const isStreamingReducer = role === "reducer" && roles.includes(role) && !program.isMrjob;
  return task.separatesAll && isStreamingReducer && !format ? sorted.map(withTabs) : sorted;
}

/** Runs a combiner or a reducer, and traces its output, its standard error and its failure to the groups. */
function runGroups(program: Program, task: Task, role: GroupRole, groups: readonly Group[]) {
  const { format } = shuffleIn(program, task);
  const blocks = inputOf(program, task, role, groups);
  const { stdout, stderr, failure, notes, warnings, isRandom } = program.run(task, role, piecesOf(blocks));

  const groupAt = (piece: number) => blocks[blockAt(piece)]?.group ?? (piece < 0 ? -1 : groups.length);
  return {
    blocks,
    output: withGroups(stdout, blocks, program.isMrjob, combinerKeyEnd(format)),
    stderr: stderr.map(({ piece, lines }) => ({ piece: groupAt(piece), lines })),
    failure: failure && {
      ...failure,
      message: failure.message + (!format && isCausedByMissingTabs(failure, blocks) ? NO_TABS : ""),
      record: failedBlock(program, task, role, blocks, failure)?.group,
    },
    notes,
    warnings,
    isRandom,
  };
}

/** Returns true if the script has failed to split a line, and no line has a tab. */
function isCausedByMissingTabs({ message }: Failure, blocks: readonly Block[]): boolean {
  const hasTab = ({ lines }: Block) => lines.some((line) => line.includes("\t"));
  return /values to unpack|index out of range/.test(message) && !blocks.some(hasTab);
}

/** Returns the block that has caused a failure, if that can be told. */
function failedBlock(
  program: Program,
  task: Task,
  role: GroupRole,
  blocks: readonly Block[],
  { record: piece = -1, message, kind }: Failure,
): Block | undefined {
  const read = blockAt(piece);
  if (program.isMrjob || !isFirstLine(piece)) return blocks[read];
  if (kind !== "thrown") return undefined;

  // At the first line of a key, a script may still work on the key before. So each of the two is tried alone.
  const failsAlone = (block: Block) => program.run(task, role, piecesOf([block])).failure?.message === message;
  return [blocks[read], blocks[read - 1]].find((block) => block && failsAlone(block));
}

export function reduce(program: Program, task: Task, groups: readonly Group[]): Outcome {
  const { blocks, output, ...result } = runGroups(program, task, "reducer", groups);
  const shuffle = shuffleIn(program, task);
  const { format, comparator } = shuffle;
  const hasReducer = program.steps[task.step]?.roles.includes("reducer");

  // A group has no block if a combiner has left none of its lines.
  const order = comparator ? [...new Set([...blocks.map(({ group }) => group), ...groups.keys()])] : [];
  const places = new Map(order.map((group, place) => [group, place]));

  const lines = groups.map((): string[] => []);
  let at = 0;
  for (const [line, group] of output) {
    // The engine writes the texts group by group, and the order of the lines must stay.
    const place = places.get(group) ?? group;
    at = place < 0 ? groups.length - 1 : Math.max(at, place);
    lines[order[at] ?? at]?.push(format && hasReducer ? pairOf(line, format.reducer).join(format.output) : line);
  }

  const keys = blocks.map(({ key }) => key);
  const onKeys = remarksOnKeys(keys, shuffle);
  const warnings = [...(result.warnings ?? []), ...onKeys.warnings];
  const notes = [...result.notes, ...onKeys.notes, ...notesOnMissingReducer(program, groups)];
  return { ...result, texts: lines.map(textOf), emitted: lines.map(({ length }) => length), order, notes, warnings };
}

/** A mapper alone is right as a filter, so the note is only for one whose keys have several values. */
function notesOnMissingReducer({ steps, isMrjob }: Program, groups: readonly Group[]): string[] {
  const hasOnlyMapper = !isMrjob && steps.every(({ roles }) => !roles.includes("reducer"));
  return hasOnlyMapper && groups.some(([, values]) => values.filter(Boolean).length > 1) ? [NO_REDUCER] : [];
}

/** A group of a combiner's input, with the lines that the combiner has written for it. */
interface Part {
  readonly group: Group;
  readonly lines: string[];
}

export function combine(program: Program, task: Task, groups: readonly Group[]): Outcome {
  const parts = groups.map((group): Part => ({ group, lines: [] }));
  let last: Outcome = { stderr: [], notes: [] };
  for (const batch of batchesOf(parts)) {
    const input = batch.map(({ group }) => group);
    const { output, ...result } = runGroups(program, task, "combiner", input);
    if (result.failure) return result;

    // A line that belongs to no group has the index -1, and goes to the last one.
    for (const [line, group] of output) batch.at(group)?.lines.push(line);
    last = result;
  }
  const keyEnd = combinerKeyEnd(shuffleIn(program, task).format);
  return { ...last, texts: parts.map(({ group: [key], lines }) => valueFor(key, lines, keyEnd)) };
}

/**
 * Divides parts into batches in which no key occurs twice. The check of a combiner passes several parts of one key,
 * which one process would merge.
 */
function batchesOf(parts: readonly Part[]): Part[][] {
  const batches: Part[][] = [];
  const occurrences = new Map<string, number>();
  for (const part of parts) {
    const [key] = part.group;
    const index = occurrences.get(key) ?? 0;
    occurrences.set(key, index + 1);
    batches[index] ??= [];
    batches[index].push(part);
  }
  return batches;
}

/**
 * Makes a call. With `skipping`, it starts again without each item on which the program fails, because a script cannot
 * go on after an exception.
 */
export function attempt<Item>(
  items: readonly Item[],
  skipping: boolean,
  call: (items: readonly Item[]) => Outcome,
): Outcome {
  const kept = [...items.entries()];
  const skipped: number[] = [];
  for (;;) {
    // As on Hadoop Streaming, no process starts for an empty input.
    const input = kept.map(([, item]) => item);
    const outcome: Outcome = input.length > 0 ? call(input) : { stderr: [], notes: [] };
    const { failure } = outcome;
    // The order and the failure count the items that were kept, and the engine counts all.
    const order = outcome.order?.flatMap((index) => kept[index]?.[0] ?? []) ?? [];
    if (!failure) return withSkipped({ ...outcome, order }, skipped);

    const at = failure.record ?? -1;
    const record = kept[at]?.[0];
    if (!skipping || failure.kind !== "thrown" || record === undefined)
      return { ...outcome, failure: { ...failure, record } };

    skipped.push(record);
    kept.splice(at, 1);
  }
}

/** Adds the skipped items to an outcome, as items that have emitted nothing. */
function withSkipped(outcome: Outcome, indexes: readonly number[]): Outcome {
  const skipped = [...indexes].sort((a, b) => a - b);
  const emitted = [...(outcome.emitted ?? [])];
  for (const index of skipped) emitted.splice(index, 0, 0);
  return { ...outcome, emitted, skipped };
}
