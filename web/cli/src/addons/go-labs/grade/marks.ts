// The results of one submission, as stored in sheet.json. They hold no path and no time of the computer. A sheet of
// release 86b51139 lacks every optional field but `why`, `rule`, `seed` and `file`.

import type { FailureClass } from "@splitbrain/shared/failure-class.js";

/** The verdict of one test over all seeds. */
export interface Mark {
  /** The test's title, or the step before the tests that went wrong. */
  readonly test: string;
  /**
   * A test is "skipped" at a limit of the simulator, which every grading reaches again, or because it skips itself.
   * "not judged" means no verdict: the grading was cut off, or it lacks something that the staff can supply.
   */
  readonly verdict: "passed" | "failed" | "skipped" | "not judged";
  /** A test that passed or that skips itself has no class and no cause. */
  readonly class?: FailureClass;
  /** Set for the class `missed` if a run with the course's conditions had no verdict. */
  readonly courseUnknown?: true;
  readonly cause?: string;
  readonly why?: string;
  /** The violated property, for rules.csv. */
  readonly rule?: string;
  /** Set for a test that the course does not have. */
  readonly extra?: true;
  /** The number of seeds with a verdict, if there are some, and if the others could change the points. */
  readonly testedSeeds?: number;
  /** Set if a failure of the class `missed` was found, and the grading was cut off before the last seed had ended. */
  readonly unfinished?: true;
  /** The lowest seed with this verdict and class. Only the staff sees it. */
  readonly seed?: number;
  /** The name of the failure's file beside the sheet. Only the staff sees it. */
  readonly file?: string;
  /**
   * The shell command that runs the test without the simulator, if it was not tested in full. Only the staff sees it.
   */
  readonly native?: string;
}

/** An item of the rubric with the marks of its tests. `points` is what it gives at most. */
export interface MarkedItem {
  readonly name: string;
  readonly lab?: string;
  readonly points: number;
  /** The weight of the class `missed`, if it is not 1. */
  readonly missed?: number;
  readonly marks: readonly Mark[];
  /** What the build has left out, and what the runs warn of. */
  readonly warnings?: readonly string[];
}

export interface Sheet {
  readonly student: string;
  /**
   * A hash of all that decides the marks: the submission's sources, the rubric, the seeds, and the versions of
   * Splitbrain and Go.
   */
  readonly basis: string;
  readonly items: readonly MarkedItem[];
}

export const noVerdict = (test: string, cause: string, why: string): Mark => ({
  test,
  verdict: "not judged",
  class: "limit",
  cause,
  why,
});

/** Returns false if grading the submission again could change the mark. */
export const isFinal = ({ verdict, unfinished }: Mark): boolean => verdict !== "not judged" && !unfinished;

/** Returns true if a seed that could change the points has no verdict. */
export const isUntested = (mark: Mark): boolean =>
  mark.class === "limit" ||
  mark.verdict === "not judged" ||
  mark.testedSeeds !== undefined ||
  mark.courseUnknown === true;

/** Returns each mark once, with its lab, although a test can be in several items. */
export function distinctMarks(items: readonly MarkedItem[]): (Mark & { readonly lab: string })[] {
  const all = items.flatMap(({ lab = "", marks }) => marks.map((mark) => ({ ...mark, lab })));
  return [...new Map(all.map((mark) => [`${mark.lab}/${mark.test}`, mark])).values()];
}
