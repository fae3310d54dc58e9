// One round of `splitbrain test`: builds or reads a program, runs each test with each seed, and counts the results.

import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { type GuestFile, guestFile } from "@splitbrain/go-host/guest-file.js";
import { UnsuitableProgram } from "@splitbrain/go-host/runtime/refusal.js";
import { UsageError } from "../../command.js";
import { MAX_PROGRAM, readBytes, STANDARD_INPUT } from "../../io/input.js";
import { OutputFolder } from "../../io/output.js";
import { Progress, progressLine } from "../../io/progress.js";
import { isTestOutput } from "../../io/recognisers.js";
import { printNote } from "../../io/terminal.js";
import { build, type Recipe } from "../../labs/build.js";
import { type LoadedProgram, withLoadedProgram } from "../../labs/loaded-program.js";
import type { Result } from "../../labs/run-test.js";
import { Tally } from "../../labs/tally.js";
import { chosenTests, type Run } from "../../labs/tests.js";
import { runAll } from "../../labs/worker-pool.js";
import { failedFirst, LastFailures } from "./last-failures.js";
import type { Options } from "./options.js";
import { failureNamed, fileNameOf, saveFailure } from "./save-failures.js";

export interface Round {
  readonly program: GuestFile;
  /** The program's file, as it is shown to the user. That of a folder is written beside the first failure that needs it. */
  readonly path: string;
  readonly tallies: readonly Tally[];
}

/** Returns a link that opens the failure of `program` that is kept in `file`. */
export type Linker = (program: GuestFile, file: string) => string;

/**
 * Runs a round. Throws `UsageError` if there is nothing to test. When `signal` aborts, it returns the results so far, or
 * throws the signal's reason if no run has begun.
 */
export async function runRound(options: Options, signal: AbortSignal, link?: Linker): Promise<Round> {
  const { isFolder, own, timeout, out } = options;
  const folder = outputOf(options);
  const program = isFolder ? await built(options, signal) : await read(options.file);
  const tallies = await withLoadedProgram(program, { own, timeout, signal }, (loaded) =>
    runTests(loaded, program, { ...options, folder }, link),
  ).catch((error: unknown) => {
    throw error instanceof UnsuitableProgram ? new UsageError(error.message) : error;
  });
  return { program, path: isFolder ? join(out, program.name) : program.name, tallies };
}

/** Returns the folder for the failures. Throws `UsageError` if the files whose names are known before the build cannot be written. */
export function outputOf(options: Options): OutputFolder {
  const folder = new OutputFolder(options.out, isTestOutput);
  folder.check(options.isFolder ? [programName(options), lastFailuresName(options)] : []);
  return folder;
}

const programName = ({ lab }: Options): string => `${lab?.name ?? "program"}.wasm`;
const lastFailuresName = (options: Options): string => programName(options).replace(/wasm$/, "failed");

const read = (file: string): Promise<GuestFile> =>
  guestFile(file === STANDARD_INPUT ? "program.wasm" : basename(file), readBytes(file, MAX_PROGRAM));

/** Returns how to build the folder that the options name. A host file that the student has put there stays, since they may edit it. */
export function recipeOf({ file, lab, own }: Options): Recipe {
  const folder = realpathSync(file);
  const hosts = Object.entries(own ? {} : (lab?.hostFiles ?? {})).map(([name, ours]) => {
    const path = join(folder, name);
    return [name, existsSync(path) ? readFileSync(path, "utf8") : ours];
  });
  return { folder, hostFiles: Object.fromEntries(hosts) };
}

const built = async (options: Options, signal: AbortSignal): Promise<GuestFile> =>
  guestFile(programName(options), (await build(recipeOf(options), signal)).bytes);

/** Runs the selected tests, saves the runs that fail, and prints the first failure of each test at once. */
async function runTests(
  { available, pool }: LoadedProgram,
  program: GuestFile,
  options: Options & { readonly folder: OutputFolder },
  link?: Linker,
): Promise<Tally[]> {
  const { seeds, folder, jobs, isFolder } = options;
  if (available.lacks) await printNote([available.lacks.why]);
  const tests = chosenTests(available, options);
  if (tests.length === 0) throw new UsageError("No test has such a name in these labs.");
  const titles = tests.map(({ title }) => fileNameOf(title));
  folder.check(folder.names().filter((name) => titles.includes(failureNamed(name, seeds) ?? "")));
  const tallies = new Map(tests.map((test) => [test, new Tally(test)]));
  const last = new LastFailures(folder, isFolder ? lastFailuresName(options) : null);
  const total = tests.length * (seeds.to - seeds.from + 1);
  const progress = new Progress(progressLine(0, total, 0, 0));

  const start = performance.now();
  let [done, failed, isProgramKept] = [0, 0, !isFolder];
  const onResult = (run: Run, result: Result) => {
    // If the program cannot run here at all, every other run would fail in the same way.
    if (result.refusal) throw new UsageError(result.refusal);
    const isFailure = result.verdict === "failed";
    const file = isFailure ? saveFailure(run, result.failure, folder) : null;
    const opensInPage = file?.endsWith(".json") === true;
    if (opensInPage && !isProgramKept) folder.write(program.name, program.bytes);
    isProgramKept ||= opensInPage;
    const tally = tallies.get(run.test);
    tally?.add(run.seed, result, file);
    last.record(run, result);
    if (isFailure) failed++;
    if (isFailure && tally?.failures.length === 1) {
      const places = file && isFolder ? [...(link && opensInPage ? [link(program, file)] : []), file] : [];
      const heading = `${run.test.title} fails with seed ${run.seed}: ${result.failure?.why}`;
      void printNote([heading, ...places.map((place) => `  ${place}`)]);
    }
    progress.show(progressLine(++done, total, failed, performance.now() - start));
  };

  const failedLastTime = last.among(tests, seeds);
  const runs = failedFirst(failedLastTime, tests, seeds);
  try {
    // The run that is most likely to fail has the computer to itself, while no other worker reads the program.
    const first = failedLastTime.length > 0 ? runs.next().value : undefined;
    if (first) await runAll([first], { ...pool, size: 1 }, onResult);
    await runAll(runs, { ...pool, size: Math.min(jobs, total) }, onResult);
  } finally {
    progress.end();
  }
  folder.compact();
  return [...tallies.values()];
}
