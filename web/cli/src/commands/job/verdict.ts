// Whether the output of `splitbrain job` is right: by the sequential run, by the trial, and by the expected output.

import { count, cut, inQuotes, sentence, span } from "@splitbrain/shared/format.js";
import type { JobFinding, TrialResult } from "@splitbrain/shared/internal/extras.js";
import { placeOfFailure } from "@splitbrain/shared/jobs/chain.js";
import { type Comparison, describeComparison, describeDifference } from "@splitbrain/shared/jobs/expected.js";
import {
  describeLeftOut,
  isAboutOrder,
  MAY_BE_MISTAKEN,
  OTHER_ORDER,
  suggestMistake,
  TEXTS_MATTER,
} from "@splitbrain/shared/jobs/findings.js";
import { section } from "./summary.js";
import type { Result } from "./worker.js";

const MAX_QUOTE = 200;

/** The options that make a job fail more readily. */
interface Strictness {
  readonly strict?: boolean;
  readonly ordered?: boolean;
}

export function findingLines({ title, step, key, results, remedy, text }: JobFinding): string[] {
  return [
    "",
    ...section("Problem", [results.length > 0 ? sentence(title) : text]),
    ...section("  step", step === null ? [] : [step]),
    ...section("  key", key === null ? [] : [inQuotes(cut(key, MAX_QUOTE))]),
    ...section("  results", results.flatMap(resultLines)),
    ...section("  remedy", results.length > 0 ? [remedy] : []),
  ];
}

function resultLines({ condition, values, quotedValues = values, lines, failure }: TrialResult): string[] {
  const quoted = quotedValues.map(inQuotes).join(", ");
  const heading = values.length > 0 ? `${condition} (first values: ${cut(quoted, MAX_QUOTE)}):` : `${condition}:`;
  const written = lines.length > 0 ? lines.map((line) => cut(line, MAX_QUOTE)) : ["(no line)"];
  const outcome = failure === null ? written : [`(the job fails: ${failure})`];
  return [heading, ...outcome.map((line) => `    ${line}`)];
}

/** Says how the job ended. The last lines are the problems, if there are any. */
export function verdictLines(result: Result, expected: Comparison | null, { ordered }: Strictness = {}): string[] {
  const { job, output, chain, trial } = result;
  if (job.phase === "failed") return [`The job failed in ${placeOfFailure(job, chain)}.`];
  if (!output) return ["The job was given up, because no task is completed any more. Try a longer --task-timeout."];

  const done = `Done in ${span((job.doneAt ?? 0) - job.submittedAt)} of simulated time.`;
  const ofRun = trial ? [`${done} ${trial.varied}`, conclusion(result)] : [`${done} ${conclusion(result)}`];
  if (!expected) return ofRun;
  const ofExpected = [describeComparison(expected), ...expected.first.map((one) => `  ${describeDifference(one)}`)];
  if (expected.misplaced && !ordered) ofExpected.push("If the order matters, add --ordered.");
  if (!expected.matches) return [...ofRun, "", ...ofExpected];
  const isOutOfOrder = ordered ? expected.tolerated.includes("order") : expected.misplaced !== null;
  const hasOtherProblem = !output.equal || (trial?.findings.length ?? 0) > 0;
  return isOutOfOrder && !hasOtherProblem ? [...ofRun, ...ofExpected] : [...ofExpected, ...ofRun];
}

function conclusion(result: Result): string {
  const ofChecks = conclusionOfChecks(result);
  return result.leftOut ? `${ofChecks} But the output is INCOMPLETE: ${describeLeftOut(result.leftOut)}` : ofChecks;
}

function conclusionOfChecks({ output, difference, trial }: Result): string {
  if (!output?.equal) return `The output DIFFERS from that of a sequential run. ${sentence(difference ?? "")}`;
  if (output.lines === 0 && !trial?.findings.length) return "The output is EMPTY, as is that of a sequential run.";
  if (!trial) return "The output equals that of a sequential run.";
  if (isAboutOrder(trial)) return `${OTHER_ORDER} If their order matters, sort them.`;
  const found = `the trial found ${count(trial.findings.length, "problem")}, shown above`;
  if (suggestMistake(trial.findings)) return `The job may be WRONG on a real cluster: ${found}.`;
  if (trial.findings.length > 0) return `The output can differ between runs on a real cluster: ${found}.`;
  if (trial.advice?.length) return `${MAY_BE_MISTAKEN} See the note above.`;
  if (trial.textsMatter) return `${TEXTS_MATTER} See the note above.`;
  if (trial.conclusive) return "The output equals that of a sequential run, and the trial found no problem.";
  return "The output equals that of a sequential run, but the trial cannot tell whether a real cluster would change it.";
}

export function exitCodeOf(
  { output, trial }: Result,
  expected: Comparison | null,
  { strict, ordered }: Strictness,
): 0 | 1 {
  if (!output?.equal || expected?.matches === false) return 1;
  if (ordered && expected?.tolerated.includes("order")) return 1;
  if (ordered && !expected && trial?.reorders) return 1;
  return strict && trial && trial.findings.length > 0 ? 1 : 0;
}
