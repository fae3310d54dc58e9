// Grades one submission: builds it for each lab in the rubric, runs the tests of each item with each seed, and returns the marks.
// A *mark* is the verdict of one test over all seeds. It does not depend on the order in which the runs end.

import { basename } from "node:path";
import { guestFile } from "@splitbrain/go-host/guest-file.js";
import { NotAProgram } from "@splitbrain/go-host/runtime/refusal.js";
import { isLimit } from "@splitbrain/go-host/runtime/suite.js";
import { refusalIn } from "@splitbrain/go-host/unsuitable.js";
import type { OutputFolder } from "../../io/output.js";
import type { Offer } from "../../labs/available-tests.js";
import { NotBuilt } from "../../labs/build.js";
import { type Candidate, withCandidate } from "../../labs/candidate.js";
import type { Result } from "../../labs/run-test.js";
import { chosenTests, type Run, type Test } from "../../labs/tests.js";
import { performAll, timeLimit } from "../../labs/worker-pool.js";
import type { Seeds } from "../test/options.js";
import { failureNamed, keep, plain } from "../test/save-failures.js";
import type { Mark, MarkedItem } from "./marks.js";
import type { Item } from "./rubric.js";
import { programOf, type Submission } from "./submissions.js";

/** What is the same for all submissions. */
export interface Exam {
  readonly rubric: readonly Item[];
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
interface Sitting {
  readonly submission: Submission;
  readonly exam: Exam;
  readonly folder: OutputFolder;
  readonly signal: AbortSignal;
}

interface Performed extends Run {
  readonly result: Result;
}

/** The name in the table of the class for a failure that names no property. */
const OTHER_RULE = "a condition of the test";

/** Returns true if `examine` can write a file with this name. */
export const mayKeep = ({ rubric, seeds }: Exam, name: string): boolean =>
  rubric.some(({ lab }) => name === `${lab.name}.wasm` || failureNamed(name, seeds)?.startsWith(`${lab.name}-`));

/** Returns the marks of a submission, and writes the files of its failures into `folder`. Throws if `interrupted` aborts. */
export async function examine(
  submission: Submission,
  exam: Exam,
  folder: OutputFolder,
  interrupted: AbortSignal,
): Promise<MarkedItem[]> {
  const limit = timeLimit(exam.limit);
  const sitting = { submission, exam, folder, signal: AbortSignal.any([interrupted, limit.signal]) };
  const marks = new Map<Item, readonly Mark[]>();
  try {
    for (const item of exam.rubric) {
      if (marks.has(item)) continue;
      const ofOneProgram = exam.rubric.filter(({ lab, choice }) => lab === item.lab && choice.own === item.choice.own);
      const marksOf = await examineProgram(sitting, item, ofOneProgram);
      for (const one of ofOneProgram) marks.set(one, marksOf(one));
    }
  } finally {
    limit.cancel();
  }
  interrupted.throwIfAborted();
  return exam.rubric.map((item) => ({ name: item.name, points: item.points, marks: marks.get(item) ?? [] }));
}

/** Builds the program that `first` needs, and runs the tests of all `items`, which need the same one. Returns the marks of each item. */
async function examineProgram(sitting: Sitting, first: Item, items: readonly Item[]): Promise<(item: Item) => Mark[]> {
  const { submission, exam, folder, signal } = sitting;
  const { lab, choice } = first;
  if (!submission.isRepository && exam.rubric.some((item) => item.lab !== lab))
    return () => [notJudged("Start", "A .wasm file has one lab, but the rubric has several.")];
  try {
    const bytes = await programOf(submission, { ...choice, lab, staffTests: exam.staffTests }, signal);
    const program = await guestFile(`${lab.name}.wasm`, bytes);
    return await withCandidate(program, { ...exam, own: choice.own, signal }, async (candidate) => {
      const chosen = items.flatMap((item) => chosenTests(candidate.offer, item.choice));
      const tests = chosen.filter((test, i) => chosen.findIndex(({ name }) => name === test.name) === i);
      const marks = await markTests(sitting, candidate, tests, lab.name);
      // The page needs the program to open a saved run.
      if ([...marks.values()].some(({ file }) => file?.endsWith(".json"))) folder.write(program.name, bytes);
      return (item: Item) => marksOfItem(item, candidate.offer, marks);
    });
  } catch (error) {
    const mark = signal.aborted ? notJudged("Start", outOfTime(exam)) : markOfError(error);
    return () => [mark];
  }
}

/** Returns the mark for a program that did not reach its tests. Only an error in the student's code is a failure. */
function markOfError(error: unknown): Mark {
  if (error instanceof NotAProgram) return notJudged("Start", error.message);
  if (!(error instanceof NotBuilt)) throw error;
  if (!error.isInCode) return notJudged("Build", error.message);
  return { test: "Build", verdict: "failed", why: `It does not compile.\n${error.message}`, rule: "does not compile" };
}

/** Runs each test with one seed after another until it does not pass, and returns the marks by the tests' names. */
async function markTests(
  sitting: Sitting,
  { crew }: Candidate,
  tests: readonly Test[],
  labName: string,
): Promise<Map<string, Mark>> {
  const { seeds, jobs } = sitting.exam;
  const performed: Performed[] = [];
  const failing = new Set<Test>();
  // Seeds begin in their order, so every seed below one that fails has begun. The lowest that fails is the same with any number of workers.
  function* runs(): Generator<Run> {
    for (let seed = seeds.from; seed <= seeds.to && failing.size < tests.length; seed++)
      for (const test of tests) if (!failing.has(test)) yield { test, seed };
  }
  await performAll(runs(), { ...crew, size: jobs }, (run, result) => {
    performed.push({ ...run, result });
    if (result.verdict === "failed") failing.add(run.test);
  });
  const runsOfTest = (test: Test) => performed.filter((run) => run.test === test).sort((a, b) => a.seed - b.seed);
  return new Map(tests.map((test) => [test.name, markOfTest(test, runsOfTest(test), sitting, labName)]));
}

/** Returns the mark of a test from its runs, sorted by seed, and keeps the first that failed in a file. */
function markOfTest(test: Test, runs: readonly Performed[], { exam, folder }: Sitting, labName: string): Mark {
  const { from, to } = exam.seeds;
  const first = runs.find(({ result }) => result.verdict === "failed");
  const failure = first?.result.failure;
  // A seed is missing if the submission's time was over before its run ended.
  const last = first?.seed ?? to;
  if (runs.filter(({ seed }) => seed <= last).length < last - from + 1) return notJudged(test.title, outOfTime(exam));
  // A limit of ours must not take a test out of the count: a program that reaches it in every hard test would get all points.
  const stopped = runs.find(({ result }) => isLimit(result.whySkipped ?? ""))?.result.whySkipped;
  if (!first && stopped) return notJudged(test.title, stopped);
  if (!first || !failure)
    return {
      test: test.title,
      verdict: runs.every(({ result }) => result.verdict === "skipped") ? "skipped" : "passed",
    };
  const { why, rule = OTHER_RULE, unfinished } = failure;
  if (unfinished || refusalIn(why)) return { ...notJudged(test.title, refusalIn(why) ?? why), seed: first.seed };
  // Two labs can have tests of one name.
  const file = keep({ test: { ...test, title: `${labName} ${plain(test.title)}` }, seed: first.seed }, failure, folder);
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
function marksOfItem({ choice }: Item, offer: Offer, marks: ReadonlyMap<string, Mark>): Mark[] {
  const why = offer.lacks?.why ?? "";
  const ofItem = chosenTests({ ...offer, lacks: null }, choice).map(
    ({ name, title }): Mark => marks.get(name) ?? { test: title, verdict: "failed", why, rule: "a part is missing" },
  );
  if (ofItem.some(({ verdict }) => verdict !== "skipped")) return ofItem;
  return [
    notJudged(
      "Start",
      "The program has no test that this item of the rubric chooses, or skips them all. Is --year right?",
    ),
  ];
}

/** Returns the mark of a test or a step that has no verdict, for the reason `why`. */
const notJudged = (test: string, why: string): Mark => ({ test, verdict: "not judged", why });

/** Returns the sentence for a submission that has reached its limit of time. */
const outOfTime = ({ limit }: Exam): string => `The submission was stopped after ${limit} seconds of real time.`;
