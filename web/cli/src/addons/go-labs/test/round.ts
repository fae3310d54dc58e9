// One round of `splitbrain test`: builds or reads a program, runs each test with each seed, and counts the results.

import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { type GuestFile, guestFile } from "@splitbrain/go-host/guest-file.js";
import { UnsuitableProgram } from "@splitbrain/go-host/runtime/refusal.js";
import { UsageError } from "../../../command.js";
import { MAX_PROGRAM, readBytes, STANDARD_INPUT } from "../../../io/input.js";
import { OutputFolder, outputFile } from "../../../io/output.js";
import { isGoProgram, isTestOutput } from "../../recognisers.js";
import type { AvailableTests } from "../available-tests.js";
import { build, type Recipe } from "../build.js";
import { yearOfFolder } from "../course-year.js";
import { extraTestFor } from "../extra-test.js";
import { type LoadedProgram, withLoadedProgram } from "../loaded-program.js";
import { runAll } from "../run-all.js";
import type { Result } from "../run-test.js";
import { Tally } from "../tally.js";
import { chosenTests, notesOn, type Run, recordedTitleOf, type Test } from "../tests.js";
import { Display } from "./display.js";
import { LastFailures } from "./last-failures.js";
import type { Options } from "./options.js";
import { readNames } from "./part-names.js";
import { entry, ProgressPrinter } from "./progress-printer.js";
import { failureNamed, fileNameOf, filesBeside, saveFailure } from "./save-failures.js";
import { progressText, Schedule } from "./schedule.js";

export interface Round {
  readonly program: GuestFile;
  /**
   * The program's file, as it is shown to the user. That of a folder is written beside the first failure that needs it.
   */
  readonly path: string;
  readonly tallies: readonly Tally[];
  /** Sentences that say what the build or the choice of tests has left out. */
  readonly notes: readonly string[];
}

/** Returns a link that opens the failure of `program` that is kept in `file`. */
export type Linker = (program: GuestFile, file: string) => string;

/** What the runs of a round share. */
interface Setting extends Pick<LoadedProgram, "pool"> {
  readonly program: GuestFile;
  readonly folder: OutputFolder;
  readonly display: Display;
  readonly link: Linker | undefined;
}

const NO_TEST = "No test has such a name in these labs.";

/**
 * Runs a round. Throws `UsageError` if there is nothing to test. When `signal` aborts, it returns the results so far,
 * or throws the signal's reason if no run has begun.
 */
export async function runRound(options: Options, signal: AbortSignal, link?: Linker): Promise<Round> {
  const { file, isFolder, own, timeout, out } = options;
  const folder = outputOf(options);
  const display = new Display(options.json);
  try {
    display.showProgress(() => (isFolder ? `building ${file}` : "reading the program"));
    const { program, notes: ofBuild } = await programOf(options, signal);
    return await withLoadedProgram(program, { own, timeout, signal }, async ({ available, pool }) => {
      const foundYear = options.isYearGiven || own ? undefined : isFolder ? yearOfFolder(file) : available.year;
      const { selection, notes: ofNames } = readNames(available, { ...options, foundYear }, options.isYearGiven);
      const tests = testsOf(available, { ...options, ...selection }, folder);
      const ofYear = notesOn(available, selection, !options.isYearGiven && foundYear === undefined);
      const notes = [...ofBuild, ...ofYear, ...ofNames];
      display.print(notes.flatMap((note) => entry("NOTE", note)));
      const tallies = await runTests(tests, { program, pool, folder, display, link }, options);
      return { program, path: isFolder ? join(out, program.name) : program.name, tallies, notes };
    });
  } catch (error) {
    throw error instanceof UnsuitableProgram ? new UsageError(error.message) : error;
  } finally {
    await display.end();
  }
}

/**
 * Returns the folder for the failures. Throws `UsageError` if the files whose names are known before the build cannot
 * be written.
 */
export function outputOf(options: Options): OutputFolder {
  const folder = new OutputFolder(options.out, isTestOutput);
  folder.check(options.isFolder ? [programName(options), lastFailuresName(options)] : []);
  return folder;
}

