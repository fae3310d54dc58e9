// Compares a job's output with the output that an assignment expects, in linear time.

import { count, cut, list } from "../format.js";

/** A missing record has no `actual`, an extra one has no `expected`, and a changed one has both. */
export interface RecordDifference {
  readonly key: string;
  readonly expected: string | null;
  readonly actual: string | null;
}

export interface MisplacedLine {
  /** From 1. */
  readonly line: number;
  readonly expected: string;
  readonly actual: string;
}

const TOLERATED = {
  order: "the order of the lines",
  spacing: "tabs and spaces",
  rounding: "the last digits of fractions",
  ending: "empty lines at the end",
};
export type Tolerated = keyof typeof TOLERATED;

export interface Comparison {
  /** True if no record is missing, extra or changed. */
  readonly matches: boolean;
  /** The ways in which matching outputs still differ. */
  readonly tolerated: readonly Tolerated[];
  readonly expectedRecords: number;
  readonly actualRecords: number;
  readonly missing: number;
  readonly extra: number;
  readonly changed: number;
  /** The first few changed, missing and extra records. */
  readonly first: readonly RecordDifference[];
  /** The first line that is out of place, if the records match and the output is a single file. */
  readonly misplaced: MisplacedLine | null;
}

type Pair = readonly [actual: string, expected: string];
interface Records {
  readonly actual: readonly string[];
  readonly expected: readonly string[];
}

const SEVERAL_FILES = "Each output file has an order of its own. For one list, use one reduce task.";

const MAX_LISTED_OF_A_KIND = 3;
const MAX_QUOTE = 100;
/** Many expected outputs come from Python 2, which prints twelve digits. */
const MAX_RELATIVE_ERROR = 1e-11;
/** A number that is no part of a word, a version or an IP address. */
const NUMBER = /(?<![\w.])(\d+(?:\.\d+(?:e[-+]?\d+)?|e-\d+)?)(?!\.?\w)/gi;

/** Each side is the texts of its files, in order. */
export function compareOutput(actualTexts: readonly string[], expectedTexts: readonly string[]): Comparison {
  const actual = actualTexts.flatMap(recordsIn);
  const expected = expectedTexts.flatMap(recordsIn);
  // An editor easily leaves empty lines at the end of a file.
  const expectedLines = expected.length;
  while (expected.length > actual.length && expected.at(-1)?.trim() === "") expected.pop();

  const hasTabs = [actual, expected].every((records) => records.some((record) => record.includes("\t")));
  const keyOf = (record: string) => record.split(hasTabs ? "\t" : /[\t ,]/, 1)[0] ?? "";

  // Each pass pairs the records that the stricter passes before it have left.
  const exact = pairBy((record) => record, { actual, expected });
  const spaced = pairBy(withSpaces, exact.rest);
  const rounded = pairBy(withShortFractions, spaced.rest);
  const keyed = pairBy((record) => keyOf(record).normalize(), rounded.rest);

  const unequal = [...rounded.pairs, ...keyed.pairs];
  const changed = unequal.filter((pair) => !areAlike(...pair));
  const { expected: missing, actual: extra } = keyed.rest;
  const matches = changed.length + missing.length + extra.length === 0;

  const tolerated: Tolerated[] = [];
  const misplaced = matches ? firstMisplaced({ actual, expected }) : null;
  if (matches) {
    if (misplaced) tolerated.push("order");
    if (spaced.pairs.length > 0 || unequal.some(differInSpacing)) tolerated.push("spacing");
    if (unequal.length > 0) tolerated.push("rounding");
    if (expected.length < expectedLines) tolerated.push("ending");
  }

  const few = <T>(all: readonly T[]) => all.slice(0, MAX_LISTED_OF_A_KIND);
  return {
    matches,
    tolerated,
    expectedRecords: expected.length,
    actualRecords: actual.length,
    missing: missing.length,
    extra: extra.length,
    changed: changed.length,
    first: [
      ...few(changed).map(([actual, expected]) => ({ key: keyOf(expected), expected, actual })),
      ...few(missing).map((expected) => ({ key: keyOf(expected), expected, actual: null })),
      ...few(extra).map((actual) => ({ key: keyOf(actual), expected: null, actual })),
    ],
    misplaced: actualTexts.filter((text) => text !== "").length === 1 ? misplaced : null,
  };
}

function firstMisplaced({ actual, expected }: Records): MisplacedLine | null {
  const index = actual.findIndex((record, i) => !areAlike(record, expected[i] ?? ""));
  return index < 0 ? null : { line: index + 1, expected: expected[index] ?? "", actual: actual[index] ?? "" };
}

