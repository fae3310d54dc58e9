// The summary at the end, in the format of the course's tester.

import { count } from "@splitbrain/shared/format.js";
import type { Reported, Tally } from "../../labs/tally.js";

/** This many failures of a test are printed in full, and this many more seeds are listed. */
const MAX_DETAILED_FAILURES = 3;
const MAX_LISTED_SEEDS = 20;

/** The widths of the figures, and their digits after the point. */
const COLUMNS = [
  [5, 1],
  [2, 0],
  [5, 0],
  [8, 0],
  [5, 0],
] as const;

/** Formats the results of all tests. `program` is the tested file's name; `isInterrupted` is true if runs were left undone. */
export function summary(tallies: readonly Tally[], program: string, isInterrupted: boolean): string[] {
  const begun = tallies.filter(({ runs }) => runs > 0);
  const sum = (of: (tally: Tally) => number) => begun.reduce((total, tally) => total + of(tally), 0);
  const runs = sum((tally) => tally.runs);
  const failed = sum(({ failures }) => failures.length);
  const lines = [
    ...begun.flatMap(linesOfTest),
    "",
    `${isInterrupted ? "Interrupted. " : ""}${count(runs, "run")}, ${failed.toLocaleString("en")} failed.`,
  ];
  // Only the course's tests have more figures than the seconds.
  if (begun.some(({ figures }) => figures.length > 1))
    lines.push("The numbers are seconds, servers, requests, bytes and commands, on average.");
  if (begun.some(({ unlucky }) => unlucky.length > 0))
    lines.push("A run is unlucky if it fails as a correct Raft can fail too. It does not count as a failure.");
  // A .json file is a saved run that the page can open. Other failures leave only the program's output.
  if (begun.some(({ failures }) => failures.some(({ file }) => file?.endsWith(".json"))))
    lines.push(`To see a failure, type “splitbrain play”, and drop ${program} and the failure's file on the page.`);
  return lines;
}

/** Returns the summary lines of one test: its title, then its verdict or its first failures. */
function linesOfTest(tally: Tally): string[] {
  const { test, runs, failures } = tally;
  const title = `${test.title} ...`;
  if (failures.length === 0) return [title, `  ... ${verdictLine(tally)}`];
  const others = failures.slice(MAX_DETAILED_FAILURES).map(({ seed }) => seed);
  return [
    title,
    `  ... FAILED${runs > 1 ? ` with ${failures.length} of ${runs} seeds` : ""}`,
    ...failures.slice(0, MAX_DETAILED_FAILURES).flatMap(failureLines),
    ...(others.length > 0 ? [`      and with ${listSeeds(others)}`] : []),
  ];
}

/** Formats the result of a test without failures: “Passed” with the average figures, “Skipped” or “Unlucky”. */
function verdictLine({ passed, skipped, whySkipped, unlucky, figures }: Tally): string {
  const reason = whySkipped ? `: ${whySkipped}` : "";
  if (passed === 0) return unlucky.length > 0 ? `Unlucky with ${listSeeds(unlucky)}` : `Skipped${reason}`;
  const columns = figures.map((figure, i) => {
    const [width, digits] = COLUMNS[i] ?? [0, 0];
    return figure.toFixed(digits).padStart(width);
  });
  const notes = [
    ...(skipped > 0 ? [`skipped with ${count(skipped, "seed")}${reason}`] : []),
    ...(unlucky.length > 0 ? [`unlucky with ${listSeeds(unlucky)}`] : []),
  ];
  return `Passed -- ${columns.join(" ")}${notes.map((note) => `, ${note}`).join("")}`;
}

/** Lists seeds as text, at most `MAX_LISTED_SEEDS` of them: `seed 7`, `seeds 7, 9`. */
const listSeeds = (seeds: readonly number[]): string =>
  `seed${seeds.length > 1 ? "s" : ""} ${seeds.slice(0, MAX_LISTED_SEEDS).join(", ")}${seeds.length > MAX_LISTED_SEEDS ? ", …" : ""}`;

const failureLines = ({ seed, at, why, file }: Reported): string[] => [
  `      seed ${seed}${at === null ? "" : `, at ${at.toFixed(3)} s`}: ${why}`,
  ...(file === null ? [] : [`        ${file}`]),
];
