// Chooses the timeout of a job's tasks. With one that is shorter than a task, the coordinator gives every task out again and again.

import type { JobInput, Micros } from "splitbrain";

/** The timeout of MIT's lab, and the step in which a longer one grows. */
export const USUAL_TIMEOUT: Micros = 10_000_000;
/** The longest timeout that the engine accepts. */
const LONGEST: Micros = 3_600_000_000;

/** A worker computes for 2 ms on each KiB that it reads, and a piece of 16 KiB takes a round trip of up to 32 ms. */
const MICROS_PER_BYTE = (2_000 + 32_000 / 16) / 1024;
/** A worker has eight requests open at a time. */
const MICROS_PER_FILE = 32_000 / 8;
/** Word count, which emits the most of the built-in programs, writes this many bytes of pairs for a byte of text. */
const GROWTH = 5;
/** Leaves room for a partition that is larger than the average. */
const MARGIN = 2;
/** A sort of lines that begin alike, or a program with few keys, sends about this many bytes for each byte of input to one task. */
const SKEWED_GROWTH = 1.25;

/** Returns how long a task runs before an idle worker makes a backup attempt. */
export const backupAfterFor = (taskTimeout: Micros): Micros => Math.round(taskTimeout / 20);

/** Returns a timeout that the tasks of this job meet on healthy workers. */
export function taskTimeoutFor({ inputs, reduceTasks }: Pick<JobInput, "inputs" | "reduceTasks">): Micros {
  const sizes = inputs.map(({ text }) => text.length);
  const largest = sizes.reduce((most, size) => Math.max(most, size), 0);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  const partition = (total * GROWTH) / Math.max(1, reduceTasks);
  const map = largest * GROWTH * MICROS_PER_BYTE + reduceTasks * MICROS_PER_FILE;
  const reduce = partition * MICROS_PER_BYTE + inputs.length * MICROS_PER_FILE;
  const needed = Math.max(map, MARGIN * reduce, total * SKEWED_GROWTH * MICROS_PER_BYTE);
  return Math.min(LONGEST, Math.max(1, Math.ceil(needed / USUAL_TIMEOUT)) * USUAL_TIMEOUT);
}
