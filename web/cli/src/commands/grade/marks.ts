// The results of one submission, as stored in sheet.json. They hold nothing that depends on the computer or on the time of day.

/** The verdict of one test over all seeds. */
export interface Mark {
  /** The test's title, or the step before the tests that went wrong. */
  readonly test: string;
  /** "not judged" means no verdict: the run reached a limit of this computer, or the program could not be run here. */
  readonly verdict: "passed" | "failed" | "skipped" | "not judged";
  readonly why?: string;
  /** What broke, for the table of the class. */
  readonly rule?: string;
  /** The lowest seed that did not pass. Only the staff sees it. */
  readonly seed?: number;
  /** The name of the failure's file beside the sheet. Only the staff sees it. */
  readonly file?: string;
}

/** An item of the rubric with the marks of its tests. `points` is what it gives at most. */
export interface MarkedItem {
  readonly name: string;
  readonly points: number;
  readonly marks: readonly Mark[];
}

export interface Sheet {
  readonly student: string;
  /** A hash of all that decides the marks: the submission's sources, the rubric, the seeds, and the versions of Splitbrain and Go. */
  readonly basis: string;
  readonly items: readonly MarkedItem[];
}

/** Rounds points to two digits after the point. */
export const rounded = (points: number): number => Math.round(points * 100) / 100;

/** Returns the points that an item has earned: the share of its tests that passed. A skipped test does not count. */
export function earned({ points, marks }: MarkedItem): number {
  const counted = marks.filter(({ verdict }) => verdict !== "skipped");
  const passed = counted.filter(({ verdict }) => verdict === "passed");
  return passed.length === 0 ? 0 : rounded((points * passed.length) / counted.length);
}

/** Returns true if each test of the item has a verdict. Otherwise its points are only a lower bound. */
export const hasVerdict = ({ marks }: MarkedItem): boolean => marks.every(({ verdict }) => verdict !== "not judged");

/** Returns the points that a sheet has earned, and those that it could have. */
export function totalOf({ items }: Sheet): { score: number; max: number } {
  const sum = (numbers: number[]) => rounded(numbers.reduce((total, number) => total + number, 0));
  return { score: sum(items.map(earned)), max: sum(items.map(({ points }) => rounded(points))) };
}
