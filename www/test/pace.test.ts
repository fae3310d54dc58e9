import type { Mark } from "@splitbrain/shared/internal/engine.js";
import { describe, expect, test } from "vitest";
import { askedStretches, nearby, paceAt, paced, QUICK, SLOW, slowStretches } from "../src/model/pace.js";

const mark = (kind: Mark["kind"], at: number): Mark => ({
  kind,
  at,
  step: 0,
  node: 0,
  term: 1,
  role: null,
  text: "",
  label: "",
  action: null,
});

/** The real seconds until each of some moments, in frames of so many milliseconds. */
function clock(marks: readonly Mark[], moments: readonly number[], { frame = 16, calm = 0.1 } = {}): number[] {
  const stretches = slowStretches(marks);
  let [now, real] = [0, 0];
  return moments.map((moment) => {
    while (now < moment) {
      now += paced(now, frame, stretches, calm);
      real += frame / 1_000;
    }
    return real;
  });
}

describe("the pace by events", () => {
  test("a crash is followed slowly, the wait for the election is short, and the votes are followed again", () => {
    const marks = [mark("fault", 0), mark("election", 450_000), mark("leader", 482_000)];
    const [crashed = 0, stands = 0, leads = 0] = clock(marks, [20_000, 450_000, 482_000]);
    expect(crashed).toBeGreaterThan(0.7);
    expect(stands - crashed).toBeLessThan(4);
    expect(leads - stands).toBeGreaterThan(1.2);
    expect(leads).toBeLessThan(6);
  });

  test("an operation by hand is followed from its request to its answer", () => {
    const [asked = 0, done = 0] = clock([mark("commit", 1_050_000)], [1_000_000, 1_065_000]);
    expect(asked).toBeLessThan(5);
    expect(done - asked).toBeGreaterThan(2);
  });

  test("a steady load passes quickly after its first operation", () => {
    const marks = Array.from({ length: 40 }, (_, i) => mark("commit", 100_000 + 60_000 * i));
    expect(slowStretches(marks)).toHaveLength(1);
  });

  test("a duplicate, a snapshot and a timeout are followed slowly, also in a steady load", () => {
    for (const kind of ["duplicate", "snapshot", "install", "retry", "task-timeout"] as const) {
      const marks = [mark("commit", 400_000), mark("commit", 470_000), mark(kind, 500_000), mark("commit", 530_000)];
      const [seen = 0, over = 0] = clock(marks, [500_000, 520_000]);
      expect(over - seen, kind).toBeGreaterThan(0.8);
    }
  });

  test("of many elections in a row, only the first and the successful one are followed", () => {
    const marks = Array.from({ length: 9 }, (_, i) => mark("election", 500_000 * i));
    expect(slowStretches(marks)).toHaveLength(1);
    expect(slowStretches([...marks, mark("leader", 4_030_000)])).toHaveLength(2);
  });

  test("only the user's own operations are followed, and not through a long wait", () => {
    const called = { at: 1_000, step: 1 };
    const stretches = askedStretches([true, false].map((asked) => ({ asked, called, returned: null })));
    expect(stretches).toEqual([{ from: 1_000, to: 81_000 }]);
  });

  test("no frame passes over the beginning of what is followed, however long frames and gaps are", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const at = 200_000 + ((seed * 7_919) % 900_000);
      const stretches = slowStretches([mark("fault", 0), mark("election", at)]);
      const frame = 5 + (seed % 95);
      let now = 0;
      while (now < at) {
        const on = paced(now, frame, stretches, 1);
        const begin = stretches[1]?.from ?? 0;
        if (now < begin) expect(now + on).toBeLessThanOrEqual(Math.max(begin, now + SLOW * frame * 1_000 + 1));
        now += on;
      }
    }
  });

  test("the pace falls and rises without a jump, between slow and quick", () => {
    const stretches = slowStretches([mark("leader", 500_000), mark("leader", 2_000_000)]);
    let before = paceAt(500_000, stretches, 0.1);
    expect(before).toBe(SLOW);
    let most = 0;
    for (let now = 500_000; now < 2_000_000; now += 1_000) {
      const pace = paceAt(now, stretches, 0.1);
      expect(Math.abs(pace - before)).toBeLessThan(0.01);
      before = pace;
      most = Math.max(most, pace);
    }
    expect(most).toBe(QUICK);
  });

  test("the marks just before a moment are found in a long list", () => {
    const marks = Array.from({ length: 10_000 }, (_, i) => mark("commit", i * 500_000));
    expect(nearby(marks, 100_000_000).map(({ at }) => at)).toEqual([99_000_000, 99_500_000, 100_000_000]);
    expect(nearby([], 5)).toEqual([]);
  });
});
