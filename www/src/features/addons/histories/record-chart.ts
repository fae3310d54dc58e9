// Charts the record that one of MIT's Go tests writes, and finds our own version of that test.

import { cut } from "@splitbrain/shared/format.js";
import type { LabTest, TestNote } from "@splitbrain/shared/internal/extras.js";
import type { Lane } from "../../../ui/bar-chart/bars.js";
import { lanesOf } from "../../../ui/bar-chart/bars.js";

/** The rows that the tester writes, by their tags. Any other row is the student's. */
const ROWS: Readonly<Record<string, string>> = { "$ Failure": "faults", "$ Checker": "checks", "$ Test Info": "test" };

/** The short name of a row: `faults`, or `S0` for the tag `Server 0`. */
export const rowName = (tag: string): string =>
  (Object.hasOwn(ROWS, tag) ? ROWS[tag] : undefined) ?? cut(tag.replace(/^server\s*/i, "S"), 8);

/**
 * Returns the tags of a record's notes in the order of their rows: faults, checks, test information, then the student's
 * own tags by name.
 */
export function rowsOf(notes: readonly TestNote[]): string[] {
  const known = Object.keys(ROWS);
  /** Returns the sort position of a tag: the tester's rows in their order, then all of the student's. */
  const rank = (tag: string) => (known.includes(tag) ? known.indexOf(tag) : known.length);
  return [...new Set(notes.map((note) => note.tag))].sort(
    (one, other) => rank(one) - rank(other) || one.localeCompare(other, "en", { numeric: true }),
  );
}

/**
 * Returns the chart's lanes for the notes. `rows` is the result of `rowsOf`. A lane's `process` is negative, −1 for the
 * last row, so that notes sort before clients. A bar's `place` is the note's index plus `operationCount`, the number of
 * operations.
 */
export function noteLanes(notes: readonly TestNote[], rows: readonly string[], operationCount: number): Lane[] {
  const row = new Map(rows.map((tag, i) => [tag, i - rows.length]));
  // `lanesOf` lays out client operations, so each note is passed as an operation of the process that stands for its
  // row.
  const lanes = lanesOf(notes.map(({ tag, from, to }) => ({ process: row.get(tag) ?? 0, called: from, returned: to })));
  return lanes.map(({ process, bars }) => ({
    process,
    bars: bars.map((bar) => ({ ...bar, place: bar.place + operationCount })),
  }));
}

/** The parts about Raft, and what they were called when our tests of them were written. */
const OLD_PART_NAMES: Readonly<Record<string, string>> = { "3A": "2A", "3B": "2B", "3C": "2C", "3D": "2D" };

/**
 * Splits the name of a test function into its lower-case stem and its lab part: `TestReElection3A` gives `reelection`
 * and `3A`.
 */
function splitTestName(test: string): [name: string, part: string] {
  const [, name = test, part = ""] = /^Test(.*?)(\d[A-D])?$/.exec(test) ?? [];
  // MIT itself writes a name with and without its last `s`.
  return [name.toLowerCase().replace(/s$/, ""), part];
}

/**
 * Returns our tests that correspond to MIT's test function named `test`, also if its lab was renumbered. One function
 * can be several tests.
 */
export function ourTests(tests: readonly LabTest[], test: string): LabTest[] {
  const same = tests.filter((one) => one.function === test);
  if (same.length > 0) return same;
  const [name, part] = splitTestName(test);
  return tests.filter((one) => {
    const [ourName, ourPart] = splitTestName(one.function);
    return ourName === name && ourPart === (OLD_PART_NAMES[part] ?? part);
  });
}
