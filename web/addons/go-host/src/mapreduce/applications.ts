// The map and reduce functions that the workers call, their input files, and the result of a sequential run.

import type { Rng } from "../system/event-queue.js";

export type Pair = readonly [key: string, value: string];

export interface Application {
  map(file: string, contents: string): Pair[];
  /** The result does not depend on the order of the values. */
  reduce(values: readonly string[]): string;
}

/** The contents of each input file, by the name that the coordinator is given. */
export type Inputs = ReadonlyMap<string, string>;

const wordsIn = (text: string): string[] => text.match(/[A-Za-z]+/g) ?? [];
const count = (values: readonly string[]): string => String(values.length);
const sortedList = (values: readonly string[]): string => [...values].sort().join(" ");

export const WORD_COUNT: Application = {
  map: (_, contents) => wordsIn(contents).map((word) => [word, "1"]),
  reduce: count,
};

/** Lists the files in which each word occurs. */
export const INDEXER: Application = {
  map: (file, contents) => [...new Set(wordsIn(contents))].map((word) => [word, file]),
  reduce: (values) => `${values.length} ${sortedList(values)}`,
};

/** Has one key for each file. */
export const FILE_SIZES: Application = {
  map: (file, contents) => [[file, String(contents.length)]],
  reduce: sortedList,
};

/** Creates an application with one key for each letter of `keys`, for tests in which each call of reduce takes long. */
export const withKeys = (keys: string): Application => ({
  map: (file, contents) => [...keys].map((key) => [key, `${file}:${contents.length}`]),
  reduce: sortedList,
});

export const REDUCE_TASKS = 10;

/** The number of the reduce task of a key, by the hash function of the course's skeleton (FNV-1a). */
export function reduceTaskOf(key: string): number {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(key)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash & 0x7fffffff) % REDUCE_TASKS;
}

/** Leaves out the keys of one reduce task, which `seed` chooses. */
export const withEmptyPartition = ({ map, reduce }: Application, seed: number): Application => ({
  map: (file, contents) => map(file, contents).filter(([key]) => reduceTaskOf(key) !== (seed >>> 0) % REDUCE_TASKS),
  reduce,
});

/**
 * The names of the course's files. “early exit” has them as keys, so they decide which of its reduce tasks are slow or
 * empty.
 */
const COURSE_TITLES = [
  "being_ernest",
  "dorian_gray",
  "frankenstein",
  "grimm",
  "huckleberry_finn",
  "metamorphosis",
  "sherlock_holmes",
  "tom_sawyer",
];
const TITLES = ["brook", "canyon", "desert", "forest", "glacier", "harbour", "island", "meadow"];
const VOCABULARY =
  wordsIn(`the a and of to in was The A it that he she with for on at by from It old new small long cold
  river stone bridge boat rope lamp door window garden road hill cloud rain snow wind fire bread salt apple horse dog bird
  fish king sailor child friend morning night summer winter walked saw found carried opened waited slept sang Anna Boris`);
const WORDS_PER_FILE = 80;

function randomText(rng: Rng): string {
  // The smaller of two draws makes the first words of the vocabulary frequent, and the last ones rare.
  const draw = () => rng.between(0, VOCABULARY.length - 1);
  const word = (_: unknown, i: number) => `${VOCABULARY[Math.min(draw(), draw())]}${i % 10 === 9 ? ".\n" : " "}`;
  return Array.from({ length: WORDS_PER_FILE }, word).join("");
}

/** Makes eight small texts in `directory`. A text can lack words for a reduce task. */
export const smallInputs = (rng: Rng, directory: string): Inputs =>
  new Map(TITLES.map((title) => [`${directory}/pg-${title}.txt`, randomText(rng)]));

/** Makes eight small texts in `directory`. Like each of the course's books, each has words for every reduce task. */
export function courseInputs(rng: Rng, directory: string): Inputs {
  const wordForEachTask = new Map(VOCABULARY.map((word) => [reduceTaskOf(word), word]));
  const lastLine = `${[...wordForEachTask.values()].join(" ")}.\n`;
  return new Map(COURSE_TITLES.map((title) => [`${directory}/pg-${title}.txt`, randomText(rng) + lastLine]));
}

/** Runs all maps one after another, and returns the values of each key. */
export function mapSequentially(application: Application, inputs: Inputs): Map<string, string[]> {
  const values = new Map<string, string[]>();
  for (const [file, contents] of inputs)
    for (const [key, value] of application.map(file, contents)) values.set(key, [...(values.get(key) ?? []), value]);
  return values;
}
