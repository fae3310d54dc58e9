// A large job in words: the headings of its columns, its skew, and what its combiner saved.

import { bytes, count, grouped } from "@splitbrain/shared/format.js";
import type { FlowJob } from "../../../model/job.js";
import { TITLES } from "../flow/headings.js";
import { isMapOnly, outputWriters } from "../records/parts.js";
import { percent } from "../records/words.js";
import { skewOf, sum, type Tally } from "./figures.js";
import type { Column, Layout } from "./layout.js";
import type { Picture } from "./picture.js";

export interface Heading {
  readonly title: string;
  readonly figures: string;
  /** The column's name for a screen reader. */
  readonly label: string;
}

/** The states that the legend explains, if a task is in one of them. */
export const NOTABLE = [
  ["running", "running"],
  ["crashed", "crashed"],
  ["failed", "failed"],
  ["abandoned", "abandoned"],
  ["lost", "lost"],
  ["redone", "redone"],
  ["backup", "with a backup"],
] as const;

/** A heading in its long form, with the short texts for a narrow layout. */
interface Wording {
  readonly title: string;
  readonly figures: string;
  readonly shortTitle?: string;
  readonly shortFigures?: string;
  readonly label?: string;
}

export function headingsOf(picture: Picture, maps: Tally, reduces: Tally): Record<Column, Heading> {
  const { job, splits, layout } = picture;
  const input = bytes(job?.inputBytes ?? sum(splits.map((split) => split.bytes)));
  const written = sum(picture.bands);
  const fetched = sum(picture.fetched);
  const output = bytes(sum(outputWriters(picture).map((task) => task.output?.bytes ?? 0)));
  const shape = `${grouped(splits.length)} × ${picture.reduces.length}`;

  const heading = (wording: Wording) => headingIn(layout, wording);
  return {
    splits: heading({ title: "Input", figures: `${count(splits.length, "split")}, ${input}`, shortFigures: input }),
    maps: heading(wordingOfTasks(TITLES.map, maps, splits.length)),
    files: heading({
      title: TITLES.files,
      figures: `${shape}, ${bytes(written)}`,
      shortTitle: "Files",
      shortFigures: bytes(written),
    }),
    shuffle: heading({
      title: TITLES.shuffle,
      figures: `${bytes(fetched)} fetched`,
      shortFigures: percent(fetched, written),
    }),
    reduces: heading(wordingOfTasks(TITLES.reduce, reduces, picture.reduces.length)),
    outputs: heading({ title: TITLES.output, figures: output }),
  };
}

function headingIn({ isNarrow }: Layout, wording: Wording): Heading {
  const { title, figures, shortTitle = title, shortFigures = figures } = wording;
  const label = wording.label ?? `${title}: ${figures}`;
  return isNarrow ? { title: shortTitle, figures: shortFigures, label } : { title, figures, label };
}

function wordingOfTasks(title: string, counts: Tally, all: number): Wording {
  const figures = `${grouped(counts.done)} of ${grouped(all)} done`;
  const notable = NOTABLE.filter(([state]) => counts[state] > 0).map(([state, words]) => `${counts[state]} ${words}`);
  const label = `${title} tasks: ${[figures, ...notable].join(", ")}`;
  return { title, figures, shortFigures: `${counts.done} of ${all}`, label };
}

export function whyNoPartitionSizes(job: FlowJob | null, layout: Layout): string {
  if (isMapOnly(layout))
    return "There are no reduce tasks, so nothing is shuffled or sorted. Each map task writes one output file.";
  return job?.phase === "done"
    ? "Map emitted no pairs, so there was nothing to shuffle."
    : "Each map task writes one file for each reduce task. Sizes and shades show bytes.";
}

/** Compares the largest partition with the median. Returns null while there is no intermediate data. */
export function skewSentence(partitionBytes: readonly number[]): string | null {
  const skew = skewOf(partitionBytes);
  if (!skew) return null;
  if (partitionBytes.length === 1) return `The only partition holds all ${bytes(skew.bytes)}.`;

  const holds = `partition ${skew.partition} holds ${bytes(skew.bytes)}`;
  const empty = emptyPartitionsIn(partitionBytes);
  if (empty) {
    const verdict = skew.isSkewed ? "Skew" : "Little skew";
    return `${verdict}: ${holds}, and ${empty}. A key's hash usually picks its partition, so a few keys can miss one.`;
  }

  const times = `${(skew.bytes / skew.median).toFixed(1)} × the median`;
  return skew.isSkewed ? `Skew: ${holds}, ${times}.` : `Little skew: the largest partition is ${times}.`;
}

/** Says which partitions are empty; null if none is. */
function emptyPartitionsIn(partitionBytes: readonly number[]): string | null {
  const empty = partitionBytes.filter((size) => size === 0).length;
  if (empty === 0) return null;
  if (empty === 1) return `partition ${partitionBytes.indexOf(0)} is empty`;
  return `${empty} of ${partitionBytes.length} are empty`;
}

/** Says what the combiner saved in the maps that are done. Returns null while they have emitted nothing. */
export function combinerSentence(
  { pairsEmitted, pairsCombined }: FlowJob,
  bytesEmitted: number | null,
  written: number,
): string | null {
  if (pairsEmitted === 0) return null;
  const pairs = count(pairsEmitted, "pair");
  if (pairsCombined === null) return `No combiner: the shuffle moves ${pairs} (${bytes(written)}).`;
  if (pairsCombined === pairsEmitted) return `The combiner saved none of the ${pairs}: no map emitted a key twice.`;
  const before = bytesEmitted === null ? pairs : `${pairs} (${bytes(bytesEmitted)})`;
  return `The combiner cut ${before} to ${grouped(pairsCombined)} (${bytes(written)}).`;
}
