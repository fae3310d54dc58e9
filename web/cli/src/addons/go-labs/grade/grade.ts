// `splitbrain grade`: grades the submissions of a class, or one shard of them. An unchanged submission that has results
// is not graded again, so the same command resumes after an interruption.

import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { count } from "@splitbrain/shared/format.js";
import type { Arguments } from "../../../arguments.js";
import { interruptible, type Outcome, oneFile, UsageError, version } from "../../../command.js";
import { DEFAULT_LAB } from "../../../commands/table.js";
import { loadEngine } from "../../../engine.js";
import { nameOf, readText } from "../../../io/input.js";
import { OutputFolder } from "../../../io/output.js";
import { Progress } from "../../../io/progress.js";
import { printNote } from "../../../io/terminal.js";
import { jobsOf, positiveInteger, type Shard, seedRangeOf, shardOf } from "../../../option-values.js";
import { isEmptyResults } from "../../recognisers.js";
import { goVersion } from "../go.js";
import { digestOf } from "../repository.js";
import { resultsJson, skippedLines } from "./class-table.js";
import { gradescopeResults } from "./feedback.js";
import { basisOf, Gradebook, type Receipt, shareOf } from "./gradebook.js";
import type { MarkedItem, Sheet } from "./marks.js";
import { isGraded } from "./points.js";
import { defaultRubric, parseRubric } from "./rubric.js";
import { type GradingOptions, gradeSubmission, maySave } from "./submission-grader.js";
import { classIn, refuseEarlierYear, type Submission, staffTestsIn, UNREADABLE } from "./submissions.js";

/** A grading in progress. `options.jobs` is the number of workers for all submissions together. */
interface Grading {
  readonly options: GradingOptions;
  readonly settings: Receipt["settings"];
  readonly gradebook: Gradebook;
  readonly shard: Shard | null;
  /** It gets the marks whenever they change, for `--gradescope`. */
  readonly publish: (items: readonly MarkedItem[]) => void;
}

/** Grades the folder that the arguments name. Returns the table of the class, or a sentence about the shard. */
export async function run({ values, operands, given }: Arguments<"grade">): Promise<Outcome> {
  const folder = oneFile(operands, "class", "grade submissions/");
  loadEngine();
  const options = gradingOptionsOf(values);
  const shard = values.shard === undefined ? null : shardOf(values.shard);
  const { submissions: all, skipped } = classIn(folder);
  if (contains(folder, values.out) || contains(values.out, folder))
    throw new UsageError(`The results would mix with the submissions. Give --out a folder beside ${folder}.`);
  if (!given.includes("year")) refuseEarlierYear(all, options.rubric);
  const settings = await settingsOf(options, all);
  const gradebook = new Gradebook(values.out);
  if (!given.includes("out")) gradebook.refuseOtherGrading(all, options.rubric);
  const publish = values.gradescope === undefined ? () => {} : resultsWriter(values.gradescope, folder, all);

  const share = shard ? shareOf(all, shard) : all;
  return interruptible(async (signal) => {
    const sheets = await gradeAll(share, { options, settings, gradebook, shard, publish }, signal);
    if (!shard && !signal.aborted) return gradebook.close(sheets, skipped);
    const done = `${sheets.length} of ${count(share.length, "submission")}`;
    const outcome = (line: string): Outcome => ({
      lines: [...skippedLines(skipped), line],
      json: { out: values.out, shard, ...resultsJson(sheets, skipped) },
      exitCode: 0,
    });
    if (!shard || signal.aborted) return outcome(`Interrupted after ${done}. Run the same command to resume.`);
    const entrants = all.map(({ student, digest }) => ({ student, digest }));
    gradebook.sign({ shard, settings, entrants, ...(skipped.length > 0 ? { skipped } : {}) });
    return outcome(`Shard ${values.shard} is done: ${done}. “splitbrain merge” joins the shards.`);
  });
}

/** Checks the options that are the same for all submissions. */
function gradingOptionsOf(values: Arguments<"grade">["values"]): GradingOptions {
  const { rubric, lab, tests } = values;
  if (rubric !== undefined && lab !== undefined)
    throw new UsageError("A rubric names its labs. Leave out --lab, or --rubric.");
  const defaults = { year: positiveInteger("year", values.year), missed: weightOf(values.missed) };
  return {
    rubric:
      rubric === undefined
        ? defaultRubric((lab ?? DEFAULT_LAB).split(","), defaults)
        : parseRubric(readText(rubric), nameOf(rubric), defaults),
    seeds: seedRangeOf(values.seeds),
    staffTests: tests === undefined ? undefined : staffTestsIn(tests),
    timeout: positiveInteger("timeout", values.timeout),
    limit: positiveInteger("limit", values.limit),
    memory: positiveInteger("memory", values.memory),
    jobs: jobsOf(values.jobs),
  };
}