function recordsIn(text: string): string[] {
  const lines = text.replace(/^\ufeff/, "").split(/\r?\n/);
  if (lines.at(-1) === "") lines.pop();
  // Hadoop writes a tab after a key without a value.
  return lines.map((line) => (line.endsWith("\t") ? line.slice(0, -1) : line));
}

/** Pairs each expected record with the first free record of the output that has the same form. */
function pairBy(formOf: (record: string) => string, { actual, expected }: Records): { pairs: Pair[]; rest: Records } {
  const free = new Map<string, number[]>();
  for (let i = actual.length - 1; i >= 0; i--) {
    const form = formOf(actual[i] ?? "");
    const indexes = free.get(form);
    if (indexes) indexes.push(i);
    else free.set(form, [i]);
  }

  const pairs: Pair[] = [];
  const unpaired: string[] = [];
  const isPaired = new Uint8Array(actual.length);
  for (const record of expected) {
    const index = free.get(formOf(record))?.pop();
    if (index === undefined) {
      unpaired.push(record);
    } else {
      pairs.push([actual[index] ?? "", record]);
      isPaired[index] = 1;
    }
  }
  return { pairs, rest: { actual: actual.filter((_, i) => !isPaired[i]), expected: unpaired } };
}

const withSpaces = (record: string): string => record.replaceAll("\t", " ").trim();

const isFraction = (number: string): boolean => /\D/.test(number);

const withShortFractions = (record: string): string =>
  withSpaces(record).replace(NUMBER, (number) => (isFraction(number) ? String(Math.fround(Number(number))) : number));

const differInSpacing = ([actual, expected]: Pair): boolean =>
  actual.replace(/\S/g, "") !== expected.replace(/\S/g, "");

/** Returns true if two records differ at most in spacing and rounding. */
function areAlike(actual: string, expected: string): boolean {
  if (actual === expected) return true;
  // The numbers are the parts with odd indexes.
  const parts = withSpaces(actual).split(NUMBER);
  const others = withSpaces(expected).split(NUMBER);
  if (parts.length !== others.length) return false;
  return parts.every((part, i) => part === others[i] || (i % 2 === 1 && areClose(part, others[i] ?? "")));
}

function areClose(one: string, other: string): boolean {
  if (!isFraction(one) && !isFraction(other)) return false;
  const [a, b] = [Number(one), Number(other)];
  // In a large sum, a small relative error can be a wrong cent.
  return Math.abs(a - b) <= Math.min(MAX_RELATIVE_ERROR * a, Math.max(0.001, 8 * Number.EPSILON * b));
}

/** Returns the result in words. */
export function describeComparison(comparison: Comparison): string {
  const records =
    comparison.expectedRecords === 1 ? "expected record" : count(comparison.expectedRecords, "expected record");
  if (comparison.matches) {
    const tolerances = list(comparison.tolerated.map((difference) => TOLERATED[difference]));
    if (!tolerances) return `The output equals the ${records}.`;
    const result = `The output has the ${records}, and differs only in ${tolerances}.`;
    if (comparison.misplaced) return `${result} ${describeMisplaced(comparison.misplaced)}`;
    return comparison.tolerated.includes("order") ? `${result} ${SEVERAL_FILES}` : result;
  }
  const kinds = (["changed", "missing", "extra"] as const).filter((kind) => comparison[kind] > 0);
  const counts = kinds.map((kind) => count(comparison[kind], kind, kind));
  return `The output differs from the ${records}: ${list(counts)}.`;
}

const describeMisplaced = (misplaced: MisplacedLine): string =>
  `Line ${misplaced.line} is the first that is misplaced. ${describeDifference(misplaced)}`;

export function describeDifference({ expected, actual }: RecordDifference | MisplacedLine): string {
  const named = (record: string | null) => (record ? `The record “${cut(record, MAX_QUOTE)}”` : "An empty line");
  if (actual === null) return `${named(expected)} is missing.`;
  if (expected === null) return `${named(actual)} is extra.`;
  if (expected.normalize() === actual.normalize())
    return `${named(actual)} looks right, but its letters are in another Unicode form (NFC or NFD).`;

  let shared = 0;
  while (shared < expected.length && expected[shared] === actual[shared]) shared++;
  return `Expected “${excerpt(expected, shared)}”, but got “${excerpt(actual, shared)}”.`;
}

/** Shortens a record to its start and the part around an index. */
function excerpt(record: string, index: number): string {
  const context = MAX_QUOTE / 4;
  if (record.length <= MAX_QUOTE || index <= 2 * context) return cut(record, MAX_QUOTE);
  return cut(`${record.slice(0, context)}…${record.slice(index - context)}`, MAX_QUOTE);
}
