// The record of one of MIT's tests: its notes as lanes of a chart, and our own test of the same name.

import type { LabTest, TestNote } from "splitbrain/extras";
import { cut } from "../text/format.js";
import type { Lane } from "../time-chart/bars.js";
import { lanesOf } from "../time-chart/bars.js";

/** The rows that the tester writes, by their tags. Any other row is the student's. */
const ROWS: Readonly<Record<string, string>> = { "$ Failure": "faults", "$ Checker": "checks", "$ Test Info": "test" };

/** The short name of a row: `faults`, or `S0` for the tag `Server 0`. */
export const rowName = (tag: string): string =>
  (Object.hasOwn(ROWS, tag) ? ROWS[tag] : undefined) ?? cut(tag.replace(/^server\s*/i, "S"), 8);

/** The rows of a record: faults first, then checks, what the tester says, and the student's own by name. */
export function rowsOf(notes: readonly TestNote[]): string[] {
  const known = Object.keys(ROWS);
  const rank = (tag: string) => (known.includes(tag) ? known.indexOf(tag) : known.length);
  return [...new Set(notes.map((note) => note.tag))].sort(
    (one, other) => rank(one) - rank(other) || one.localeCompare(other, "en", { numeric: true }),
  );
}

/**
 * Lanes for the notes. The process of a lane is negative: −1 for the last row, so that the first row comes first. The places of notes
 * follow those of the operations, of which there are `after`.
 */
export function noteLanes(notes: readonly TestNote[], rows: readonly string[], after: number): Lane[] {
  const row = new Map(rows.map((tag, i) => [tag, i - rows.length]));
  const lanes = lanesOf(notes.map(({ tag, from, to }) => ({ process: row.get(tag) ?? 0, called: from, returned: to })));
  return lanes.map(({ process, bars }) => ({
    process,
    bars: bars.map((bar) => ({ ...bar, place: bar.place + after })),
  }));
}

/** The parts about Raft, and what they were called when our tests of them were written. */
const BEFORE: Readonly<Record<string, string>> = { "3A": "2A", "3B": "2B", "3C": "2C", "3D": "2D" };

/** A test's function without the part that it belongs to: `TestReElection3A` is `reelection` of `3A`. */
function splitTestName(test: string): [name: string, part: string] {
  const [, name = test, part = ""] = /^Test(.*?)(\d[A-D])?$/.exec(test) ?? [];
  // MIT itself writes a name with and without its last `s`.
  return [name.toLowerCase().replace(/s$/, ""), part];
}

/** Our tests of the function that a record names. One of MIT's functions can be several tests. */
export function ourTests(tests: readonly LabTest[], test: string): LabTest[] {
  const same = tests.filter((one) => one.function === test);
  if (same.length > 0) return same;
  const [name, part] = splitTestName(test);
  return tests.filter((one) => {
    const [ours, of] = splitTestName(one.function);
    return ours === name && of === (BEFORE[part] ?? part);
  });
}
