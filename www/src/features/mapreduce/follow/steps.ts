// The way of one key through a job, step by step, and in a chain through the jobs before it.

import { count, cut } from "@splitbrain/shared/format.js";
import { titleOf } from "@splitbrain/shared/jobs/chain.js";
import type { FlowJob, Lineage, MapLineage, Partitioning } from "../../../model/job.js";
import type { View } from "../../../model/view.js";
import { countedText, interruptions } from "./attempts.js";
import { quoted } from "./sentence.js";

export interface Step {
  readonly title: string;
  /** False if this has not begun at the moment shown. */
  readonly isReached: boolean;
  readonly text: string;
  readonly rows?: readonly Row[];
  /** Says how many rows are left out. */
  readonly more?: string;
  /** What follows from the rows. */
  readonly conclusion?: string;
  /** The attempts that did not count. */
  readonly interruptions?: readonly string[];
}

export interface Row {
  readonly label?: string;
  /** The data. The parts at odd indexes are the key. */
  readonly parts: readonly string[];
  /** The attempt whose output counted. */
  readonly by?: string;
}

const MAX_ROWS = 4;
const MAX_INTERRUPTIONS = 3;
const MAX_VALUES = 12;
const MAX_VALUE_LENGTH = 40;
const MAX_PAIR_KEY_LENGTH = 28;
/** The characters of an input line that are shown before and after the key. */
const BEFORE = 14;
const AFTER = 16;
/** A line of up to this length, such as a row of a table, is shown whole. */
const SHORT_LINE = 64;
/** Longer pairs of one map task stand below each other. */
const MAX_PAIRS_LENGTH = 30;

const number = (n: number) => n.toLocaleString("en");
const moreText = (n: number, noun: string) => (n > 0 ? `and ${count(n, `more ${noun}`)}` : undefined);

export function stepsOf(lineage: Lineage, job: FlowJob, view: View): Step[] {
  const afterMap =
    lineage.partition.by === "none"
      ? [outputOfMaps(lineage)]
      : [partition(lineage), ...settings(lineage), shuffle(lineage), output(lineage, view)];
  return [input(lineage), map(lineage, job, view), ...afterMap, ...earlier(lineage, job)];
}

function earlier({ origins }: Lineage, { chain }: FlowJob): Step[] {
  const first = origins.at(-1);
  if (!chain || !first) return [];
  const jobs = origins.map(({ job, keys, keyCount }): Row => {
    const known = chain.jobs.find(({ id }) => id === job);
    const shown = keys.slice(0, MAX_VALUES).map((key) => cut(key, MAX_PAIR_KEY_LENGTH));
    return {
      label: known && titleOf(known, chain),
      parts: [`${shown.join(", ")} ${moreText(keyCount - shown.length, "key") ?? ""}`],
    };
  });
  const lines = first.lines.slice(0, MAX_ROWS).map(([label, text]) => ({ label, parts: excerpt(text, []) }));
  return [
    {
      title: "Earlier jobs",
      isReached: true,
      text: `It depends on the output for these keys, and on ${count(first.lineCount, "line")} of the first input.`,
      rows: [...jobs, ...lines],
      more: moreText(first.lineCount - lines.length, "line"),
    },
  ];
}

function input({ found, maps, lineCount, mapCount, mapsPending, linesBy }: Lineage): Step {
  const title = "Input";
  if (!found) return { title, isReached: false, text: "Its lines are known once a map task has emitted it." };
  const lines = maps.flatMap(({ file, lines }) => lines.map((line) => ({ file, ...line }))).slice(0, MAX_ROWS);
  const splits = `${count(mapCount, "split")}${mapsPending > 0 ? " so far" : ""}`;
  const text =
    linesBy === "text-search"
      ? `It comes from ${splits}. Map did not emit it line by line, but ${count(lineCount, "line contains", "lines contain")} its text.`
      : `${count(lineCount, "line")} in ${splits}.`;
  const rows = lines.map(({ file, line, text, ranges }) => ({
    label: `${file}:${line}`,
    parts: excerpt(text, ranges),
  }));
  return { title, isReached: true, text, rows, more: moreText(lineCount - rows.length, "line") };
}