const programName = ({ lab }: Options): string => `${lab?.name ?? "program"}.wasm`;
const lastFailuresName = (options: Options): string => programName(options).replace(/wasm$/, "failed");

/**
 * Returns how to build the folder that the options name. A host file that the student has put there stays, since they
 * may edit it.
 */
export function recipeOf({ file, lab, own, adversary }: Options): Recipe {
  const folder = realpathSync(file);
  const hosts = Object.entries(own ? {} : (lab?.hostFiles ?? {})).map(([name, ours]) => {
    const path = join(folder, name);
    return [name, existsSync(path) ? readFileSync(path, "utf8") : ours];
  });
  return { folder, hostFiles: { ...Object.fromEntries(hosts), ...(adversary ? extraTestFor(folder) : {}) } };
}

/** Builds the folder, or reads the program. */
async function programOf(options: Options, signal: AbortSignal): Promise<Pick<Round, "program" | "notes">> {
  const { file, isFolder } = options;
  if (!isFolder) {
    const name = file === STANDARD_INPUT ? "program.wasm" : basename(file);
    return { program: await guestFile(name, readBytes(file, MAX_PROGRAM)), notes: [] };
  }
  const save = options.saveProgram === undefined ? null : outputFile(options.saveProgram, isGoProgram);
  const { bytes, notes } = await build(recipeOf(options), signal);
  save?.(bytes);
  return { program: await guestFile(programName(options), bytes), notes };
}

/** Returns the selected tests. Throws `UsageError` if there is none, or if a failure could not be saved. */
function testsOf(available: AvailableTests, options: Options, folder: OutputFolder): Test[] {
  const tests = chosenTests(available, options);
  if (tests.length === 0) throw new UsageError(available.lacks?.why ?? NO_TEST, available.lacks ? [NO_TEST] : []);
  const titles = tests.map((test) => fileNameOf(recordedTitleOf(test)));
  folder.check(folder.names().filter((name) => titles.includes(failureNamed(name, options.seeds) ?? "")));
  return tests;
}

/** Runs the tests with each seed, saves the runs that fail, and prints the news. */
async function runTests(
  tests: readonly Test[],
  { program, pool, folder, display, link }: Setting,
  options: Options,
): Promise<Tally[]> {
  const { seeds, jobs, isFolder } = options;
  const tallies = new Map(tests.map((test) => [test, new Tally(test)]));
  const last = new LastFailures(folder, isFolder ? lastFailuresName(options) : null);
  const schedule = new Schedule(tests, seeds, last.among(tests, seeds), jobs);
  const printer = new ProgressPrinter(schedule);
  display.showProgress(() => progressText(schedule));

  let isProgramKept = !isFolder;
  const onResult = (run: Run, result: Result) => {
    // If the program cannot run here at all, every other run would fail in the same way.
    if (result.refusal) throw new UsageError(result.refusal);
    const hasFailed = result.verdict === "failed";
    const recorded = { ...run, test: { ...run.test, title: recordedTitleOf(run.test) } };
    const file = hasFailed ? saveFailure(recorded, result.failure, folder) : null;
    const opensInPage = file?.endsWith(".json") === true;
    if (opensInPage && !isProgramKept) folder.write(program.name, program.bytes);
    isProgramKept ||= opensInPage;
    tallies.get(run.test)?.add(run.seed, result, file);
    last.record(run, result);
    schedule.end(run, hasFailed);
    display.print(
      printer.of(run, result, () =>
        file ? [...(link && opensInPage ? [link(program, file)] : []), file, ...filesBeside(file, result.failure)] : [],
      ),
    );
  };

  const onFailure = (run: Run) => schedule.noteFailure(run);

  if (schedule.failedLastTime.length > 0) {
    // The run that is most likely to fail has the computer to itself, while no other worker reads the program.
    const [first] = schedule;
    await runAll(first ? [first] : [], { ...pool, size: 1 }, onResult, onFailure);
  }
  await runAll(schedule, { ...pool, size: Math.min(jobs, schedule.total) }, onResult, onFailure);
  folder.compact();
  return [...tallies.values()];
}
