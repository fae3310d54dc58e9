// The largest input of a job, and the options that suit an input's size.

import { bytes as size } from "../format.js";
import type { JobInput, Micros } from "../internal/engine.js";
import { hasCombiner } from "./scripts.js";
import { type InputFile, type SplitOptions, totalBytes } from "./splits.js";

/** The page keeps the input and every intermediate file in memory, so that the run can be rewound. */
export const MAX_PAGE_BYTES = 32_000_000;
/** The engine's limit on map tasks is 10,000, and large files take several. */
export const MAX_FILES = 9_000;

/** Without a combiner, a word count writes about five times its input, so this gives a reduce task about 1 MB. */
const INPUT_BYTES_PER_REDUCE = 200_000;
const COMBINED_INPUT_BYTES_PER_REDUCE = 1_000_000;
const MIN_REDUCE_TASKS = 2;
const MAX_REDUCE_TASKS = 24;
/** From this size on, the pairs of one frequent word would keep their reduce task busy for seconds. */
const COMBINE_FROM_BYTES = 4_000_000;

/** Names the command that takes more than `limit`. */
export const commandHintFor = (limit: number): string =>
  limit > MAX_PAGE_BYTES
    ? "For more, run JavaScript with “splitbrain stream”, and Python with your own interpreter."
    : "For more, run “npx splitbrain job PROGRAM FILE…” in a terminal.";

/** Returns null if an input fits, and else says what to do. */
export function refusal(bytes: number, limit = MAX_PAGE_BYTES): string | null {
  if (bytes <= limit) return null;
  const actual = size(bytes) === size(limit) ? `more than ${size(limit)}` : size(bytes);
  return `The input has ${actual}, and a job here takes at most ${size(limit)}. ${commandHintFor(limit)}`;
}

/**
 * Returns the sizes from which `Playground.taskTimeout` chooses a timeout. A character counts as a byte, so that no
 * text is copied.
 */
export const splitSizes = ({ inputs }: Pick<JobInput, "inputs">): number[] => inputs.map(({ text }) => text.length);

/** Returns how long a task runs before an idle worker makes a backup attempt. */
export const backupAfterFor = (taskTimeout: Micros): Micros => Math.round(taskTimeout / 20);

export interface Plan {
  readonly reduceTasks: number;
  readonly combine: boolean;
}

/**
 * Completes the options that the user has not set. The combiner of a user's own JavaScript stays off, because a wrong
 * one changes the output.
 */
export function planFor(
  files: readonly InputFile[],
  options: SplitOptions & Partial<Plan> & { readonly code?: string | null },
): Plan {
  const bytes = totalBytes(files);
  const { example, code } = options;
  // These are Hadoop's defaults, on which many scripts rely.
  if (!example && code && options.language === "python")
    return { combine: options.combine ?? hasCombiner(code), reduceTasks: options.reduceTasks ?? 1 };
  const combine = options.combine ?? (!!example?.hasCombiner && (example.combine || bytes >= COMBINE_FROM_BYTES));
  const wanted = Math.ceil(bytes / (combine ? COMBINED_INPUT_BYTES_PER_REDUCE : INPUT_BYTES_PER_REDUCE));
  return {
    combine,
    reduceTasks: options.reduceTasks ?? Math.min(MAX_REDUCE_TASKS, Math.max(MIN_REDUCE_TASKS, wanted)),
  };
}