/** Cuts a line to the surroundings of the key's first occurrence, and at the ends of each occurrence. */
export function excerpt(text: string, ranges: readonly (readonly [number, number])[]): string[] {
  const [first = 0, firstEnd = SHORT_LINE - AFTER] = ranges[0] ?? [];
  const start = text.length <= SHORT_LINE ? 0 : Math.max(0, first - BEFORE);
  const end = text.length <= SHORT_LINE ? text.length : Math.min(text.length, firstEnd + AFTER);
  const cuts = [start, ...ranges.filter(([, to]) => to <= end).flat(), end];
  const parts = cuts.slice(1).map((to, i) => text.slice(cuts[i], to));
  if (start > 0) parts[0] = `…${parts[0]}`;
  if (end < text.length) parts.push(`${parts.pop()}…`);
  return parts;
}

function map(lineage: Lineage, job: FlowJob, view: View): Step {
  const { key, found, maps, mapCount, mapsPending, emitted, emittedBy } = lineage;
  const pending = mapsPending > 0 ? `${count(mapsPending, "task has", "tasks have")} no output yet.` : "";
  const tasks = view.flow?.maps ?? [];
  // A task without output may still emit the key.
  const involved = [...emittedBy.map((n) => tasks[n]), ...tasks.filter(({ output }) => output === null)];
  const step = {
    title: "Map",
    isReached: found,
    interruptions: interruptions(view, involved).slice(0, MAX_INTERRUPTIONS),
  };
  if (!found) return { ...step, text: pending };
  const rows = maps
    .slice(0, MAX_ROWS)
    .map((one) => ({ label: `map ${one.map}`, parts: pairsOf(key, one), by: countedText(view, one.counted) }));
  return {
    ...step,
    text: `${count(mapCount, "task")} emitted ${count(emitted, "pair")}. ${pending}`.trim(),
    rows,
    more: moreText(mapCount - rows.length, "map task"),
    conclusion: combinerText(lineage, job),
  };
}

/** Writes a map's pairs as `(whale, 1) ×2 → (whale, 2)`, where the arrow is the combiner. */
function pairsOf(key: string, map: MapLineage): string[] {
  const {
    emittedCount,
    writtenCount,
    quotedEmitted: emitted = map.emitted,
    quotedWritten: written = map.written,
  } = map;
  const shortKey = cut(key, MAX_PAIR_KEY_LENGTH);
  const pair = (value = "") => `(${shortKey}, ${cut(value, MAX_VALUE_LENGTH)})`;
  const areAlike = emitted.length === emittedCount && emitted.every((value) => value === emitted[0]);
  const others = emittedCount > 2 ? `and ${number(emittedCount - 1)} more` : pair(emitted[1]);
  const times = emittedCount > 1 ? ` ×${number(emittedCount)}` : "";
  const before = areAlike ? [pair(emitted[0]) + times] : [pair(emitted[0]), others];
  const all = writtenCount < emittedCount ? [...before, `→ ${pair(written[0])}`] : before;
  return [all.join(all.join(" ").length > MAX_PAIRS_LENGTH ? "\n" : " ")];
}

function combinerText(
  { emitted, written, mapCount, partition }: Lineage,
  { pairsCombined }: FlowJob,
): string | undefined {
  if (partition.by === "none") return undefined;
  if (written < emitted)
    return `The combiner merged each task's pairs (→), so the shuffle moves ${count(written, "pair")} instead of ${number(emitted)}.`;
  if (pairsCombined !== null) return "No task emitted it twice, so the combiner saved nothing here.";
  if (emitted === mapCount) return undefined;
  return `A combiner would leave ${number(mapCount)}: one per task.`;
}

function partition({ key, found, partition, shuffle }: Lineage): Step {
  const step = { title: "Partition", isReached: found };
  const { by, reduce } = partition;
  if (by === "in-turn")
    return {
      ...step,
      text: "The rule “Partition by hash” is off. Pairs are assigned round-robin, so this key may reach several reduce tasks.",
    };
  if (reduce === null || by === "none")
    return { ...step, text: "The program's partition function did not return a number for this key." };
  // A program in Python has no partition function of its own.
  const picker = by === "program" && shuffle.length > 0 ? "Hadoop's partitioner" : PARTITIONS[by];
  return {
    ...step,
    text: `${picker} picks one of ${count(partition.reduces, "reduce task")}.`,
    rows: arithmetic(key, partition).map((line) => ({ parts: [line] })),
    conclusion: `Every map task gets this same result for ${quoted(key)}, so all its pairs ${found ? "meet" : "would meet"} in reduce ${reduce}.`,
  };
}

