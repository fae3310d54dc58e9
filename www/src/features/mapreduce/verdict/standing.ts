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

export interface Standing {
  readonly look: "good" | "soft" | "hold" | "broken";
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
export function standingOf(
  job: FlowJob | null,
  state: TrialState,
  isAsExpected: boolean,
  leftOut: LeftOut | null = null,
): Standing {
  const ofChecks = standingOfChecks(job, state, isAsExpected);
  if (!job || !hasSkipped(job)) return ofChecks;

  const loss = leftOut ? describeLeftOut(leftOut) : "Bad records were left out.";
  const isWarning = ofChecks.look === "hold" || ofChecks.look === "broken";
  return isWarning ? { ...ofChecks, text: `${ofChecks.text} ${loss}` } : { look: "hold", text: `⚠ ${loss}` };
}

function standingOfChecks(job: FlowJob | null, state: TrialState, isAsExpected: boolean): Standing {
  if (!job?.equal) return { look: "broken", text: "✕ The output differs from the sequential run's." };
  if (state.kind === "running") return { look: "soft", text: "Checking what a cluster could change…" };
  if (state.kind === "stopped") return { look: "hold", text: "The check of your program was stopped." };

  const trial = state.kind === "done" ? state.trial : null;
  const findings = trial?.findings ?? [];
  if (suggestMistake(findings)) return { look: "hold", text: "⚠ This job may be wrong on a real cluster." };
  if (trial && isAboutOrder(trial)) return { look: "hold", text: `⚠ ${OTHER_ORDER}` };
  if (findings.length > 0) return { look: "hold", text: "⚠ The output can differ between runs on a real cluster." };
  if (job.bytes.output === 0) return { look: "hold", text: "⚠ The output is empty, as is the sequential run's." };
  if (trial?.advice?.length) return { look: "hold", text: `⚠ ${MAY_BE_MISTAKEN}` };
  if (trial?.textsMatter) return { look: "hold", text: `⚠ ${TEXTS_MATTER}` };
  if (trial && !trial.conclusive) return { look: "soft", text: `${EQUAL}, but not everything could be checked.` };
  return isAsExpected ? { look: "good", text: `✓ ${EQUAL}.` } : { look: "soft", text: `${EQUAL}.` };
}
