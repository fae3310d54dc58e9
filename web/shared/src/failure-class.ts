// What a run that did not pass says about a student's lab. The values are part of `--json` and of the grade tables.

/**
 * - `course`: a condition that the course's own test has too is not met.
 * - `missed`: the code fails a condition or a test that we added. Another of the course's tests may fail too.
 * - `limit`: the simulator cannot tell whether the code passes. That never costs points.
 */
export type FailureClass = "course" | "missed" | "limit";

/** The cause that the tester infers. It cannot see what a coordinator counts. */
const INFERRED_CAUSE = "counts a late report";

/** Returns the title of a failure. Its cause is the condition that did not hold, which says little about a deadlock. */
export function titleOf({ cause, isDeadlock }: { readonly cause: string; readonly isDeadlock?: boolean }): string {
  if (isDeadlock) return `deadlock (${cause})`;
  return cause === INFERRED_CAUSE ? `probably ${cause}` : cause;
}

/** The classes in which the student's code is at fault. */
export type BugClass = Exclude<FailureClass, "limit">;

/** A label for tables, and a sentence for a single result. */
interface Words {
  readonly label: string;
  readonly sentence: string;
}

export const FAILURE_CLASSES: Readonly<Record<FailureClass, Words>> = {
  course: { label: "fails the course's test", sentence: "The course's test would fail too." },
  missed: {
    label: "fails our extra checks",
    sentence: "This was found by a check or a fault that we added.",
  },
  limit: {
    label: "not tested",
    sentence: "The simulator has reached a limit, so your code may pass or fail this test.",
  },
};

export interface Classified {
  readonly class: FailureClass;
  /** Set for the class `missed` if the run with the course's conditions had no verdict. */
  readonly courseUnknown?: boolean | undefined;
}

const COURSE_UNKNOWN: Words = {
  label: "fails, and may fail the course's test",
  sentence: "The simulator cannot tell whether the course's test would fail too.",
};

export const wordsFor = (run: Classified): Words => (run.courseUnknown ? COURSE_UNKNOWN : FAILURE_CLASSES[run.class]);

/** Adds to the reason of a failure that the repeats which explain it have not ended. `whyStopped` is a sentence. */
export function unexplained(why: string, whyStopped: string): string {
  const gap = why.includes("\n") ? "\n" : " ";
  return `${why.replace(/\.?$/, ".")}${gap}The repeats that explain this failure did not end. ${whyStopped}`;
}