const PARTITIONS = {
  hash: "The key's hash",
  host: "The hash of the URL's host",
  range: "The key's first character",
  program: "The program's function",
};

function arithmetic(key: string, { by, reduces, reduce, hashed, hash, firstByte }: Partitioning): string[] {
  const literal = (text: string) => JSON.stringify(cut(text, MAX_PAIR_KEY_LENGTH));
  if (by === "program") return [`partition(${literal(key)}, ${reduces}) = ${reduce}`];
  if (by !== "range") return [`hash(${literal(hashed ?? key)}) = ${hash}`, `${hash} mod ${reduces} = ${reduce}`];
  const code = firstByte ?? 0;
  return [
    `code(${literal([...key][0] ?? "")}) ${code === 127 ? "≥" : "="} ${code}`,
    `floor(${code} × ${reduces} / 128) = ${reduce}`,
  ];
}

function settings({ shuffle, found }: Lineage): Step[] {
  if (shuffle.length === 0) return [];
  return [{ title: "Shuffle settings", isReached: found, text: shuffle.join(" ") }];
}

function shuffle({ key, reduce, written, mapsPending }: Lineage): Step {
  const title = "Shuffle";
  if (!reduce) return { title, isReached: false, text: "No single reduce task gets all of its values." };
  const task = `Reduce ${reduce.reduce}`;
  if (reduce.stage === "waiting") {
    const why = mapsPending > 0 ? "starts when every map task is done" : "has not fetched its files";
    return { title, isReached: false, text: `Not yet. ${task} ${why}.` };
  }
  const values = (reduce.quotedValues ?? reduce.values)
    .slice(0, MAX_VALUES)
    .map((value) => cut(value, MAX_VALUE_LENGTH));
  const list = `[${[...values, ...(reduce.count > values.length ? ["…"] : [])].join(", ")}]`;
  return {
    title,
    isReached: true,
    text:
      reduce.stage === "shuffling"
        ? `${task} is fetching its file from each map task. It has ${number(reduce.count)} of ${count(written, "value")}.`
        : `${task} fetched its file from each map task, and grouped ${count(reduce.count, "value")}.`,
    rows: [{ parts: ["", cut(key, MAX_PAIR_KEY_LENGTH), ` ${list}`] }],
  };
}

function rowOfOutput({ file, line, value, text }: MapLineage["outputs"][number]): Row {
  // A line without a value has no separator either.
  const key = value === "" ? text.trimEnd() : text.slice(0, -value.length - 1);
  return { label: `${file}:${line}`, parts: ["", cut(key, 120), ` ${cut(value, 120)}`] };
}

function outputOfMaps({ found, maps, emitted }: Lineage): Step {
  const lines = maps.flatMap(({ outputs }) => outputs).slice(0, MAX_ROWS);
  return {
    title: "Output",
    isReached: found,
    text: "There are no reduce tasks, so each map writes its pairs to its own output file, in the order it emitted them.",
    rows: lines.map(rowOfOutput),
    more: moreText(emitted - lines.length, "record"),
  };
}

function output({ reduce }: Lineage, view: View): Step {
  const title = "Reduce";
  if (!reduce) return { title, isReached: false, text: "Several output files may have a line for it." };
  const step = {
    title,
    interruptions: interruptions(view, [view.flow?.reduces[reduce.reduce]]).slice(0, MAX_INTERRUPTIONS),
  };
  if (!reduce.output) {
    const text =
      reduce.stage === "written"
        ? `Reduce ${reduce.reduce} wrote no line for this key.`
        : `Not yet. Its line appears when reduce ${reduce.reduce} commits its output file.`;
    return { ...step, isReached: false, text };
  }
  const rows = reduce.outputs.slice(0, MAX_ROWS).map((line, i) => ({
    ...rowOfOutput(line),
    by: i === 0 ? countedText(view, reduce.counted) : undefined,
  }));
  return {
    ...step,
    isReached: true,
    text: "One call made the output.",
    rows,
    more: moreText(reduce.outputCount - rows.length, "record"),
  };
}
