// Parses the values of the options that several commands have. Each function throws `UsageError` for a value that is
// not allowed.

import { availableParallelism } from "node:os";
import { UsageError, wholeNumber } from "./command.js";

/** The numbers from `from` to `to`, both included. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** The `index`th of `of` shares of the work, counted from 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

/** Parses the value of `--option` as a whole number from 1 to 9,999,999. */
export function positiveInteger(option: string, given: string): number {
  if (!/^[1-9]\d{0,6}$/.test(given))
    throw new UsageError(`--${option} is a whole number from 1 to 9999999, not “${given}”.`);
  return Number(given);
}

export function numberIn(option: string, value: string, min: number, max: number): number {
  const number = wholeNumber(option, value);
  if (number < min || number > max) throw new UsageError(`--${option} is from ${min} to ${max}, not ${value}.`);
  return number;
}

/** Parses the value of `--seeds`: a range such as `501-1000`, or `500` for 1 to 500. */
export function seedRangeOf(given: string): Range {
  const [, first, last] = /^(?:(\d{1,9})-)?(\d{1,9})$/.exec(given) ?? [];
  const range = { from: Number(first ?? 1), to: Number(last) };
  if (last === undefined || range.from > range.to)
    throw new UsageError(
      `--seeds is a number of seeds, such as 500, or a range, such as 7-7 or 501-1000, not “${given}”.`,
    );
  return range;
}

/** Parses the value of `--jobs`. Without one, it is the number of cores. */
export const jobsOf = (given: string | undefined): number =>
  given === undefined ? availableParallelism() : positiveInteger("jobs", given);

export function portOf(given: string): number {
  if (!/^\d{1,5}$/.test(given) || Number(given) > 65535)
    throw new UsageError(`--port is a number from 0 to 65535, not “${given}”.`);
  return Number(given);
}

/** Parses the value of `--shard`, such as `2/3`. */
export function shardOf(given: string): Shard {
  const [, index, of] = (/^([1-9]\d{0,3})\/([1-9]\d{0,3})$/.exec(given) ?? []).map(Number);
  if (index === undefined || of === undefined || index > of)
    throw new UsageError(`--shard is i/n with i from 1 to n, such as 2/3, not “${given}”.`);
  return { index, of };
}

/** Checks that the value of `--base` is an HTTP or HTTPS URL, and returns it without its fragment. */
export function baseOf(given: string): string {
  if (!/^https?:\/\//i.test(given) || !URL.canParse(given))
    throw new UsageError(`--base is the address of the page, such as http://127.0.0.1:8080/, not “${given}”.`);
  return new URL(given).href.replace(/#.*/, "");
}
