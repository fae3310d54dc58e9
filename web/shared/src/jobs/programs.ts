// The programs that users can choose. A program from the paper is built into the engine, and its JavaScript gives the
// same output.

/// <reference types="vite/client" />

import type { JobInput } from "../internal/engine.js";
import { EXERCISES, type Exercise } from "./exercises.js";
import type { Language } from "./language.js";
import type { SampleName } from "./samples.js";
import { joinScripts } from "./scripts.js";

const FILES = import.meta.glob<string>("../../../../core/example-jobs/**/*.{js,py}", {
  query: "?raw",
  import: "default",
  eager: true,
});
const fileOf = (name: string): string | null => FILES[`../../../../core/example-jobs/${name}.js`] ?? null;
const scriptsIn = (folder: string, ...names: string[]): string =>
  joinScripts(names.map((name) => ({ name, text: FILES[`../../../../core/example-jobs/${folder}/${name}`] ?? "" })));

/** The word count for a first look. It equals the built-in one on any text without `hasMarkedWords`. */
export const PLAIN_WORD_COUNT = fileOf("plain-word-count");

/** Whether a word of `text` has more than letters, such as the vowel signs of Hindi or the joiners of Persian. */
export const hasMarkedWords = (text: string): boolean =>
  /[\u0300-\uffff]/.test(text) && /[^\P{Alpha}\p{L}]|\p{L}[\p{M}\p{Join_C}]/u.test(text.normalize("NFC"));

export type Records = "whole" | "lines";

export interface Example {
  readonly name: string;
  readonly title: string;
  /** What it does, in one sentence. */
  readonly about: string;
  readonly group: "paper" | Exercise["group"] | "python" | "javascript" | "course";
  /** Null for the test programs of MIT's course, which exist only in the engine. */
  readonly code: string | null;
  readonly language: Language;
  /** The input that suits it. */
  readonly sample: SampleName;
  readonly records: Records;
  /** Whether its combiner is switched on at first. */
  readonly combine: boolean;
  readonly hasCombiner: boolean;
}

export const GROUP_TITLES: Record<Example["group"], string> = {
  paper: "From the paper (§2)",
  python: "In Python",
  graphs: "Graphs and rounds",
  tables: "Tables",
  texts: "Texts",
  challenges: "Challenges: write it yourself",
  javascript: "More examples",
  course: "Tests of MIT's lab",
};

export const DEFAULT_PATTERN = "whale";

const asComment = (text: string): string => text.replace(/(.{1,39})(?: |$)/g, "// $1\n");

type Row = Pick<Example, "name" | "title" | "about"> & Partial<Example>;

const group = (group: Example["group"], rows: readonly Row[]): Example[] =>
  rows.map(({ name, code = fileOf(name), ...row }) => ({
    group,
    name,
    code,
    language: group === "python" ? "python" : "javascript",
    sample: "short-texts",
    records: group === "course" ? "whole" : "lines",
    combine: false,
    hasCombiner: code?.includes("function combine(") ?? false,
    ...row,
  }));

