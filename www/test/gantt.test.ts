import type { Attempt } from "splitbrain";
import { describe, expect, test } from "vitest";
import {
  extentOf,
  known,
  lanesByWorker,
  ordinals,
  reasonOf,
  signOf,
  titleOf,
  told,
} from "../src/features/mapreduce/gantt.js";

const attempt = (worker: number, from: number, to: number | null, more: Partial<Attempt> = {}): Attempt => ({
  phase: "map",
  number: 0,
  attempt: 1,
  worker,
  backup: false,
  from,
  to,
  end: to === null ? "running" : "committed",
  overdueAt: null,
  note: "",
  ...more,
});
const name = (node: number) => `W${node - 8}`;

describe("attempts as bars by worker", () => {
  const attempts = [attempt(10, 0, 4), attempt(9, 1, 3), attempt(10, 4, 8), attempt(10, 6, null)];
  const lanes = lanesByWorker(attempts, [9, 10, 11, 12]);

  test("every worker has a lane, and a second one only for what overlaps", () => {
    expect(lanes.map(({ process }) => process)).toEqual([9, 10, 10, 11, 12]);
    expect(lanes.map(({ bars }) => bars.map(({ place }) => place))).toEqual([[1], [0, 2], [3], [], []]);
  });

  test("the picture reaches from the submission to the last that is known", () => {
    expect(extentOf([], 5, 5)).toEqual([5, 6]);
    expect(extentOf(attempts, 0, 7)).toEqual([0, 8]);
    expect(extentOf(attempts, 0, 30)).toEqual([0, 30]);
    expect(extentOf(attempts, 5, 30)).toEqual([0, 30]);
  });

  test("a look back in time forgets nothing, a later one replaces what was known", () => {
    const all = known(null, attempts, 9);
    expect(known(all, attempts.slice(0, 1), 2)).toBe(all);
    expect(known(all, attempts, 20)).toEqual({ attempts, until: 20 });
  });
});

describe("an attempt in words and signs", () => {
  test("which one at its task it is, whatever it is numbered", () => {
    const all = [attempt(9, 0, 1), attempt(9, 1, 2, { number: 4 }), attempt(10, 2, 3, { attempt: 1001 })];
    const ordered = ordinals(all);
    expect(ordered).toEqual([1, 1, 2]);
    expect(reasonOf(all[2] as Attempt, ordered[2] as number)).toBe("↻");
    expect(titleOf(all[2] as Attempt, 2)).toBe("map 0, attempt 2");
  });

  test("a first attempt that is committed", () => {
    const plain = attempt(9, 1_000_000, 1_250_000);
    expect(told(plain, 1, name)).toBe("Map 0, on W1: 1.000 s to 1.250 s (250 ms), committed.");
    expect([reasonOf(plain, 1), signOf(plain)]).toEqual(["", "✓"]);
  });

  test("a backup that was overdue and is still running", () => {
    const backup = attempt(10, 2_000_000, null, {
      phase: "reduce",
      number: 6,
      attempt: 2,
      backup: true,
      overdueAt: 2_500_000,
    });
    expect(told(backup, 2, name)).toBe("Reduce 6, backup, on W2: from 2.000 s, still running. Overdue at 2.500 s.");
    expect([reasonOf(backup, 2), signOf(backup)]).toEqual(["B", "▸"]);
  });

  test("every end has a sign of its own, and a note is a sentence", () => {
    const ends = ["running", "committed", "late", "failed", "crashed", "lost"] as const;
    expect(new Set(ends.map((end) => signOf(attempt(9, 0, 1, { end })))).size).toBe(ends.length);
    expect(told(attempt(9, 0, 1000, { end: "failed", attempt: 3, note: "line 3 threw" }), 3, name)).toMatch(
      /^Map 0, attempt 3, on W1: .*, failed\. Line 3 threw\.$/,
    );
  });
});
