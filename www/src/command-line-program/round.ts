// A *round* of `splitbrain test`: it builds or reads a program, performs all runs of it, and sums them up. A run is one test with one seed.

import { existsSync, realpathSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { guestFile } from "../connection/guest.js";
import { refusalIn } from "../view-model/unsuitable.js";
import type { GuestFile } from "../worker/contract.js";
import { build, NotBuilt, type Recipe } from "./build.js";
import { type Candidate, withCandidate } from "./candidate.js";
import { bytesOf, Misuse } from "./command.js";
import { performAll } from "./crew.js";
import { keep } from "./keep.js";
import { failedFirst, LastFailures } from "./last-failures.js";
import type { Options } from "./options.js";
import type { Result } from "./perform.js";
import { line, Progress } from "./progress.js";
import { Tally } from "./tally.js";
import { chosenTests, type Run } from "./tests.js";

export interface Round {
  readonly program: GuestFile;
  /** The program's file, as the user is to be told. That of a folder is written beside the first failure that needs it. */
  readonly path: string;
  readonly tallies: readonly Tally[];
}

/** Returns a link that opens the failure of `program` that is kept in `file`. */
export type Linker = (program: GuestFile, file: string) => string;

/**
 * Performs a round. Throws `Misuse` or `NotAProgram` if there is nothing to judge. When `signal` aborts, it returns the results so far, or
 * throws the signal's reason if no run has begun.
 */
export async function performRound(options: Options, signal: AbortSignal, link?: Linker): Promise<Round> {
  const { file, isFolder, own, timeout, out } = options;
  const program = isFolder ? await built(options, signal) : await guestFile(basename(file), bytesOf(file));
  const tallies = await withCandidate(program, { own, timeout, signal }, (candidate) =>
    performRuns(candidate, program, options, link),
  );
  return { program, path: isFolder ? join(out, program.name) : program.name, tallies };
}

/** Returns how to build the folder that the options name. A host file that the student has put there stays, since they may edit it. */
export function recipeOf({ file, lab, own }: Options): Recipe {
  const folder = realpathSync(file);
  const hosts = Object.entries(own ? {} : (lab?.hostFiles ?? {}));
  return { folder, hostFiles: Object.fromEntries(hosts.filter(([name]) => !existsSync(join(folder, name)))) };
}

/** Builds the folder that the options name. Throws `Misuse` with Go's output if it does not compile. */
async function built(options: Options, signal: AbortSignal): Promise<GuestFile> {
  try {
    return await guestFile(`${options.lab?.name ?? "program"}.wasm`, await build(recipeOf(options), signal));
  } catch (error) {
    throw error instanceof NotBuilt ? new Misuse(error.message) : error;
  }
}

/** Performs the runs that the options select, keeps those that fail, and tells the first failure of each test at once. */
async function performRuns(
  { offer, crew }: Candidate,
  program: GuestFile,
  options: Options,
  link?: Linker,
): Promise<Tally[]> {
  const { seeds, out, jobs, isFolder } = options;
  if (offer.lacks) console.error(offer.lacks.why);
  const tests = chosenTests(offer, options);
  if (tests.length === 0) throw new Misuse("No test has such a name in these labs.");
  const tallies = new Map(tests.map((test) => [test, new Tally(test)]));
  const last = new LastFailures(isFolder ? join(out, `${basename(program.name, ".wasm")}.failed`) : null);
  const total = tests.length * (seeds.to - seeds.from + 1);
  const progress = new Progress(line(0, total, 0, 0));

  const start = performance.now();
  let [done, failed, isProgramKept] = [0, 0, !isFolder];
  const onResult = (run: Run, result: Result) => {
    // If the program cannot run here at all, every other run would fail in the same way.
    const refusal = refusalIn(result.failure?.why ?? "");
    if (refusal) throw new Misuse(refusal);
    const isFailure = result.verdict === "failed";
    // `keep` writes the failed run into the folder `out`, and returns the file's path.
    const file = isFailure ? keep(run, result.failure, out) : null;
    const opensInPage = file?.endsWith(".json") === true;
    if (opensInPage && !isProgramKept) writeFileSync(join(out, program.name), program.bytes);
    isProgramKept ||= opensInPage;
    const tally = tallies.get(run.test);
    tally?.add(run.seed, result, file);
    last.record(run, result);
    if (isFailure) failed++;
    if (isFailure && tally?.failures.length === 1) {
      const places = file && isFolder ? [...(link && opensInPage ? [link(program, file)] : []), file] : [];
      progress.note([`${run.test.title} fails with seed ${run.seed}: ${result.failure?.why}`, ...places].join("\n  "));
    }
    progress.show(line(++done, total, failed, performance.now() - start));
  };

  const failedLastTime = last.among(tests, seeds);
  const runs = failedFirst(failedLastTime, tests, seeds);
  try {
    // The run that is most likely to fail has the computer to itself, while no other worker reads the program.
    const first = failedLastTime.length > 0 ? runs.next().value : undefined;
    if (first) await performAll([first], { ...crew, size: 1 }, onResult);
    await performAll(runs, { ...crew, size: Math.min(jobs, total) }, onResult);
  } finally {
    progress.end();
  }
  return [...tallies.values()];
}