/** Parses the value of `--missed`. */
function weightOf(given: string): number {
  if (!/^\d*\.?\d+$/.test(given) || Number(given) > 1)
    throw new UsageError(`--missed is a number from 0 to 1, such as 0.5, not “${given}”.`);
  return Number(given);
}

/** Checks the value of `--gradescope`, and returns the function that replaces results.json in that folder. */
function resultsWriter(results: string, classFolder: string, all: readonly Submission[]): Grading["publish"] {
  if (all.length > 1) throw new UsageError(`--gradescope is for one submission, but ${classFolder} has ${all.length}.`);
  if (contains(classFolder, results))
    throw new UsageError(
      `The results would mix with the submissions. Give --gradescope a folder beside ${classFolder}.`,
    );
  const folder = new OutputFolder(results, isEmptyResults);
  folder.check(["results.json"]);
  return (items) => {
    folder.write("results.json", gradescopeResults(items));
    folder.compact();
  };
}

/** Returns true if `path` is `folder` or lies in it. */
function contains(folder: string, path: string): boolean {
  const route = relative(realPathOf(resolve(folder)), realPathOf(resolve(path)));
  return route.split(sep)[0] !== ".." && !isAbsolute(route);
}

/** Resolves the links in an absolute path, whose last parts need not exist. */
const realPathOf = (path: string): string =>
  existsSync(path)
    ? realpathSync.native(path)
    : dirname(path) === path
      ? path
      : join(realPathOf(dirname(path)), basename(path));

/**
 * Returns all that decides marks except the submissions. The limits of this computer do not: a submission that reaches
 * one has no verdict.
 */
async function settingsOf(
  { rubric, seeds, staffTests }: GradingOptions,
  all: readonly Submission[],
): Promise<Receipt["settings"]> {
  const items = rubric.map(({ name, points, lab, missed, selection }) => {
    const { own, year, adversary, parts, labs, run } = selection;
    return { name, points, own, year, adversary, parts, labs, run: run.source, lab: lab.name, missed };
  });
  return {
    "versions of Splitbrain": version(),
    "versions of Go": all.some(({ isRepository }) => isRepository) ? await goVersion() : "none",
    "rubrics or years": JSON.stringify(items),
    seeds: `${seeds.from}-${seeds.to}`,
    "tests of the staff": staffTests === undefined ? "none" : digestOf(staffTests),
  };
}

/**
 * Grades the submissions that are not done, several at a time. Returns the sheets of all that are done then, in the
 * same order.
 */
async function gradeAll(
  submissions: readonly Submission[],
  grading: Grading,
  interrupted: AbortSignal,
): Promise<Sheet[]> {
  const { options, settings, gradebook, shard, publish } = grading;
  const sheets = new Map<Submission, Sheet>();
  for (const submission of submissions) {
    const sheet = gradebook.sheetOf(submission.student, basisOf(settings, submission));
    if (!sheet || !isGraded(sheet.items) || submission.digest === UNREADABLE) continue;
    sheets.set(submission, sheet);
    publish(sheet.items);
  }
  const waiting = submissions.filter((submission) => !sheets.has(submission));
  gradebook.begin(
    shard,
    waiting.map(({ student }) => ({ student, mayWrite: (name) => maySave(options, name) })),
  );
  const line = () => `${sheets.size} of ${count(submissions.length, "submission")}`;
  if (sheets.size > 0) await printNote([`Done before, and unchanged: ${line()}.`]);
  const progress = new Progress(line());

  // With fewer submissions than jobs, each gets several workers.
  const atOnce = Math.min(options.jobs, waiting.length);
  const each = { ...options, jobs: Math.floor(options.jobs / atOnce) };
  // After an error the other submissions are stopped, so that no compiler and no temporary folder outlives the command.
  const failed = new AbortController();
  const signal = AbortSignal.any([interrupted, failed.signal]);
  const gradeWaiting = async () => {
    for (let next = waiting.shift(); next && !signal.aborted; next = waiting.shift()) {
      const { student } = next;
      const onProgress = (items: readonly MarkedItem[]) => {
        publish(items);
        gradebook.writeFeedback(student, items);
      };
      const destination = { folder: gradebook.clear(student), onProgress };
      const items = await gradeSubmission(next, each, destination, signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
      });
      if (!items) return;
      const sheet = { student, basis: basisOf(settings, next), items };
      publish(items);
      gradebook.enter(sheet);
      sheets.set(next, sheet);
      progress.show(line());
    }
  };
  await Promise.all(
    Array.from({ length: atOnce }, () => gradeWaiting().catch((error: unknown) => failed.abort(error))),
  );
  progress.end();
  failed.signal.throwIfAborted();
  return submissions.flatMap((submission) => sheets.get(submission) ?? []);
}
