// `splitbrain test`: tests a student's lab from MIT's course: a folder of Go code, or a program that is compiled to WebAssembly.

import { interruptible, type Outcome } from "./command.js";
import { goVersion } from "./go.js";
import { type Options, optionsOf } from "./options.js";
import { performRound, type Round } from "./round.js";
import { summary } from "./summary.js";

const PASSED = 0;
const FAILED = 1;

/** Runs the tests that the command-line arguments `args` select, on every seed, in worker threads. Returns the summary. */
export async function run(args: readonly string[]): Promise<Outcome> {
  const options = optionsOf(args);
  // This refuses a Go that is missing or too old.
  if (options.isFolder) await goVersion();
  if (options.watch) return (await import("./watch.js")).watch(options);
  return interruptible(async (signal) => {
    const round = await performRound(options, signal);
    return {
      text: options.json ? asJson(round, options) : summary(round.tallies, round.path, signal.aborted),
      exitCode: round.tallies.some(({ failures }) => failures.length > 0) ? FAILED : PASSED,
    };
  });
}

/** Formats the results for `--json`: the hash of the tested program, and each test's counts, failures and averages. */
function asJson({ program, tallies }: Round, { file, seeds }: Options): string {
  const tests = tallies.map(({ test, runs, passed, skipped, unlucky, failures, figures }) => {
    const [seconds = null, servers = null, requests = null, bytes = null, commands = null] = figures;
    const averages = { seconds, servers, requests, bytes, commands };
    return { name: test.title, runs, passed, skipped, unlucky, failures, averages };
  });
  return JSON.stringify({ program: file, hash: program.hash, seeds, tests }, null, 2);
}
