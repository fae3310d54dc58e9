// Grades one submission: builds it for each lab in the rubric, and runs the tests of each item with each seed. The marks do not depend on
// the order in which the runs end.

import { basename } from "node:path";
import { guestFile } from "@splitbrain/go-host/guest-file.js";
import { UnsuitableProgram } from "@splitbrain/go-host/runtime/refusal.js";
import { errorLines } from "../../command.js";
import type { OutputFolder } from "../../io/output.js";
import type { AvailableTests } from "../../labs/available-tests.js";
import { BuildError } from "../../labs/build.js";
import { type LoadedProgram, withLoadedProgram } from "../../labs/loaded-program.js";
import type { Result } from "../../labs/run-test.js";
import { chosenTests, type Run, type Test } from "../../labs/tests.js";
import { runAll, timeLimit } from "../../labs/worker-pool.js";
import type { Seeds } from "../test/options.js";
import { failureNamed, fileNameOf, saveFailure } from "../test/save-failures.js";
import type { Mark, MarkedItem } from "./marks.js";
import type { RubricItem } from "./rubric.js";
import { programOf, type Submission } from "./submissions.js";

/** What is the same for all submissions. */
export interface GradingOptions {
  readonly rubric: readonly RubricItem[];
  readonly seeds: Seeds;
  /** The folder with the staff's copies of the test files. */
  readonly staffTests: string | undefined;
  /** The real seconds for one run. */
  readonly timeout: number;
  /** The real seconds for one submission, with its builds. */
  readonly limit: number;
  /** The MiB for the JavaScript of one worker. */
  readonly memory: number;
  /** The workers for one submission. */
  readonly jobs: number;
}

/** The grading of one submission. `folder` gets the failures' files, and `signal` aborts at its limit or at an interruption. */
interface SubmissionContext {
  readonly submission: Submission;
  readonly options: GradingOptions;
  readonly folder: OutputFolder;
  readonly signal: AbortSignal;
}

interface FinishedRun extends Run {
  readonly result: Result;
}

/** The name in the table of the class for a failure that names no property. */
const OTHER_RULE = "a condition of the test";

/** Returns true if `gradeSubmission` can write a file with this name. */
export const maySave = ({ rubric, seeds }: GradingOptions, name: string): boolean =>
  rubric.some(({ lab }) => name === `${lab.name}.wasm` || failureNamed(name, seeds)?.startsWith(`${lab.name}-`));

/** Returns the marks of a submission, and writes the files of its failures into `folder`. Throws if `interrupted` aborts. */
export async function gradeSubmission(
  submission: Submission,
  options: GradingOptions,
  folder: OutputFolder,
  interrupted: AbortSignal,
): Promise<MarkedItem[]> {
  const limit = timeLimit(options.limit);
  const context = { submission, options, folder, signal: AbortSignal.any([interrupted, limit.signal]) };
  const marks = new Map<RubricItem, readonly Mark[]>();
  try {
    for (const item of options.rubric) {
      if (marks.has(item)) continue;
      const ofOneProgram = options.rubric.filter(
        ({ lab, selection }) => lab === item.lab && selection.own === item.selection.own,
      );
      const marksOf = await gradeProgram(context, item, ofOneProgram);
      for (const one of ofOneProgram) marks.set(one, marksOf(one));
    }
  } finally {
    limit.cancel();
  }
  interrupted.throwIfAborted();
  return options.rubric.map((item) => ({ name: item.name, points: item.points, marks: marks.get(item) ?? [] }));
}

/** Builds the program that `first` needs, and runs the tests of all `items`, which need the same one. Returns the marks of each item. */
async function gradeProgram(
  context: SubmissionContext,
  first: RubricItem,
  items: readonly RubricItem[],
): Promise<(item: RubricItem) => Mark[]> {
  const { submission, options, folder, signal } = context;
  const { lab, selection } = first;
  if (!submission.isRepository && options.rubric.some((item) => item.lab !== lab))
    return () => [noVerdict("Start", "A .wasm file has one lab, but the rubric has several.")];
  try {
    const bytes = await programOf(submission, { ...selection, lab, staffTests: options.staffTests }, signal);
    const program = await guestFile(`${lab.name}.wasm`, bytes);
    return await withLoadedProgram(program, { ...options, own: selection.own, signal }, async (loaded) => {
      const chosen = items.flatMap((item) => chosenTests(loaded.available, item.selection));
      const tests = chosen.filter((test, i) => chosen.findIndex(({ name }) => name === test.name) === i);
      const marks = await markTests(context, loaded, tests, lab.name);
      // The page needs the program to open a saved run.
      if ([...marks.values()].some(({ file }) => file?.endsWith(".json"))) folder.write(program.name, bytes);
      return (item: RubricItem) => marksOfItem(item, loaded.available, marks);
    });
  } catch (error) {
    const mark = signal.aborted ? noVerdict("Start", outOfTime(options)) : markOfError(error);
    return () => [mark];
  }
}

