// Finds the tests that a program can take. That starts the student's code, so only a worker does it.

import { MAPREDUCE_TESTS } from "@splitbrain/go-host/mapreduce/tests.js";
import { probe } from "@splitbrain/go-host/runtime/probe.js";
import { type Program, UnsuitableProgram } from "@splitbrain/go-host/runtime/program.js";
import { testsIn } from "@splitbrain/go-host/runtime/suite.js";
import { WITHOUT_SNAPSHOTS } from "@splitbrain/go-host/unsuitable.js";
import { LATEST_YEAR, yearOfTests } from "@splitbrain/shared/course-years.js";
import { tests as engineTests, type LabTest, serviceTests } from "@splitbrain/shared/internal/extras.js";
import { RAFT } from "./table.js";

export interface AvailableTests {
  /** Our tests of the program's lab. */
  readonly ours: readonly LabTest[];
  /** A suite of these that the program cannot take, with the reason as a sentence. */
  readonly lacks: { readonly suite: string; readonly why: string } | null;
  /** The names of the Go tests in the program. */
  readonly own: readonly string[];
  /** The year of the course whose Go tests are in the program, if they show one for sure. */
  readonly year?: number | undefined;
}

/**
 * Returns the program's own Go tests if `own` is true, and ours otherwise. Throws `UnsuitableProgram` if these cannot
 * run.
 */
export const availableTests = (program: Program, own: boolean): AvailableTests =>
  own ? { ours: [], lacks: null, own: goTestNames(program) } : { ...ourTests(program), own: [], year: yearOf(program) };

const yearOf = (program: Program): number | undefined =>
  program.lacksServers ? LATEST_YEAR : program.tests && program.serves ? yearOfTests(testsIn(program)) : undefined;

/** Returns the names of the Go tests in the program. Throws if it has no tests. */
function goTestNames(program: Program): string[] {
  if (!program.tests) throw new UnsuitableProgram("This program has no Go tests. Build it with “go test -c”.");
  return testsIn(program);
}

/** Returns our tests of the lab that the program's host file serves. Throws if the program cannot be a server. */
function ourTests(program: Program): Omit<AvailableTests, "own"> {
  if (program.isMapReduce) return { ours: MAPREDUCE_TESTS.map(asLabTest), lacks: null };
  if (program.service) return { ours: serviceTests(), lacks: null };
  if (!program.serves)
    throw new UnsuitableProgram(
      "This program cannot be a server, because the file “splitbrain_test.go” is not in it. " +
        "“splitbrain file” writes that file. Without it, only “splitbrain test --own” can run the program.",
    );
  const { snapshots } = probe(program);
  // 2D is the suite on snapshots.
  return { ours: testsOfSuites(RAFT.suites), lacks: snapshots ? null : { suite: "2D", why: WITHOUT_SNAPSHOTS } };
}

/** Lists a test of MapReduce, which the engine does not run, in the same shape as the engine's tests. */
const asLabTest = ({ name, title }: (typeof MAPREDUCE_TESTS)[number]): LabTest => ({
  suite: "1",
  name: title,
  function: name,
  handout: null,
});

/** Returns the engine's tests of these suites, in the course's order. */
const testsOfSuites = (suites: readonly string[]): LabTest[] =>
  engineTests().filter(({ suite }) => suites.includes(suite));
