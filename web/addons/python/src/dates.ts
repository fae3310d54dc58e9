// Refuses output that depends on the date, because a task has no real clock. A script may still read the clock to log
// or to measure, so the same process on a later day decides.

import { differ, type Result } from "./process.js";
import { START } from "./system/clock.js";

/** This differs from the start in every field, also in the day of the week. */
const LATER = "2036-08-17T13:27:41.500Z";

const DEPENDS_ON_DATE =
  "the output depends on the date or the time, and a task has no real clock: every attempt must give the same answer. " +
  "Pass the date as a parameter";

/** Returns the result of `run` for the usual date, or a failure if another date changes it. */
export function runOnAnyDate(run: (dateOffset: number) => Result): Result {
  const result = run(0);
  if (!result.readsDate || result.failure) return result;

  const later = run(Date.parse(LATER) - Date.parse(START));
  if (!differ(result, later)) return result;
  return { ...result, stdout: [], failure: { kind: "program", message: DEPENDS_ON_DATE } };
}