/** Returns the mark for a program that did not reach its tests. Only an error in the student's code is a failure. */
function markOfError(error: unknown): Mark {
  if (error instanceof UnsuitableProgram) return noVerdict("Start", error.message);
  if (!(error instanceof BuildError)) throw error;
  const why = errorLines(error).join("\n");
  if (error.kind !== "code") return noVerdict("Build", why);
  return { test: "Build", verdict: "failed", why: `It does not compile.\n${why}`, rule: "does not compile" };
}

/** Runs each test with one seed after another until it does not pass, and returns the marks by the tests' names. */
async function markTests(
  context: SubmissionContext,
  { pool }: LoadedProgram,
  tests: readonly Test[],
  labName: string,
): Promise<Map<string, Mark>> {
  const { seeds, jobs } = context.options;
  const finished: FinishedRun[] = [];
  const failing = new Set<Test>();
  // Seeds begin in their order, so every seed below one that fails has begun. The lowest that fails is the same with any number of workers.
  function* runs(): Generator<Run> {
    for (let seed = seeds.from; seed <= seeds.to && failing.size < tests.length; seed++)
      for (const test of tests) if (!failing.has(test)) yield { test, seed };
  }
  await runAll(runs(), { ...pool, size: jobs }, (run, result) => {
    finished.push({ ...run, result });
    if (result.verdict === "failed") failing.add(run.test);
  });
  const runsOfTest = (test: Test) => finished.filter((run) => run.test === test).sort((a, b) => a.seed - b.seed);
  return new Map(tests.map((test) => [test.name, markOfTest(test, runsOfTest(test), context, labName)]));
}

/** Returns the mark of a test from its runs, sorted by seed, and keeps the first that failed in a file. */
function markOfTest(
  test: Test,
  runs: readonly FinishedRun[],
  { options, folder }: SubmissionContext,
  labName: string,
): Mark {
  const { from, to } = options.seeds;
  const first = runs.find(({ result }) => result.verdict === "failed");
  const failure = first?.result.failure;
  // A seed is missing if the submission's time was over before its run ended.
  const last = first?.seed ?? to;
  if (runs.filter(({ seed }) => seed <= last).length < last - from + 1)
    return noVerdict(test.title, outOfTime(options));
  // A limit of ours must not take a test out of the count: a program that reaches it in every hard test would get all points.
  const stopped = runs.find(({ result }) => result.class === "limit")?.result.whySkipped;
  if (!first && stopped) return noVerdict(test.title, stopped);
  if (!first || !failure)
    return {
      test: test.title,
      verdict: runs.every(({ result }) => result.verdict === "skipped") ? "skipped" : "passed",
    };
  const { why, rule = OTHER_RULE } = failure;
  const { refusal } = first.result;
  if (refusal) return { ...noVerdict(test.title, refusal), seed: first.seed };
  // Two labs can have tests of one name.
  const file = saveFailure(
    { test: { ...test, title: `${labName} ${fileNameOf(test.title)}` }, seed: first.seed },
    failure,
    folder,
  );
  return {
    test: test.title,
    verdict: "failed",
    why,
    rule,
    seed: first.seed,
    ...(file ? { file: basename(file) } : {}),
  };
}

/** Returns the marks of an item's tests. A test that needs what the program lacks, such as snapshots, has failed. */
function marksOfItem({ selection }: RubricItem, available: AvailableTests, marks: ReadonlyMap<string, Mark>): Mark[] {
  const why = available.lacks?.why ?? "";
  const ofItem = chosenTests({ ...available, lacks: null }, selection).map(
    ({ name, title }): Mark => marks.get(name) ?? { test: title, verdict: "failed", why, rule: "a part is missing" },
  );
  if (ofItem.some(({ verdict }) => verdict !== "skipped")) return ofItem;
  return [
    noVerdict(
      "Start",
      "The program has no test that this item of the rubric chooses, or skips them all. Is --year right?",
    ),
  ];
}

const noVerdict = (test: string, why: string): Mark => ({ test, verdict: "not judged", why });

const outOfTime = ({ limit }: GradingOptions): string =>
  `The submission was stopped after ${limit} seconds of real time.`;
