// The tests to run: the course's as the engine has them, a run under faults, or those in the student's program.

import type { LabTest } from "splitbrain/extras";
import { LABS, named, type Options, type Seeds } from "./options.js";

export interface Test {
  readonly kind: "course" | "faults" | "own";
  /** The name by which the engine or the program knows it. */
  readonly name: string;
  /** The name for people, as it is in their year. */
  readonly title: string;
}

/** A test with a seed, which together decide everything. */
export interface Run {
  readonly test: Test;
  readonly seed: number;
}

const FAULTS: Test = { kind: "faults", name: "faults", title: "Faults at the worst moments" };

/** The lab that adds persistence. Before it a server cannot survive a crash, so random faults would always fail. */
const PERSISTENCE_LAB = "2C";

/** Returns the tests among `known` that the options select, followed by the run under random faults if that is selected too. */
export function courseTests(known: readonly LabTest[], { labs, run, year, adversary }: Options): Test[] {
  // `suite` is a test's lab, and `function` its name in Go. `named` renumbers the lab in a name for that year's course.
  const tests = known
    .filter(({ suite }) => labs.includes(suite))
    .map(({ name, function: code }) => ({ name, title: named(name, year), code: named(code, year) }))
    .filter(({ title, code }) => run.test(title) || run.test(code))
    .map(({ name, title }): Test => ({ kind: "course", name, title }));
  const includesFaults = adversary && labs.includes(PERSISTENCE_LAB) && run.test(FAULTS.title);
  return includesFaults ? [...tests, FAULTS] : tests;
}

/**
 * Returns the program's own Go tests that the options select. A test whose name does not end in a lab, such as `3A`, runs only if all labs
 * are selected.
 */
export function ownTests(names: readonly string[], { labs, run }: Options): Test[] {
  const isWanted = (name: string) => {
    // The Raft labs were 2A to 2D until 2023, and are 3A to 3D since. `labs` always has the earlier names.
    const [, part] = /[23]([A-D])$/.exec(name) ?? [];
    const isInLab = part === undefined ? LABS.every((lab) => labs.includes(lab)) : labs.includes(`2${part}`);
    return isInLab && run.test(name);
  };
  return names.filter(isWanted).map((name) => ({ kind: "own", name, title: name }));
}

/**
 * Yields the runs in order: all tests with the first seed, then all with the next, so that a test that often fails is noticed soon. The
 * runs under faults find the most bugs for their time, so one follows each other run until their seeds are used up.
 */
export function* runsOf(tests: readonly Test[], { from, to }: Seeds): Generator<Run, undefined> {
  let nextFaultSeed = tests.includes(FAULTS) ? from : to + 1;
  for (let seed = from; seed <= to; seed++)
    for (const test of tests) {
      if (test !== FAULTS) yield { test, seed };
      if (nextFaultSeed <= to) yield { test: FAULTS, seed: nextFaultSeed++ };
    }
}
