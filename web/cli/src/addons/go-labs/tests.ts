// The tests to run: the course's as the engine has them, a run under faults, or those in the student's program.

import { EXTRA_TEST } from "@splitbrain/go-host/extra-test.js";
import { existsIn, FIRST_YEAR, firstYearOf, LATEST_YEAR } from "@splitbrain/shared/course-years.js";
import type { LabTest } from "@splitbrain/shared/internal/extras.js";
import type { AvailableTests } from "./available-tests.js";
import { partOf, RAFT } from "./table.js";
import type { TestSelection } from "./test/options.js";

export interface Test {
  readonly kind: "course" | "job" | "faults" | "own";
  /** The name by which the engine or the program knows it. */
  readonly name: string;
  /** The name for people, as it is in their year. */
  readonly title: string;
  /** The title in `--json` and in the names of files, which does not depend on the year that was found. */
  readonly recordedTitle?: string;
  /** The year whose conditions hold, in a test that is modelled on the course's. */
  readonly year?: number;
  /** The name of the course's Go function for one of our tests, in that year. */
  readonly goName?: string;
  /** True for a test of ours that the course does not have. */
  readonly isExtra?: boolean;
}

export const recordedTitleOf = ({ recordedTitle, title }: Test): string => recordedTitle ?? title;

/** A test with a seed, which together decide everything. */
export interface Run {
  readonly test: Test;
  readonly seed: number;
}

const FAULTS: Test = { kind: "faults", name: "faults", title: "Faults at the worst moments", isExtra: true };

/**
 * The suites that random faults follow. Before Raft's persistence a server cannot survive a crash, so such faults would
 * always fail. A replicated service is also asked for snapshots then, so it gets them with its part on snapshots.
 */
const SURVIVE_CRASHES = ["2C", "2", "3B", "4C"];

/** Returns the chosen tests among those that a program can take. */
export function chosenTests({ ours, lacks, own }: AvailableTests, selection: TestSelection): Test[] {
  const possible = ours.filter(({ suite }) => suite !== lacks?.suite);
  return selection.own ? ownTests(own, selection) : courseTests(possible, selection);
}

/** Returns the chosen tests among `known`, followed by the run under random faults if that is chosen too. */
export function courseTests(known: readonly LabTest[], selection: TestSelection): Test[] {
  const { labs, run, adversary } = selection;
  const year = selection.foundYear ?? selection.year;
  const tests = ofYear(matching(known, selection), selection).map(
    ({ name, suite, title, goName, function: code }): Test => ({
      kind: suite === "1" ? "job" : "course",
      name,
      title,
      recordedTitle: inYear(name, suite, selection.year),
      goName,
      isExtra: code === "worst-moments",
      year: Math.max(year, firstYearOf(code)),
    }),
  );
  const survivesCrashes = known.some(({ suite }) => labs.includes(suite) && SURVIVE_CRASHES.includes(suite));
  return adversary && survivesCrashes && run.test(FAULTS.title) ? [...tests, FAULTS] : tests;
}

type NamedTest = LabTest & { readonly title: string; readonly goName: string };

/** Replaces the engine's `suite` in a test's title or Go name with the name of that part in `year`. */
const inYear = (name: string, suite: string, year: number): string =>
  name.replace(new RegExp(`${suite}\\b`), partOf(suite, year));

/** Returns the tests of all years that the selection names, with the names that are shown. */
function matching(known: readonly LabTest[], selection: TestSelection): NamedTest[] {
  const { labs, run, year, adversary, runYear = year, shownYear = year } = selection;
  return (
    known
      .filter(({ suite }) => labs.includes(suite))
      .filter((test) => [test.name, test.function].some((name) => run.test(inYear(name, test.suite, runYear))))
      .map((test) => ({
        ...test,
        title: inYear(test.name, test.suite, shownYear),
        goName: inYear(test.function, test.suite, shownYear),
      }))
      // Lab 1, MapReduce, has its faults at the worst moments among its tests.
      .filter(({ goName }) => adversary || goName !== "worst-moments")
  );
}

/**
 * Leaves out the tests of later years, unless the selection asks for them: by naming their part, or by naming no other
 * test.
 */
function ofYear(tests: readonly NamedTest[], { parts, year, foundYear = year }: TestSelection): readonly NamedTest[] {
  const yearOfPart = (suite: string) => (parts ? Math.max(foundYear, firstYearOf(suite)) : foundYear);
  const existing = tests.filter((test) => existsIn(test.function, yearOfPart(test.suite)));
  return existing.length > 0 ? existing : tests;
}

/**
 * Returns the sentences that say which year's tests run, and which do not. `isGuess` is true if the year is only the
 * default, because neither the user nor the files have named one.
 */
export function notesOn({ ours, lacks }: AvailableTests, selection: TestSelection, isGuess = false): string[] {
  const year = selection.foundYear ?? selection.year;
  const all = matching(ours, selection);
  const chosen = ofYear(all, selection);
  const later = (tests: readonly NamedTest[], than: number) => tests.filter((test) => !existsIn(test.function, than));
  const names = (tests: readonly NamedTest[]) => {
    const name = ({ suite, goName }: NamedTest) =>
      existsIn(suite, year) ? goName : `part ${partOf(suite, selection.shownYear ?? year)}`;
    return [...new Set(tests.map(name))].join(", ");
  };
  const left = all.filter((test) => !chosen.includes(test));
  const asked = later(chosen, year);
  const isRenamed = chosen.some(({ name, suite, title }) => title !== inYear(name, suite, selection.year));
  return [
    year < selection.year &&
      `This lab has the course's files of ${year}, so it gets the tests and the names of that year.`,
    isRenamed && `The files of failures and --json have the names of ${selection.year}, unless you give --year.`,
    isGuess &&
      later(chosen, FIRST_YEAR).length > 0 &&
      `These are the tests of ${LATEST_YEAR}. Give --year if your lab is older: earlier years had fewer tests.`,
    left.length > 0 && `Not run, because the course of ${year} did not have them: ${names(left)}.`,
    asked.length > 0 && `Run as you asked, although the course of ${year} did not have them: ${names(asked)}.`,
    lacks !== null && chosen.some(({ suite }) => suite === lacks.suite) && lacks.why,
  ].filter((note) => note !== false);
}

export const partOfGoTest = (name: string): string | undefined => /\d[A-D]$/.exec(name)?.[0];

/**
 * Returns the chosen ones among the program's own Go tests. The name of a test ends in its part, such as `3A`. A test
 * without a part runs only if no part is named, or all of Raft's are.
 */
export function ownTests(names: readonly string[], { parts, run, adversary }: TestSelection): Test[] {
  // Raft's parts were 2A to 2D until 2023, and are 3A to 3D since. Either name chooses both.
  const earlier = (part: string) => part.replace(/^3(?=[A-D])/, "2");
  const wanted = parts?.map(earlier);
  const isInParts = (name: string) => {
    if (wanted === undefined) return true;
    const part = partOfGoTest(name);
    // A lab's number chooses all its parts, and tests such as `TestBasic2`.
    if (wanted.some((number) => (part ?? name.slice(-1)).startsWith(number))) return true;
    return part === undefined ? RAFT.suites.every((suite) => wanted.includes(suite)) : wanted.includes(earlier(part));
  };
  const testOf = (name: string): Test =>
    name === EXTRA_TEST.name ? { kind: "own", ...EXTRA_TEST, isExtra: true } : { kind: "own", name, title: name };
  return names
    .map(testOf)
    .filter(({ name, title, isExtra }) => isInParts(name) && run.test(title) && (adversary || !isExtra));
}
