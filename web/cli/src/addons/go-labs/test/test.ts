// `splitbrain test`: tests a student's lab from MIT's course: a folder of Go code, or a program that is compiled to
// WebAssembly.

import type { Arguments } from "../../../arguments.js";
import { errorLines, interruptible, type Outcome } from "../../../command.js";
import { EXIT_USAGE } from "../../../commands/table.js";
import { loadEngine } from "../../../engine.js";
import { BuildError } from "../build.js";
import { goVersion } from "../go.js";
import { recordedTitleOf } from "../tests.js";
import { type Options, optionsOf } from "./options.js";
import { type Round, runRound } from "./round.js";
import { BEFORE_FIRST_TEST, linesOfError, runsByClass, summary } from "./summary.js";

const PASSED = 0;
const FAILED = 1;
/** The code for an unsuitable program, and for a limit of the simulator: the lab has neither passed nor failed. */
const NOT_TESTED = EXIT_USAGE;

/** Runs the tests that the arguments select, on every seed, in worker threads. Returns the summary. */
export function run(args: Arguments<"test">): Promise<Outcome> {
  const options = optionsOf(args);
  return interruptible(async (signal) => {
    loadEngine();
    // This refuses a Go that is missing or too old.
    if (options.isFolder) await goVersion();
    if (options.watch) return (await import("./watch.js")).watch(options, signal);
    return runRound(options, signal).then(
      (round) => outcomeOf(round, options, signal.aborted),
      (error: unknown) => {
        const json = { program: options.file, seeds: options.seeds, tests: [] };
        if (signal.aborted) return { lines: [BEFORE_FIRST_TEST], json, exitCode: PASSED };
        if (!(error instanceof BuildError) || error.kind !== "limit") throw error;
        const notTested = { class: "limit", cause: error.cause, why: errorLines(error).join("\n") };
        return { lines: linesOfError(error), json: { ...json, notTested }, exitCode: NOT_TESTED };
      },
    );
  });
}

function outcomeOf(
  { program, path, tallies, notes }: Round,
  { file, seeds }: Options,
  isInterrupted: boolean,
): Outcome {
  const tests = tallies.map(({ test, runs, passed, skipped, failures, notTested, warnings, figures }) => {
    const [seconds = null, servers = null, requests = null, bytes = null, commands = null] = figures;
    const averages = { seconds, servers, requests, bytes, commands };
    return {
      name: recordedTitleOf(test),
      runs,
      passed,
      skipped,
      // The manual lists this field. An unlucky run is tried again, so none remains.
      unlucky: [],
      failures,
      notTested,
      warnings: [...warnings],
      averages,
    };
  });
  const classes = runsByClass(tallies);
  return {
    lines: summary(tallies, path, isInterrupted),
    json: { program: file, hash: program.hash, seeds, notes, classes, tests },
    exitCode: exitCodeOf(classes),
  };
}

/** A run that has reached a limit might have failed, so the lab has not passed. */
export function exitCodeOf({ course, missed, limit }: ReturnType<typeof runsByClass>): number {
  if (course + missed > 0) return FAILED;
  return limit > 0 ? NOT_TESTED : PASSED;
}
