// What a run that did not pass says about a student's lab. The values are part of `--json` and of the grade tables.

/**
 * - `course`: a condition that the course's own test has too is not met.
 * - `missed`: the code has a bug, which a condition or a test that we added shows. Another of the course's tests may
 *   show it too.
 * - `limit`: the simulator cannot run this. It is never a failure, and never costs points.
 */
export type FailureClass = "course" | "missed" | "limit";

/** The classes in which the student's code is at fault. */
export type BugClass = Exclude<FailureClass, "limit">;

/** For each class, a label for tables and a sentence for a single result. */
export const FAILURE_CLASSES: Readonly<Record<FailureClass, { readonly label: string; readonly sentence: string }>> = {
  course: { label: "fails the course's test", sentence: "The course's test would fail too." },
  missed: {
    label: "fails our extra checks",
    sentence: "This is a real bug, found by a check or a fault that we added.",
  },
  limit: { label: "not tested", sentence: "This is a limit of the simulator, and says nothing about your code." },
};