export const EXAMPLES: readonly Example[] = [
  ...group("paper", [
    { name: "word-count", title: "Word count", about: "Counts how often each word occurs." },
    {
      name: "inverted-index",
      title: "Inverted index",
      about: "Lists the files that contain each word, after their number.",
      records: "whole",
    },
    {
      name: "grep",
      title: "Distributed grep",
      about: "Lists each line that contains a text, with the files that have that line.",
      records: "whole",
    },
    {
      name: "sort",
      title: "Distributed sort",
      about: "Sorts the lines over all output files, and counts how often each occurs.",
      sample: "unsorted",
    },
    {
      name: "url-frequency",
      title: "URL access frequency",
      about: "Counts each URL that begins with http:// or https://. All URLs of a host go to one reduce task.",
      sample: "web-log",
    },
    {
      name: "reverse-links",
      title: "Reverse web-link graph",
      about: "Lists the pages that link to each full URL.",
      sample: "linked-pages",
      records: "whole",
    },
  ]),
  ...Object.entries(EXERCISES).flatMap(([name, { title, about, input, combine = false, challenge, ...exercise }]) =>
    group(exercise.group, [
      {
        name,
        title,
        about,
        combine,
        code: challenge && asComment(about) + challenge.code,
        sample: input ? `exercise/${name}` : "short-texts",
      },
    ]),
  ),
  ...group("python", [
    {
      name: "word-count-python",
      title: "Word count in Python",
      about: "Two Hadoop Streaming scripts read lines and print lines.",
      code: scriptsIn("word-count-python", "mapper.py", "reducer.py"),
    },
    {
      name: "join-python",
      title: "Join in Python",
      about: "The mapper tags each row with its table, and the reducer pairs the rows of a key.",
      code: scriptsIn("join-python", "mapper.py", "reducer.py"),
      sample: "exercise/join",
    },
    {
      name: "pagerank-python",
      title: "PageRank with mrjob",
      about: "Each page shares its rank among its links, in one step for each round.",
      code: scriptsIn("pagerank-python", "pagerank.py"),
      sample: "exercise/pagerank",
    },
  ]),
  ...group("javascript", [
    {
      name: "sales-by-product",
      title: "Sales by product (a table)",
      about: "Finds the sum and the maximum of a column for each product. Its values are objects.",
      sample: "sales",
      combine: true,
    },
    {
      name: "requests-by-page",
      title: "Requests by page (an access log)",
      about: "Counts the requests for each page in a log of Apache or nginx.",
      sample: "web-log",
    },
    {
      name: "requests-by-hour",
      title: "Requests by hour (own partition)",
      about: "Counts the requests in each hour. Its partition function keeps the hours in order.",
      sample: "web-log",
    },
    {
      name: "anagrams",
      title: "Anagrams",
      about: "Groups the words that have the same letters.",
      sample: "eighths",
    },
    {
      name: "average-length",
      title: "Average word length",
      about: "Finds the average length of the words with each first letter.",
    },
    {
      name: "lower-case-word-count",
      title: "Word count in lower case",
      about: "Counts “The” and “the” as one word, and keeps “whale's” whole.",
    },
    {
      name: "lower-case-index",
      title: "Index of lines in lower case",
      about: "Lists the lines that contain each word, after their number.",
    },
  ]),
  ...group("course", [
    {
      name: "map-timing",
      title: "Map timing",
      about: "A call of map takes a second, so several run at the same time.",
    },
    {
      name: "reduce-timing",
      title: "Reduce timing",
      about: "A call of reduce takes a second, so several run at the same time.",
    },
    { name: "job-count", title: "Job count", about: "Counts the calls of map, each of which takes seconds." },
    {
      name: "early-exit",
      title: "Early exit",
      about: "Some calls of reduce take three seconds. No worker may exit before the last is done.",
      sample: "chapters",
    },
    { name: "crash", title: "Crash", about: "Describes its inputs. Crash the workers while it runs." },
  ]),
];

export const exampleNamed = (name: string): Example | undefined => EXAMPLES.find((example) => example.name === name);

export const isBuiltIn = ({ group }: Example): boolean => group === "paper" || group === "course";

/** Inputs are in NFC, so a pattern with a decomposed accent would match nothing. */
const likeInput = (pattern: string): string => pattern.normalize("NFC");

/** Returns the code of an example. `pattern` is what grep looks for. */
export function codeOf({ name, code }: Example, pattern = DEFAULT_PATTERN): string | null {
  const literal = JSON.stringify(likeInput(pattern));
  return name === "grep" && code ? code.replace(JSON.stringify(DEFAULT_PATTERN), () => literal) : code;
}

/** Returns the program as the engine takes it. Throws an error for the user if grep has no pattern. */
export function appOf(
  example: Example,
  options: { pattern?: string; records?: Records; reduceTasks?: number } = {},
): JobInput["app"] {
  const { pattern = DEFAULT_PATTERN, records = example.records } = options;
  if (example.name === "grep" && pattern === "") throw new Error("Grep needs a text to look for.");
  const code = codeOf(example, pattern);
  // A built-in program for whole files lists the keys of its records, and those of lines have a number, which the
  // JavaScript cuts off.
  const differs = example.records === "whole" && records === "lines";
  // Only a module can run without reduce tasks.
  if (code !== null && (!isBuiltIn(example) || differs || options.reduceTasks === 0))
    return { module: { code, language: example.language } };
  return example.name === "grep" ? { grep: { pattern: likeInput(pattern) } } : (example.name as JobInput["app"]);
}
