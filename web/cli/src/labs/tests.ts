// The tests to run: the course's as the engine has them, a run under faults, or those in the student's program.

import { existsIn } from "@splitbrain/go-host/mapreduce/years.js";
import type { LabTest } from "splitbrain/extras";
import type { TestSelection } from "../commands/test/options.js";
import type { AvailableTests } from "./available-tests.js";
import { partOf, RAFT } from "./table.js";

export interface Test {
  readonly kind: "course" | "job" | "faults" | "own";
  /** The name by which the engine or the program knows it. */
  readonly name: string;
  /** The name for people, as it is in their year. */
  readonly title: string;
  /** The year whose conditions hold, in a test that is modelled on the course's. */
  readonly year?: number;
}

/** A test with a seed, which together decide everything. */
export interface Run {
  readonly test: Test;
  readonly seed: number;
}

const FAULTS: Test = { kind: "faults", name: "faults", title: "Faults at the worst moments" };

/**
 * The suites that random faults follow. Before Raft's persistence a server cannot survive a crash, so such faults would always fail.
 * A replicated service is also asked for snapshots then, so it gets them with its part on snapshots.
 */
const SURVIVE_CRASHES = ["2C", "2", "3B", "4C"];

/** Returns the chosen tests among those that a program can take. */
export function chosenTests({ ours, lacks, own }: AvailableTests, selection: TestSelection): Test[] {
  const possible = ours.filter(({ suite }) => suite !== lacks?.suite);
  return selection.own ? ownTests(own, selection) : courseTests(possible, selection);
}

/** Returns the chosen tests among `known`, followed by the run under random faults if that is chosen too. */
export function courseTests(known: readonly LabTest[], { labs, run, year, adversary }: TestSelection): Test[] {
  // `suite` is the engine's name for a test's lab, and `function` the test's name in Go. Both names of a test contain the suite.
  const inYear = (name: string, suite: string) => name.replace(new RegExp(`${suite}\\b`), partOf(suite, year));
  const chosen = known.filter(({ suite }) => labs.includes(suite));
  const tests = chosen
    .map(({ name, suite, function: code }) => ({ name, suite, title: inYear(name, suite), code: inYear(code, suite) }))
    .filter(({ title, code }) => run.test(title) || run.test(code))
    .filter(({ suite, code }) => suite !== "1" || existsIn(code, year))
    // Lab 1, MapReduce, has its faults at the worst moments among its tests.
    .filter(({ code }) => adversary || code !== "worst-moments")
    .map(({ name, suite, title }): Test => ({ kind: suite === "1" ? "job" : "course", name, title, year }));
  const includesFaults = adversary && chosen.some(({ suite }) => SURVIVE_CRASHES.includes(suite));
  return includesFaults && run.test(FAULTS.title) ? [...tests, FAULTS] : tests;
}

/**
 * Returns the chosen ones among the program's own Go tests. The name of a test ends in its part, such as `3A`. A test without a part runs
 * only if no part is named, or all of Raft's are.
 */
export function ownTests(names: readonly string[], { parts, run }: TestSelection): Test[] {
  // Raft's parts were 2A to 2D until 2023, and are 3A to 3D since. Either name chooses both.
  const earlier = (part: string) => part.replace(/^3(?=[A-D])/, "2");
  const wanted = parts?.map(earlier);
  const isInParts = (name: string) => {
    if (wanted === undefined) return true;
    const [part] = /\d[A-D]$/.exec(name) ?? [];
    // A lab's number chooses all its parts, and tests such as `TestBasic2`.
    if (wanted.some((number) => (part ?? name.slice(-1)).startsWith(number))) return true;
    return part === undefined ? RAFT.suites.every((suite) => wanted.includes(suite)) : wanted.includes(earlier(part));
  };
  return names.filter((name) => isInParts(name) && run.test(name)).map((name) => ({ kind: "own", name, title: name }));
}
