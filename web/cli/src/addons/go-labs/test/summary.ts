// The end of `splitbrain test`: the counts, and the tests that did not pass by class. The details were printed when
// they came.

import { FAILURE_CLASSES, type FailureClass, titleOf, wordsFor } from "@splitbrain/shared/failure-class.js";
import { count, sentence } from "@splitbrain/shared/format.js";
import { errorLines } from "../../../command.js";
import { BuildError } from "../build.js";
import type { NotTested, Reported, Tally } from "../tally.js";
import { entry, passedText } from "./progress-printer.js";

export const BEFORE_FIRST_TEST = "Interrupted before the first test.";

const MAX_LISTED_SEEDS = 10;
const CLASSES = Object.keys(FAILURE_CLASSES) as FailureClass[];

/** Returns the number of runs in each class. */
export const runsByClass = (tallies: readonly Tally[]): Record<FailureClass, number> => {
  const runs = (one: FailureClass) => tallies.reduce((sum, tally) => sum + tally.ofClass(one).length, 0);
  return { course: runs("course"), missed: runs("missed"), limit: runs("limit") };
};

/** Returns true if some runs reached a limit, and no run gave a verdict. */
const isNothingTested = (tallies: readonly Tally[]): boolean =>
  runsByClass(tallies).limit > 0 && tallies.every(({ runs, skipped }) => runs === skipped);

/**
 * Formats the results of all tests. `program` is the tested file's name; `isInterrupted` is true if runs were left
 * undone.
 */
export function summary(tallies: readonly Tally[], program: string, isInterrupted: boolean): string[] {
  const { course, missed, limit } = runsByClass(tallies);
  const sum = (of: (tally: Tally) => number) => tallies.reduce((total, tally) => total + of(tally), 0);
  const others = [
    [limit, "not tested"],
    [sum(({ skipped }) => skipped) - limit, "skipped"],
  ] as const;
  const counts = [
    count(
      sum(({ runs }) => runs),
      "run",
    ),
    `${(course + missed).toLocaleString("en")} failed`,
    ...others.flatMap(([runs, name]) => (runs > 0 ? [`${runs.toLocaleString("en")} ${name}`] : [])),
  ];
  const warnings = new Set(tallies.flatMap((tally) => [...tally.warnings])).size;
  // A .json file is a saved run that the page can open. Other failures leave only the program's output.
  const opensInPage = tallies.some(({ failures }) => failures.some(({ file }) => file?.endsWith(".json")));
  return [
    "",
    `${isInterrupted ? "Interrupted. " : ""}${counts.join(", ")}. ${testsText(tallies)}`,
    ...labelsOf(tallies).flatMap((label) => linesOfLabel(tallies, label)),
    ...(warnings > 0 ? [`  ${count(warnings, "warning")}, see above`] : []),
    ...(opensInPage
      ? [`To see a failure, type “splitbrain play”, and drop ${program} and the failure's file on the page.`]
      : []),
    ...nextStep(tallies),
  ];
}

/** Names the first test that fails, in the course's order. Later parts build on earlier ones. */
function nextStep(tallies: readonly Tally[]): string[] {
  const all = tallies.flatMap(({ test, failures }) => failures.map((failure) => ({ test, ...failure })));
  const next = all.find((failure) => failure.class === "course") ?? all[0];
  if (!next) return [];
  return [
    "",
    ...entry(
      "NEXT",
      `Fix “${next.test.title}” first: ${titleOf(next)}, with seed ${next.seed}. The details are above.`,
      ...(next.file ? [next.file] : []),
    ),
  ];
}

/** Formats the error that has kept a round from its tests. A limit of the build has the form of any other limit. */
export const linesOfError = (error: unknown): string[] =>
  error instanceof BuildError && error.kind === "limit"
    ? [...entry("LIMIT", ...errorLines(error), FAILURE_CLASSES.limit.sentence), "", "Nothing was tested."]
    : errorLines(error);

/** Says how many tests have passed with at least one seed and neither failed nor reached a limit, and how many have not run. */
function testsText(tallies: readonly Tally[]): string {
  if (isNothingTested(tallies)) return "Nothing was tested.";
  const passed = tallies.filter(
    ({ passed, failures, notTested }) => passed > 0 && failures.length + notTested.length === 0,
  ).length;
  const notRun = tallies.filter(({ runs }) => runs === 0).length;
  return sentence(`${passedText(passed, tallies.length)}${notRun > 0 ? `, ${notRun} did not run` : ""}`);
}

/** Returns the labels of the runs that did not pass, in the order of their classes. */
function labelsOf(tallies: readonly Tally[]): string[] {
  const runs = CLASSES.flatMap((one) => tallies.flatMap((tally) => tally.ofClass(one)));
  return [...new Set(runs.map((run) => wordsFor(run).label))];
}

/** Counts the tests with a label. It lists them too, unless each ran only once: then its lines above say it all. */
function linesOfLabel(tallies: readonly Tally[], label: string): string[] {
  const runsOf = ({ failures, notTested }: Tally): (Reported | NotTested)[] =>
    [...failures, ...notTested].filter((run) => wordsFor(run).label === label);
  const affected = tallies.filter((tally) => runsOf(tally).length > 0);
  const titles = new Map<string, string[]>();
  for (const tally of affected) {
    const runs = runsOf(tally);
    const seeds = runs.length === tally.runs && runs.length > 1 ? `all ${runs.length} seeds` : listSeeds(runs);
    const result = `${seeds}: ${[...new Set(runs.map(titleOf))].join("; ")}`;
    titles.set(result, [...(titles.get(result) ?? []), tally.test.title]);
  }
  const lines = [...titles].map(
    ([result, [first, ...more]]) =>
      `    ${first}${more.length > 0 ? ` and ${count(more.length, "more test")}` : ""}, ${result}`,
  );
  const heading = `  ${label}: ${count(affected.length, "test")}`;
  return [heading, ...(tallies.some(({ runs }) => runs > 1) ? lines : [])];
}

/** Lists the seeds of runs: `seed 7`, `seeds 7, 9`, `seeds 1, 2, … and 30 more`. */
function listSeeds(runs: readonly { readonly seed: number }[]): string {
  const listed = runs.slice(0, MAX_LISTED_SEEDS).map(({ seed }) => seed);
  const more = runs.length - listed.length;
  return `seed${runs.length > 1 ? "s" : ""} ${listed.join(", ")}${more > 0 ? ` and ${more.toLocaleString("en")} more` : ""}`;
}
