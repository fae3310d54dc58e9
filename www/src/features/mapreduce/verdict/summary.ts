// The first line of a job's verdict. A student reads a tick as "my program is right", so any doubt withholds it.

import {
  describeLeftOut,
  isAboutOrder,
  MAY_BE_MISTAKEN,
  OTHER_ORDER,
  suggestMistake,
  TEXTS_MATTER,
} from "@splitbrain/shared/jobs/findings.js";
import type { FlowJob, LeftOut } from "../../../model/job.js";
import type { TrialState } from "./trial.js";

export interface VerdictSummary {
  readonly className: "good" | "soft" | "warn" | "broken";
  readonly text: string;
}

const EQUAL = "The output equals the sequential run's";

/** Whether the job, or an earlier one of its chain, has skipped a bad record. */
export const hasSkipped = ({ skippedRecords, chain }: FlowJob): boolean =>
  skippedRecords > 0 || (chain?.jobs.some(({ skipped = 0 }) => skipped > 0) ?? false);

/**
 * `isAsExpected` is true if the output matches the expected one, or if none is given. `leftOut` is null until the
 * engine has said what was skipped.
 */
export function verdictSummaryOf(
  job: FlowJob | null,
  state: TrialState,
  isAsExpected: boolean,
  leftOut: LeftOut | null = null,
): VerdictSummary {
  const ofChecks = summaryOfChecks(job, state, isAsExpected);
  if (!job || !hasSkipped(job)) return ofChecks;

  const loss = leftOut ? describeLeftOut(leftOut) : "Bad records were left out.";
  const isWarning = ofChecks.className === "warn" || ofChecks.className === "broken";
  return isWarning ? { ...ofChecks, text: `${ofChecks.text} ${loss}` } : { className: "warn", text: `⚠ ${loss}` };
}

function summaryOfChecks(job: FlowJob | null, state: TrialState, isAsExpected: boolean): VerdictSummary {
  if (!job?.equal) return { className: "broken", text: "✕ The output differs from the sequential run's." };
  if (state.kind === "running") return { className: "soft", text: "Checking what a cluster could change…" };
  if (state.kind === "stopped") return { className: "warn", text: "The check of your program was stopped." };

  const trial = state.kind === "done" ? state.trial : null;
  const findings = trial?.findings ?? [];
  if (suggestMistake(findings)) return { className: "warn", text: "⚠ This job may be wrong on a real cluster." };
  if (trial && isAboutOrder(trial)) return { className: "warn", text: `⚠ ${OTHER_ORDER}` };
  if (findings.length > 0)
    return { className: "warn", text: "⚠ The output can differ between runs on a real cluster." };
  if (job.bytes.output === 0) return { className: "warn", text: "⚠ The output is empty, as is the sequential run's." };
  if (trial?.advice?.length) return { className: "warn", text: `⚠ ${MAY_BE_MISTAKEN}` };
  if (trial?.textsMatter) return { className: "warn", text: `⚠ ${TEXTS_MATTER}` };
  if (trial && !trial.conclusive) return { className: "soft", text: `${EQUAL}, but not everything could be checked.` };
  return isAsExpected ? { className: "good", text: `✓ ${EQUAL}.` } : { className: "soft", text: `${EQUAL}.` };
}
