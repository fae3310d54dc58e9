// `splitbrain test`: tests a student's lab from MIT's course: a folder of Go code, or a program that is compiled to WebAssembly.

import type { Arguments } from "../../arguments.js";
import { interruptible, type Outcome } from "../../command.js";
import { loadEngine } from "../../engine.js";
import { goVersion } from "../../labs/go.js";
import { type Options, optionsOf } from "./options.js";
import { type Round, runRound } from "./round.js";
import { summary } from "./summary.js";

const PASSED = 0;
const FAILED = 1;

/** Runs the tests that the arguments select, on every seed, in worker threads. Returns the summary. */
export async function run(args: Arguments<"test">): Promise<Outcome> {
  const options = optionsOf(args);
  loadEngine();
  // This refuses a Go that is missing or too old.
  if (options.isFolder) await goVersion();
  if (options.watch) return (await import("./watch.js")).watch(options);
  return interruptible(async (signal) => {
    const round = await runRound(options, signal);
    return {
      lines: summary(round.tallies, round.path, signal.aborted),
      json: asJson(round, options),
      exitCode: round.tallies.some(({ failures }) => failures.length > 0) ? FAILED : PASSED,
    };
  });
}

/** Returns the results for `--json`: the hash of the tested program, and each test's counts, failures and averages. */
function asJson({ program, tallies }: Round, { file, seeds }: Options): object {
  const tests = tallies.map(({ test, runs, passed, skipped, unlucky, failures, figures }) => {
    const [seconds = null, servers = null, requests = null, bytes = null, commands = null] = figures;
    const averages = { seconds, servers, requests, bytes, commands };
    return { name: test.title, runs, passed, skipped, unlucky, failures, averages };
  });
  return { program: file, hash: program.hash, seeds, tests };
}
