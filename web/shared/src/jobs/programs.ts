// The programs that users can choose. A program from the paper is built into the engine, and its JavaScript gives the same output.

/// <reference types="vite/client" />

import type { JobInput } from "splitbrain";
import anagrams from "../../../script/examples/anagrams.js?raw";
import averageLength from "../../../script/examples/average-length.js?raw";
import lowerCaseIndex from "../../../script/examples/inverted-index.js?raw";
import lowerCaseWordCount from "../../../script/examples/word-count.js?raw";
import grep from "./examples/grep.js?raw";
import invertedIndex from "./examples/inverted-index.js?raw";
import requestsByHour from "./examples/requests-by-hour.js?raw";
import requestsByPage from "./examples/requests-by-page.js?raw";
import reverseLinks from "./examples/reverse-links.js?raw";
import salesByProduct from "./examples/sales-by-product.js?raw";
import sort from "./examples/sort.js?raw";
import urlFrequency from "./examples/url-frequency.js?raw";
import wordCount from "./examples/word-count.js?raw";
import type { SampleName } from "./samples.js";

export type Records = "whole" | "lines";

export interface Example {
  readonly name: string;
  readonly title: string;
  /** What it does, in one sentence. */
  readonly about: string;
  readonly group: "paper" | "javascript" | "course";
  /** Null for the test programs of MIT's course, which exist only in the engine. */
  readonly code: string | null;
  /** The input that suits it. */
  readonly sample: SampleName;
  readonly records: Records;
  /** Whether its combiner is switched on at first. */
  readonly combine: boolean;
  readonly hasCombiner: boolean;
}

export const GROUP_TITLES: Record<Example["group"], string> = {
  paper: "From the paper (§2)",
  javascript: "More examples",
  course: "Tests of MIT's lab",
};

export const DEFAULT_PATTERN = "whale";

type Row = Pick<Example, "name" | "title" | "about"> & Partial<Example>;

const group = (name: Example["group"], rows: readonly Row[]): Example[] =>
  rows.map(({ code = null, ...row }) => ({
    group: name,
    code,
    sample: "short-texts",
    records: name === "course" ? "whole" : "lines",
    combine: false,
    hasCombiner: code?.includes("function combine(") ?? false,
    ...row,
  }));

export const EXAMPLES: readonly Example[] = [
  ...group("paper", [
    { name: "word-count", title: "Word count", about: "Counts how often each word occurs.", code: wordCount },
    {
      name: "inverted-index",
      title: "Inverted index",
      about: "Lists the files that contain each word, after their number.",
      code: invertedIndex,
      records: "whole",
    },
    {
      name: "grep",
      title: "Distributed grep",
      about: "Lists each line that contains a text, with the files that have that line.",
      code: grep,
      records: "whole",
    },
    {
      name: "sort",
      title: "Distributed sort",
      about: "Sorts the lines over all output files, and counts how often each occurs.",
      code: sort,
      sample: "unsorted",
    },
    {
      name: "url-frequency",
      title: "URL access frequency",
      about: "Counts each URL that begins with http:// or https://. All URLs of a host go to one reduce task.",
      code: urlFrequency,
      sample: "web-log",
    },
    {
      name: "reverse-links",
      title: "Reverse web-link graph",
      about: "Lists the pages that link to each full URL.",
      code: reverseLinks,
      sample: "linked-pages",
      records: "whole",
    },
  ]),
  ...group("javascript", [
    {
      name: "sales-by-product",
      title: "Sales by product (a table)",
      about: "Finds the sum and the maximum of a column for each product. Its values are objects.",
      code: salesByProduct,
      sample: "sales",
      combine: true,
    },
    {
      name: "requests-by-page",
      title: "Requests by page (an access log)",
      about: "Counts the requests for each page in a log of Apache or nginx.",
      code: requestsByPage,
      sample: "web-log",
    },
    {
      name: "requests-by-hour",
      title: "Requests by hour (own partition)",
      about: "Counts the requests in each hour. Its partition function keeps the hours in order.",
      code: requestsByHour,
      sample: "web-log",
    },
    {
      name: "anagrams",
      title: "Anagrams",
      about: "Groups the words that have the same letters.",
      code: anagrams,
      sample: "eighths",
    },
    {
      name: "average-length",
      title: "Average word length",
      about: "Finds the average length of the words with each first letter.",
      code: averageLength,
    },
    {
      name: "lower-case-word-count",
      title: "Word count in lower case",
      about: "Counts “The” and “the” as one word, and keeps “whale's” whole.",
      code: lowerCaseWordCount,
    },
    {
      name: "lower-case-index",
      title: "Index of lines in lower case",
      about: "Lists the lines that contain each word, after their number.",
      code: lowerCaseIndex,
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

/** Inputs are in NFC, so a pattern with a decomposed accent would match nothing. */
const likeInput = (pattern: string): string => pattern.normalize("NFC");

/** Returns the JavaScript of an example. `pattern` is what grep looks for. */
export function codeOf({ name, code }: Example, pattern = DEFAULT_PATTERN): string | null {
  const literal = JSON.stringify(likeInput(pattern));
  return name === "grep" ? grep.replace(JSON.stringify(DEFAULT_PATTERN), () => literal) : code;
}

/** Returns the program as the engine takes it. Throws an error for the user if grep has no pattern. */
export function appOf(example: Example, options: { pattern?: string; records?: Records } = {}): JobInput["app"] {
  const { pattern = DEFAULT_PATTERN, records = example.records } = options;
  if (example.name === "grep" && pattern === "") throw new Error("Grep needs a text to look for.");
  const code = codeOf(example, pattern);
  // A built-in program for whole files lists the keys of its records, and those of lines have a number, which the JavaScript cuts off.
  const differs = example.records === "whole" && records === "lines";
  if (code !== null && (example.group === "javascript" || differs)) return { script: { code } };
  return example.name === "grep" ? { grep: { pattern: likeInput(pattern) } } : (example.name as JobInput["app"]);
}
